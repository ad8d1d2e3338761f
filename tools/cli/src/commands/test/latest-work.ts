import { msg } from '@lockstep/sentences';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { findOwnWork, placeAmong } from '../../code/own-work.ts';
import { storedRuns } from '../../code/progress.ts';
import { UsageError } from '../../terminal/exit.ts';
import { ownCommand } from '../../terminal/shell.ts';

/** Returns the lab to resume: the one around the current folder, or else the one that the learner worked on last. */
export function labToResume(labs: readonly LabInfo[]): string {
  const around = placeAmong(labs)?.lab;
  if (around !== undefined) return around;
  const begun = labs.flatMap((lab) => {
    const folder = findOwnWork(lab);
    return folder === undefined ? [] : { id: lab.id, at: storedRuns(lab, folder).at(-1)?.at ?? 0 };
  });
  const [latest, other] = begun.toSorted((a, b) => b.at - a.at);
  if (latest === undefined)
    throw new UsageError(msg`There is no work here to continue. Start a lab with "${ownCommand()} new kv".`);
  if (latest.at === other?.at)
    throw new UsageError(msg`Name one of these labs: ${begun.map(({ id }) => id).join(', ')}.`);
  return latest.id;
}
