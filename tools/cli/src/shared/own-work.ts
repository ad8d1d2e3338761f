import { workFolder } from '@lockstep/grader/class/entry';
import { holdsGo } from '@lockstep/grader/runs/languages';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from './exit.ts';
import { ownCommand } from './harness.ts';

/** Looks for the student's work in the same folders as the grader, starting from the current one. */
export function findOwnWork(lab: LabInfo): string | undefined {
  const own = ['.', workFolder(lab), 'src'].find((folder) => existsSync(join(folder, lab.entry)));
  return own ?? [workFolder(lab), 'src', '.'].find((folder) => holdsGo(folder));
}

/**
 * Finds the folder with the student's work.
 *
 * @throws {@link UsageError} if there is none.
 */
export function ownWork(lab: LabInfo): string {
  const found = findOwnWork(lab);
  if (found !== undefined) return found;
  throw new UsageError(
    `There is no ${lab.entry} here, in ${workFolder(lab)} or in src. Run "${ownCommand()} new ${lab.id}" ` +
      'to create one, or use --impl to name another folder.',
  );
}
