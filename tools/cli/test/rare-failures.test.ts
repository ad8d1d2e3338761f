import { chanceOfLuck } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { rareFailures } from '../src/testing/explaining/rare-failures.ts';
import { lockstep, makeFolder, unluckyRaft, writeFiles } from './run-cli.ts';

const TEST = 'raft/0/one-server';

const raft = (odds: number, shift = 0) => ({ 'impl/raft.ts': unluckyRaft(odds, shift) });

const run = (cwd: string, ...args: string[]) =>
  lockstep(['test', 'raft', '--impl', 'impl', '--test', TEST, ...args], { cwd });

/** Time ends no search in these tests, so they don't depend on the machine's speed. */
async function withRareFailure() {
  const cwd = makeFolder(raft(20));
  const found = await run(cwd, '--minutes', '60', '--first-seed', '1000');
  const [file = '', seed = ''] = /\.lockstep\S+-(\d+)\.json/.exec(found.out) ?? [];
  return { cwd, found, file, seed };
}

describe('a failure that the usual seeds miss', () => {
  test('is found by --minutes, and then fails the command without costing points', async () => {
    const { cwd, found, seed } = await withRareFailure();
    expect(found.status).toBe(1);
    expect(found.out).toMatch(/runs with new seeds.*Found failures in: raft\/0/s);
    const { status, out } = await run(cwd, '--json', 'r.json', '--junit', 'r.xml');
    expect(status).toBe(1);
    expect(out).toMatch(RegExp(`1 of 1 test passed.*seed ${seed}: crash.*only the usual seeds`, 's'));
    expect(JSON.parse(readFileSync(join(cwd, 'r.json'), 'utf8')).knownFailures).toMatchObject([{ seed }]);
    expect(readFileSync(join(cwd, 'r.xml'), 'utf8')).toContain('<failure');
    expect((await run(cwd, '--seeds', '5')).status).toBe(0);
  });

  test(
    'belongs to its solution, wherever that moves, until its file is deleted',
    { tags: 'ci' },
    async () => {
      const { cwd: old, file } = await withRareFailure();
      const cwd = join(makeFolder(), 'moved');
      renameSync(old, cwd);
      writeFiles(join(cwd, 'other'), raft(20));
      expect((await lockstep(['test', '--test', TEST], { cwd: join(cwd, 'impl') })).status).toBe(1);
      expect((await run(cwd, '--impl', 'other/impl')).status).toBe(0);
      rmSync(join(cwd, file));
      expect((await lockstep(['test', '--test', TEST], { cwd: join(cwd, 'impl') })).status).toBe(0);
    },
  );

  test('is found again after an edit that only moves it, and called fixed after the fix', async () => {
    const { cwd, file } = await withRareFailure();
    writeFiles(cwd, raft(20, 1));
    const moved = await lockstep(['replay', file, '--minutes', '60'], { cwd });
    expect(moved).toMatchObject({
      status: 0,
      out: expect.stringMatching(/passes now.*still fails, with seed/s),
    });
    const [later = ''] = /\S+\.json$/m.exec(moved.out) ?? [];
    writeFiles(cwd, raft(0));
    expect((await run(cwd, '--minutes', '0')).out).toContain('may be luck');
    const fixed = await lockstep(['replay', later, '--minutes', '60'], { cwd });
    expect(fixed.out).toMatch(/looks fixed\. The old code failed [1-9]\d* of \d+ seeds, and yours none/);
    expect((await run(cwd)).out).not.toContain('passes now');
  });

  test('is not called fixed without the old code to compare', { tags: 'ci' }, async () => {
    const { cwd, file } = await withRareFailure();
    writeFiles(cwd, raft(0));
    rmSync(join(cwd, '.lockstep/failures/code'), { recursive: true });
    const { status, out } = await lockstep(['replay', file, '--minutes', '0.01'], { cwd });
    expect(out).toMatch(/Time ran out.*--minutes 5/s);
    expect(status).toBe(0);
  });

  test('is found by --watch once the usual seeds pass', { tags: 'ci' }, async () => {
    const { out } = await lockstep(['test', 'raft', '--impl', 'impl', '--test', TEST, '--watch'], {
      cwd: makeFolder(raft(20)),
      onOutput: (text, interrupt) => text.includes('Found failures') && interrupt(),
    });
    expect(out).toMatch(/1 of 1 test passed.*Found failures/s);
  });
});

