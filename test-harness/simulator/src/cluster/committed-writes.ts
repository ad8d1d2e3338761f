import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { DeliveryEvent } from '../boot/raft-below.ts';
import type { OperationCalled, OperationReturned } from '../clients/recorder.ts';
import type { Observation } from '../suite/types.ts';

type Seen = OperationCalled<TransactionsInput> | OperationReturned<TransactionsOutput> | DeliveryEvent;

/** Derives from a store's observations which written values have committed. */
export class CommittedWrites {
  readonly #hasCommitted = new Map<string, boolean>();
  /** The values that each operation writes. */
  readonly #writes = new Map<string, readonly string[]>();
  readonly #acknowledged = new Set<string>();
  #read = 0;

  get values(): string[] {
    return [...this.#hasCommitted].flatMap(([value, hasCommitted]) => (hasCommitted ? value : []));
  }

  /** Reads the observations that are new since the last call. */
  catchUp(observed: readonly Observation[]): void {
    for (const seen of observed.slice(this.#read) as Seen[]) {
      if (seen.kind === 'delivered') this.addCommand(seen.command);
      if (seen.kind === 'called') this.#writes.set(seen.id, valuesOf(seen.input));
      if (seen.kind !== 'returned') continue;
      for (const value of this.#writes.get(seen.id) ?? []) {
        if (!isRejection(seen.output)) this.#acknowledged.add(value);
        this.#hasCommitted.set(value, this.#acknowledged.has(value));
      }
    }
    this.#read = observed.length;
  }

  /** A command may have any shape. So until its operation returns, only a token such as `<a>` identifies a write. */
  addCommand(command: unknown): void {
    for (const token of tokensIn(command)) this.#hasCommitted.getOrInsert(token, true);
  }
}

function valuesOf(input: TransactionsInput): string[] {
  if (input.op === 'transact') return input.writes.map(({ value }) => value);
  return 'value' in input ? [input.value] : [];
}

function isRejection(output: TransactionsOutput): boolean {
  return output === false || (typeof output === 'object' && 'hasCommitted' in output && !output.hasCommitted);
}

function tokensIn(data: unknown): string[] {
  if (typeof data === 'string') return data.match(/<[^<>]*>/g) ?? [];
  if (data instanceof Uint8Array)
    return tokensIn(Array.from(data, (code) => String.fromCharCode(code)).join(''));
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(tokensIn) : [];
}
