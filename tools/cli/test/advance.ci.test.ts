import { workedSteps } from '@lockstep/handouts/worked-solution';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findLab } from '../src/labs/choose.ts';
import { readSteps } from '../src/labs/handout-order.ts';
import { readSolution } from '../src/labs/stored.ts';
import { lockstep, makeFolder, ROOT, writeFiles } from './run-cli.ts';

const STEPS = workedSteps(readSolution(join(ROOT, 'labs/kv')));

/** Starts a watch, and saves our solution to one of these steps whenever the watch waits. */
async function watch(cwd: string, saves: readonly string[], ...flags: string[]): Promise<string> {
  let count = 0;
  const save = (): void =>
    writeFiles(join(cwd, 'impl'), STEPS.find(({ id }) => id === saves[count])?.after ?? {});
  save();
  const args = 'test kv --impl impl --watch --jobs 1'.split(' ');
  const { out } = await lockstep([...args, ...flags], {
    cwd,
    onOutput: (text, interrupt) => {
      if (text.split('Watching').length - 1 <= count) return;
      if (++count < saves.length) save();
      else interrupt();
    },
  });
  return out;
}

/** Starts a watch, edits a file when it first waits, and ends it when it waits again. */
async function withOneSave(args: readonly string[], cwd: string, file: string): Promise<string> {
  let isSaved = false;
  const { out } = await lockstep([...args], {
    cwd,
    onOutput: (text, interrupt) => {
      const waits = text.split('Watching').length - 1;
      if (waits > 1) interrupt();
      if (waits === 0 || isSaved) return;
      isSaved = true;
      appendFileSync(join(cwd, file), '\n');
    },
  });
  return out;
}

const awaited = (out: string): string[] => out.match(/(?<=next save tests step )\S+(?=\.)/g) ?? [];

test('one watch lasts the first evening, stays on a failing step, and finds its place after a restart', async () => {
  const cwd = makeFolder();
  const out = await watch(cwd, ['0.1', '0.2', '2.1', '2.1', '2.2', '2.3'], '--advance');
  expect(awaited(out)).toEqual(['0.2', '2.1', '2.2', '2.3', '3a']);
  expect(out).toMatch(/Moving on to step 1,.*took effect twice.*Your store now executes/s);
  expect(out).toMatch(/Step 0\.2: .*conditional put.*Step 2\.1: .*Your store now executes.*Step 3a: /s);
  const resumed = await watch(cwd, ['2.3'], '--advance');
  expect(resumed).toMatch(/^You are at step 3a, .*Step 3a: .*Write your code in impl.kv\.ts/s);
  expect(awaited(resumed)).toEqual(['3a']);
});

test('in a fresh clone, the tests find the step, and no report answers its question', async () => {
  const cwd = makeFolder();
  const out = await watch(cwd, ['3a'], '--advance');
  expect(out).toMatch(/Step 3a passes.*You are at step 3b, .*Answer the question before you save/s);
  expect(out).not.toContain('✗');
  expect((await lockstep(['labs', 'kv'], { cwd: join(cwd, 'impl') })).out).toMatch(/✓ +3a .*\n→ +3b /);
});

test('with one seed, a watch keeps its place, and needs no save for a step that the code already passes', async () => {
  const cwd = makeFolder();
  const out = await watch(cwd, ['0.1', '2.1'], '--advance', '--seeds', '1', '--minutes', '0');
  expect(awaited(out)).toEqual(['0.2', '2.2']);
  expect(out).toMatch(/with seed 1\..*needs seeds 1 to 5.*Moving on to step 1,.*Step 2\.1 passes/s);
  expect((await lockstep(['labs', 'kv'], { cwd: join(cwd, 'impl') })).out).toMatch(/✓ +2\.1 .*\n→ +2\.2 /);
});

