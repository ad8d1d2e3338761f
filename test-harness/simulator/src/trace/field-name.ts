/* Decides which recorded names belong to the field that a user asks for. */

/** One step of a path such as `peers["n2"].next`. */
interface Segment {
  readonly text: string;
  /** A key or an index keeps its letter case. */
  readonly isKey: boolean;
}

const KEY = String.raw`("(?:[^"\\]|\\.)*"|.*?)`;

/** Matches `[key]`, `.get(key)` or a field. The names of a node's states have slashes in place of dots. */
const SEGMENT = new RegExp(
  String.raw`\[${KEY}\](?=$|[.[])|\.(?:get|has|at)\(${KEY}\)(?=$|[.[])|([^.[/]+)`,
  'g',
);

/** Stands for a key that we couldn't read, or for every key. Users can type `[*]` for it. */
const ANY_KEY = '…';

/** A field as a user has typed it: `votedFor`, `this.election.votes`, `rf.log[3]` or `entries["k"]`. */
export class FieldName {
  readonly #segments: readonly Segment[];
  /** Returns a key as reports print it, such as `#3` for a long token. */
  readonly #shorten: (key: string) => string;

  private constructor(segments: readonly Segment[], shorten: (key: string) => string) {
    this.#segments = segments;
    this.#shorten = shorten;
  }

  static parse(typed: string, shorten = (key: string): string => key): FieldName {
    return new FieldName(segmentsOf(typed), shorten);
  }

  /** The first field of the path, in lower case. */
  get head(): string {
    return this.#segments[0]?.text.toLowerCase() ?? '';
  }

  /** Drops the leading fields that none of these names has. They are receivers, such as `this` and `rf`. */
  among(names: readonly string[]): FieldName {
    const known = new Set(names.flatMap(segmentsOf).map(({ text }) => text.toLowerCase()));
    const first = this.#segments.findIndex(
      ({ text, isKey }, i) => i === this.#lastField || (!isKey && known.has(text.toLowerCase())),
    );
    return new FieldName(this.#segments.slice(Math.max(0, first)), this.#shorten);
  }

  /** True if `name` is this field or a part of it. So `log` covers `log[3]`, `len(log)` and `state.log`. */
  covers(name: string): boolean {
    const recorded = segmentsOf(name);
    if (recorded.some((_, start) => this.#isAt(recorded, start, 0))) return true;
    // The methods of `election` call its field `votes`, and not `election.votes`.
    for (let skipped = 1; skipped <= this.#lastField; skipped++)
      if (this.#isAt(recorded, 0, skipped)) return true;
    return false;
  }

  /** True if a change of `name` can be a change of this field. So `log[3]` concerns `log`, and the reverse. */
  concerns(name: string): boolean {
    return segmentsOf(name).some(({ text }) => text.toLowerCase() === this.head) || this.covers(name);
  }

  get #lastField(): number {
    return Math.max(
      0,
      this.#segments.findLastIndex(({ text, isKey }) => !isKey && text !== 'length'),
    );
  }

  #isAt(recorded: readonly Segment[], start: number, skipped: number): boolean {
    return this.#segments.slice(skipped).every((own, i) => {
      const other = recorded[start + i];
      if (other === undefined) return false;
      if (!own.isKey) return own.text.toLowerCase() === other.text.toLowerCase();
      // An object's keys may look like fields. But a name's first field is no key, and neither is a length.
      if (own.text === ANY_KEY) return other.isKey || (start + i > 0 && other.text !== 'length');
      if (other.text === own.text || other.text === ANY_KEY) return true;
      return /[#…]/.test(own.text) && this.#shorten(other.text) === own.text;
    });
  }
}

/** Returns the name to ask for, given the name of one of its changes: `log` for `len(log)` or `log.length`. */
export function queryableName(name: string): string {
  return name.replace(/^len\((.*)\)$/, '$1').replace(/\.(?:length|size|has\(.*\))$| <-$/, '');
}

function segmentsOf(name: string): Segment[] {
  const path = name
    .trim()
    .replace(/(?<=^|\/)len\((.*)\)$/, '$1.length')
    .replace(/\.size$/, '.length')
    .replace(/ ?<-$/, '');
  return [...path.matchAll(SEGMENT)].map(([, index, argument, field]) => {
    if (field !== undefined) return { text: field.replace(/^#(?=\D)/, ''), isKey: false };
    if (index === '*' || index === '') return { text: ANY_KEY, isKey: true };
    // A shell removes the quotes of `entries["k"]` unless the whole name is quoted.
    return { text: (index ?? argument ?? '').replace(/^(["'])(.*)\1$/, '$2'), isKey: true };
  });
}
