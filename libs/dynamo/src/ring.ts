import type { DynamoOptions, NodeId } from '@lockstep/api';
import { digestOfText } from './merkle.ts';

/** How many positions each server has on the ring. Using many spreads the keys evenly (Dynamo §4.2). */
const PLACES = 64;

/** The members as of a numbered change. */
export interface Membership {
  readonly change: number;
  readonly members: readonly NodeId[];
}

/**
 * Consistent hashing. Keys and servers have positions on a ring, and a key belongs to the next servers after it. When
 * a server joins or leaves, only its neighbors are affected.
 */
export class Ring {
  readonly membership: Membership;
  readonly #copies: number;
  /** The latest key's preference list. A request looks up the same key many times. */
  #latest: { readonly key: string; readonly order: readonly NodeId[] } | undefined;
  /** Each position on the ring, with all members in the order they appear from there on. */
  readonly #places: readonly { readonly place: number; readonly order: readonly NodeId[] }[];

  constructor(membership: Membership, copies: DynamoOptions['copies']) {
    const { members } = membership;
    this.membership = membership;
    this.#copies = Math.min(copies ?? members.length, members.length);
    const places = members
      .flatMap((server) =>
        Array.from({ length: PLACES }, (_, i) => ({ place: placeOf(`${server}/${i}`), server })),
      )
      .toSorted((a, b) => a.place - b.place);
    // Go backward around the ring. Each position's order is the next one's, with its own server moved to the front.
    let order = [...new Set(places.map(({ server }) => server))];
    this.#places = places
      .toReversed()
      .map(({ place, server }) => {
        order = [server, ...order.filter((other) => other !== server)];
        return { place, order };
      })
      .toReversed();
  }

  get members(): readonly NodeId[] {
    return this.membership.members;
  }

  /** Returns the servers that a key belongs to. */
  homes(key: string): readonly NodeId[] {
    return this.order(key).slice(0, this.#copies);
  }

  /** Returns a key's preference list: its home servers first, followed by the possible stand-ins. */
  order(key: string): readonly NodeId[] {
    if (this.#latest?.key !== key) this.#latest = { key, order: this.#lookUp(key) };
    return this.#latest.order;
  }

  #lookUp(key: string): readonly NodeId[] {
    const place = placeOf(key);
    return (this.#places.find((next) => next.place >= place) ?? this.#places[0])?.order ?? [];
  }
}

function placeOf(name: string): number {
  return digestOfText(name);
}