test('a watch without a lab resumes the latest work, at a step that an edit has broken', async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'raft'], { cwd });
  await lockstep('new kv --step 1'.split(' '), { cwd });
  writeFiles(join(cwd, 'work/kv'), STEPS[0]?.after ?? {});
  await lockstep('test kv --impl work/kv --step 0.2 --jobs 1'.split(' '), { cwd });
  const { out, err } = await lockstep('test --advance --jobs 1'.split(' '), {
    cwd,
    onOutput: (text, interrupt) => void (text.includes('Watching') && interrupt()),
  });
  expect(out).toMatch(/^You are at step 0\.2, .*✗ kv\/0\/versions/s);
  expect(out).not.toContain('Step 0.2: ');
  expect(err).toContain('Continuing with the lab kv.');
});

test('a watch says when the last step has passed', { tags: 'full' }, async () => {
  const cwd = makeFolder();
  await lockstep('new kv --step 11'.split(' '), { cwd });
  writeFiles(join(cwd, 'work/kv'), STEPS.at(-1)?.after ?? {});
  const out = await withOneSave('test kv --step 11 --advance --jobs 1'.split(' '), cwd, 'work/kv/kv.ts');
  expect(out).toMatch(/Every step is done\.\nNext: .* test kv --impl work.kv --watch/);
});

test('a test of the graded parts ticks the first steps too', async () => {
  const cwd = makeFolder();
  const steps = workedSteps(readSolution(join(ROOT, 'labs/raft')));
  writeFiles(join(cwd, 'work/raft'), steps.find(({ id }) => id === '1')?.after ?? {});
  const tests = readSteps(findLab(await discoverLabs('raft'), 'raft'))[2]?.tests.join() ?? '';
  await lockstep(['test', 'raft', '--impl', 'work/raft', '--test', tests, '--jobs', '1'], { cwd });
  expect((await lockstep(['labs'], { cwd })).out).toMatch(/^raft +3 of \d+ +\d+ of 100 +2 /m);
});

test('without --advance, a watch keeps testing its step', async () => {
  const out = await watch(makeFolder(), ['0.1', '0.2'], '--step', '0.1');
  expect(out.match(/(?<=✓ )kv\S+/g)).toEqual(['kv/0/put-and-get', 'kv/0/put-and-get']);
});

test.each([
  [
    'raft',
    'short/raft',
    '5b',
    'en',
    /--watch\n.*One design for step 5b.*next stop is "Consistency.*new kv short\/kv --step 10\s*$/s,
  ],
  ['raft', 'short/raft', '5b', 'zh-CN', /第 5b 步的一种设计.*下一站是“一致性/s],
  [
    'dynamo',
    'short/dynamo',
    '8b',
    'en',
    /One design for step 8b.*The price\..*stale reads +0 +\d+.*last stop/s,
  ],
  ['raft', 'short/raft', '5a', 'en', /--advance.*Work on step 5b/s],
  ['raft', 'work/raft', '5b', 'en', /--advance.*One design for step 5b.*Work on step 6/s],
])(
  'only a stop leads on through the short course: %s in %s at %s (%s)',
  async (lab, folder, step, language, ending) => {
    const cwd = makeFolder();
    const run = async (command: string): Promise<string> =>
      (await lockstep(`${command} ${folder} --step ${step} --lang ${language}`.split(' '), { cwd })).out;
    const advice = await run(`new ${lab}`);
    const steps = workedSteps(readSolution(join(ROOT, 'labs', lab)));
    writeFiles(join(cwd, folder), steps.find(({ id }) => id === step)?.after ?? {});
    expect(advice + (await run(`test ${lab} --seeds 1 --jobs 1 --impl`))).toMatch(ending);
  },
);

/** Our code for the Raft stop, in a folder that began there. Its voters forget whom they have voted for. */
async function stopWithDoubleVotes(): Promise<string> {
  const cwd = makeFolder();
  await lockstep('new raft short/raft --step 5b'.split(' '), { cwd });
  const code = workedSteps(readSolution(join(ROOT, 'labs/raft'))).find(({ id }) => id === '5b')?.after ?? {};
  const broken = code['raft.ts']?.replace('this.votedFor = args.candidateId;', '') ?? '';
  expect(broken).not.toBe(code['raft.ts']);
  writeFiles(join(cwd, 'short/raft'), { ...code, 'raft.ts': broken });
  return cwd;
}

const AT_STOP = 'test raft --impl short/raft --step 5b --seeds 1 --jobs 1'.split(' ');

