import type { LabInfo } from '@lockstep/test-harness/runner';
import { findOwnWork } from './own-work.ts';
import { progressInFolder, storedRuns } from './progress.ts';
import { UsageError } from '../terminal/exit.ts';

/**
 * Returns the step that the learner is at, for a command without `--step`.
 *
 * @throws {@link UsageError} if the stored runs name none.
 */
export function currentStep(lab: LabInfo): string {
  const folder = findOwnWork(lab);
  const isTested = folder !== undefined && storedRuns(lab, folder).length > 0;
  const next = isTested ? progressInFolder(lab, folder).next : undefined;
  if (next === undefined) throw new UsageError('Name a step with --step.');
  return next;
}
