import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { TRACE } from '@lockstep/test-harness/services';
import type { DeferredAnswer, Device, DeviceContext, DeviceWorld } from '@lockstep/test-harness/suite';
import { shortHex } from './hex.ts';
import { Refusals } from './refusals.ts';
import type { ClientObservation } from './seen.ts';
import { say } from './words.ts';

/** How many packets may queue for a server that isn't receiving. The switch drops the rest. */
const QUEUE_LENGTH = 256;

/**
 * What a disconnected server can't do. It can never send packets or take the address. With `all`, it can't receive
 * either.
 */
export type Unreachable = 'all' | 'to send';

/** The queue of packets for one boot of one server. */
interface Line {
  readonly boot: number;
  readonly packets: Uint8Array[];
  waiting: DeferredAnswer | undefined;
  taken: number;
}

/** A client's end of the switch. */
type Receiver = (packet: Uint8Array) => void;

/**
 * The clients' network: one switch with the servers on one side and the clients on the other. It routes the service's
 * address to one server. It loses nothing unless the script cuts a server off.
 */
export class Switch implements Device {
  readonly label = 'network';
  readonly farSide = 'client';
  /** A fixed delay keeps a server's packets and announcements in order. */
  readonly hopUs = [60, 60] as const;
  readonly waits = ['receive'] as const;
  readonly handlers;
  /** How long a server waits for the confirmation of a `send` or an `announce`, in ms. Both take effect at once. */
  confirmMs = 0;
  /** If set, it is asked at each `send` and `announce`, and fails that one call by returning true. */
  rejectsCall: (() => boolean) | undefined;
  /** Every `send` of the packet with this number fails. */
  rejectedPacket: number | undefined;
  readonly refusals = new Refusals('the switch cannot be reached');
  readonly #sent = new Set<number>();
  /** The current quiet period, if there is one. */
  #quiet: Promise<unknown> | undefined;
  #world: DeviceWorld | undefined;
  #address: NodeId;
  /** The epoch of the latest announcement. */
  #epoch = 1;
  readonly #lines = new Map<NodeId, Line>();
  readonly #cut = new Map<NodeId, Unreachable>();
  readonly #receivers = new Map<number, Receiver>();
  readonly #clientOf: (packet: Uint8Array) => number;

  /**
   * @param address the server that has the service's address at first.
   * @param clientOf returns the client to which a packet is addressed.
   */
  constructor(address: NodeId, clientOf: (packet: Uint8Array) => number) {
    this.#address = address;
    this.#clientOf = clientOf;
    this.handlers = {
      receive: (_args: unknown, context: DeviceContext) => this.#receive(context),
      send: (args: unknown, context: DeviceContext) =>
        this.#send(args as { number: number; packet: Uint8Array }, context),
      announce: (args: unknown, context: DeviceContext) => this.#announce(args as number, context),
    };
  }

  start(world: DeviceWorld): void {
    this.#world = world;
  }

  describeAnswer(_method: string, value: unknown): Sentence | undefined {
    return value instanceof Uint8Array ? say('from a client', { bytes: value.length }) : undefined;
  }

  /** Returns how many packets a server has taken from its network card in its current boot. */
  takenBy(server: NodeId): number {
    return this.#lines.get(server)?.taken ?? 0;
  }

  /** Returns how many packets are waiting for a server to take them. */
  queuedFor(server: NodeId): number {
    return this.#line(server, this.#world?.bootOf(server) ?? 0).packets.length;
  }

  /** The number of the guest's packets that have gone out, not counting duplicates. */
  get sent(): number {
    return this.#sent.size;
  }

  /** The server that currently receives the service's packets. */
  get address(): NodeId {
    return this.#address;
  }

  /** Cuts a server off from the clients' network. */
  cut(server: NodeId, what: Unreachable = 'all'): void {
    this.#cut.set(server, what);
    this.#world?.note(say(what === 'all' ? 'cut off' : 'cannot send', { server }));
  }

  mend(server: NodeId): void {
    this.#cut.delete(server);
    this.#world?.note(say('connected', { server }));
    // A `receive` from the time of the cut must not have to wait for a further packet.
    const line = this.#lines.get(server);
    if (line?.waiting !== undefined && line.packets.length > 0)
      this.#world?.after(0, () => this.#serve(server, line));
  }

  /** Makes the switch fast and reliable. */
  repair(): void {
    this.confirmMs = 0;
    this.rejectsCall = undefined;
    this.rejectedPacket = undefined;
  }