test('a pass that breaks an earlier step gets its report, keeps its points, and fails the command', async () => {
  const cwd = await stopWithDoubleVotes();
  const { out, status } = await lockstep([...AT_STOP, '--json', 'out.json', '--junit', 'out.xml'], { cwd });
  expect(out).toMatch(/(\d+) of \1 points.*✗.*Replay it.*Step 5b isn't done yet.*passed before/s);
  expect(out).not.toMatch(/One design|next stop/);
  expect(JSON.parse(readFileSync(join(cwd, 'out.json'), 'utf8'))).toMatchObject({
    heldBy: { verdict: { status: 'fail' } },
  });
  expect(readFileSync(join(cwd, 'out.xml'), 'utf8')).toMatch(/raft earlier steps.*<failure/s);
  expect(status).toBe(1);
});

test("the first evening doesn't end while the store gets an edge case wrong", async () => {
  const cwd = makeFolder();
  const code = STEPS.find(({ id }) => id === '2.3')?.after ?? {};
  // An empty append no longer increases the version.
  const broken = Object.entries(code).map(([path, text]) => [
    path,
    text.replace("if (kind === 'get') return old;", "if (kind === 'get' || value === '') return old;"),
  ]);
  writeFiles(join(cwd, 'impl'), Object.fromEntries(broken));
  const { out } = await lockstep('test kv --impl impl --step 2.3 --seeds 1 --jobs 1'.split(' '), { cwd });
  expect(out).toContain("Step 2.3 isn't done yet: its own tests pass, but step 1 fails.");
});

test('a watch stays on a step that breaks an earlier one', async () => {
  const out = await withOneSave([...AT_STOP, '--advance'], await stopWithDoubleVotes(), 'short/raft/raft.ts');
  expect(out).toContain("Step 5b isn't done yet");
  expect(awaited(out)).toEqual(['5b', '5b']);
});

test('a watch takes a pass back for as long as an earlier step fails with a later seed', async () => {
  const cwd = makeFolder();
  await lockstep('new raft impl --step 1'.split(' '), { cwd });
  const file = join(cwd, 'impl/raft.ts');
  writeFiles(cwd, {
    'impl/raft.ts': `${readFileSync(file, 'utf8').replace('export default ', '')}
      export default (host, peers, ...rest) =>
        createRaft(peers.length === 0 && host.random.integer(0, 1) === 1 ? undefined : host, peers, ...rest);`,
  });
  const broken = readFileSync(file, 'utf8');
  const saves = [`${broken}\n`, broken.replace('? undefined :', '? host :')];
  let saved = 0;
  const args = 'test raft --impl impl --step 0.2 --watch --advance --jobs 1'.split(' ');
  const { out, err } = await lockstep(args, {
    cwd,
    onOutput: (text, interrupt) => {
      // The first save has two answers: the move, and the way back.
      if (awaited(text).length < saved + 2) return;
      const code = saves[saved++];
      if (code === undefined) interrupt();
      else writeFiles(cwd, { 'impl/raft.ts': code });
    },
  });
  expect(awaited(out)).toEqual(['1', '0.2', '0.2', '1']);
  expect(out).toMatch(/Back to step 0\.2: .*Step 0\.2 isn't done yet/s);
  expect(err.match(/a save stops the search/g)).toHaveLength(1);
});

test('a step that the learner has skipped does not hold back a later one', async () => {
  const cwd = makeFolder();
  const codeOf = (step: string) => STEPS.find(({ id }) => id === step)?.after ?? {};
  const lock = /^class Lock [^]*?^\}/m;
  const unwritten = lock.exec(codeOf('3b')['kv.ts'] ?? '')?.[0] ?? '';
  const code = codeOf('5')['kv.ts']?.replace(lock, () => unwritten);
  writeFiles(join(cwd, 'impl'), {
    ...codeOf('5'),
    'kv.ts': `import { NotImplemented } from '@lockstep/api';\n${code}`,
  });
  const { out } = await lockstep('test kv --impl impl --step 5 --seeds 1 --jobs 1'.split(' '), { cwd });
  expect(out).toMatch(/Step 4 isn't written yet.*One design for step 5/s);
});

test("full points beside a failed test come with a word that the code isn't right", async () => {
  const cwd = makeFolder();
  await lockstep('new mapreduce impl --step 4.1'.split(' '), { cwd });
  const { out } = await lockstep('test mapreduce --impl impl --step 4.1 --jobs 1'.split(' '), { cwd });
  expect(out).toMatch(/The failed tests carry no points.*\n.* (\d+) of \1 points/);
});

/** Runs a watch until it first waits. */
const untilWaiting = (command: string, cwd: string): ReturnType<typeof lockstep> =>
  lockstep(`${command} --watch --advance --jobs 1 --minutes 0`.split(' '), {
    cwd,
    onOutput: (text, interrupt) => void (text.includes('Watching') && interrupt()),
  });

/** A folder that has passed steps 0.1 to 1, and has then gone back to the code of step 0.1. */
async function withOlderCode(): Promise<string> {
  const cwd = makeFolder();
  await lockstep('new kv --step 2.1'.split(' '), { cwd });
  writeFiles(join(cwd, 'work/kv'), STEPS[0]?.after ?? {});
  return cwd;
}

test('a watch returns to a step that broke while no watch ran', async () => {
  const { out } = await untilWaiting('test kv', await withOlderCode());
  expect(out).toMatch(/^You are at step 0\.2, .*✗ kv\/0\/versions/s);
});

test('an earlier step loses its tick when the advice on a failing step finds it broken', async () => {
  const cwd = await withOlderCode();
  await lockstep('test kv --impl work/kv --step 2.1 --seeds 1 --jobs 1'.split(' '), { cwd });
  expect((await lockstep(['labs', 'kv'], { cwd })).out).toMatch(/✓ +0\.1 .*\n→ +0\.2 /);
});

test("the command that new prints also works in the work's own folder", async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'kv'], { cwd });
  const { out } = await untilWaiting('test kv --impl work/kv', join(cwd, 'work/kv'));
  expect(out).toMatch(/^You are at step 0\.1, .*Write your code in kv\.ts/s);
});

