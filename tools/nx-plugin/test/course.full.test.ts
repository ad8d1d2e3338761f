import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { emptyFolder, filesBelow, install, lockstep, run } from '../../editions/test/installed.ts';
import { copyWorkspace, type CopiedWorkspace } from '../../editions/test/copied-workspace.ts';

const SETTINGS = `version: lockstep-grading/1
labs: { tally: { weight: 100 } }
late: { due: 2091-03-01T12:00:00Z, penaltyPerDay: 10 }
`;

let teacher: CopiedWorkspace;

beforeAll(async () => {
  // The site's programs can't be bundled from dependencies outside the checkout.
  teacher = copyWorkspace((original, copy) => cpSync(original, copy, { recursive: true }));
  expect(await teacher.run('nx', 'g', '@lockstep/nx-plugin:lab', 'tally')).toMatchObject({ status: 0 });
  teacher.link();
  writeFileSync(join(teacher.root, 'grading.yaml'), SETTINGS);
  appendFileSync(
    join(teacher.root, 'libs/tally/src/index.ts'),
    "export const secret = 'only in the reference';\n",
  );
});

afterAll(() => teacher.delete());

test('a student takes a generated lab from its handout to a grade', async () => {
  const course = emptyFolder();
  const made = await teacher.run('lockstep', 'course', course, '--config', 'grading.yaml');
  expect(made.status, made.stderr).toBe(0);
  await install(course);
  const student = async (command: string, expected = 0): Promise<string> => {
    const { status, output } = await lockstep(course, ...command.split(' '));
    expect.soft(status, `${command}: ${output}`).toBe(expected);
    return output;
  };
  const handout = readFileSync(join(course, 'labs/tally/README.md'), 'utf8');
  expect(handout).toContain('2091-03-01');
  expect(handout).not.toMatch(/placeholder|lockstep bugs|npm run/);
  await student('site --out public');
  const having = (folder: string, text: RegExp): string[] =>
    filesBelow(join(course, folder)).filter((path) => text.test(readFileSync(path, 'utf8')));
  expect(having('public', /2091-03-01/)).not.toEqual([]);
  expect(having('', /only in the reference['"]|Notes for the author/)).toEqual([]);

  expect(await student('labs')).toContain('tally');
  expect(await student('test tally --seeds 1', 1)).toContain('not implemented');
  await student('solution tally --step 1 --yes', 2);
  const write = (example: string): void =>
    cpSync(join(teacher.root, 'examples/submissions/tally', example), join(course, 'work/tally'), {
      recursive: true,
    });
  write('forgetful');
  const [, file] = /lockstep replay (\S+)/.exec(await student('test tally --seeds 3', 1)) ?? [];
  expect(await student(`replay ${file}`, 1)).toContain('the same as when it was recorded');
  await student(`replay ${file} --shrink`, 1);
  await student(`view ${file} --out failure.html`);
  write('plain');
  expect(await student(`replay ${file}`)).toContain('passes now');
  await student('new tally --test');
  expect
    .soft(await run(course, 'npx', ['--no-install', 'tsc', '-p', 'work/tally/tests']))
    .toEqual({ status: 0, output: '' });
  expect.soft(await student('test tally --seeds 2')).toMatch(/Part T.*1 test passed/);

  await student('submit tally');
  const archive = readdirSync(course).find((name) => /\.(zip|tgz|tar\.gz)$/.test(name)) ?? '';
  mkdirSync(join(teacher.root, 'class'));
  cpSync(join(course, archive), join(teacher.root, 'class', archive));
  const { stdout } = await teacher.run(
    'lockstep',
    'grade',
    `class/${archive}`,
    '--lab',
    'tally',
    '--seeds',
    '2',
  );
  expect(stdout).toContain('20 of 20');
});

test('a lab that imports its reference makes no course', async () => {
  appendFileSync(join(teacher.root, 'labs/tally/lab.ts'), "export { secret } from '@lockstep/tally';\n");
  const course = join(emptyFolder(), 'course');
  const { status, stderr } = await teacher.run('lockstep', 'course', course, '--labs', 'tally');
  expect([status, stderr, existsSync(course)]).toEqual([
    2,
    expect.stringContaining('libs/tally/src/index.ts'),
    false,
  ]);
});
