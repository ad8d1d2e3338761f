import { isText, MessageError, msg } from '@lockstep/sentences';
import type { LabPlan } from '@lockstep/grader';
import type { WorkedCode } from '@lockstep/grader/run/seed-check';
import { adaptLabToDialect, otherLanguage, testsOf, type Engine } from '@lockstep/runs';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { REPO_ROOT, type BuildOutcome, type Bundle } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { readSolution } from '../labs/stored.ts';

const NAME = 'worked solution';

/** Builds a lab's worked solution, or the example for Go. The reference stands in if the lab has no steps. */
export async function buildWorked(engine: Engine, plan: LabPlan): Promise<WorkedCode> {
  const { lab } = plan;
  if (lab.dialect !== undefined) return buildExample(engine, plan);
  const files = new Map(Object.entries(workedSteps(readSolution(lab.folder)).at(-1)?.after ?? {}));
  const built =
    files.size === 0
      ? engine.buildReference(lab)
      : engine.buildSources({ name: NAME, root: '', files, unread: new Map() }, lab);
  return { lab, bundle: bundleOf(await built), takes: () => true };
}

/** If the example doesn't fit the class's edition, it runs the tests that its own edition shares with that one. */
async function buildExample(engine: Engine, plan: LabPlan): Promise<WorkedCode> {
  const language = await otherLanguage();
  const read = await engine.readSubmission({ name: NAME, path: join(REPO_ROOT, 'tools/go/example') });
  if (!read.ok) throw new MessageError(msg`The example in Go can't be read: ${read.message}`);
  const dialect = language.recognize(plan.lab, read.sources, plan.lab.dialect?.edition);
  if (isText(dialect)) throw new MessageError(msg`The example in Go can't be used: ${dialect}`);
  const lab = adaptLabToDialect(plan.lab, language, dialect, (id) => plan.hidden.has(id));
  const tests = [...testsOf(lab), ...(lab.searched ?? [])].map(({ id }) => id);
  return {
    lab,
    bundle: bundleOf(await language.build(read.sources, lab)),
    takes: (id) => tests.includes(id),
  };
}

function bundleOf(built: BuildOutcome): Bundle {
  if (!built.ok) throw new MessageError(msg`Our own solution doesn't build: ${built.message}`);
  return built.bundle;
}
