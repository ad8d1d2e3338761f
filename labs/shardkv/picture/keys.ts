import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import { brief, endOf, whereTheyDiffer, type Text } from '@lockstep/test-harness/explain';
import { say } from './words.ts';

/** Returns what an operation asks to write. */
export function writesOf(
  input: TransactionsInput,
): readonly { readonly key: string; readonly value: string }[] {
  return input.op === 'transact' ? input.writes : input.op === 'get' ? [] : [input];
}

/** Describes an operation with its values, such as `append a` or `set x=a, s=a`. */
export function labelOf(input: TransactionsInput): Text {
  if (input.op !== 'transact') return `${input.op} ${brief(input.op === 'get' ? input.key : input.value)}`;
  const writes = input.writes.slice(0, 2).map(({ key, value }) => `${brief(key, 6)}=${brief(value)}`);
  return writes.length === 0
    ? `get ${input.reads
        .slice(0, 2)
        .map((key) => brief(key, 6))
        .join(', ')}`
    : say('set', { writes });
}

/** Follows what each key should hold, after the writes that have returned. We can't see into a store. */
export class Keys {
  /** A key's value is `undefined` if writes have overlapped, because then their order is unknown. */
  readonly #values = new Map<string, string | undefined>();
  readonly #open = new Map<string, number>();
  readonly #overlapped = new Set<string>();
  readonly #misread = new Map<string, (value: string) => string>();

  /** Returns a key's shortened value, if it has been written and is certain. */
  valueOf(key: string): string | undefined {
    const value = this.#values.get(key);
    return value && this.shorten(key, value);
  }

  /** Shortens a value of a key to its end. After a wrong read, it keeps the place where that read is wrong. */
  shorten(key: string, value: string): string {
    return (this.#misread.get(key) ?? endOf)(value);
  }

  /** Notes that a read of a key has returned a wrong value. */
  misread(key: string, value: string): void {
    this.#misread.set(key, whereTheyDiffer(value, this.#values.get(key) ?? value));
  }

  call(input: TransactionsInput): void {
    for (const { key } of writesOf(input)) {
      const open = this.#open.get(key) ?? 0;
      this.#overlapped[open > 0 ? 'add' : 'delete'](key);
      this.#open.set(key, open + 1);
    }
  }

  return(input: TransactionsInput, output: TransactionsOutput): void {
    for (const { key, value } of writesOf(input)) {
      this.#open.set(key, (this.#open.get(key) ?? 1) - 1);
      if (typeof output === 'object' && 'hasCommitted' in output && !output.hasCommitted) continue;
      const before = input.op !== 'append' || !this.#values.has(key) ? '' : this.#values.get(key);
      const isCertain = before !== undefined && input.op !== 'put-if' && !this.#overlapped.has(key);
      this.#values.set(key, isCertain ? before + value : undefined);
    }
  }
}
