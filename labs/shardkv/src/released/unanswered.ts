/* Earlier releases exported these helpers. Reports now describe a pending operation from the record of the run. */
import type { NodeId } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { Needs } from '@lockstep/test-harness/services';
import { keysOf } from '@lockstep/test-harness/explain';

export { keysOf };

/** An operation that has returned. */
export interface Answer {
  readonly node: NodeId;
  readonly atMs: number;
  readonly text: string | Sentence;
  /** What the operation did to the key. `locked` means that a transaction aborted, or only read the key. */
  readonly effect?: 'wrote' | 'locked';
  /** True for a transaction that committed and had no writes. */
  readonly isReadOnly?: true;
}

/** Returns the {@link Answer.effect} of an operation on one of its keys. */
export function effectOn(
  key: string,
  input: TransactionsInput,
  output: TransactionsOutput,
): Pick<Answer, 'effect' | 'isReadOnly'> {
  if (input.op !== 'transact') return input.op === 'put' || input.op === 'append' ? { effect: 'wrote' } : {};
  const hasCommitted = typeof output === 'object' && 'hasCommitted' in output && output.hasCommitted;
  if (hasCommitted && input.writes.length === 0) return { effect: 'locked', isReadOnly: true };
  return { effect: hasCommitted && input.writes.some((write) => write.key === key) ? 'wrote' : 'locked' };
}

/** Returns `why` unchanged, because the report adds the details. */
export function unanswered(
  why: Sentence,
  _open: readonly TransactionsInput[],
  _answersFor?: (key: string) => readonly Answer[],
): Sentence {
  return why;
}

/** Returns the first key of the latest unanswered operation. */
export function needsOf(
  open: readonly TransactionsInput[],
  _answersFor: (key: string) => readonly Answer[],
): Needs {
  return { key: open.slice(-1).flatMap(keysOf)[0] };
}
