import type { NodeId } from '@lockstep/api';
import { spanOf } from '@lockstep/linearizability';
import type { Transact, TransactionsOutput, VersionedValue } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import { machineOf } from '@lockstep/test-harness/services';
import type { OperationCalled } from '@lockstep/test-harness/services';
import type { Moment, Occurrence } from '@lockstep/test-harness/suite';
import { say } from '../src/words.ts';

/** A transaction that writes. */
interface Writer {
  readonly node: NodeId | undefined;
  readonly client: string;
  readonly input: Transact;
  readonly calledMs: number;
  returnedMs?: number;
  isRefused?: boolean;
}

/** Why a sum is wrong, and the events involved. */
interface HalfSeen {
  readonly why: Sentence;
  readonly events: readonly Occurrence[];
}

/** Records who wrote what, so that we can find a transaction that a read saw only part of. */
export class Writers {
  readonly #writers = new Map<string, Writer>();

  /** Records that a transaction has started. */
  called({ id, client }: OperationCalled<unknown>, input: Transact, { node, atMs: calledMs }: Moment): void {
    if (input.writes.length > 0) this.#writers.set(id, { node, client: machineOf(client), input, calledMs });
  }

  /** Records its return. */
  returned(id: string, output: TransactionsOutput, returnedMs: number): void {
    const writer = this.#writers.get(id);
    const isRefused = typeof output === 'object' && 'entries' in output && !output.hasCommitted;
    if (writer !== undefined) Object.assign(writer, { returnedMs, isRefused });
  }

  /** Describes the transaction that these entries show only partly, or returns `undefined` if there is none. */
  halfSeen(
    keys: readonly string[],
    entries: readonly VersionedValue[],
    readMs: number,
  ): HalfSeen | undefined {
    const found = new Map(keys.map((key, place) => [key, entries[place]]));
    for (const [key, entry] of found) {
      const writers = [...this.#writers.values()].filter((writer) => hasMade(writer, key, entry));
      const unseen = writers.map(({ input }) =>
        input.writes.find(({ key: other, version = 0 }) => (found.get(other)?.version ?? 0) <= version),
      );
      const [writer, missing] = [writers[0], unseen[0]];
      // If two transactions wrote the same value, we can't tell which one it was.
      if (writer === undefined || missing === undefined || unseen.includes(undefined)) continue;
      const span = spanOf(writer.calledMs, writer.returnedMs);
      const unseenWrite = { missing: missing.key, unseen: missing.value };
      const isAfter = (writer.returnedMs ?? Infinity) < readMs;
      const advice = isAfter ? say('seen after it', {}) : say('seen during it', {});
      const values = { advice, key, value: entry?.value ?? '', ...unseenWrite, client: writer.client, span };
      const { node, calledMs, returnedMs = calledMs } = writer;
      const events = [calledMs, returnedMs].map((atMs) => ({ node, atMs }));
      return { why: say('half seen', values), events };
    }
    return undefined;
  }
}

/** True if the transaction's version conditions allow it to have created this version of the key. */
function hasMade({ input, isRefused }: Writer, key: string, entry: VersionedValue | undefined): boolean {
  return (
    isRefused !== true &&
    input.writes.every(({ version }) => version !== undefined) &&
    input.writes.some(
      (write) =>
        write.key === key && write.version === (entry?.version ?? 0) - 1 && write.value === entry?.value,
    )
  );
}
