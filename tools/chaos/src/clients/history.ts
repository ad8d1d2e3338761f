import type { KvInput, KvOutput, Operation } from '@lockstep/linearizability';
import { createWriteStream } from 'node:fs';
import type { WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { valuesIn } from './workload.ts';

/** A key/value operation in the checker's format. */
export type KvOperation = Operation<KvInput, KvOutput>;

type Pending = Pick<KvOperation, 'input' | 'call'> & { readonly client: number };

/** Records the clients' operations, both in memory for the checker and in a file for `lockstep check`. */
export class History {
  readonly #now: () => number;
  readonly #file: WriteStream;
  /** The operations that haven't returned, each with the earlier writes of its pipeline. */
  readonly #pending = new Map<Pending, readonly Pending[]>();
  #operations: KvOperation[] = [];
  #confirmed = 0;
  #writes = 0;
  #error: Error | undefined;

  /**
   * @param path the file to write; it is replaced.
   * @param now the clock, in milliseconds.
   */
  constructor(path: string, now: () => number) {
    this.#now = now;
    // oxlint-disable-next-line house/whole-writes -- a log, which must outlast a run that is killed
    this.#file = createWriteStream(path);
    this.#file.on('error', (error) => (this.#error = error));
  }

  /** The number of operations that have returned. */
  get confirmed(): number {
    return this.#confirmed;
  }

  /** The number of writes among them. */
  get writes(): number {
    return this.#writes;
  }

  /**
   * Records the calls of a pipeline. Call each returned function with its operation's output, or never if the outcome
   * is unknown.
   */
  begin(client: number, inputs: readonly KvInput[]): ((output: KvOutput) => void)[] {
    const call = this.#now();
    const earlierWrites: Pending[] = [];
    return inputs.map((input) => {
      const pending = { client, input, call };
      this.#pending.set(pending, [...earlierWrites]);
      if (input.op !== 'get') earlierWrites.push(pending);
      return (output) => {
        this.#end(pending, output);
        if (typeof output === 'string') this.#endWritesBefore(input.key, output);
      };
    });
  }

  /**
   * The checker judges each key alone, and knows nothing of a pipeline's order. But once a read has seen a write, the
   * earlier writes of its pipeline must have taken effect. So they count as returned, and a later read that misses one
   * is a stale read.
   */
  #endWritesBefore(key: string, seen: string): void {
    const values = new Set(valuesIn(seen));
    for (const [{ input }, earlierWrites] of this.#pending) {
      const isSeen = input.key === key && 'value' in input && values.has(input.value);
      if (isSeen) for (const write of earlierWrites) this.#end(write, true);
    }
  }

  #end(pending: Pending, output: KvOutput): void {
    if (!this.#pending.delete(pending)) return;
    this.#confirmed++;
    if (pending.input.op !== 'get') this.#writes++;
    this.#add({ ...pending, output, ret: this.#now() });
  }

  /** Returns the operations since the last `take`. Unfinished ones count as pending. */
  take(): readonly KvOperation[] {
    for (const pending of this.#pending.keys()) this.#add({ ...pending, output: undefined, ret: undefined });
    this.#pending.clear();
    const operations = this.#operations;
    this.#operations = [];
    return operations;
  }

  /** Flushes and closes the file. @throws if it couldn't be written. */
  async close(): Promise<void> {
    this.take();
    this.#file.end();
    if (this.#error === undefined) await finished(this.#file);
    if (this.#error !== undefined) throw this.#error;
  }

  #add(operation: KvOperation): void {
    this.#operations.push(operation);
    this.#file.write(`${toLine(operation)}\n`);
  }
}

/** See docs/histories.md for the format. */
function toLine({ client, input, output, call, ret }: KvOperation): string {
  const arg = input.op === 'put' || input.op === 'append' ? { arg: input.value } : {};
  return JSON.stringify({
    client,
    key: input.key,
    op: input.op,
    ...arg,
    out: output ?? null,
    call,
    ret: ret ?? null,
  });
}
