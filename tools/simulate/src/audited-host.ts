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
import type { RunOptions } from '@lockstep/simulator/suite';
import { types } from 'node:util';
import type { Audit } from './audit.ts';
import { checkBytes, checkCallOptions } from './argument-checks.ts';

type Method = (argument: unknown, options?: CallOptions) => Promise<unknown>;

const CALL_OPTIONS = ['timeoutMs', 'signal'];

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
  const peerOf = (id: NodeId): object => auditedPeer(host, id, watch, prefix);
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
      return (peers.get(id) ?? peers.getOrInsertComputed(id, peerOf)) as Client<Service>;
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
  const { audit } = watch;
  const origin = new Error('served');
  audit.served.add(prefix);
  audit.serviceOrigins.set(`${node} ${prefix}`, origin);
  const auditors = new Map<string, MethodAuditor>();
  const auditorOf = (method: string): MethodAuditor =>
    new MethodAuditor(prefix + method, node, watch, origin);
  const get = (_: object, method: string): unknown => {
    // A service may replace its handlers, so we look each one up again.
    const handler: unknown = Reflect.get(service, method);
    const auditor = auditors.get(method) ?? auditors.getOrInsertComputed(method, auditorOf);
    auditor.noteLookup(typeof handler === 'function');
    if (typeof handler !== 'function') return handler;
    return (...args: unknown[]) => auditor.handle(handler, service, args);
  };
  return new Proxy({}, { get }) as Service;
}

/** Watches the requests for one method of a service. */
class MethodAuditor {
  readonly #method: string;
  readonly #node: NodeId;
  readonly #watch: HostWatch;
  /** Has the line that served the service. */
  readonly #origin: Error;
  /** The name of the suspicion that the method never answers. */
  readonly #suspicion: string;
  /** Whether the last request found a handler. */
  #hadHandler: boolean | undefined;

  constructor(method: string, node: NodeId, watch: HostWatch, origin: Error) {
    this.#method = method;
    this.#node = node;
    this.#watch = watch;
    this.#origin = origin;
    this.#suspicion = `no answer to ${method}`;
  }

  noteLookup(hasHandler: boolean): void {
    if (hasHandler !== this.#hadHandler) this.#watch.audit.noteLookup(this.#node, this.#method, hasHandler);
    this.#hadHandler = hasHandler;
  }

  handle(handler: Function, service: object, args: readonly unknown[]): unknown {
    const { audit, needsAnswers } = this.#watch;
    if (!needsAnswers) audit.cleared.add(this.#suspicion);
    else if (!audit.cleared.has(this.#suspicion)) this.#suspect();
    try {
      const result: unknown = Reflect.apply(handler, service, args);
      if (typeof result !== 'object' || result === null || !('then' in result)) this.#ended();
      else if (types.isPromise(result)) result.then(this.#ended, this.#threw);
      else audit.cleared.add(this.#suspicion);
      return result;
    } catch (error) {
      this.#threw(error);
      throw error;
    }
  }

  #suspect(): void {
    const { audit, isAlive } = this.#watch;
    const message = `The handler of ${this.#method}() on ${this.#node} never returned, in any seed.`;
    const dueMs = (audit.world?.now ?? 0) + DEFAULT_CALL_TIMEOUT_MS;
    audit.suspect(
      { name: this.#suspicion, node: this.#node, origin: this.#origin, message },
      () => isAlive() && (audit.world?.now ?? 0) >= dueMs,
    );
  }

  readonly #ended = (): void => {
    this.#watch.noteActivity(this.#origin);
    this.#watch.audit.cleared.add(this.#suspicion);
  };

  readonly #threw = (error: unknown): void => {
    this.#ended();
    this.#watch.audit.threw(error, this.#method, this.#node, this.#origin);
  };
}

/** Shows the audit what the simulator finds when it copies a message. */
export function contentAuditor(audit: Audit): NonNullable<RunOptions['contentListener']> {
  const prefixOf = (scope: string): string => (scope === '' ? '' : `${scope.replaceAll('/', '.')}.`);
  const originOf = (node: NodeId, scope: string): Error | undefined =>
    audit.serviceOrigins.get(`${node} ${prefixOf(scope)}`);
  return {
    requestHasBytes: ({ scope, method }, argument) => checkBytes(audit, prefixOf(scope) + method, argument),
    replyHasBytes: (node, { scope, method }, result) =>
      checkBytes(audit, prefixOf(scope) + method, result, originOf(node, scope)),
    resultRefused: (node, { scope, method }, error) =>
      audit.threw(error, prefixOf(scope) + method, node, originOf(node, scope)),
    nothingServes: (node, { scope, method }) =>
      audit.calledUnserved.add(`${node} ${prefixOf(scope)}${method}`),
  };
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
    else if (code === 'unavailable' && audit.calledUnserved.has(`${id} ${method}`))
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
  const audited = (method: string): Method | undefined => {
    const call = Reflect.get(peer, method) as Method | undefined;
    if (call === undefined) return undefined;
    // `JSON.stringify` calls this on any state that holds a peer.
    if (method === 'toJSON') return call;
    const name = prefix + method;
    return (argument, options) => {
      noteActivity();
      onCall(name);
      const origin = audit.here();
      checkCallOptions(audit, name, options, CALL_OPTIONS);
      const reply = call(argument, options);
      reply.catch((error: RpcError) => failed(error, name, origin));
      return reply;
    };
  };
  const methods = new Map<string, Method | undefined>();
  const get = (_: object, method: string): Method | undefined =>
    methods.get(method) ?? methods.getOrInsertComputed(method, audited);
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