describe('beside a test that violates safety with every seed', () => {
  const failures = [
    { test: 'always', passed: 0, kind: 'safety', property: 'exactly once' },
    { test: 'unsafe', passed: 4, kind: 'safety', property: 'linearizability' },
    { test: 'stalled', passed: 4, kind: 'liveness', property: 'progress' },
  ];
  const failing = failures.map(({ test, kind, property }) => ({
    test,
    verdict: { status: 'fail', kind, property } as Row['verdict'],
  }));
  const results = failures.map(({ test, passed }) => ({ id: test, passed, runs: { length: 5 } }));

  test("a step's occasional violation needs no check of its own, but a stall does", () => {
    expect(rareFailures(failing, results, true)).toEqual(['stalled']);
  });

  test('a run of several steps remembers every occasional failure', () => {
    expect(rareFailures(failing, results, false)).toEqual(['unsafe', 'stalled']);
  });
});

test("a flood's missed limit isn't rare just because its other seeds were skipped", () => {
  const failing = ['budget', 'safety'].map((kind) => ({
    test: kind,
    verdict: { status: 'fail', kind, property: kind } as Row['verdict'],
  }));
  const results = failing.map(({ test: id }) => ({ id, passed: 0, runs: { length: 1 } }));
  expect(rareFailures(failing, results, true, true)).toEqual(['safety']);
  expect(rareFailures(failing, results, true, false)).toEqual(['budget', 'safety']);
});

describe('the check of a fix', () => {
  /** A lone leader that runs this code at its start. */
  const leader = (code: string) => ({
    'impl/raft.ts': unluckyRaft(0).replace('options.onLeader(1);', `${code}; options.onLeader(1);`),
  });
  const CRASH = `throw new Error('rare')`;

  async function afterEdit(old: string, now: string, ...args: string[]) {
    const cwd = makeFolder(leader(old));
    const found = await run(cwd, '--minutes', '60', '--first-seed', '1000');
    writeFiles(cwd, leader(now));
    const [file = ''] = /\.lockstep\S+\.json/.exec(found.out) ?? [];
    return { cwd, ...(await lockstep(['replay', file, ...args], { cwd })) };
  }

  /** With one seed in twenty, a timer runs this code. */
  const rarely = (code: string) =>
    `if (host.random.integer(1, 20) === 1) host.clock.after(0.1, () => { ${code} })`;
  const WRITE = `void host.disk.write({ x: 1 }); ${CRASH}`;

  test('confirms it on the failing run, and then asks no more', { tags: 'ci' }, async () => {
    const { cwd, out } = await afterEdit(rarely(WRITE), rarely(''), '--minutes', '60');
    expect(out).toMatch(/This failure is fixed.*30\s+new\s+seeds/s);
    expect((await run(cwd)).out).not.toContain('passes now');
  });

  test('finds a half-fixed failure with other timing, in a file that replays', { tags: 'ci' }, async () => {
    const draw = 'const isHigh = host.random.uniform() > 0.5;';
    const { cwd, out } = await afterEdit(
      rarely(`${draw} ${WRITE}`),
      rarely(`${draw} if (!isHigh) { ${WRITE} }`),
    );
    const [, file = ''] = /and other timing.* (\S+\.json)/s.exec(out) ?? [];
    expect((await lockstep(['replay', file], { cwd })).status).toBe(1);
  });

  test('sees through an edit that only changes a timer', { tags: 'ci' }, async () => {
    const timed = (ms: number) => rarely(`host.clock.after(${ms}, () => { ${CRASH} })`);
    const { cwd, out } = await afterEdit(timed(0.1), timed(1e9));
    expect(out).toContain('still fails if its timers fire as they did');
    expect((await run(cwd)).out).toContain('still fails if its timers');
  });

  test('leaves a changed constant to new seeds, even beside a new log line', { tags: 'ci' }, async () => {
    const limited = (limit: number) =>
      `const size = host.random.integer(1, 40);
      host.clock.after(0.1, () => { if (size === ${limit}) { ${WRITE} } })`;
    const { out } = await afterEdit(
      limited(20),
      `host.log.debug('full?'); ${limited(41)}`,
      '--minutes',
      '60',
    );
    expect(out).toContain('That looks fixed');
  });

  test('goes on from the last check of the same code', { tags: 'ci' }, async () => {
    const { cwd, file } = await withRareFailure();
    writeFiles(cwd, raft(0));
    const check = async () => {
      const { out } = await lockstep(['replay', file, '--minutes', '60'], { cwd });
      const [folder = ''] = readdirSync(join(cwd, '.lockstep/known'));
      const note = readFileSync(join(cwd, '.lockstep/known', folder, basename(file)), 'utf8');
      const { oldRuns, newRuns, nextSeed } = JSON.parse(note).evidence;
      expect(out).toContain(`of ${oldRuns} seeds, and yours none of ${newRuns}.`);
      return { runs: oldRuns + newRuns, nextSeed };
    };
    const { runs, nextSeed } = await check();
    expect(await check()).toEqual({ runs: runs + 1, nextSeed: nextSeed + 1 });
  });
});

