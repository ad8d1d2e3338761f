import type { Sentence } from '@lockstep/sentences';
import { listOf } from './phrases.ts';
import { say } from './words.ts';

/**
 * Describes simultaneous network faults in one sentence. A partition is recorded as a separate fault for each
 * direction of each link. This joins them into one: `cut {n1 n2} ↔ {n3 n4 n5}`.
 */
export function joinedFaults(faults: readonly (string | Sentence)[]): string | Sentence {
  const runs: (string | Sentence | Links)[] = [];
  for (const fault of withEffect(faults)) {
    const link = linkOf(fault);
    const last = runs.at(-1);
    if (link === undefined) runs.push(fault);
    else if (last instanceof Links && last.verb === link.verb) last.add(link);
    else runs.push(new Links(link));
  }
  const parts = runs.flatMap((run) =>
    run instanceof Links ? run.describe().map((values) => say(run.verb, values)) : [run],
  );
  // Tests often heal the network only to get a clean slate for the next faults.
  const [first, ...rest] = parts;
  if (first === undefined || !isOneOf(first, ['heal']) || rest.length === 0) return listOf('at once', parts);
  return say('heal first', { rest: listOf('at once', rest) });
}

/** The faults that replace the network model. */
const MODELS = ['network', 'network effects', 'reliable network'];

/** The faults that open or close links. Healing the network undoes them all. */
const LINKS = ['heal', 'connect', 'disconnect', 'cut', 'mend', 'partition', 'isolate all'];

/** Drops the faults that change nothing, or that a later one undoes. The network model comes last. */
function withEffect(faults: readonly (string | Sentence)[]): (string | Sentence)[] {
  const healed = faults.findLastIndex((fault) => isOneOf(fault, ['heal']));
  const kept: (string | Sentence)[] = [];
  const isOpen = new Map<string, boolean>();
  for (const [i, fault] of faults.entries()) {
    if (isOneOf(fault, MODELS) || (i < healed && isOneOf(fault, LINKS))) continue;
    if (typeof fault !== 'string' && isOneOf(fault, ['connect', 'disconnect', 'cut', 'mend'])) {
      const { node, from, to } = fault.values;
      const [target, opens] = [JSON.stringify([node, from, to]), isOneOf(fault, ['connect', 'mend'])];
      // After the network heals, every link is open. Otherwise we know only about the links that these faults name.
      if ((isOpen.get(target) ?? (healed < 0 ? undefined : true)) === opens) continue;
      isOpen.set(target, opens);
    }
    kept.push(fault);
  }
  return [...kept, ...faults.filter((fault) => isOneOf(fault, MODELS)).slice(-1)];
}

function isOneOf(fault: string | Sentence, ids: readonly string[]): boolean {
  return typeof fault !== 'string' && ids.some((id) => fault.id === `trace/${id}`);
}

/** A fault that cuts or restores one direction of a link. */
interface LinkFault {
  readonly verb: 'cut' | 'mend';
  readonly from: string;
  readonly to: string;
}

/** The values of one sentence about several links. */
type Group = Readonly<Record<'links' | 'from' | 'to', string>>;

function linkOf(fault: string | Sentence): LinkFault | undefined {
  if (typeof fault === 'string') return undefined;
  const verb = (['cut', 'mend'] as const).find((one) => fault.id === `trace/${one}`);
  const { from, to } = fault.values;
  return verb !== undefined && typeof from === 'string' && typeof to === 'string'
    ? { verb, from, to }
    : undefined;
}

/** A set of directed links that can be described compactly. */
class Links {
  readonly verb: LinkFault['verb'];
  readonly #targets = new Map<string, Set<string>>();

  constructor(first: LinkFault) {
    this.verb = first.verb;
    this.add(first);
  }

  add({ from, to }: LinkFault): void {
    this.#targets.getOrInsert(from, new Set()).add(to);
  }

  /** Lists two-way links first, then one-way links. Nodes with the same peers are grouped. */
  describe(): Group[] {
    return [...this.#grouped('↔', (from, to) => this.#has(to, from)), ...this.#grouped('→', () => true)];
  }

  #grouped(arrow: string, matches: (from: string, to: string) => boolean): Group[] {
    const partners = (from: string): string[] =>
      [...(this.#targets.get(from) ?? [])].filter((to) => matches(from, to));
    const groups: Group[] = [];
    for (const from of this.#targets.keys()) {
      const others = partners(from);
      if (others.length === 0) continue;
      const alike = [...this.#targets.keys()].filter((node) => isSameSet(partners(node), others));
      const ends = { from: nodes(alike), to: nodes(others) };
      groups.push({ links: `${ends.from} ${arrow} ${ends.to}`, ...ends });
      for (const one of alike) {
        for (const other of others) {
          this.#targets.get(one)?.delete(other);
          if (arrow === '↔') this.#targets.get(other)?.delete(one);
        }
      }
    }
    return groups;
  }

  #has(from: string, to: string): boolean {
    return this.#targets.get(from)?.has(to) === true;
  }
}

function isSameSet(some: readonly string[], others: readonly string[]): boolean {
  return some.length === others.length && some.every((one) => others.includes(one));
}

function nodes(ids: readonly string[]): string {
  return ids.length === 1
    ? ids.join('')
    : `{${ids.toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1)).join(' ')}}`;
}
