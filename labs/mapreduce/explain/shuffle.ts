/* Gathers what the record says about the pairs of one reduce attempt, at each stage of their way. */
import { factsOf } from '@lockstep/test-harness/explain';
import { isFetch } from './calls.ts';
import { PairReader } from './contents.ts';
import type { Attempt, JobRecord, Task } from './job.ts';
import {
  pairFlowOfMapper,
  pairFlowOfReducer,
  isSameBag,
  without,
  type PairFlow,
  type Pairs,
} from './pairs.ts';
import { deliveriesTo, isVerbatim, outputOf, streamsOf, writtenBy, type Delivery } from './transfers.ts';

/** The way of the pairs from the map attempts to one reduce attempt. */
export class Shuffle {
  readonly job: JobRecord;
  /** One attempt at each map task. */
  readonly mappers: readonly PairFlow[];
  readonly reducer: PairFlow;
  /** What reduce got for each key of the task. A key on which reduce threw is rightly left out (§4.6). */
  readonly got: Pairs;
  readonly deliveries: readonly Delivery[];
  /** False if the reduce attempt may have got more than {@link deliveries}. */
  readonly isComplete: boolean;
  readonly reader: PairReader;
  /** What the map attempts' files hold, if we can read their format. */
  readonly written: Pairs | undefined;
  /** What reached the reduce attempt, read in the same way. */
  readonly delivered: Pairs | undefined;

  constructor(job: JobRecord, reducer: Attempt) {
    this.job = job;
    this.deliveries = deliveriesTo(job, reducer);
    this.isComplete = hasAllFetches(job, reducer);
    const mappers = job.maps.flatMap((task) => this.#sourceOf(task, reducer) ?? []);
    this.mappers = mappers.map((attempt) => pairFlowOfMapper(job, attempt));
    this.reducer = pairFlowOfReducer(job, reducer, this.mappers);
    this.got = valuesReduced(job, this.reducer);

    this.reader = new PairReader(this.reducer.before, this.got);
    const written = this.reader.read(mappers.flatMap((mapper) => this.bytesOf(mapper)));
    this.written = this.reader.isCredible(written) ? written : undefined;
    const delivered = this.reader.read(streamsOf(this.deliveries));
    // A fetch may end inside a pair, and then its key has neither the due values nor those that reduce got.
    const isOfReadableFiles =
      this.written !== undefined && delivered.size > 0 && this.deliveries.every(isVerbatim);
    const isReadable = isOfReadableFiles || this.reader.isCredible(delivered);
    this.delivered = this.isComplete && isReadable ? delivered : undefined;
  }

  /** True if the chosen map attempts together mapped each good line of the input. */
  get coversInput(): boolean {
    const calls = new Set(this.mappers.flatMap(({ attempt }) => attempt.calls));
    const needed = this.job.lines.filter(({ keys }) =>
      keys?.some((key) => this.job.taskOf(key) === this.reducer.attempt.task),
    );
    return needed.every((line) => line.calls.some((call) => call.hasReturned && calls.has(call)));
  }

  /** The keys for which reduce didn't get the values that were left for it. */
  get wrongKeys(): string[] {
    const flows = [...this.mappers, this.reducer];
    return [...this.got.keys()].filter(
      (key) =>
        !isSameBag(this.got.get(key), this.reducer.after.get(key)) ||
        flows.some(({ unexpectedInputs }) => unexpectedInputs.has(key)),
    );
  }

  /** Returns the map attempts that emitted a key. */
  emittersOf(key: string): PairFlow[] {
    return this.mappers.filter(({ before }) => before.has(key));
  }

  /** Returns the values that were left for reduce, but that it didn't get. */
  missingOf(key: string): string[] {
    return without(this.reducer.after.get(key) ?? [], this.got.get(key) ?? []);
  }

  /** Returns the contents of a map attempt's output files. */
  bytesOf(mapper: Attempt): Uint8Array[] {
    return outputOf(this.job, mapper).map((file) => writtenBy(mapper, file));
  }

  /** Returns what reached the reduce attempt from a map attempt's files. */
  deliveriesFrom(mapper: Attempt): Delivery[] {
    const files = outputOf(this.job, mapper);
    return this.deliveries.filter(({ file }) => file !== undefined && files.includes(file));
  }

  /** True if the record proves that the reduce attempt fetched nothing of a map attempt's output. */
  isUnfetched(mapper: Attempt): boolean {
    if (!this.isComplete) return false;
    const { node, fetches } = this.reducer.attempt;
    const hasFiles = (attempt: Attempt): boolean => outputOf(this.job, attempt).length > 0;
    // If other attempts wrote files, this one may have had nothing to fetch.
    if (!hasFiles(mapper) && this.mappers.some(({ attempt }) => hasFiles(attempt))) return false;
    if (!hasFiles(mapper)) return mapper.node !== node && fetches.every(({ to }) => to !== mapper.node);
    // A worker may answer from its memory, and then we don't know whose output a reply carries.
    return (
      this.deliveries.every(({ file }) => file !== undefined) && this.deliveriesFrom(mapper).length === 0
    );
  }

  /** Reads the pairs that reached the reduce attempt from a map attempt's files. */
  readDelivered(mapper: Attempt): Pairs {
    return this.reader.read(streamsOf(this.deliveriesFrom(mapper)));
  }

  /** Picks the attempt that got furthest. Among equals, it's the latest whose output the reduce attempt fetched. */
  #sourceOf({ attempts }: Task, reducer: Attempt): Attempt | undefined {
    const endMs = reducer.calls.at(-1)?.atMs ?? Infinity;
    const progressOf = ({ calls }: Attempt): number =>
      calls.filter(({ returnedMs = Infinity }) => returnedMs <= endMs).length;
    const furthest = Math.max(...attempts.map(progressOf));
    const candidates = attempts.filter((attempt) => progressOf(attempt) === furthest);
    return candidates.findLast((attempt) => this.deliveriesFrom(attempt).length > 0) ?? candidates.at(-1);
  }
}

/** False if the record has dropped messages, or if the attempt's worker made fetches that we can't assign to it. */
function hasAllFetches({ run }: JobRecord, { node, request, calls, fetches }: Attempt): boolean {
  if (factsOf(run, 'gap').length > 0) return false;
  const endMs = calls.at(-1)?.atMs ?? run.endMs;
  const own = new Set(fetches);
  return factsOf(run, 'sent')
    .filter((call) => call.node === node && isFetch(call) && call.atMs >= request.atMs && call.atMs <= endMs)
    .every((call) => own.has(call));
}

function valuesReduced(job: JobRecord, { attempt, before }: PairFlow): Pairs {
  const calls = attempt.task?.attempts.flatMap((one) => one.calls) ?? [];
  const badKeys = new Set(calls.filter((call) => !call.hasReturned).map((call) => call.argument));
  const keys = [...before.keys()].filter((key) => job.taskOf(key) === attempt.task && !badKeys.has(key));
  const got = new Map<string, readonly string[]>(keys.map((key) => [key, []]));
  for (const call of attempt.reductions) got.set(call.seen.key, job.valuesIn(call));
  return got;
}
