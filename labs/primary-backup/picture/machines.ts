import type { Input, NodeId, ReplicaStatus } from '@lockstep/api';
import { decodeKvReply, encodeKvRequest } from '@lockstep/guest-machine';
import type { Phrase } from '@lockstep/sentences';
import { brief, findPart } from '@lockstep/test-harness/explain';
import type { Fact, RepliedFact, Scene, SentFact, Text } from '@lockstep/test-harness/explain';
import type { ClientObservation, DeviceObservation, PrimaryBackupObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** An input of the guest, or a packet that it made. */
export interface Entry {
  readonly kind: Input['kind'] | 'output';
  /** The instruction count. */
  readonly count: number;
  /** An output's number. */
  readonly number?: number;
  /** A packet's bytes in hex. */
  readonly packet?: string;
  /** What a packet of the key/value guest says, such as `append a`. */
  readonly content?: Text | undefined;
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
  /** The appends that had been confirmed when it was made. A read must return them all. */
  readonly confirmed: readonly string[];
  /** An append's value. */
  readonly appended: string | undefined;
  readonly isWrong?: boolean;
}

/** A challenge's packet must be held this long. */
const LONG_MS = 100;

/** A request and its reply both begin with the client and the request's number. */
const ID_BYTES = 8;

function requestIdOf(packet: Uint8Array): string {
  return packet.subarray(0, ID_BYTES).toHex();
}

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
  /** What each request says, by the bytes of its client and its number. */
  readonly #contents = new Map<string, string>();
  /** Only the playground keeps this, where all requests are for one key. */
  #confirmed: readonly string[] = [];
  #hasHeldLong = false;
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
    this.winners = scene.servers.slice(0, 1);
    this.address = scene.servers[0] ?? '';
    for (const node of scene.servers) this.#reset(node);
  }

  /** Returns true if the state may have changed. */
  see(fact: Fact<PrimaryBackupObservation>): boolean {
    if (this.#scene.isPlayed) this.#judge(fact.atMs);
    if (fact.kind !== 'seen') return false;
    const { node, seen, atMs } = fact;
    const server = this.servers.get(node);
    if (server === undefined) return this.#observeDevice(seen as DeviceObservation | ClientObservation);
    if (seen.kind === 'machine-on') this.#reset(node);
    else if (seen.kind === 'status') this.#report(node, server, seen.text);
    else if (seen.kind === 'input') {
      const { input, count } = seen;
      const packet = input.kind === 'packet' && {
        packet: input.packet.toHex(),
        content: this.#contentOf(input.packet),
      };
      this.#run(node, server, { kind: input.kind, count, ...packet });
    } else if (seen.kind === 'output-made') {
      const { number, count, packet } = seen;
      this.#run(node, server, { kind: 'output', count, number, packet, content: this.#replyIn(packet) });
      if (!this.sent.has(number)) server.held.set(number, atMs);
      if (server.role === 'primary') this.#scene.tell(say('makes', { node, number }));
    } else if (seen.kind === 'saved') this.#saved.set(seen.hash, server.position);
    else if (seen.kind === 'restored')
      Object.assign(server, { position: this.#saved.get(seen.hash) ?? 0, hasDiverged: false });
    else return false;
    return true;
  }

  /** Labels a message with the clients' requests in it. Designs wrap them in any shape, so we look for bytes. */
  label(message: SentFact | RepliedFact): Text | undefined {
    const requests: string[] = [];
    findPart(
      message.value,
      (part) => part instanceof Uint8Array && requests.push(this.#contentOf(part) ?? '') < 0,
    );
    if (requests.some(Boolean)) return [...new Set(requests.filter(Boolean))].join(', ');
    const { node, to, value } = message.kind === 'sent' ? message : message.call;
    if (typeof value !== 'object') return undefined;
    if (this.servers.get(node)?.role !== 'primary' || this.servers.get(to)?.role !== 'backup')
      return undefined;
    if (message.kind === 'replied') return message.error ?? say('ack', {});
    const list = findPart(
      message.value,
      (part) => (Array.isArray(part) || part instanceof Uint8Array) && part.length > 0,
    );
    return say(list === undefined ? 'heartbeat' : 'entries', {});
  }

  #contentOf(packet: Uint8Array): string | undefined {
    return this.#contents.get(requestIdOf(packet));
  }

  #replyIn(hex: string): Text | undefined {
    // Other guests' packets are no replies, and may be long.
    if (!this.#contents.has(hex.slice(0, 2 * ID_BYTES))) return undefined;
    const reply = decodeKvReply(Uint8Array.fromHex(hex));
    if (reply === undefined) return undefined;
    const { status, value } = reply;
    // An entry has room for ten characters.
    if (value.length > 2) return `"${value.length > 7 ? '…' : ''}${value.slice(value.length > 7 ? -6 : 0)}"`;
    return say('reply', { value: value === '' && status !== 'none' ? status : `"${value}"` });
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

  #observeDevice(seen: DeviceObservation | ClientObservation): boolean {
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
      const appended = operation === 'append' && this.#scene.isPlayed ? value : undefined;
      this.requests.set(client, { text, isRead: operation === 'get', confirmed: this.#confirmed, appended });
      this.#contents.set(
        requestIdOf(encodeKvRequest(seen)),
        `${operation} ${brief(operation === 'get' ? key : value, 3)}`,
      );
      if (operation !== 'get') this.writes++;
    } else if (seen.kind === 'answered') this.#answer(seen.client, seen.value);
    else return false;
    return true;
  }

  #answer(client: number, whole: string): void {
    const request = this.requests.get(client);
    if (request === undefined) return;
    const value = whole.slice(-8);
    const isWrong = request.isRead && request.confirmed.some((one) => !whole.includes(one));
    if (request.appended !== undefined) this.#confirmed = [...this.#confirmed, request.appended];
    this.requests.set(client, { ...request, reply: value, isWrong });
    this.#scene.tell(
      request.isRead ? say('answered with', { client, value }) : say('answered', { client }),
      isWrong ? 'bad' : 'good',
    );
    if (isWrong) this.#scene.reach('lost-reply');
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
