import type { NodeId } from '@lockstep/api';
import type { Observation } from '../suite/types.ts';

/** Typical runs have a few hundred features. */
const MAX_FEATURES = 4_000;

/**
 * Collects hashed features that tell a search whether a run did something new. Some features record which event
 * reached a server during which step. Others record how the servers' states compare. Features contain no server names
 * or exact numbers, so a situation doesn't count as new just because it happens on another server or at a later time.
 */
export class Novelty {
  readonly #features = new Set<number>();
  /** Each node's latest observation of each kind, if it has numbers or booleans. */
  readonly #shown = new Map<string, Map<NodeId, Readonly<Record<string, unknown>>>>();

  get features(): number[] {
    return [...this.#features].sort((a, b) => a - b);
  }

  /** Notes that an event reached a node in the middle of a step. */
  overlapped(event: string, step: string): void {
    this.#add(`${event} in ${step}`);
  }

  /** Records how one node's observation compares with those of the other nodes. */
  observed(node: NodeId, seen: Observation): void {
    const values: Readonly<Record<string, unknown>> = { ...seen };
    const names = Object.keys(values).filter((name) => isMeasure(values[name]));
    if (names.length === 0) return;
    let shown = this.#shown.get(seen.kind);
    if (shown === undefined) this.#shown.set(seen.kind, (shown = new Map()));
    shown.set(node, values);
    const others = [...shown].filter(([other]) => other !== node).map(([, other]) => other);
    const relations = others.map((other) =>
      names.map((name) => relation(values[name], other[name])).join(''),
    );
    this.#add(`${seen.kind} ${names.join(' ')}: ${relations.sort().join(' ')}`);
  }

  #add(text: string): void {
    if (this.#features.size >= MAX_FEATURES) return;
    let hash = 0x811c9dc5;
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
    this.#features.add(hash >>> 0);
  }
}

function isMeasure(value: unknown): value is number | boolean {
  return typeof value === 'number' || typeof value === 'boolean';
}

/** Compares a value with another server's. */
function relation(own: unknown, other: unknown): string {
  if (!isMeasure(own) || !isMeasure(other)) return '?';
  if (typeof own === 'boolean') return own === other ? (own ? 'b' : 'n') : own ? '1' : '0';
  return own < Number(other) ? '<' : own > Number(other) ? '>' : '=';
}
