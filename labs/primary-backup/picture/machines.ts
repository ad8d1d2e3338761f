import type { Input, NodeId, ReplicaStatus } from '@lockstep/api';
import type { Phrase } from '@lockstep/sentences';
import { brief, type Fact, type Scene } from '@lockstep/test-harness/explain';
import type { ClientSeen, DeviceSeen, Seen } from '../src/seen.ts';
import { say } from './words.ts';

/** An input of the guest, or a packet that it made. */
export interface Entry {
  readonly kind: Input['kind'] | 'output';
  /** The instruction count. */
  readonly count: number;
  /** An output's number, and its bytes in hex. */
  readonly number?: number;
  readonly packet?: string;
}

/** A server's state. */
export interface Server {
  role: ReplicaStatus['role'];
  epoch: number;
  /** How many entries of the log its machine has run. */
  position: number;
  /** True if its machine has done something else than the next entry. */
  hasDiverged: boolean;
  /** The packets that its guest has made and that haven't gone out, with the time. */
  readonly held: Map<number, number>;
}

/** A client's latest request. */
export interface Request {
  readonly text: string;
  readonly isRead: boolean;
  readonly reply?: string;
}

/** A challenge's packet must be held this long. */
const LONG_MS = 100;

/** Follows the machines through one log: the inputs and outputs of whichever server has won the latest epoch. */
export class Machines {
  readonly log: Entry[] = [];
  readonly servers = new Map<NodeId, Server>();
  /** The winner of each epoch, from epoch 1. */
  readonly winners: NodeId[];
  address: NodeId;
  readonly requests = new Map<number, Request>();
  writes = 0;
  /** The bytes of each packet that went out. */
  readonly sent = new Map<number, string>();
  /** The position of each saved state, by its hash. */
  readonly #saved = new Map<string, number>();
  #hasHeldLong = false;
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.winners = scene.servers.slice(0, 1);
    this.address = scene.servers[0] ?? '';
    for (const node of scene.servers) this.#reset(node);
  }

  /** Returns true if the state may have changed. */
  see(fact: Fact<Seen>): boolean {
    if (this.#scene.isPlayed) this.#judge(fact.atMs);
    if (fact.kind !== 'seen') return false;
    const { node, seen, atMs } = fact;
    const server = this.servers.get(node);
    if (server === undefined) return this.#observeDevice(seen as DeviceSeen | ClientSeen);
    if (seen.kind === 'machine-on') this.#reset(node);
    else if (seen.kind === 'status') this.#report(node, server, seen.text);
    else if (seen.kind === 'input') this.#run(node, server, { kind: seen.input.kind, count: seen.count });
    else if (seen.kind === 'output-made') {
      const { number, count, packet } = seen;
      this.#run(node, server, { kind: 'output', count, number, packet });
      if (!this.sent.has(number)) server.held.set(number, atMs);
      if (server.role === 'primary') this.#scene.tell(say('makes', { node, number }));
    } else if (seen.kind === 'saved') this.#saved.set(seen.hash, server.position);
    else if (seen.kind === 'restored')
      Object.assign(server, { position: this.#saved.get(seen.hash) ?? 0, hasDiverged: false });
    else return false;
    return true;
  }

  #reset(node: NodeId): void {
    this.servers.set(node, { role: 'spare', epoch: 0, position: 0, hasDiverged: false, held: new Map() });
  }

  /** The observation has the role and the epoch only as the values of its sentence. */
  #report(node: NodeId, server: Server, text: string | Phrase): void {
    const { role: name, epoch } =
      (typeof text === 'string' ? undefined : (text.values['held'] as Phrase))?.values ?? {};
    const role =
      (['primary', 'backup'] as const).find((one) => (name as Phrase | undefined)?.id.endsWith(`/${one}`)) ??
      'spare';
    if (role !== server.role && server.epoch > 0)
      this.#scene.tell(say('becomes', { node, role: say(role, {}) }));
    server.role = role;
    server.epoch = Number(epoch ?? 0);
  }

  #run(node: NodeId, server: Server, entry: Entry): void {
    const next = this.log[server.position];
    const isNext = next?.kind === entry.kind && next.count === entry.count && next.packet === entry.packet;
    if (!server.hasDiverged && isNext) return void server.position++;
    if (node !== this.winners.at(-1)) return void (server.hasDiverged = true);
    const { number } = this.log.splice(server.position).find((one) => this.sent.has(one.number ?? 0)) ?? {};
    if (number !== undefined) this.#scene.tell(say('loses', { node, number }), 'bad');
    for (const other of this.servers.values()) {
      other.hasDiverged ||= other.position > server.position;
      other.position = Math.min(other.position, server.position);
    }
    server.position = this.log.push(entry);
    server.hasDiverged = false;
  }

  #observeDevice(seen: DeviceSeen | ClientSeen): boolean {
    if (seen.kind === 'sent') {
      this.sent.set(seen.number, seen.packet);
      for (const { held } of this.servers.values()) held.delete(seen.number);
      this.#scene.tell(say('sends', { node: seen.server, number: seen.number }));
    } else if (seen.kind === 'won') {
      this.winners.push(seen.server);
      this.#scene.tell(say('wins', { node: seen.server, epoch: seen.epoch }), 'good');
    } else if (seen.kind === 'announced') {
      if (seen.server !== this.address) this.#scene.tell(say('announces', { node: seen.server }));
      this.address = seen.server;
    } else if (seen.kind === 'called') {
      const { client, operation, key, value } = seen;
      const text = `${operation}(${brief(key, 6)}${operation === 'get' ? '' : `, ${brief(value)}`})`;
      this.requests.set(client, { text, isRead: operation === 'get' });
      if (operation !== 'get') this.writes++;
    } else if (seen.kind === 'answered') this.#answer(seen.client, seen.value.slice(-8));
    else return false;
    return true;
  }

  #answer(client: number, value: string): void {
    const request = this.requests.get(client);
    if (request === undefined) return;
    this.requests.set(client, { ...request, reply: value });
    this.#scene.tell(
      request.isRead ? say('answered with', { client, value }) : say('answered', { client }),
      'good',
    );
    if (this.address !== this.winners[0]) this.#scene.reach('failover');
  }

  #judge(nowMs: number): void {
    const node = this.winners.at(-1) ?? '';
    const [number = 0, sinceMs = nowMs] = [...(this.servers.get(node)?.held ?? [])][0] ?? [];
    if (this.#hasHeldLong || this.#scene.isDown(node) || nowMs - sinceMs < LONG_MS) return;
    this.#hasHeldLong = true;
    this.#scene.tell(say('long hold', { node, number, ms: LONG_MS }), 'warn');
    this.#scene.reach('held-reply');
  }
}
