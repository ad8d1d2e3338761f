const FIELDS = ['client', 'key', 'op', 'arg', 'out', 'call', 'ret'] as const;
const KNOWN: ReadonlySet<string> = new Set(FIELDS);

/** A line of a file, as JSON has it. */
export type Line = Readonly<Record<string, unknown>>;

const TROUBLE = /^(?:err|exception|fail|abort|reject|time.?d?.?out)/i;
const SUCCESS = /^(?:ok|success|succeeded)$/i;
const OUTCOME = /^(?:type|status|state|result|outcome)$/i;

/**
 * The fields that a history does not need. A remark is skipped; what may be a misspelt `ret` is not, for an operation
 * would have never returned, and neither is a report of trouble.
 */
export class UnknownFields {
  readonly #skipped = new Set<string>();
  #hasReturned = false;
  #perhapsReturn: { readonly line: number; readonly name: string } | undefined;

  /** The names of what was skipped, each once. */
  get skipped(): readonly string[] {
    return [...this.#skipped];
  }

  /** Says why a line cannot be used without one of its unknown fields, if that is so. */
  complaintOf(record: Line, line: number): string | undefined {
    if (record['ret'] !== undefined) this.#hasReturned = true;
    for (const name in record) {
      if (KNOWN.has(name)) continue;
      const meant = FIELDS.find((field) => record[field] === undefined && isLike(name, field));
      if (meant !== undefined) return unknown(name, meant);
      const value = record[name];
      if (saysTrouble(name, value) && !isAccountedFor(record))
        return `${JSON.stringify(name)} indicates a failure: ${HOW_TO_TELL}`;
      if (typeof value === 'number') this.#perhapsReturn ??= { line, name };
      this.#skipped.add(name);
    }
    return undefined;
  }

  /** A file in which nothing ever returned may have another name for that. */
  complaintAtEnd(): { readonly line: number; readonly reason: string } | undefined {
    if (this.#hasReturned || this.#perhapsReturn === undefined) return undefined;
    const { line, name } = this.#perhapsReturn;
    return { line, reason: `${unknown(name, 'ret')}, which no line has` };
  }
}

/** How a file tells of operations that did not go well. */
export const HOW_TO_TELL =
  'mark a failed write with `out: false`, and leave out `ret` if the outcome is unknown';

/** True if the response to a write is a report of trouble. */
export function isTrouble(out: unknown): boolean {
  return typeof out === 'string' && TROUBLE.test(out);
}

function unknown(name: string, meant: string): string {
  return `unknown field ${JSON.stringify(name)}, perhaps a misspelled \`${meant}\``;
}

/** The one begins with the other, or has its letters in another order. */
function isLike(name: string, field: string): boolean {
  const typed = name.toLowerCase();
  const sorted = (text: string): string => text.split('').sort().join('');
  return typed.startsWith(field) || field.startsWith(typed) || sorted(typed) === sorted(field);
}

function saysTrouble(name: string, value: unknown): boolean {
  if (TROUBLE.test(name)) return Boolean(value);
  if (SUCCESS.test(name)) return value === false;
  return OUTCOME.test(name) && isTrouble(value);
}

function isAccountedFor({ out, ret }: Line): boolean {
  return out === false || ret === undefined || ret === null;
}
