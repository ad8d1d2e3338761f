/*
 * Each sample is a term whose first week a release has graded. Ann's candidate doesn't record its own vote, which is
 * tested since 1.6.0, and Bob handed in the starter. The teacher has edited MapReduce's starter. To keep the samples
 * small, their editions have only the terms, starters and original texts. Never regenerate or edit them.
 * tools/cli/test/released-term.test.ts lists the commands that wrote the sample of 2.0.0.
 */
import { readResults } from '@lockstep/grader';
import { graderSeed } from '@lockstep/runs';
import { appendFileSync, chmodSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { expect, test } from 'vitest';
import { install, lockstep as installed } from './installed.ts';
import { lockstep, makeFolder, ROOT } from '../../cli/test/run-cli.ts';

async function upgrade(sample: string, points: Record<string, number>): Promise<void> {
  const cwd = makeFolder();
  chmodSync(cwd, 0o755);
  await extract({ file: join(ROOT, `tools/editions/test/fixtures/released-term-${sample}.tgz`), cwd });
  const home = join(cwd, 'home');
  const student = (line: string) => installed(home, ...line.split(' '));
  const teacher = async (line: string) => {
    const { status, out, err } = await lockstep(line.split(' '), { cwd });
    expect(status, out + err).toBe(0);
    return out + err;
  };
  const pointsOf = (name: string) =>
    readResults(join(cwd, 'results', name, 'results.json'))?.submissions.map((row) => row.points);
  const grade = (folder: string, name: string, more = '') =>
    teacher(`grade ${folder} --config grading.yaml --assignment ${name} --jobs 1${more}`);
  const graded = pointsOf('election');
  // The grader refuses to replace a class's own secret unless it repeats every run.
  const regrade = ` --confirm-changes${existsSync(join(cwd, '.lockstep-secrets')) ? ' --fresh' : ''}`;

  // The whole upgrade is this command. A changed term is printed as "then → now".
  expect(await teacher('course course --update --config grading.yaml')).not.toContain('→');
  cpSync(join(cwd, 'course'), home, { recursive: true });
  await install(home, '--ignore-scripts', '--prefer-offline');

  expect((await student('new mapreduce fresh')).output).not.toContain('leaves out');
  expect(existsSync(join(home, 'fresh/files.ts'))).toBe(true);
  expect(readFileSync(join(home, 'fresh/mapreduce.ts'), 'utf8')).toContain('Office hours');

  const answer = await teacher(
    'results answer --from results/election --student bob --test raft/A/re-election',
  );
  const replayed = await student(/replay raft.*/.exec(answer)?.[0] ?? '');
  expect(replayed.output).toContain('This is the graded run.');

  // An appeal makes the teacher grade the first week again.
  writeFileSync(join(cwd, 'appeals.csv'), 'student,test,points,reason\nbob,total,1,appeal upheld\n');
  const settings = readFileSync(join(cwd, 'grading.yaml'), 'utf8');
  writeFileSync(join(cwd, 'grading.yaml'), settings.replace('election: {', '$& overrides: appeals.csv,'));
  await grade('class', 'election');
  expect(pointsOf('election')).toEqual([graded?.[0], 1]);
  writeFileSync(join(cwd, 'appeals.csv'), 'student,test,points,reason\n');

  cpSync(join(cwd, 'class/ann'), join(home, 'work/raft'), { recursive: true });
  const step = await student('test log --step 4.1 --seeds 1 --jobs 1');
  expect(step.output).toContain('1 of 1 test passed');
  // In a course that tests Ann's missing vote, step 2 holds her back.
  expect(step.status, step.output).toBe(points['election'] === 20 ? 0 : 1);

  // Some seeds show Ann's mistake as a safety violation, so a drawn secret would make her points a matter of luck.
  appendFileSync(join(cwd, 'grading.yaml'), 'secret: none\n');
  for (const [name, expected] of Object.entries(points)) {
    const { output } = await student(`test ${name} --seed ${graderSeed(0)} --jobs 1 --json home.json`);
    const report = JSON.parse(readFileSync(join(home, 'home.json'), 'utf8')) as {
      points: { earned: number };
    };
    expect(report.points.earned, output).toBeCloseTo(expected);
    cpSync(join(cwd, 'class/bob'), join(cwd, name, 'bob'), { recursive: true });
    expect((await student(`submit ${name} --out ../${name}/ann.zip`)).status).toBe(0);
    // The first week's regrade withdraws the appeal.
    expect(await grade(name, name, name === 'election' ? regrade : '')).not.toContain('--update');
    expect(pointsOf(name)).toEqual([expected, 0]);
  }
}

test.each([
  ['36863eb7-f9bf7f42', { election: 20, log: 40 }],
  ['0692f385e', { election: 12, log: 24 }],
  ['2.0.0', { election: 12, log: 24 }],
])('after an upgrade from %s, a student earns the same as before, at home and from the grader', upgrade);

test.each([
  ['36863eb7', { election: 20, log: 40 }],
  ['f9bf7f42', { election: 12, log: 24 }],
  ['dc8a5375', { election: 12, log: 24 }],
  ['758fe48d4', { election: 12, log: 24 }],
])('so does a student whose course is from %s', { tags: 'full' }, upgrade);
