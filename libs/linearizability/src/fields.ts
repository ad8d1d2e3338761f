import { msg, type Text } from '@lockstep/sentences';

const FIELDS = ['client', 'key', 'op', 'arg', 'out', 'call', 'ret'] as const;
const KNOWN: ReadonlySet<string> = new Set(FIELDS);

/** Each line may have a field with a new name, and nobody reads a million of them. */
const MAX_SKIPPED = 100;

/** A parsed line of a history file. */
export type Line = Readonly<Record<string, unknown>>;

const TROUBLE = /^(?:err|exception|fail|abort|reject|time.?d?.?out)/i;
const SUCCESS = /^(?:ok|success|succeeded)$/i;
const OUTCOME = /^(?:type|status|state|result|outcome)$/i;

/**
 * Tracks unknown fields. Most are ignored, but a misspelled `ret` is an error, because it would make the operation
 * look pending. So is a field that reports a failure.
 */
export class UnknownFields {
  readonly #skipped = new Set<string>();
  #hasReturned = false;
  #perhapsReturn: { readonly line: number; readonly name: string } | undefined;

  /** The first distinct names of the skipped fields. */
  get skipped(): readonly string[] {
    return [...this.#skipped];
  }

  /** If this line has an unknown field that isn't safe to skip, returns the reason. */
  complaintOf(record: Line, line: number): Text | undefined {
    if (record['ret'] !== undefined) this.#hasReturned = true;
    for (const name in record) {
      if (KNOWN.has(name)) continue;
      const meant = FIELDS.find((field) => record[field] === undefined && isLike(name, field));
      if (meant !== undefined) return unknown(name, meant);
      const value = record[name];
      if (saysTrouble(name, value) && !isAccountedFor(record))
        return msg`${JSON.stringify(name)} indicates a failure: ${FAILED_OPERATION_HINT}`;
      if (typeof value === 'number') this.#perhapsReturn ??= { line, name };
      if (this.#skipped.size < MAX_SKIPPED) this.#skipped.add(name);
    }
    return undefined;
  }

  /** If no operation has a `ret`, the file may use another name for it. */
  complaintAtEnd(): { readonly line: number; readonly reason: Text } | undefined {
    if (this.#hasReturned || this.#perhapsReturn === undefined) return undefined;
    const { line, name } = this.#perhapsReturn;
    return { line, reason: msg`${unknown(name, 'ret')}, which no line has` };
  }
}

/** How to record an operation that didn't succeed. */
export const FAILED_OPERATION_HINT =
  'mark a failed write with `out: false`, and leave out `ret` if the outcome is unknown';

/** True if the result of a write looks like an error. */
export function looksLikeError(out: unknown): boolean {
  return typeof out === 'string' && TROUBLE.test(out);
}

function unknown(name: string, meant: string): Text {
  return msg`unknown field ${JSON.stringify(name)}, perhaps a misspelled \`${meant}\``;
}

/** True if one name is a prefix or an anagram of the other. */
function isLike(name: string, field: string): boolean {
  const typed = name.toLowerCase();
  const sorted = (text: string): string => text.split('').sort().join('');
  const isAnagram = typed.length === field.length && sorted(typed) === sorted(field);
  return typed.startsWith(field) || field.startsWith(typed) || isAnagram;
}

function saysTrouble(name: string, value: unknown): boolean {
  if (TROUBLE.test(name)) return Boolean(value);
  if (SUCCESS.test(name)) return value === false;
  return OUTCOME.test(name) && looksLikeError(value);
}

function isAccountedFor({ out, ret }: Line): boolean {
  return out === false || ret === undefined || ret === null;
}