  /** Silences the clients until `period` has ended. */
  async silenceClients(period: Promise<void>): Promise<void> {
    this.#quiet = period;
    try {
      await period;
    } finally {
      this.#quiet = undefined;
    }
  }

  /** True during a quiet period. The switch then drops the clients' packets. */
  get isQuiet(): boolean {
    return this.#quiet !== undefined;
  }

  /** Waits until the clients may send again. Returns how many ms that took, which a client's deadline must exclude. */
  async endOfQuiet(): Promise<number> {
    const sinceMs = this.#world?.atMs ?? 0;
    while (this.#quiet !== undefined) await this.#quiet;
    return (this.#world?.atMs ?? 0) - sinceMs;
  }

  /** Registers `receiver` for a client's packets. It's called in an event of the switch. */
  attach(client: number, receiver: Receiver): void {
    this.#receivers.set(client, receiver);
  }

  /** Sends a client's packet to the service, with a delay of `delayMs`. */
  fromClient(packet: Uint8Array, delayMs: number): void {
    if (this.isQuiet) return;
    const copy = packet.slice();
    this.#world?.after(delayMs, () => this.#deliver(copy));
  }

  /** Reports a client's request or answer to the judges. */
  observe(seen: ClientObservation): void {
    this.#world?.observe(seen);
  }

  #deliver(packet: Uint8Array): void {
    const world = this.#world;
    const to = this.#address;
    if (world === undefined || this.#cut.get(to) === 'all' || !world.isUp(to)) return;
    const line = this.#line(to, world.bootOf(to));
    if (line.waiting !== undefined) this.#hand(to, line, packet);
    else if (line.packets.length < QUEUE_LENGTH) line.packets.push(packet);
  }

  #hand(to: NodeId, line: Line, packet: Uint8Array): void {
    this.#world?.observe({ kind: 'delivered', server: to, boot: line.boot, packet: packet.toHex() });
    line.waiting?.answer(packet);
    line.waiting = undefined;
    line.taken++;
  }

  /** Returns the queue for a boot of a server. Packets for an earlier boot are discarded. */
  #line(server: NodeId, boot: number): Line {
    const known = this.#lines.get(server);
    if (known?.boot === boot) return known;
    const line: Line = { boot, packets: [], waiting: undefined, taken: 0 };
    this.#lines.set(server, line);
    return line;
  }

  #receive(context: DeviceContext): void {
    const line = this.#line(context.from, context.boot);
    line.waiting = context.defer();
    this.#serve(context.from, line);
  }

  /** Answers a pending `receive` with the oldest packet in the queue, if there is one. */
  #serve(server: NodeId, line: Line): void {
    if (line.waiting === undefined || this.#cut.get(server) === 'all') return;
    const first = line.packets.shift();
    if (first !== undefined) this.#hand(server, line, first);
  }

  #send({ number, packet }: { number: number; packet: Uint8Array }, context: DeviceContext): void {
    const { from, boot } = context;
    if (this.#isCut(context, number === this.rejectedPacket)) return;
    context.passedOn?.();
    const hex = packet.toHex();
    const text = TRACE.say('of a node', {
      node: from,
      what: say('sends', { number, packet: shortHex(hex) }),
    });
    this.#world?.observe({ kind: 'sent', text, server: from, boot, number, packet: hex });
    this.#world?.show(from, 'switch/packets out', say('up to', { number }));
    this.#sent.add(number);
    this.#confirm(context);
    this.#world?.after(context.draw.integer(50, 150) / 1000, () =>
      this.#receivers.get(this.#clientOf(packet))?.(packet),
    );
  }

  #announce(epoch: number, context: DeviceContext): void {
    const { from, boot } = context;
    if (this.#isCut(context) || epoch < this.#epoch) return;
    this.#world?.show(this.#address, 'switch/address', undefined);
    this.#address = from;
    this.#epoch = epoch;
    this.#world?.show(from, 'switch/address', say('address', {}));
    const text = TRACE.say('of a node', { node: from, what: say('has the address', { epoch }) });
    this.#world?.observe({ kind: 'announced', text, server: from, boot, epoch });
    this.#confirm(context);
  }

  #confirm(context: DeviceContext): void {
    if (this.confirmMs === 0) return;
    const answer = context.defer();
    this.#world?.after(this.confirmMs, () => answer.answer(undefined));
  }

  /** True if the caller can't reach the switch. Its call then fails after a delay. */
  #isCut(context: DeviceContext, isRejected = false): boolean {
    if (!isRejected && !this.#cut.has(context.from) && this.rejectsCall?.() !== true) return false;
    this.refusals.refuse(this.#world, context.from, context.boot, context.defer());
    return true;
  }
}
