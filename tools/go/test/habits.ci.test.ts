import { isText } from '@lockstep/sentences';
import { discoverLabs, runJob, type Row } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { englishOutcome } from '../../../test-harness/runner/test/english-outcome.ts';
import { go } from '../src/index.ts';
import { exampleFiles, sourcesOf } from './example-files.ts';
import { needGo, PACKAGE } from './example.ts';

const read = (name: string): string => readFileSync(join(PACKAGE, 'test/fixtures/habits', name), 'utf8');
const CODE = sourcesOf({
  ...exampleFiles({ 'go r.tick()': 'go r.habit()' }),
  'raft1/habits.go': read('habits.go'),
  'raft1/files.go': read('files.go'),
});
const OTHERS = { 'raft1/名单': { bytes: Buffer.from([0xff, 0]) }, 'raft1/notes': { size: 1 } };
const SOURCES = { ...CODE, others: new Map(Object.entries(OTHERS)) };
let building: ReturnType<typeof go.build> | undefined;

async function verdictOf(habit: string, record = false): Promise<Row['verdict'] | undefined> {
  const built = await (building ??= go.build(SOURCES, { id: 'raft' }, { env: ['HABIT=?'] }));
  const lab = (await discoverLabs('raft')).find(({ id }) => id === 'raft');
  const dialect = lab && go.recognize(lab, SOURCES);
  if (lab === undefined || dialect === undefined || isText(dialect) || !built.ok)
    throw new Error(JSON.stringify(built));
  const implementation = { ...built.bundle, js: built.bundle.js.replace('HABIT=?', `HABIT=${habit}`) };
  const runs = [{ test: 'raft/A/initial-election', seed: '1' }];
  const { rows } = await runJob(
    { lab: { ...lab, dialect }, implementation, layers: {}, runs, record, inspect: record },
    () => undefined,
  );
  return rows[0]?.verdict;
}

beforeEach(needGo);

describe('a program in Go', () => {
  it.each([
    'uses files',
    'reads its own files',
    'finds a file beside its source',
    'asks about its process',
    'reads the text of an error',
    'reads a reply into another type',
    'sends a recursive type',
    'mixes gob and labgob',
    'seeds a global generator with the time',
    'prints while it polls',
    'polls in many goroutines',
    'leaks goroutines',
  ])('works if it %s', async (habit) => {
    expect(await verdictOf(habit)).toMatchObject({ message: expect.stringContaining(`done: ${habit}`) });
  });

  it.each([
    ['passes arguments by value', 'Raft.Echo takes a *raft.Note, but Call was given a raft.Note'],
    ['misspells the service', 'there is no RPC handler raft.Echo'],
    ['has a lower-case field in a reply', "Sloppy.term, because its name isn't capitalized"],
    ['reads an int as unsigned', 'gob: decoding into local type *uint64'],
    ['prints forever', 'endless loop'],
    ['allocates forever', 'endless loop'],
    ['saves forever', 'endless loop'],
    ['panics forever', 'endless loop'],
    ['starts goroutines forever', "goroutines that haven't ended"],
  ])('fails at the right line if it %s', async (habit, message) => {
    const line =
      read('habits.go')
        .split('\n')
        .findIndex((text) => text.endsWith(`// ${habit}`)) + 1;
    expect(await verdictOf(habit)).toMatchObject({
      message: expect.stringContaining(message),
      stack: expect.stringContaining(`(raft1/habits.go:${line})`),
    });
  });

  it.each([
    ['computes the name of its file', 'The code looked for notes, but'],
    ['runs a program', 'The code used os/exec'],
    ['makes a symbolic link', 'The code used os.Symlink'],
    ['changes an owner', 'The code used syscall.Chown'],
    ['sends a signal', 'The code used syscall.Kill'],
    ["reads a file's time", 'The code used FileInfo.ModTime'],
    ['fills the disk', 'Lockstep has room for only 64 MiB'],
    ['expects its commands to be ints', 'The code checks whether a command or a result has the type int'],
    ['makes its own network', 'The code calls labrpc.MakeNetwork'],
  ])('fails with a doubt if it %s', async (habit, doubt) => {
    expect(JSON.stringify(await verdictOf(habit))).toContain(`go test might not fail here. ${doubt}`);
  });

  it("fails without a doubt if it misses a file that it doesn't have", async () => {
    const verdict = await verdictOf("misses a file that it doesn't have");
    expect(verdict).toMatchObject({ message: expect.stringContaining('open absent') });
    expect(verdict).not.toHaveProperty('doubt');
  });

  it('fails without a doubt if it has a bug after ordinary system calls', async () => {
    const verdict = await verdictOf('has a bug after ordinary system calls');
    expect(verdict).toMatchObject({ message: expect.stringContaining('done: ') });
    expect(verdict).not.toHaveProperty('doubt');
  });

  it('gets another hash with a file that it reads, but not with a new log', async () => {
    const hashWith = async (more: object): Promise<unknown> => {
      const others = new Map(Object.entries({ ...OTHERS, ...more }));
      const built = await go.build({ ...CODE, others }, { id: 'raft' });
      return built.ok && built.bundle.hash;
    };
    const hash = await hashWith({});
    expect(await hashWith({ 'raft1/out.txt': { size: 9 } })).toBe(hash);
    expect(await hashWith({ 'raft1/名单': { bytes: Buffer.from('') } })).not.toBe(hash);
  });

  it("has labgob's warnings about lost data in its failure", async () => {
    expect(JSON.stringify(await verdictOf('loses data', true))).toMatch(
      /drops the field Sloppy.term.*Encode returned an error.*nil element.*harmless: Note.Count kept its old value/,
    );
  });

  it("isn't run without its hooks, and isn't blamed if only they fail", async () => {
    const files = { ...exampleFiles(), 'raft1/clash.go': 'package raft\nvar lockstepHooks int\n' };
    expect(englishOutcome(await go.build(sourcesOf(files), { id: 'raft' }))).toMatchObject({
      code: 'build-crashed',
      message: expect.stringContaining("couldn't add its hooks"),
    });
  });
});

it('passes the tests of the codec and of the source pass', () => {
  const options = {
    cwd: join(PACKAGE, 'guest'),
    env: { ...process.env, CGO_ENABLED: '0' },
    encoding: 'utf8',
  } as const;
  const { status, stdout, stderr } = spawnSync(
    'go',
    ['test', './codec', './instrument', './race/pass'],
    options,
  );
  expect(status === 0 ? '' : `failed: ${stdout}${stderr}`).toBe('');
});
