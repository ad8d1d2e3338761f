import { RpcError, type CallOptions, type Host, type NodeId } from '@lockstep/api';

/** Handles a call to a peer. `send` makes the real call. */
type Interceptor = (
  to: NodeId,
  options: CallOptions | undefined,
  send: (options?: CallOptions) => Promise<unknown>,
) => Promise<unknown>;

/** Returns a host whose calls, in all scopes, go through `intercept`. */
export function interceptCalls(host: Host, intercept: Interceptor): Host {
  return {
    ...host,
    scope: (name) => interceptCalls(host.scope(name), intercept),
    peer: <Rpc extends object>(id: NodeId) =>
      new Proxy(host.peer<Rpc>(id), {
        get: (client, name) => {
          const method = Reflect.get(client, name) as ((...args: unknown[]) => Promise<unknown>) | undefined;
          return (
            method &&
            ((args: unknown, options?: CallOptions) => intercept(id, options, (given) => method(args, given)))
          );
        },
      }),
  };
}

/** Returns a host that can't reach these peers. */
export function cutOff(host: Host, peers: readonly NodeId[]): Host {
  return interceptCalls(host, (to, options, send) =>
    peers.includes(to) ? failCall(host, to) : send(options),
  );
}

/** Fails like a real call: it takes time, and its caller may ignore the failure. */
export function failCall({ clock }: Host, to: NodeId): Promise<never> {
  const failed = clock.sleep(1).then(() => Promise.reject(new RpcError('unavailable', `${to} is cut off`)));
  failed.catch(() => undefined);
  return failed;
}
