import type { KvSeen } from '@lockstep/lab-kv/seen';
import { describeCall, noteAt, StoreRun } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, Observed } from '@lockstep/test-harness/explain';
import { MAYBE } from '../clerks.ts';
import { clerkName } from './clients.ts';
import type { Answered } from './history.ts';
import { say } from './words.ts';

/** Enough for an acquire, a wrong release and another acquire. */
const LISTED = 6;

type Step = Observed<KvSeen & Partial<Answered>>;

/** Lists the last steps of a lock that has two holders, or that is stuck. */
export function explainLock(run: FailedRun<KvSeen>): Finding[] {
  const all = run.facts.filter((fact): fact is Step => fact.kind === 'seen');
  const releasing = new Set<string>();
  const steps = all.filter(({ seen }, i) => {
    if (seen.kind === 'releasing') releasing.add(seen.holder);
    if (seen.call === undefined) return 'holder' in seen;
    const next = all[i + 1]?.seen;
    // Most reads and rejections are those of clerks that go on waiting.
    const isLast = next?.kind === 'acquired' && next.holder === clerkName(seen.call.clerk);
    const isRelease = seen.call.op === 'put-if' && releasing.delete(clerkName(seen.call.clerk));
    return (
      isLast || isRelease || (seen.call.op === 'put-if' && ['OK', MAYBE].includes(seen.result?.Err ?? ''))
    );
  });
  const last = steps.slice(-LISTED);
  const poll =
    run.violation.kind === 'liveness' ? all.findLast(({ seen }) => seen.call !== undefined) : undefined;
  const { call, result } = poll?.seen ?? {};
  const writer = steps.findLast(
    ({ seen }) =>
      call?.op === 'get' &&
      seen.call?.op === 'put-if' &&
      seen.call.key === call.key &&
      seen.call.value === result?.Value &&
      seen.call.version + 1 === result.Version,
  );
  // If an Acquire has returned since, the lock did notice that its Put took effect.
  const isUnnoticed = !steps.some(
    ({ seen, atMs }) => seen.kind === 'acquired' && atMs >= (writer?.atMs ?? 0),
  );
  const rowOf = (step: Step): Evidence =>
    noteAt(step, say('lock step', { node: step.node, what: (step.seen as { text: string }).text }));
  const isInDoubt = isUnnoticed && writer?.seen.result?.Err === MAYBE;
  const shown = [...last, ...(isInDoubt ? [writer] : []), ...(poll === undefined ? [] : [poll])];
  return [{ summary: isInDoubt ? say('unnoticed Put', {}) : undefined, evidence: shown.map(rowOf) }];
}

/** Lists the RPCs since the last write began, or one that overlaps with it. */
export function explainResult(run: FailedRun<KvSeen>): Finding[] {
  const store = new StoreRun(run, [run.servers]);
  const writes = store.operations.filter(({ input }) => input.op !== 'get');
  const lastMs = writes.at(-1)?.called.atMs ?? 0;
  const write = writes.find(({ returned }) => (returned?.atMs ?? Infinity) > lastMs);
  const calls = store.calls.filter(({ atMs }) => atMs >= (write?.called.atMs ?? 0)).slice(-LISTED);
  return [{ evidence: calls.map((at) => ({ at, sentence: describeCall(at) })) }];
}
