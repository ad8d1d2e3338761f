/* What `replay` does after it has printed its own result. */
import { failureFileName, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { asKnown, hasSameChoices, knownFailures } from '../../code/known-failures.ts';
import { outputFolder } from '../../code/output-folder.ts';
import { CHECK_MS, checkFix, showUnchecked } from '../../failures/check-fix.ts';
import { replayCommand } from '../../failures/failure-view.ts';
import type { WantedRun } from '../../failures/wanted-run.ts';
import { writeFailures } from '../../failures/write-failures.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import type { Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { longerThan } from '../../terminal/seed-option.ts';
import { shortPath } from '../../terminal/shell.ts';
import type { ReplayRequest } from './request.ts';

/** Makes a failure known that came from elsewhere, such as the teacher's answer to a complaint. */
export async function rememberReplayed(io: Io, { loaded, file }: WantedRun, failure: Failure): Promise<void> {
  // A shrunk run doesn't follow from its seed.
  if (loaded.source.kind !== 'folder' || file.endsWith('.shrunk.json')) return;
  const own = join(outputFolder(loaded), 'failures', failureFileName(failure.test.id, failure.seed));
  await writeFailures(io, [failure], loaded, { hasPages: false, keepsFiles: existsSync(own) });
}

/**
 * Checks whether a run passes because of a fix.
 *
 * @param failure from the file that was replayed. Without one, only a known failure is checked.
 */
export async function checkReplayed(
  io: Io,
  { loaded, asked, file }: WantedRun,
  { minutes, choice, stop }: ReplayRequest,
  failure?: Failure,
): Promise<void> {
  if (loaded.source.kind !== 'folder' || stop !== undefined) return;
  const known = knownFailures(loaded).filter((one) => hasSameChoices(one, asked));
  const [first, ...others] =
    failure === undefined
      ? known.filter(({ isSettled }) => !isSettled)
      : [
          ...known.filter(({ verdict }) => verdict.property === failure.verdict.property),
          asKnown(failure, file),
        ];
  if (first === undefined) return;
  const again = replayCommand(
    io,
    failure === undefined ? shortPath(first.file) : file,
    choice.impl,
    choice.with,
  );
  const longer = `${again} ${longerThan(minutes)}`;
  const ms = minutes === undefined ? CHECK_MS : minutes * 60_000;
  if (ms === 0) return showUnchecked(io, longer);
  await interruptible((signal) =>
    checkFix(io, loaded, [first, ...others], { ms, jobs: defaultJobs(), signal, longer }),
  );
}
