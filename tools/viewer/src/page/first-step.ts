import type { Run } from './run.ts';
import { codeOf } from './step-code.ts';

/** Returns the step at which a page opens: the first mistake, the longest wait, or else the step that failed. */
export function firstStep(run: Run): number {
  const { failure, why } = run.view;
  const decided = run.stepOf(failure?.event);
  if (decided >= 0) return decided;
  const { atMs, node } = failure?.mistake ?? failure ?? {};
  if (atMs !== undefined && (node !== undefined || failure?.mistake !== undefined)) {
    const atUs = Math.round(atMs * 1000);
    const step = run.steps.findLastIndex(
      (one) => one.opener.atUs === atUs && one.opener.kind !== 'violation' && one.node === (node ?? one.node),
    );
    if (step >= 0) return step;
    // A thin recording may lack the mistake's event, and the nearest step may have nothing to do with it.
    const earlier = why.findLast((one) => one.node === node && one.atUs <= atUs);
    if (failure?.event !== undefined && earlier !== undefined) return run.stepOf(earlier.sequence);
    if (failure?.mistake !== undefined) return run.stepAt(atUs);
  }
  const path = failure?.waitLine === undefined ? [] : why.map(({ sequence }) => run.stepOf(sequence));
  const waiting = path.findLast((step) => codeOf(run, step).main === failure?.waitLine);
  if (waiting !== undefined) return waiting;
  // The test noticed the failure later, so show the last thing that a node did on the way there.
  const last = why.findLast((one) => one.kind !== 'violation' && one.node !== undefined) ?? why.at(-1);
  return last === undefined ? run.steps.length - 1 : run.stepOf(last.sequence);
}

/** Reports whether an entry of the path is the violation, or the first mistake before it. */
export function isFault(run: Run, entry: number): boolean {
  const { failure, why } = run.view;
  if (entry === why.length - 1) return true;
  const step = run.stepOf(why[entry]?.sequence);
  const isThen = run.steps[step]?.opener.atUs === Math.round((failure?.mistake?.atMs ?? NaN) * 1000);
  return isThen && step === firstStep(run);
}
