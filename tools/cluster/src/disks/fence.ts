import type { CallContext, CallOptions, Host, NodeId } from '@lockstep/api';
import { failCall } from '../intercept-calls.ts';
import type { Roster } from './roster.ts';

type Methods = Record<string, ((argument: unknown, second: unknown) => unknown) | undefined>;

/** Fenced calls have their own method names, so an outdated server rejects them instead of misreading them. */
const FENCED = 'fenced ';

/** Returns the host for a log. Each call names the disks at both ends, so a replaced disk can't take part. */
export function fence(host: Host, roster: Roster): Host {
  const { disks, outdated } = roster;
  const call = (to: NodeId, name: string) => (argument: unknown, options?: CallOptions) => {
    const peer = host.peer(to) as Methods;
    if (!disks.has(to) || (roster.wantsElection && roster.log()?.isLeader === true))
      return failCall(host, to);
    if (outdated.has(to)) return peer[name]?.(argument, options);
    return peer[FENCED + name]?.([roster.own, disks.get(to), argument], options);
  };
  const handle = (service: Methods, sentName: string): unknown => {
    const isFenced = sentName.startsWith(FENCED);
    const handler = service[isFenced ? sentName.slice(FENCED.length) : sentName];
    if (typeof handler !== 'function') return undefined;
    return (sent: unknown, context: CallContext) => {
      const [caller, callee, argument] = isFenced ? (sent as unknown[]) : [undefined, undefined, sent];
      const { from } = context;
      const isAccepted = isFenced ? caller === disks.get(from) && callee === roster.own : outdated.has(from);
      if (!isAccepted) throw new Error(`${from} and ${host.id} don't agree on their disks`);
      return handler.call(service, argument, context);
    };
  };
  return {
    ...host,
    scope: (name) => fence(host.scope(name), roster),
    peer: (to) => withMethods((name) => call(to, name)),
    serve: (service) => host.serve(withMethods<object>((name) => handle(service as Methods, name))),
  };
}

function withMethods<Target extends object>(methodOf: (name: string) => unknown): Target {
  return new Proxy({} as Target, {
    get: (_, name) => (typeof name === 'string' && name !== 'then' ? methodOf(name) : undefined),
  });
}
