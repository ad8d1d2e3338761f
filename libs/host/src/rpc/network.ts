import type { NodeId, RpcError } from '@lockstep/api';
import type { BootLifetime } from '../boot-lifetime.ts';
import type { HostOptions } from '../options.ts';
import { Acceptor } from './acceptor.ts';
import type { PeerAddress } from './address.ts';
import { PeerLink } from './peer-link.ts';
import type { LinkParts } from './peer-link.ts';
import type { Services } from './services.ts';

/** A node's network. It has an acceptor for incoming calls, and a link to each peer and to itself. */
export class Network {
  readonly #parts: LinkParts;
  readonly #acceptor: Acceptor;
  readonly #links = new Map<NodeId, PeerLink>();
  readonly #reported = new Set<string>();

  constructor(
    parts: LinkParts,
    { peers, callers = [] }: Pick<HostOptions, 'peers' | 'callers'>,
    services: Services,
    lifetime: BootLifetime,
  ) {
    this.#parts = parts;
    for (const [id, address] of Object.entries(peers)) {
      if (id !== parts.self) this.#links.set(id, new PeerLink(id, address, parts));
    }
    this.#acceptor = new Acceptor(parts, {
      callers: new Set([parts.self, ...this.#links.keys(), ...callers]),
      handle: (from, request, answer) => {
        if (!lifetime.isAlive) return;
        services.handle(from, request, (outcome) => {
          if (lifetime.isAlive) answer(outcome);
        });
      },
      greeted: (id) => this.#links.get(id)?.noteAlive(),
    });
  }

  async listen(address: PeerAddress): Promise<PeerAddress> {
    const bound = await this.#acceptor.listen(address);
    // A node's calls to itself go over the network like any other call.
    this.#links.set(this.#parts.self, new PeerLink(this.#parts.self, reachable(bound), this.#parts));
    return bound;
  }

  link(id: NodeId): PeerLink | undefined {
    return this.#links.get(id);
  }

  /** Logs an error that no retry can cure, once for each call. Callers often mistake it for a lost message. */
  report(call: string, { code, message }: RpcError): void {
    if (this.#reported.has(`${call} ${code}`)) return;
    this.#reported.add(`${call} ${code}`);
    this.#parts.log.warn(`${call} failed, and a retry won't help: ${message}`);
  }

  /** Drops all messages to and from these nodes. Each call replaces the previous set. */
  cutOff(ids: ReadonlySet<NodeId>): void {
    for (const [id, link] of this.#links) link.setCutOff(ids.has(id));
    this.#acceptor.cutOff(ids);
  }

  async close(): Promise<void> {
    for (const link of this.#links.values()) link.close();
    await this.#acceptor.close();
  }
}

/** A wildcard address works for listening, but not for connecting. */
function reachable(address: PeerAddress): PeerAddress {
  if ('path' in address) return address;
  const { host, port } = address;
  if (host === '0.0.0.0') return { host: '127.0.0.1', port };
  return { host: host === '::' ? '::1' : host, port };
}
