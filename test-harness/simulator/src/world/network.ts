/*
 * Says which links are up, and gives each message its own random numbers. A *link* is one direction between two nodes.
 *
 * A message's numbers depend only on the seed, its link and its position on that link. They don't come from one shared
 * stream, so an extra message on one link doesn't change the fate of the messages on any other.
 */
import type { NodeId } from '@lockstep/api';
import { SITE } from './chooser.ts';
import type { Chooser } from './chooser.ts';
import type { DrawPurpose, MessageDraw, MessageFate, NetworkModel } from '../faults/network-model.ts';

/** The minimum delay of a message, in µs. */
export const MIN_DELAY_US = 50;

/** The maximum number of nodes. A link's number is `from * MAX_NODES + to`. */
export const MAX_NODES = 64;

/** These numbers are part of choice sites, which stored overrides name. */
export const PURPOSES: Readonly<Record<DrawPurpose, number>> = {
  latency: 0,
  jitter: 1,
  loss: 2,
  duplicate: 3,
  'copy-latency': 4,
  reorder: 5,
  'reorder-range': 6,
  'dead-call': 7,
  spare: 8,
  deviation: 9,
};

/** We draw probabilities in millionths, because every choice needs a finite domain. */
export const MILLION = 1_000_000;

/** The links between nodes, and the current network model. */
export class Network {
  readonly #ids: readonly NodeId[];
  /** 1 for each link that is up. */
  readonly #open = new Uint8Array(MAX_NODES * MAX_NODES).fill(1);
  /** How many messages each link has carried. */
  readonly #numbers = new Uint32Array(MAX_NODES * MAX_NODES);
  readonly #disconnected = new Set<number>();
  readonly #blocked = new Set<number>();
  /** During a partition, each node's group. */
  #groups: ReadonlyMap<number, number> | undefined;
  readonly #draw: LinkDraw;
  model: NetworkModel;

  constructor(ids: readonly NodeId[], model: NetworkModel, chooser: Chooser) {
    if (ids.length > MAX_NODES)
      throw new RangeError(`a world has at most ${MAX_NODES} nodes, not ${ids.length}`);
    this.#ids = ids;
    this.model = model;
    this.#draw = new LinkDraw(chooser);
  }

  isOpen(from: number, to: number): boolean {
    return this.#open[from * MAX_NODES + to] === 1;
  }

  /** Returns the number of the next message on a link, starting at 1. */
  nextNumber(from: number, to: number): number {
    const link = from * MAX_NODES + to;
    const number = (this.#numbers[link] ?? 0) + 1;
    this.#numbers[link] = number;
    return number;
  }

  hasSent(from: number, to: number): boolean {
    return this.#numbers[from * MAX_NODES + to] !== 0;
  }

  /** Returns the random source for one message. The next call reuses the object. */
  drawFor(from: number, to: number, number: number, bytes: number): MessageDraw {
    const draw = this.#draw;
    draw.link = from * MAX_NODES + to;
    draw.number = number;
    draw.bytes = bytes;
    draw.from = this.#ids[from] ?? '?';
    draw.to = this.#ids[to] ?? '?';
    return draw;
  }

  isConnected(node: number): boolean {
    return !this.#disconnected.has(node);
  }

  setConnected(node: number, connected: boolean): void {
    if (connected) this.#disconnected.delete(node);
    else this.#disconnected.add(node);
    this.#recompute();
  }

  setBlocked(from: number, to: number, blocked: boolean): void {
    if (blocked) this.#blocked.add(from * MAX_NODES + to);
    else this.#blocked.delete(from * MAX_NODES + to);
    this.#recompute();
  }

  /** Partitions the network, or ends the partition if `groups` is `undefined`. Nodes without a group are isolated. */
  setGroups(groups: ReadonlyMap<number, number> | undefined): void {
    this.#groups = groups;
    this.#recompute();
  }

  heal(): void {
    this.#disconnected.clear();
    this.#blocked.clear();
    this.#groups = undefined;
    this.#recompute();
  }

  /** Every message looks its link up, and faults are rare. So the table is worked out in advance. */
  #recompute(): void {
    for (let from = 0; from < this.#ids.length; from++) {
      for (let to = 0; to < this.#ids.length; to++) {
        const isOpen = from === to || this.#allows(from, to);
        this.#open[from * MAX_NODES + to] = isOpen ? 1 : 0;
      }
    }
  }

  #allows(from: number, to: number): boolean {
    if (this.#disconnected.has(from) || this.#disconnected.has(to)) return false;
    if (this.#blocked.has(from * MAX_NODES + to)) return false;
    if (this.#groups === undefined) return true;
    const group = this.#groups.get(from);
    return group !== undefined && group === this.#groups.get(to);
  }
}

class LinkDraw implements MessageDraw {
  link = 0;
  number = 0;
  bytes = 0;
  from = '';
  to = '';
  readonly #chooser: Chooser;

  constructor(chooser: Chooser) {
    this.#chooser = chooser;
  }

  below(purpose: DrawPurpose, n: number): number {
    return this.#chooser.choose(SITE.message, this.link, this.number, PURPOSES[purpose], n);
  }

  chance(purpose: DrawPurpose, p: number): boolean {
    if (p <= 0) return false;
    // High numbers mean yes. Shrinking lowers a run's choices towards 0, and that should remove faults.
    return this.below(purpose, MILLION) >= MILLION - p * MILLION;
  }
}

/** Makes a fate object that can be reused for many messages. */
export function freshFate(): MessageFate {
  return { delayUs: MIN_DELAY_US, lost: false, failAfterUs: undefined, copies: [] };
}

/** Resets a fate to the default: the message arrives once, after 50 to 150 µs. */
export function resetFate(fate: MessageFate, draw: MessageDraw): void {
  fate.delayUs = MIN_DELAY_US + draw.below('latency', 101);
  fate.lost = false;
  fate.failAfterUs = undefined;
  if (fate.copies.length > 0) fate.copies.length = 0;
}
