import { engine, failureContext, jobBase } from '@lockstep/runs';
import { discoverLabs, runJob, type Row } from '@lockstep/test-harness/runner';
import { makeFailure, type Failure } from '@lockstep/test-harness/trace';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { loadImplementation } from '../src/code/load.ts';
import { labsSchema } from '../src/commands/labs/labs.ts';
import { findLab } from '../src/labs/choose.ts';
import { showFailure } from '../src/failures/failure-view.ts';
import { suiteReportSchema, type SuiteReport } from '../src/testing/report/suite-report.ts';
import { listLines } from '../src/testing/explaining/unexecuted.ts';
import { idleRaft, lockstep, makeFolder, quietIo, type Outcome, ROOT } from './run-cli.ts';

const ELECTION = 'raft/A/initial-election';

/** Escape sequences of a terminal begin with this. */
const ESCAPE = '\u001b';

function readReport(file: string): SuiteReport {
  return suiteReportSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
}

function hashOf({ tests }: SuiteReport, id: string): string | undefined {
  return tests.find((one) => one.id === id)?.runs[0]?.traceHash;
}

describe('lockstep --help', () => {
  test.each([
    ['', '0 1 2 3 4 130', 'see its own help'],
    ['labs', '0 2 3', 'success'],
    ['test', '0 1 2 3 4 130', 'a test failed'],
    ['grade', '0 1 2 3 130', 'a score differs from --expect'],
    ['check', '0 1 2 3 4', 'the history is not linearizable'],
    ['mr run', '0 1 2 3 130', 'the job failed'],
    ['guest run', '0 1 2 3 4', 'the program did not halt'],
  ])('of "%s" shows its own exit statuses: %s', async (command, statuses, meaning) => {
    const words = command.split(' ').filter((word) => word !== '');
    const { status, out } = await lockstep([...words, '--help'], { cwd: makeFolder() });
    const [, list = ''] = out.split('Exit status:');
    expect(list.match(/(?<=^ {2})\d+/gm)?.join(' ')).toBe(statuses);
    expect(list).toContain(meaning);
    expect(list.includes('graded')).toBe(command === 'grade');
    expect(status).toBe(0);
  });
});

describe('lockstep labs', () => {
  test('lists labs, parts and tests with their points, as text and as JSON', async () => {
    const cwd = makeFolder();
    const [forPeople, forPrograms] = [
      await lockstep(['labs', '--tests'], { cwd }),
      await lockstep(['labs', '--json'], { cwd }),
    ];
    expect(forPeople.out).toContain(ELECTION);
    const { labs } = labsSchema.parse(JSON.parse(forPrograms.out));
    expect(labs.find(({ id }) => id === 'raft')?.parts[0]?.tests[0]?.id).toBe(ELECTION);
  });

  test('lists only the lab that is named, and refuses an unknown one', async () => {
    const cwd = makeFolder();
    const { out } = await lockstep(['labs', 'kv', '--json'], { cwd });
    expect(labsSchema.parse(JSON.parse(out)).labs.map(({ id }) => id)).toEqual(['kv']);
    expect(await lockstep(['labs', 'rafts'], { cwd })).toMatchObject({ status: 2, out: '' });
  });
});

