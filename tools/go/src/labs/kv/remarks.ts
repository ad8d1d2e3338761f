import type { StoreInput } from '@lockstep/linearizability';
import type { Judge } from '@lockstep/test-harness/suite';
import { broken } from '../../run/words.ts';
import type { Result } from './clerks.ts';
import type { StoreRun } from './run.ts';

/**
 * From 2025, the skeleton's comments say which error a clerk returns when. MIT tests most only in kvsrv, so in the
 * other stores a wrong error gets a remark. Call this as an operation begins, and its result when it returns.
 *
 * @param calls counts the RPCs of the clerk's machine.
 */
export function watchErrors(run: StoreRun, input: StoreInput, calls: () => number): (result: Result) => void {
  const isPut = input.op === 'put-if';
  const existed = (run.versions.get(input.key) ?? 0) > 0;
  const callsBefore = calls();
  if (isPut && input.version === 0) run.created.add(input.key);
  return ({ Err }) => {
    if (!run.year.hasVersions) return;
    const isMissing = !run.created.has(input.key);
    if (isMissing && Err === (isPut ? 'ErrVersion' : 'OK'))
      run.remarks.add(`${isPut ? 'Put' : 'Get'} of a missing key`);
    if (isPut && existed && Err === 'ErrNoKey') run.remarks.add('Put of another version');
    if (Err === 'ErrMaybe' && calls() === callsBefore + 1) run.remarks.add('ErrMaybe without a retry');
  };
}

/** Returns the judge for `StoreRun.checksRejections`. Put it after linearizability, which explains a lost key. */
export function rejections(run: StoreRun): Judge {
  const isWrong = (): boolean => run.checksRejections === true && run.remarks.has('Put of another version');
  return {
    property: 'contract',
    observe: () => undefined,
    finish: () => (isWrong() ? broken('contract/ErrNoKey', {}) : undefined),
  };
}
