/* A later week's submissions also pass an earlier week's tests, so only their code reveals the wrong download. */
import { isInOtherLanguage, locateEntry, otherLanguage, type Engine } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { hashOfCode, hashOfFiles } from '../../read/download/plain-code.ts';
import type { Submission } from '../../formats/submission.ts';
import type { Times } from '../../formats/results.ts';

/** Counts the submissions that were graded for a lab before, and those of them whose code is different now. */
export async function countChangedCode(
  engine: Engine,
  lab: LabInfo,
  submissions: readonly Submission[],
  times: Times,
): Promise<{ readonly compared: number; readonly changed: number }> {
  let [compared, changed] = [0, 0];
  for (const submission of submissions) {
    const before = times.submissions.find(({ name }) => name === submission.name)?.code?.[lab.id];
    const now = before === undefined ? undefined : await hashOf(engine, lab, submission);
    if (now === undefined) continue;
    compared++;
    if (now !== before) changed++;
  }
  return { compared, changed };
}

async function hashOf(engine: Engine, lab: LabInfo, { handin }: Submission): Promise<string | undefined> {
  const read = await engine.readSubmission(handin);
  if (!read.ok) return undefined;
  if (isInOtherLanguage(read.sources))
    return hashOfFiles((await otherLanguage()).ownFiles(lab, read.sources));
  const files = locateEntry(lab, read.sources).sources?.files;
  return files && hashOfCode(lab.entry, files);
}
