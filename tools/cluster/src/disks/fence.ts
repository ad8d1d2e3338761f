import type { CallContext, CallOptions, Disk, Host, NodeId } from '@lockstep/api';
import { failCall } from '../intercept-calls.ts';
import type { Roster } from './roster.ts';

type Methods = Record<string, ((argument: unknown, second: unknown) => unknown) | undefined>;

/** A fenced call's method name starts with this, because its argument isn't the one that the log's handler takes. */
export const FENCED = 'fenced ';

/** Returns the host for a log. Each call names the disks at both ends, so a replaced disk can't take part. */
export function fence(host: Host, roster: Roster): Host {
  const { disks, refused, checkedBy } = roster;
  const call = (to: NodeId, name: string) => (argument: unknown, options?: CallOptions) => {
    const isSilent = roster.wantsElection && roster.log()?.isLeader === true;
    if (!checkedBy.has(to) || refused.has(to) || isSilent) return failCall(host, to);
    const peer = host.peer(to) as Methods;
    return peer[FENCED + name]?.([roster.own, disks.get(to), argument], options);
  };
  const handle = (service: Methods, sentName: string): unknown => {
    const handler = sentName.startsWith(FENCED) ? service[sentName.slice(FENCED.length)] : undefined;
    if (typeof handler !== 'function') return undefined;
    return ([caller, callee, argument]: readonly unknown[], context: CallContext) => {
      const { from } = context;
      if (refused.has(from)) throw new Error(`${host.id} refuses ${from} until its Lockstep is upgraded`);
      if (caller !== disks.get(from) || callee !== roster.own)
        throw new Error(`${from} and ${host.id} don't agree on their disks`);
      if (!checkedBy.has(from)) throw new Error(`${from} hasn't checked the disk of ${host.id} yet`);
      return handler.call(service, argument, context);
    };
  };
  return {
    ...host,
    disk: countingWrites(host.disk, roster),
    scope: (name) => fence(host.scope(name), roster),
    peer: (to) => withMethods((name) => call(to, name)),
    serve: (service) => host.serve(withMethods<object>((name) => handle(service as Methods, name))),
  };
}

function countingWrites(disk: Disk, roster: Roster): Disk {
  return {
    read: (name) => disk.read(name),
    entries: (prefix) => disk.entries(prefix),
    write: (batch) => {
      roster.logWrites++;
      return disk.write(batch);
    },
    get usedBytes() {
      return disk.usedBytes;
    },
  };
}

function withMethods<Target extends object>(methodOf: (name: string) => unknown): Target {
  return new Proxy({} as Target, {
    get: (_, name) => (typeof name === 'string' && name !== 'then' ? methodOf(name) : undefined),
  });
}
