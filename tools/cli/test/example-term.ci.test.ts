/* A finished solution can't show that something demands a later part, so these tests use each week's own. */
import { readGradingConfig, readResults } from '@lockstep/grader';
import { engine, testsOf } from '@lockstep/runs';
import { discoverLabs, searchesWithin, withCourseTerms, type LabInfo } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { termsOf } from '../src/commands/course/terms.ts';
import { labOfAssignment } from '../src/labs/assignments.ts';
import { solutionTo } from '../src/labs/choose-step.ts';
import { findLab } from '../src/labs/choose.ts';
import { readSteps } from '../src/labs/handout-order.ts';
import { EXIT } from '../src/terminal/exit.ts';
import { lockstep, makeFolder, ROOT, writeFiles } from './run-cli.ts';

const SAMPLE = 'lab3b';
const labs = await discoverLabs();
const example = readFileSync(join(ROOT, 'examples/term/grading.yaml'), 'utf8')
  .replace(/^(roster|termLateHours):.*/gm, '')
  .replaceAll(', released: false', '');
const config = join(makeFolder({ 'grading.yaml': example }), 'grading.yaml');
const read = readGradingConfig(config);
const course = [...(await termsOf(read, labs))].map(([id, terms]) =>
  withCourseTerms(findLab(labs, id), terms),
);

afterEach(() => vi.restoreAllMocks());

/** Writes the worked solution as it is at the end of a part. */
function solve(cwd: string, id: string, part: string | undefined): void {
  const lab = findLab(labs, id);
  const step = readSteps(lab).findLast((one) => one.part === part);
  expect.assert(step !== undefined, `${id} has no part ${part}`);
  writeFiles(join(cwd, 'work', id), solutionTo(lab, step).after);
}

/** Runs commands, and then all that their output advises. Returns them all. */
async function followAdvice(cwd: string, first: readonly string[]): Promise<string[]> {
  const commands = new Set(first);
  for (const command of commands) {
    const isSearch = command.includes('--minutes');
    const seeds = !command.startsWith('test') ? '' : isSearch ? ' --first-seed 2' : ' --seeds 1';
    const short = command.replace(/--minutes \d+/, '--minutes 0.1') + seeds;
    const { status, out, err } = await lockstep(short.split(' '), { cwd });
    // A short search may not reach every test.
    expect(isSearch ? [EXIT.ok, EXIT.unknown] : [EXIT.ok], `${short}\n${out}${err}`).toContain(status);
    expect(out).not.toContain('has failed');
    for (const [advice] of out.matchAll(/(?<=lockstep(?:\.mjs)?'? )(?:test|submit|explore) [^"\n]+/g))
      commands.add(advice);
  }
  return [...commands];
}

for (const { name, results } of read.assignments ?? [])
  test(
    `the solution of ${name}'s week earns all points, and passes the advised commands`,
    { tags: name === SAMPLE ? 'ci' : 'full' },
    async () => {
      const [cwd, lab] = [makeFolder(), labOfAssignment(course, name) as LabInfo];
      const below = lab.course?.scoring?.layers === 'own' ? lab.layers.map((id) => findLab(course, id)) : [];
      for (const { id, parts } of [lab, ...below]) solve(cwd, id, parts.at(-1)?.id);
      const students = vi.spyOn(engine, 'discoverLabs').mockResolvedValue(course);
      const step = readSteps(lab).findLast(({ tests }) => tests.length > 0);
      const own = `test ${name} --impl work/${lab.id}`;
      const advised = await followAdvice(cwd, [`${own} --step ${step?.id}`, `submit ${name} work/${lab.id}`]);
      expect(advised).toEqual(expect.arrayContaining([own, `${own} --minutes 5`]));
      students.mockRestore();
      const options = ['--config', config, '--assignment', name, '--seeds', '1'];
      const { out, err } = await lockstep(['grade', `${name}-submission.zip`, ...options], { cwd });
      const [graded] = readResults(join(results, 'results.json'))?.submissions ?? [];
      expect(graded?.points, out + err).toBeCloseTo(
        testsOf(lab).reduce((sum, { points }) => sum + points, 0),
      );
    },
  );

for (const lab of labs)
  for (const [i, part] of lab.parts.slice(0, -1).entries()) {
    const [before = [], after = []] = [lab.parts[i - 1], part].map((one) => {
      const { scenarios, searched = [] } = searchesWithin(lab, one?.tests.map(({ id }) => id) ?? []);
      return [...scenarios, ...searched].map(({ id }) => id);
    });
    const added = after.filter((id) => !before.includes(id));
    if (added.length === 0) continue;
    test(
      `the solution of ${lab.id}'s part ${part.id} passes the scenarios that need it`,
      { tags: 'full' },
      async () => {
        const cwd = makeFolder();
        solve(cwd, lab.id, part.id);
        const command = `test ${lab.id} --impl work/${lab.id} --test ${added.join()} --seeds 5`;
        const { status, out, err } = await lockstep(command.split(' '), { cwd });
        expect(status, out + err).toBe(EXIT.ok);
      },
    );
  }
