import type { Finding } from '../../suite/explainer.ts';
import { slowRequest } from '../time/critical-path.ts';
import { StoreRun } from './store-run.ts';

/** Times a clerk's operations. */
export function slowOperation(run: StoreRun['run']): Iterable<Finding> {
  return slowRequest(() =>
    new StoreRun(run, [run.servers]).operations
      .flatMap(({ called, returned }) =>
        returned === undefined ? [] : { fromMs: called.atMs, end: returned },
      )
      .sort((a, b) => a.end.atMs - b.end.atMs),
  )(run);
}