test('a watch that begins at a named step prints it, and tests nothing before a save', async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'kv'], { cwd });
  const { out } = await untilWaiting('test kv --step 3b', cwd);
  expect(out).toMatch(/Step 3b: .*Answer the question before you save.*next save tests step 3b/s);
  expect(out).not.toContain('✗');
});

test('a watch without --impl tests the work, also without --advance', async () => {
  const cwd = makeFolder();
  await lockstep('new kv --step 0.2'.split(' '), { cwd });
  const { out, err } = await lockstep('test kv --step 0.1 --watch --jobs 1 --minutes 0'.split(' '), {
    cwd,
    onOutput: (text, interrupt) => void (text.includes('Watching') && interrupt()),
  });
  expect(out + err).toMatch(/✓ kv\/0\/put-and-get.*Watching.*work.kv/s);
});

test("a watch of a folder that doesn't exist ends at once", async () => {
  const { status, err } = await untilWaiting('test kv --impl nowhere', makeFolder());
  expect(err).toContain('There is no folder or archive nowhere.');
  expect(status).toBe(2);
});

test(
  'a save without a change skips an optional step, and keeps its answer hidden',
  { tags: 'full' },
  async () => {
    const flags = '--step 9 --advance --seeds 1 --minutes 0'.split(' ');
    const cwd = makeFolder();
    const out = await watch(cwd, ['8', '8'], ...flags);
    expect(awaited(out)).toEqual(['9', '10']);
    expect(out).toContain('To skip it, save your file without a change.');
    expect(out).not.toContain('One design for step 9');
    expect((await lockstep(['labs', 'kv'], { cwd: join(cwd, 'impl') })).out).toMatch(/→ +10 /);
  },
);

test("Ctrl-C during a watch's search calls no passed test unpassed", async () => {
  const cwd = makeFolder();
  await lockstep('new kv --step 0.2'.split(' '), { cwd });
  const { out } = await lockstep('test kv --step 0.1 --watch --jobs 1'.split(' '), {
    cwd,
    onOutput: (text, interrupt) => void (text.includes('Meanwhile') && interrupt()),
  });
  expect(out).toContain('runs with new seeds');
  expect(out).not.toContain('not passed');
});
