import { readResults } from '@lockstep/grader';
import { engine, graderSeed } from '@lockstep/runs';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { SECRETS, termSecretFile } from '../src/grading/class-secret.ts';
import { readLock, writeLock } from '../src/grading/lock-file.ts';
import { idleRaft, lockstep, makeFolder, ROOT, writeFiles } from './run-cli.ts';
import { cwd, run, useTerm } from './small-term.ts';

useTerm();

const settings = (more = ''): void =>
  writeFiles(cwd, {
    'grading.yaml': `version: lockstep-grading/1
seeds: 1
late: { zone: UTC }
${more}
assignments:
  one: { lab: raft, tests: [raft/A/initial-election], due: 2020-10-01 12:00 }
  two: { lab: raft, tests: [raft/A/re-election], due: 2020-10-08 12:00 }
`,
  });

/** Leaves a term with no lists, and a class of two. */
function plainTerm(more = ''): void {
  for (const name of readdirSync(cwd).filter((one) => one.endsWith('.csv'))) rmSync(join(cwd, name));
  settings(more);
}

const grade = (name: string, more = 'class') =>
  run(`grade ${more} --config grading.yaml --jobs 1 --assignment ${name}`);
const checkOf = (name: string) => readResults(join(cwd, 'results', name, 'results.json'))?.secretCheck;

/** Returns the seeds that a command runs. */
async function seedsOf(command: () => ReturnType<typeof run>): Promise<string[]> {
  vi.mocked(engine.runJob).mockClear();
  const { status, err } = await command();
  expect(status, err).toBe(0);
  return [
    ...new Set(vi.mocked(engine.runJob).mock.calls.flatMap(([{ runs }]) => runs.map(({ seed }) => seed))),
  ];
}

test("a new class gets seeds that students can't compute, and keeps them for the term", async () => {
  plainTerm();
  const first = await seedsOf(() => grade('one'));
  expect(first).toHaveLength(1);
  expect(first).not.toContain(graderSeed(0));
  expect(await seedsOf(() => grade('one', 'class --fresh'))).toEqual(first);
  expect(await seedsOf(() => grade('one', 'class/ann --fresh'))).toEqual(first);
  await grade('two');
  expect(checkOf('two')).toBe(checkOf('one'));
});

test('the secret is private, and Git ignores it', async () => {
  plainTerm();
  await grade('one');
  expect(statSync(join(cwd, SECRETS)).mode & 0o777).toBe(0o700);
  expect(statSync(join(cwd, SECRETS, checkOf('one') ?? '')).mode & 0o777).toBe(0o600);
  execFileSync('git', ['init', '-q'], { cwd });
  expect(String(execFileSync('git', ['status', '--porcelain', '-uall'], { cwd }))).not.toContain(SECRETS);
});

test('a second grader is stopped until they copy the secret, also for a later assignment', async () => {
  plainTerm();
  await grade('one');
  const first = makeFolder();
  cpSync(join(cwd, SECRETS), first, { recursive: true });
  rmSync(join(cwd, SECRETS), { recursive: true });
  for (const [name, more] of [['one'], ['one', 'class --fresh'], ['one', 'class/ann'], ['two']] as const)
    expect(await grade(name, more)).toMatchObject({
      status: 2,
      err: expect.stringContaining(`isn't in ${SECRETS}. Copy that folder`),
    });
  expect(existsSync(join(cwd, SECRETS))).toBe(false);
  cpSync(first, join(cwd, SECRETS), { recursive: true });
  expect((await grade('two')).status).toBe(0);
});

test('the lock file tells a second grader that the term has a secret', () => {
  const config = join(cwd, 'grading.yaml');
  writeLock(config, { published: [] });
  const file = termSecretFile(config);
  expect(file).toBe(join(cwd, SECRETS, readLock(config)?.secretCheck ?? ''));
  expect(termSecretFile(config)).toBe(file);
  rmSync(file);
  expect(() => termSecretFile(config)).toThrow('Copy that folder');
});

test('a class that was graded without a secret keeps its seeds', async () => {
  plainTerm('secret: none');
  expect(await seedsOf(() => grade('one'))).toEqual([graderSeed(0)]);
  settings();
  await grade('two');
  expect(checkOf('two')).toBeDefined();
  expect(await seedsOf(() => grade('one', 'class --fresh'))).toEqual([graderSeed(0)]);
});

test('another secret replaces the seeds of a class only with --fresh, and its file becomes private', async () => {
  plainTerm();
  await grade('one');
  const before = checkOf('one');
  writeFiles(cwd, { secret: 'sixteen letters or more' });
  settings('secret: { file: secret }');
  expect(await grade('one')).toMatchObject({ status: 2, err: expect.stringContaining('add --fresh') });
  expect((await grade('one', 'class --fresh')).status).toBe(0);
  expect(checkOf('one')).not.toBe(before);
  expect(statSync(join(cwd, 'secret')).mode & 0o077).toBe(0);
});

test('one submission, our examples and a dry run generate nothing', async () => {
  plainTerm();
  const examples = ['async-loops', 'throws-on-start'].map((one) =>
    join(ROOT, 'examples/submissions/raft', one),
  );
  // The clone's path may have spaces.
  const args = ['grade', ...examples, '--config', 'grading.yaml', '--jobs', '1', '--assignment', 'two'];
  expect(await seedsOf(() => grade('one', 'work/raft'))).toEqual([graderSeed(0)]);
  expect(await seedsOf(() => lockstep(args, { cwd }))).toEqual([graderSeed(0)]);
  expect((await grade('one', 'class --dry-run')).status).toBe(0);
  expect(existsSync(join(cwd, SECRETS))).toBe(false);
});

test('without settings, the secret stays with the results, and a straggler or a comparison uses it', async () => {
  plainTerm();
  rmSync(join(cwd, 'grading.yaml'));
  writeFiles(cwd, { 'late/cem/raft.ts': idleRaft() });
  const into = (out: string, more: string) => run(`grade ${more} --lab raft --seeds 1 --jobs 1 --out ${out}`);
  const resultsIn = (out: string) => readResults(join(cwd, out, 'results.json'));
  await into('out', 'class');
  const { secretCheck = '' } = resultsIn('out') ?? {};
  await into('out', 'late/cem');
  await into('again', 'class --compare out/results.json');
  expect(resultsIn('out')?.submissions).toHaveLength(3);
  expect([resultsIn('out')?.secretCheck, resultsIn('again')?.secretCheck]).toEqual([
    secretCheck,
    secretCheck,
  ]);
  const secret = readFileSync(join(cwd, 'out', SECRETS, secretCheck), 'utf8').trim();
  expect(readFileSync(join(cwd, 'out/results.json'), 'utf8')).not.toContain(secret);
});
