/*
 * A caller has to catch lost messages, so it swallows programming errors too. This Host shows them to the audit. It
 * passes on the original promises, because another step in a chain would change the order of a run.
 */
import {
  copyOf,
  DEFAULT_CALL_TIMEOUT_MS,
  type RpcError,
  type CallOptions,
  type Client,
  type Disk,
  type Host,
  type Logger,
  type NodeId,
} from '@lockstep/api';
import { types } from 'node:util';
import type { Audit } from './audit.ts';
import { checkBytes, checkCallOptions } from './argument-checks.ts';

type Method = (argument: unknown, options?: CallOptions) => Promise<unknown>;

/** What all scopes of a Host share. */
export interface HostWatch {
  readonly audit: Audit;
  /** Whether a handler that never answers is suspect. A test without random faults may want the timeout. */
  readonly needsAnswers: boolean;
  /** False once this boot has crashed. */
  readonly isAlive: () => boolean;
  readonly onCall: (method: string) => void;
  /** Called whenever the node's code is seen to run. */
  readonly noteActivity: (origin?: Error) => void;
}

/** Wraps a node's Host. `prefix` names its scope. */
export function auditedHost(host: Host, watch: HostWatch, prefix = ''): Host {
  const peers = new Map<NodeId, object>();
  const audited: Host = {
    ...host,
    disk: auditedDisk(host, watch.audit),
    log: watch.audit.isRecorded ? copyingLogger(host.log) : host.log,
    serve: (service) =>
      host.serve(
        typeof service === 'object' && service !== null
          ? auditedService(service, host.id, watch, prefix)
          : service,
      ),
    peer<Service extends object>(id: NodeId) {
      return peers.getOrInsertComputed(id, () => auditedPeer(host, id, watch, prefix)) as Client<Service>;
    },
    scope: (name) => auditedHost(host.scope(name), watch, `${prefix}${name}.`),
  };
  return Object.freeze(audited);
}

function auditedDisk({ disk, id }: Host, audit: Audit): Disk {
  const write: Disk['write'] = (batch) => {
    try {
      checkBytes(audit, 'disk.write', batch);
      return disk.write(batch);
    } catch (error) {
      audit.threw(error, 'disk.write', id);
      throw error;
    }
  };
  // A spread would fix `usedBytes` at its first value.
  const descriptors = Object.getOwnPropertyDescriptors(disk);
  return Object.defineProperties(
    {},
    { ...descriptors, write: { ...descriptors.write, value: write } },
  ) as Disk;
}

function auditedService<Service extends object>(
  service: Service,
  node: NodeId,
  watch: HostWatch,
  prefix: string,
): Service {
  const { audit, needsAnswers, noteActivity } = watch;
  const origin = new Error('served');
  audit.served.add(prefix);
  const handle = (method: string, run: () => unknown): unknown => {
    const name = `no answer to ${method}`;
    const threw = (error: unknown): void => {
      noteActivity(origin);
      audit.cleared.add(name);
      audit.threw(error, method, node, origin);
    };
    const returned = (value: unknown): void => {
      noteActivity(origin);
      audit.cleared.add(name);
      try {
        copyOf(value, 'the result');
        checkBytes(audit, method, value, origin);
      } catch (error) {
        threw(error);
      }
    };
    if (needsAnswers && !audit.cleared.has(name)) {
      const message = `The handler of ${method}() on ${node} never returned, in any seed.`;
      const dueMs = (audit.world?.now ?? 0) + DEFAULT_CALL_TIMEOUT_MS;
      audit.suspect(
        { name, node, origin, message },
        () => watch.isAlive() && (audit.world?.now ?? 0) >= dueMs,
      );
    } else audit.cleared.add(name);
    try {
      const result = run();
      if (types.isPromise(result)) result.then(returned, threw);
      else if ('then' in Object(result)) audit.cleared.add(name);
      else returned(result);
      return result;
    } catch (error) {
      threw(error);
      throw error;
    }
  };
  const get = (_: object, method: string): unknown => {
    const handler: unknown = Reflect.get(service, method);
    audit.noteLookup(node, prefix + method, typeof handler === 'function');
    if (typeof handler !== 'function') return handler;
    return (...args: unknown[]) => handle(prefix + method, () => Reflect.apply(handler, service, args));
  };
  return new Proxy({}, { get }) as Service;
}

function auditedPeer(
  host: Host,
  id: NodeId,
  { audit, noteActivity, onCall }: HostWatch,
  prefix: string,
): object {
  const peer = host.peer(id);
  const node = host.id;
  const failed = ({ code, message }: RpcError, method: string, origin: Error | undefined): void => {
    const problem = {
      name: `${code} in ${method}`,
      node,
      origin,
      message: `${node} can't call ${method}(): ${message}`,
    };
    if (code === 'invalid-argument') audit.report(problem);
    else if (code === 'unknown-method') audit.suspectCall(problem);
    // That's normal while a node starts.
    else if (code === 'unavailable' && message.endsWith('does not serve yet'))
      audit.suspectCall(
        {
          name: `no answer to ${method}`,
          node,
          origin,
          message:
            `${node} called ${method}() on ${id}, but no node ever answered it. ` +
            'Is host.serve() missing, or in another scope?',
        },
        () => !audit.served.has(prefix),
      );
  };
  const get = (_: object, method: string): Method | undefined => {
    const call = Reflect.get(peer, method) as Method | undefined;
    if (call === undefined) return undefined;
    // `JSON.stringify` calls this on any state that holds a peer.
    if (method === 'toJSON') return call;
    return (argument, options) => {
      noteActivity();
      onCall(prefix + method);
      const origin = audit.here();
      checkBytes(audit, prefix + method, argument);
      checkCallOptions(audit, prefix + method, options, ['timeoutMs', 'signal']);
      const reply = call(argument, options);
      reply.catch((error: RpcError) => failed(error, prefix + method, origin));
      return reply;
    };
  };
  return new Proxy({}, { get });
}

/** The simulator shows only data from its own realm, because it distrusts other prototypes. */
function copyingLogger(log: Logger): Logger {
  const at = (level: keyof Logger) => (message: string, data?: unknown) => {
    try {
      log[level](message, data instanceof Object ? data : copyOf(data));
    } catch {
      log[level](message, data);
    }
  };
  return { debug: at('debug'), info: at('info'), warn: at('warn') };
}