test(
  '--minutes on a whole lab includes the guided search, whose failures are repeated',
  { tags: 'ci' },
  async () => {
    const cwd = makeFolder(raft(1));
    const found = await lockstep(['test', 'raft', '--impl', 'impl', '--minutes', '60', '--bail'], { cwd });
    const [, id = ''] =
      /The guided search made.*Found failures in: (raft\/search\/\S+)/s.exec(found.out) ?? [];
    expect(found.status).toBe(1);
    const again = await lockstep(['test', 'raft', '--impl', 'impl', '--test', id, '--minutes', '60'], {
      cwd,
    });
    expect(again.out).toMatch(/ 0 runs with new seeds.*Found failures/s);
    writeFiles(cwd, raft(2));
    expect((await lockstep(['submit', 'raft', 'impl'], { cwd })).out).toContain(`! ${id} failed with seed`);
  },
);

test('an idle --watch tries the earlier steps before new seeds', { tags: 'ci' }, async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'raft', 'impl', '--step', '4'], { cwd });
  const file = join(cwd, 'impl/raft.ts');
  let code: string | undefined = `${readFileSync(file, 'utf8').replace('export default ', '')}
    export default (host, peers, ...rest) => createRaft(peers.length > 1 ? host : undefined, peers, ...rest);`;
  const { out } = await lockstep(
    ['test', 'raft', '--impl', 'impl', '--test', 'raft/A/initial-election', '--watch'],
    {
      cwd,
      onOutput: (text, interrupt) => {
        if (text.includes('passed before')) interrupt();
        if (code === undefined || !text.includes('trying new seeds')) return;
        writeFiles(cwd, { 'impl/raft.ts': code });
        code = undefined;
      },
    },
  );
  expect(out).toMatch(
    /No test of an earlier step fails.*[=═]{2} \d\d:.*1 of 1 test passed.*raft\/0\S+ passed before/s,
  );
});

test('the search is suggested only after the last step of a part', { tags: 'ci' }, async () => {
  const after = async (step: string) =>
    (await lockstep(['test', 'raft', '--step', step, '--seeds', '1'], { cwd: makeFolder() })).out;
  expect(await after('1')).not.toContain('--minutes');
  expect(await after('3')).toMatch(/The grader uses other seeds.*\n.* test raft --part A --minutes 5/);
});

test('submit warns about a known failure of a graded test', async () => {
  const cwd = makeFolder(raft(1));
  const submit = async () => (await lockstep(['submit', 'raft', 'impl'], { cwd })).out;
  await run(cwd, '--seed', '7');
  expect(await submit()).not.toContain('failed with');
  await run(cwd, '--seed', '7', '--test', 'raft/A/re-election');
  writeFiles(cwd, raft(2));
  expect(await submit()).toContain('! raft/A/re-election failed with seed 7 before');
});

test('a search that ran nothing is no pass', async () => {
  const { out } = await lockstep(['test', 'raft', '--test', TEST, '--minutes', '60'], {
    cwd: makeFolder(),
    onOutput: (text, interrupt) => /^raft: trying.*\n$/.test(text) && interrupt(),
  });
  expect(out).toContain('Not run, and so not passed');
  expect(out).not.toContain('No run failed');
});

test('--minutes refuses a number of seeds', async () => {
  expect((await run(makeFolder(raft(0)), '--minutes', '1', '--seeds', '9')).status).toBe(2);
});

test("each failure of the old code makes luck less likely, but only against the same test's new runs", () => {
  const even = { oldRuns: 100, oldFailures: 3, newRuns: 100 };
  expect(chanceOfLuck([even, even])).toBe(1 / 64);
  expect(
    chanceOfLuck([
      { ...even, newRuns: 0 },
      { ...even, oldFailures: 0 },
    ]),
  ).toBe(1);
  expect(chanceOfLuck([{ oldRuns: 0, oldFailures: 0, newRuns: 0 }])).toBe(1);
});
