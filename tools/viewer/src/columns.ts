import {
  packetOf,
  TRACE_KINDS,
  type Phrase,
  type StateChange,
  type TraceEvent,
} from '@lockstep/simulator/trace';
import type { RunView } from './run-view.ts';

/**
 * A run as a page stores it. Events and changes are columns of small numbers, and each text appears once. This takes
 * a tenth of the space of plain objects and parses much faster.
 */
export interface PackedRun extends Omit<RunView, 'trace' | 'states' | 'phrases'> {
  readonly texts: readonly string[];
  /** `sequence` and `atUs` hold the difference from the previous event. */
  readonly events: {
    readonly sequence: readonly number[];
    readonly atUs: readonly number[];
    readonly kind: readonly number[];
    /** An index into `texts`, or -1 for none. The other text columns work the same way. */
    readonly node: readonly number[];
    /** The distance back to the parent, or 0 for none. */
    readonly parent: readonly number[];
    readonly message: readonly number[];
    readonly text: readonly number[];
    /** For messages and packets: the phrase as JSON. The page needs no other event's phrase. */
    readonly phrase: readonly number[];
  };
  readonly changes: {
    readonly sequence: readonly number[];
    readonly atUs: readonly number[];
    readonly node: readonly number[];
    readonly name: readonly number[];
    readonly value: readonly number[];
    readonly news: readonly number[];
  };
}

/** Packs a run for a page. */
export function pack(view: RunView): PackedRun {
  const { trace, states, phrases: _, ...rest } = view;
  const texts = new Texts();
  return {
    ...rest,
    events: {
      sequence: differences(trace.map(({ sequence }) => sequence)),
      atUs: differences(trace.map(({ atUs }) => atUs)),
      kind: trace.map(({ kind }) => TRACE_KINDS.indexOf(kind)),
      node: trace.map(({ node }) => texts.place(node)),
      parent: trace.map(({ sequence, parent }) => (parent === undefined ? 0 : sequence - parent)),
      message: trace.map(({ message }) => texts.place(message)),
      text: trace.map(({ text }) => texts.place(text)),
      phrase: trace.map((event) =>
        (event.message ?? packetOf(event)) === undefined || event.phrase === undefined
          ? -1
          : texts.place(JSON.stringify(event.phrase)),
      ),
    },
    changes: {
      sequence: differences(states.map(([sequence]) => sequence)),
      atUs: differences(states.map(([, atUs]) => atUs)),
      node: states.map(([, , node]) => texts.place(node)),
      name: states.map(([, , , name]) => texts.place(name)),
      value: states.map(([, , , , value]) => texts.place(value ?? undefined)),
      news: states.map(([, , , , , news]) => texts.place(news)),
    },
    texts: texts.all,
  };
}

/** Reverses {@link pack}. */
export function unpack({ events, changes, texts, ...rest }: PackedRun): RunView {
  const text = (place: number | undefined): string => texts[place ?? -1] ?? '';
  const phrases = new Map<number, Phrase>();
  for (const place of events.phrase)
    if (place >= 0 && !phrases.has(place)) phrases.set(place, JSON.parse(text(place)) as Phrase);
  const sequences = sums(events.sequence);
  const times = sums(events.atUs);
  const trace = sequences.map((sequence, i): TraceEvent => {
    const [node = -1, parent = 0, message = -1] = [events.node[i], events.parent[i], events.message[i]];
    const phrase = phrases.get(events.phrase[i] ?? -1);
    return {
      sequence,
      atUs: times[i] ?? 0,
      kind: TRACE_KINDS[events.kind[i] ?? 0] ?? 'note',
      ...(node < 0 ? {} : { node: text(node) }),
      ...(parent === 0 ? {} : { parent: sequence - parent }),
      ...(message < 0 ? {} : { message: text(message) }),
      text: text(events.text[i]),
      ...(phrase === undefined ? {} : { phrase }),
    };
  });
  const changedAt = sums(changes.atUs);
  const states = sums(changes.sequence).map((sequence, i): StateChange => {
    const [value = -1, news = -1] = [changes.value[i], changes.news[i]];
    const change = [
      sequence,
      changedAt[i] ?? 0,
      text(changes.node[i]),
      text(changes.name[i]),
      value < 0 ? null : text(value),
    ] as const;
    return news < 0 ? change : [...change, text(news)];
  });
  return { ...rest, trace, states };
}

class Texts {
  readonly all: string[] = [];
  readonly #places = new Map<string, number>();

  place(text: string | undefined): number {
    if (text === undefined) return -1;
    const known = this.#places.get(text);
    if (known !== undefined) return known;
    this.#places.set(text, this.all.length);
    return this.all.push(text) - 1;
  }
}

function differences(numbers: readonly number[]): number[] {
  return numbers.map((number, i) => number - (numbers[i - 1] ?? 0));
}

function sums(numbers: readonly number[]): number[] {
  let sum = 0;
  return numbers.map((number) => (sum += number));
}
