import type { CallOptions, Client, Host, NodeId } from '@lockstep/api';

/** Decides when a call leaves. `send` makes the call with these arguments. */
export type Interceptor = (
  call: { readonly to: NodeId; readonly method: string; readonly args: unknown },
  send: (args: unknown) => Promise<unknown>,
) => Promise<unknown>;

type AnyService = Record<string, (args: unknown) => unknown>;

/** Returns a host whose calls go through an interceptor, in its own scope and in all scopes below. */
export function intercepted(host: Host, intercept: Interceptor): Host {
  function peer<Service extends object>(to: NodeId): Client<Service> {
    const client = host.peer<AnyService>(to);
    const get = (_: object, method: string | symbol): unknown => {
      const call = typeof method === 'string' ? client[method] : undefined;
      if (call === undefined) return undefined;
      return (args: unknown, options?: CallOptions) =>
        intercept({ to, method: String(method), args }, (sent) => call(sent, options));
    };
    return new Proxy({}, { get }) as Client<Service>;
  }
  const { id, clock, random, disk, log } = host;
  const serve = (service: object): void => host.serve(service);
  const scope = (name: string): Host => intercepted(host.scope(name), intercept);
  return Object.freeze({ id, clock, random, disk, log, serve, peer, scope });
}
