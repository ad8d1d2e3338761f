import type { KvInput, KvOutput, Operation } from '@lockstep/linearizability';
import { createWriteStream } from 'node:fs';
import type { WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';

/** A key/value operation in the checker's format. */
export type KvOperation = Operation<KvInput, KvOutput>;

/** Records the clients' operations, both in memory for the checker and in a file for `lockstep check`. */
export class History {
  readonly #now: () => number;
  readonly #file: WriteStream;
  readonly #pending = new Set<{ readonly client: number; readonly input: KvInput; readonly call: number }>();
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

  /** Records a call. Call the returned function with the output, or never if the outcome is unknown. */
  begin(client: number, input: KvInput): (output: KvOutput) => void {
    const pending = { client, input, call: this.#now() };
    this.#pending.add(pending);
    return (output) => {
      this.#pending.delete(pending);
      this.#confirmed++;
      if (input.op !== 'get') this.#writes++;
      this.#add({ ...pending, output, ret: this.#now() });
    };
  }

  /** Returns the operations since the last `take`. Unfinished ones count as pending. */
  take(): readonly KvOperation[] {
    for (const pending of this.#pending) this.#add({ ...pending, output: undefined, ret: undefined });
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
