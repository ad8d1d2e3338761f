/*
 * Explains the failures of the single key/value server, and of the lock that is built on it. The usual stuck lock: the
 * Put in Acquire returns ErrMaybe although it took effect, and the clerk then waits for a lock that it holds itself.
 */
import type { KvObservation } from '@lockstep/lab-kv/seen';
import { describeCall, noteAt, StoreRun } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, ObservationFact } from '@lockstep/test-harness/explain';
import { MAYBE } from '../clerks.ts';
import { clerkName } from './clients.ts';
import type { CallWithResult } from './history.ts';
import { say } from './words.ts';

/** How many steps or calls a report lists. It's enough for an acquire, a wrong release and another acquire. */
const MAX_ROWS = 6;

/** An event of the lock, such as `acquired`, or the result of a clerk's Get or Put. */
type Step = ObservationFact<KvObservation & Partial<CallWithResult>>;

/** Lists the last steps of a lock that has two holders, or that is stuck. */
export function explainLock(run: FailedRun<KvObservation>): Finding[] {
  const steps = run.facts.filter((fact): fact is Step => fact.kind === 'seen');
  const decisive = decisiveSteps(steps);
  const shown = decisive.slice(-MAX_ROWS);
  // If the lock is stuck, the last result shows what the waiting clerks keep seeing.
  const isStuck = run.violation.kind === 'liveness';
  const lastPoll = isStuck ? steps.findLast(({ seen }) => seen.call !== undefined) : undefined;
  const unnoticed = lastPoll && unnoticedPut(decisive, lastPoll);
  if (unnoticed !== undefined) shown.push(unnoticed);
  if (lastPoll !== undefined) shown.push(lastPoll);
  const summary = unnoticed && say('unnoticed Put', {});
  return [{ summary, evidence: shown.map(describeStep) }];
}

/** Keeps the steps that changed the lock's holder, or may have. Most others are those of clerks that go on waiting. */
function decisiveSteps(steps: readonly Step[]): Step[] {
  const decisive: Step[] = [];
  const releasing = new Set<string>();
  for (const [i, step] of steps.entries()) {
    const { seen } = step;
    if (seen.kind === 'releasing') releasing.add(seen.holder);
    if (seen.call === undefined) {
      if ('holder' in seen) decisive.push(step);
      continue;
    }
    const clerk = clerkName(seen.call.clerk);
    const next = steps[i + 1]?.seen;
    const endsAcquire = next?.kind === 'acquired' && next.holder === clerk;
    const isPut = seen.call.op === 'put-if';
    // The first Put of a Release matters even if it's rejected, because then the lock stays taken.
    const isRelease = isPut && releasing.has(clerk);
    if (isRelease) releasing.delete(clerk);
    const mayHaveWritten = isPut && (seen.result?.Err === 'OK' || seen.result?.Err === MAYBE);
    if (endsAcquire || isRelease || mayHaveWritten) decisive.push(step);
  }
  return decisive;
}

/** Returns the Put that wrote what the last poll read, if it returned ErrMaybe and its clerk never found out. */
function unnoticedPut(steps: readonly Step[], poll: Step): Step | undefined {
  const put = steps.findLast((step) => wroteResultOf(step, poll));
  if (put === undefined || put.seen.result?.Err !== MAYBE) return undefined;
  // If an Acquire has returned since, the lock did notice that its Put took effect.
  const wasNoticed = steps.some(({ seen, atMs }) => seen.kind === 'acquired' && atMs >= put.atMs);
  return wasNoticed ? undefined : put;
}

function wroteResultOf(writer: Step, reader: Step): boolean {
  const put = writer.seen.call;
  const { call: get, result } = reader.seen;
  if (put?.op !== 'put-if' || get?.op !== 'get' || result === undefined) return false;
  return put.key === get.key && put.value === result.Value && put.version + 1 === result.Version;
}

function describeStep(step: Step): Evidence {
  const { text } = step.seen as { text: string };
  return noteAt(step, say('lock step', { node: step.node, what: text }));
}

/** Lists the RPCs since the last write began, or one that overlaps with it. */
export function explainResult(run: FailedRun<KvObservation>): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const writes = store.operations.filter(({ input }) => input.op !== 'get');
  const lastWriteMs = writes.at(-1)?.called.atMs ?? 0;
  const firstOverlapping = writes.find(
    ({ returned }) => returned === undefined || returned.atMs > lastWriteMs,
  );
  const sinceMs = firstOverlapping?.called.atMs ?? 0;
  const calls = store.calls.filter(({ atMs }) => atMs >= sinceMs).slice(-MAX_ROWS);
  return [{ evidence: calls.map((at) => ({ at, sentence: describeCall(at) })) }];
}
