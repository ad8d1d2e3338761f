/**
 * Checks whether a history of operations is linearizable.
 *
 * @packageDocumentation
 */
export { check } from './check.ts';
export type { CheckCost, CheckOptions, Verdict } from './check.ts';
export { explain } from './explain/explain.ts';
export type { Explanation } from './explain/explain.ts';
export type { ExplainOptions } from './explain/first-violation.ts';
export { showSpan, spanOf } from './explain/names.ts';
export type { Clock } from './explain/names.ts';
export { explainCondition } from './explain/condition.ts';
export { explainTruncated } from './explain/truncated.ts';
export { explainSameVersion } from './explain/same-version.ts';
export { explainShortfall } from './explain/shortfall.ts';
export { explainSkew, firstSkew } from './explain/skew.ts';
export { findSuspects, type Suspects } from './explain/suspects.ts';
export { explainSurplus, findSurplus } from './explain/surplus.ts';
export { explainTornRead } from './explain/torn.ts';
export { findLongestPrefix } from './explain/longest-prefix.ts';
export type { LongestPrefix } from './explain/longest-prefix.ts';
export { InvalidHistory } from './history.ts';
export { HISTORY_LIMITS, limitMessage } from './history-limits.ts';
export { renderPicture } from './picture/picture.ts';
export type { PictureOptions } from './picture/picture.ts';
export { HistoryReader, MalformedLine } from './jsonl.ts';
export type { Limit, LimitReached } from './limit.ts';
export { describeOperation } from './model.ts';
export { shownKey } from './shown-key.ts';
export { HISTORY } from './words.ts';
export type {
  Conflict,
  Decision,
  Model,
  Operation,
  SomeModel,
  TextModel,
  UnwrittenValue,
  Versions,
} from './model.ts';
export { formatNamed, formats, modelNames } from './models/index.ts';
export type { SomeFormat } from './models/index.ts';
export type { Decoded, Format, Notation, RecordedOperation, Scalar } from './models/format.ts';
export { counter } from './models/counter.ts';
export { kv } from './models/kv.ts';
export { lease, mutex } from './models/locks.ts';
export type { Lease } from './models/locks.ts';
export { queue } from './models/queue.ts';
export { casRegister, register, startingAt } from './models/register.ts';
export { set } from './models/set.ts';
export { versionedKv } from './models/versioned.ts';
export { conditionalStore } from './models/conditional-store.ts';
export { store } from './models/store.ts';
export { transactions } from './models/transactions.ts';
export type {
  ConditionalWrite,
  CounterInput,
  Entries,
  KvInput,
  KvOutput,
  LeaseInput,
  LeaseOutput,
  MutexInput,
  QueueInput,
  QueueOutput,
  RegisterInput,
  RegisterOutput,
  SetInput,
  StoreInput,
  StoreOutput,
  Transact,
  Transacted,
  TransactionsInput,
  TransactionsOutput,
  VersionedValue,
  VersionedInput,
  VersionedOutput,
} from './models/operations.ts';