describe('lockstep test', () => {
  test('sets the examples apart in its help', async () => {
    expect((await lockstep(['test', '--help'], { cwd: makeFolder() })).out).toContain('3A\n\nUsage:');
  });

  test.each(['--json file/x', '--junit=file/x'])('names the unusable path in %s', async (flag) => {
    const cwd = makeFolder();
    writeFileSync(join(cwd, 'file'), '');
    const { status, err } = await lockstep(['test', 'raft', '--test', ELECTION, ...flag.split(' ')], { cwd });
    expect([status, err]).toEqual([2, expect.stringMatching(/Can't (access|write) file.x/)]);
  });

  test('passes the reference, and suggests no search after a few tests', async () => {
    const cwd = makeFolder();
    const { status, out } = await lockstep(['test', 'raft', '--test', ELECTION, '--seeds', '2'], { cwd });
    expect(out).toContain('1 of 1 test passed');
    expect(out).toContain('2 seeds (1 to 2)');
    expect(out).not.toContain('--minutes');
    expect(status).toBe(0);
  });

  test('draws fresh seeds when asked to, and says how to run the same ones again', async () => {
    const cwd = makeFolder();
    const run = async (file: string, ...seeds: string[]): Promise<string> => {
      const { out } = await lockstep(['test', 'raft', '--test', ELECTION, ...seeds, '--json', file], { cwd });
      return out;
    };
    const first = await run('drawn.json', '--seeds', '2', '--first-seed', 'random');
    const again = /To repeat these seeds: (.*)/.exec(first)?.[1] ?? '';
    await run('again.json', ...again.split(' '));
    const [drawn, repeated] = [readReport(join(cwd, 'drawn.json')), readReport(join(cwd, 'again.json'))];
    expect(repeated.seeds).toEqual(drawn.seeds);
    expect(hashOf(repeated, ELECTION)).toBe(hashOf(drawn, ELECTION));
    expect(Number(drawn.seeds[0])).toBeGreaterThan(5);
  });

  test('can split a long run: starting at a later seed gives the same runs', async () => {
    const cwd = makeFolder();
    const run = async (file: string, ...seeds: string[]): Promise<SuiteReport> => {
      await lockstep(['test', 'raft', '--test', ELECTION, ...seeds, '--json', file], { cwd });
      return readReport(join(cwd, file));
    };
    const whole = await run('whole.json', '--seeds', '4');
    const rest = await run('rest.json', '--seeds', '2', '--first-seed', '3');
    expect(rest.seeds).toEqual(['3', '4']);
    expect(rest.tests[0]?.runs).toEqual(whole.tests[0]?.runs.slice(2));
  });

  test('gives the same trace hashes in another process, and alongside other tests', async () => {
    const cwd = makeFolder();
    const run = async (file: string, tests: string): Promise<SuiteReport> => {
      await lockstep(['test', 'raft', '--test', tests, '--seed', '7', '--json', file], { cwd });
      return readReport(join(cwd, file));
    };
    const [alone, beside] = [await run('alone.json', ELECTION), await run('beside.json', '*/A/*election')];
    expect(hashOf(alone, ELECTION)).toMatch(/^[0-9a-f]{16}$/);
    expect(hashOf(beside, ELECTION)).toBe(hashOf(alone, ELECTION));
    expect(beside.tests.length).toBeGreaterThan(1);
  });

  test('uses colours only on a terminal', async () => {
    const labs = async (env: Readonly<Record<string, string>>): Promise<string> =>
      (await lockstep(['labs'], { cwd: makeFolder(), env })).out;
    expect(await labs({ FORCE_COLOR: '1' })).toContain(ESCAPE);
    expect(await labs({ FORCE_COLOR: '1', NO_COLOR: '1' })).not.toContain(ESCAPE);
  });

  test('runs again when a file is saved, until Ctrl-C', async () => {
    const cwd = makeFolder({ 'raft.ts': idleRaft() });
    let hasChanged = false;
    const args = ['test', 'raft', '--impl', '.', '--test', ELECTION, '--seeds', '1', '--watch'];
    // The command's own output files don't count as a change.
    args.push('--json', 'results.json');
    const { status, out } = await lockstep(args, {
      cwd,
      onOutput: (text, interrupt) => {
        const runs = text.split('Watching').length - 1;
        if (runs === 1 && !hasChanged) {
          hasChanged = true;
          writeFileSync(join(cwd, 'raft.ts'), idleRaft("throw new Error('changed');"));
        }
        if (runs === 2) interrupt();
      },
    });
    expect(out).toContain('changed');
    expect(status).toBe(130);
  });

  test('discards a run if its code changes in the meantime', async () => {
    const cwd = makeFolder({ 'raft.ts': idleRaft('for (;;);') });
    let hasChanged = false;
    const args = ['test', 'raft', '--impl', '.', '--test', ELECTION, '--seeds', '1', '--watch'];
    const { out, err } = await lockstep(args, {
      cwd,
      onOutput: (text, interrupt) => {
        if (text.includes('with seed 1') && !hasChanged) {
          hasChanged = true;
          writeFileSync(join(cwd, 'raft.ts'), idleRaft());
        }
        if (text.includes('Watching')) interrupt();
      },
    });
    expect(err).toContain('The code changed; running again.');
    expect(out.match(/^test +seeds/gm)).toHaveLength(1);
    expect(out).not.toContain('not run');
  });
});

describe('lockstep test --reached', () => {
  test('lists the lines that no run executed, including those in unused files', async () => {
    const unused = 'function spare(): number {\n  return 1;\n}\n';
    const cwd = makeFolder({ 'raft.ts': `${idleRaft()}${unused}` });
    const args = ['test', 'raft', '--impl', '.', '--test', ELECTION, '--seed', '1', '--reached'];
    const { out } = await lockstep(args, { cwd });
    const line = idleRaft().split('\n').length + 1;
    expect(out).toContain(`Lines that no run executed:\n  raft.ts: ${line}\n`);
  });

  test("wraps its list at the terminal's width", () => {
    const lines = [1, 5, 12].map((from) => ({ file: 'raft.ts', from, to: from + 2 }));
    expect(listLines(lines, 100)).toEqual(['  raft.ts: 1-3, 5-7, 12-14']);
    expect(listLines(lines, 20)).toEqual(['  raft.ts: 1-3, 5-7,', '    12-14']);
  });
});

test('the failure of a hang shows the events before it, and how to stop at that point', async () => {
  const impl = makeFolder({ 'raft.ts': idleRaft("host.log.info('here it comes'); for (;;);") });
  const labs = await discoverLabs();
  const loaded = await loadImplementation(labs, findLab(labs, 'raft'), { impl });
  const runs = [{ test: ELECTION, seed: '1' }];
  const { rows } = await runJob(
    { ...jobBase(loaded), runs, record: true, limits: { sliceMs: 40, eventSteps: 100_000 } },
    () => undefined,
  );
  const about = { id: ELECTION, title: '', about: '' };
  const failure = makeFailure(rows[0] as Row, {
    ...(await failureContext(engine, loaded)),
    test: about,
  }) as Failure;
  const { io, said } = quietIo();
  showFailure(io, failure, { file: 'failure.json' });
  const out = said.join('\n');
  expect(out).toMatch(/The code on n\d didn't return/);
  expect(out).toMatch(/> +3 . .*for \(;;\);[^]*\] here it comes\n.* hang/);
  expect(out).toMatch(/replay failure\.json --inspect-brk --node n\d --from 0ms/);
  expect(out).not.toContain('--shrink');
});

describe('a test that fails', () => {
  const CODE = `${idleRaft("console.log('is it on?');")}const n: number = 'one';\n`;
  const FILE = '.lockstep/failures/raft-A-initial-election-1.json';
  let outcome: Outcome;
  let junit = '';
  let recorded: Readonly<Record<string, unknown>> = {};

  beforeAll(async () => {
    const cwd = makeFolder({ 'raft.ts': CODE });
    const args = ['test', 'raft', '--impl', '.', '--test', ELECTION, '--seeds', '1', '--junit', 'junit.xml'];
    outcome = await lockstep(args, { cwd, env: { COLUMNS: '80' } });
    junit = readFileSync(join(cwd, 'junit.xml'), 'utf8');
    recorded = JSON.parse(readFileSync(join(cwd, FILE), 'utf8')) as typeof recorded;
  });

  /** Replays the failure with a changed file or with other code. */
  function replay(change: object, code = CODE): Promise<Outcome> {
    const cwd = makeFolder({ 'raft.ts': code, [FILE]: JSON.stringify({ ...recorded, ...change }) });
    return lockstep(['replay', FILE], { cwd });
  }

  test('shows what broke, the events before it, and the command that runs it again', () => {
    const { status, out, err } = outcome;
    expect(status).toBe(1);
    expect(out).toContain(`✗ ${ELECTION}, seed 1`);
    expect(out).toMatch(/ms +n1 +n2 +n3/);
    expect(out).toContain('n1: is it on?');
    expect(out).toContain(`replay ${FILE}`);
    expect(out).toMatch(/seed 1: no leader\n\n {2}A connected majority elected no leader/);
    expect(out).not.toContain('Start with');
    expect(out + err).not.toContain(ESCAPE);
    expect(junit).toContain('<failure type="liveness');
  });

  test('keeps its rows within 80 columns', () => {
    const rows = outcome.out
      // Outside the checkout, commands and handouts have its path.
      .replace(/node .+lockstep\.mjs'?/g, 'npx lockstep')
      .replaceAll(ROOT, '')
      .split('\n')
      .filter((line) => !line.includes('.lockstep/failures') && !line.includes('FILE'));
    expect(rows.filter((line) => line.length > 80)).toEqual([]);
    expect(outcome.out).toMatch(/✗ raft\/A\/initial-election .* no leader$/m);
  });

  test('warns about type errors, but still runs the tests', () => {
    expect(outcome.err).toContain('Check 1 type error in . first:');
    expect(outcome.err).toMatch(
      /raft\.ts:8:7: Type 'string' is not assignable to type 'number'.*\n +8 │ const /,
    );
  });

  test('replays as the same run, and reports if the code has changed', async () => {
    const again = await replay({});
    expect(again.out).toContain('the same as when it was recorded');
    expect(again.status).toBe(1);
    const changed = await replay({}, idleRaft("throw new Error('no longer the same');"));
    expect(changed.err).toContain('The code has changed since the failure was recorded');
    expect(changed.out).toContain('no longer the same');
  });

  test('may come from another major version of Node, and its replay says so', async () => {
    expect((await replay({ nodeMajor: 18 })).err).toContain('was recorded on Node 18');
  });

  test('shows its record if another version gives another run, and its run if that is the same', async () => {
    const other = await replay({ lockstepVersion: '0.1.0', traceHash: '0123456789abcdef' });
    expect(other.err).toContain('was recorded with Lockstep 0.1.0');
    expect(other.out).toContain('This is the stored record');
    expect((await replay({ lockstepVersion: '0.1.0' })).out).toContain('the same as when it was recorded');
  });

  test('may replay differently after the harness or the suite has changed, without an internal error', async () => {
    const traceHash = '0123456789abcdef';
    expect((await replay({ traceHash })).status).toBe(3);
    const { status, out, err } = await replay({ traceHash, runIdentity: 'node 20 of an earlier state' });
    expect(err).toContain('The harness or the suite has changed since the failure was recorded');
    expect(out).not.toContain('the same as when it was recorded');
    expect(status).toBe(1);
  });
});

describe('lockstep new', () => {
  test('creates a work folder, and overwrites nothing', async () => {
    const cwd = makeFolder({ 'mine/raft.ts': idleRaft() });
    const fresh = await lockstep(['new', 'raft', 'work'], { cwd });
    expect(fresh.out).toContain('Added to work: raft.ts');
    expect(fresh.out).toContain('test raft --impl work --watch --advance');
    const added = await lockstep(['new', 'raft', 'mine'], { cwd });
    expect(added.out).toMatch(/Kept existing files: .*raft\.ts/);
    expect(readFileSync(join(cwd, 'mine/raft.ts'), 'utf8')).toBe(idleRaft());
  });
});
