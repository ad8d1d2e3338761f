import { classifyOutcomes, findMutants, parseExplained } from '@lockstep/mutants';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readSolution } from '../../cli/src/labs/stored.ts';
import { makeFolder, writeFiles } from '../../cli/test/run-cli.ts';
import { makeLab } from '../../grader/test/helpers.ts';
import { carry, pack, unpack } from '../src/solutions/folders.ts';
import { readLessons } from '../src/solutions/lessons.ts';
import { checkStyle, format } from '../src/solutions/style.ts';

test.each(await discoverLabs())(
  "the worked solution of $id applies, and matches the handout's steps",
  (lab) => {
    expect(readLessons(lab).problems).toEqual([]);
  },
);

test.for((await discoverLabs()).filter(({ folder }) => existsSync(join(folder, 'steps/mutants.json'))))(
  'every explained survivor is still a mutant of the worked solution of $id',
  { tags: 'ci' },
  async ({ folder }) => {
    const files = new Map(Object.entries(workedSteps(readSolution(folder)).at(-1)?.after ?? {}));
    const all = await findMutants({ files, pathOf: (file) => join(folder, 'steps', file) });
    const groups = parseExplained(readFileSync(join(folder, 'steps/mutants.json'), 'utf8'), 'mutants.json');
    expect(classifyOutcomes([], all, groups).stale).toEqual([]);
  },
);

test('the table of parts must say whether a part adds only harder faults', async () => {
  const [raft] = (await discoverLabs()).filter(({ id }) => id === 'raft');
  if (raft === undefined) throw new Error('there is no Raft lab');
  const folder = makeFolder();
  for (const name of ['starter', 'steps'])
    cpSync(join(raft.folder, name), join(folder, name), { recursive: true });
  const handout = readFileSync(join(raft.folder, 'README.md'), 'utf8');
  const swapped = handout.replace('| E | only', '| E |').replace('| D | ', '| D | only harder faults in ');
  writeFiles(folder, { 'README.md': swapped });
  expect(readLessons({ ...raft, folder }).problems).toEqual([
    'The table of parts must not say "only harder faults" of part D.',
    'The table of parts must say "only harder faults" of part E.',
  ]);
});

/** A file with one letter on each line. */
const lines = (letters: string): string => letters.replace(/./g, '$&\n');

function toyLab(): { lab: string; work: string; stored: () => (string | undefined)[] } {
  const [lab, work] = [makeFolder({ 'starter/a.ts': lines('abc') }), makeFolder()];
  pack(lab, makeFolder({ '2/a.ts': lines('abcd'), '8a/a.ts': lines('abcD'), '10/a.ts': lines('AbcD') }));
  unpack(lab, work);
  const stored = () => workedSteps(readSolution(lab)).map(({ after }) => after['a.ts']?.replaceAll('\n', ''));
  return { lab, work, stored };
}

test(
  'a fix is carried through the later steps, and goes on after a resolved conflict',
  { tags: 'ci' },
  () => {
    const { lab, work, stored } = toyLab();
    writeFiles(work, { '2/a.ts': lines('abcx') });
    expect(() => carry(lab, work, '2')).toThrow('carry from step 8a');
    writeFiles(work, { '8a/a.ts': lines('abcX') });
    carry(lab, work, '8a');
    pack(lab, work);
    expect(stored()).toEqual(['abcx', 'abcX', 'AbcX']);
  },
);

test('a change to the starter is carried too', { tags: 'ci' }, () => {
  const { lab, work, stored } = toyLab();
  writeFiles(work, { 'starter/a.ts': lines('abxc') });
  carry(lab, work, 'starter');
  pack(lab, work);
  expect([readSolution(lab).starter['a.ts'], ...stored()]).toEqual([
    lines('abxc'),
    'abxcd',
    'abxcD',
    'AbxcD',
  ]);
});

test('steps are formatted in a folder that the repository ignores', { tags: 'ci' }, () => {
  const work = join(REPO_ROOT, `tmp/steps-${process.pid}`);
  onTestFinished(() => rmSync(work, { recursive: true }));
  writeFiles(work, { '1/a.ts': 'export const a  = "1"' });
  format(work);
  expect(readFileSync(join(work, '1/a.ts'), 'utf8')).toBe("export const a = '1';\n");
});

test('unpacking never overwrites a folder', () => {
  const { lab, work } = toyLab();
  expect(() => unpack(lab, work)).toThrow("isn't empty");
});

test('a missing step, a false marker and a step without a test are reported', () => {
  const { lab: folder } = toyLab();
  writeFiles(folder, {
    'README.md': '# Toy\n\n**2. A.** <!-- harder faults -->\n\n**8a. B.** <!-- optional -->\n\n**9. C.**\n',
  });
  expect(readLessons({ ...makeLab([]), folder }).problems).toEqual([
    'The handout has the steps 2 8a 9, but the solution has 2 8a 10.',
    'The table of parts must say "only harder faults" of part A.',
    'Step 2 is marked <!-- harder faults -->, but changes the code.',
    "Step 2 has no test, but isn't marked <!-- optional -->.",
  ]);
});

test(
  'a step may not drop a promise, or pass an async function where nobody awaits it',
  { tags: 'ci' },
  () => {
    const lab = makeFolder({ 'starter/a.ts': 'export {};\n' });
    const code =
      'export async function send(): Promise<void> {}\nsend();\n[1].forEach(async () => send());\n';
    pack(lab, makeFolder({ '1/a.ts': code }));
    expect(checkStyle([lab])).toEqual([expect.stringMatching(/no-floating-promises[^]*no-misused-promises/)]);
  },
);

test('a step with a type error, a lint error and a wrong format gets all three', { tags: 'ci' }, () => {
  const lab = makeFolder({ 'starter/a.ts': 'export {};\n' });
  pack(lab, makeFolder({ '1/a.ts': 'export const a: number = "1",   b: any = 2' }));
  expect(checkStyle([lab])).toEqual(Array(3).fill(expect.stringContaining(join('1', 'a.ts'))));
});
