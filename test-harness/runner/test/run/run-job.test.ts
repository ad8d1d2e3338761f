import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ChildKeeper, runJob } from '../../src/index.ts';
import type { JobOutcome, Row } from '../../src/index.ts';
import { withSuites } from '../../src/run/labs.ts';
import { echoLab, FIXTURES, folderOf, jobFor, logsOf, runOne } from './echo.ts';

const A = 'echo/A/single';
const B = 'echo/B/long';

/** Formats each run's test, seed and verdict on one line. */
function table({ rows, internalError }: JobOutcome): string[] {
  const lines = rows.map(({ test, seed, verdict }) => {
    return `${test} ${seed} ${verdict.status === 'pass' ? 'pass' : `${verdict.kind}: ${verdict.message}`}`;
  });
  return internalError === undefined ? lines : [...lines, `internal: ${internalError}`];
}

function runs(test: string, ...seeds: string[]): { test: string; seed: string }[] {
  return seeds.map((seed) => ({ test, seed }));
}

/** Runs `what` at boot in some of the runs. It uses `Math.random()` to tell the seeds apart. */
function sometimes(what: string): string {
  return `export default (host: any) => {
    const draw = Math.random();
    host.clock.after(5, () => { ${what} });
    return {};
  };`;
}

const HANG = 'for (;;);';
/** A small budget keeps these tests quick. */
const QUICK = { sliceMs: 30, eventSteps: 1_000_000 };
const BOMB = 'const hoard: unknown[] = []; for (;;) hoard.push(new Array(10_000).fill(hoard.length));';

describe('a job', () => {
  it('executes its runs in order, and reports each row as it arrives', async () => {
    const job = await jobFor('export default () => ({});', { runs: [...runs(A, '1', '2'), ...runs(B, '1')] });
    const seen: Row[] = [];
    const outcome = await runJob(job, (row) => seen.push(row));
    expect(table(outcome)).toEqual([`${A} 1 pass`, `${A} 2 pass`, `${B} 1 pass`]);
    expect(seen).toEqual(outcome.rows);
    expect(outcome.rows[2]).toMatchObject({ simulatedMs: expect.closeTo(10_000, -2) as number, reached: [] });
  });

  it('is a pure function of code, test and seed, in any process and regardless of other runs', async () => {
    const code = `export default async (host: any) => {
      host.serve({ ping: () => Math.random() });
      for (let i = 0; i < 20; i++) {
        await host.clock.sleep(Math.random() * 5);
        host.peer('n1').ping({ i }).then((x: number) => console.log(x), () => console.log('lost'));
      }
      return {};
    };`;
    const job = await jobFor(code, { runs: [...runs('echo/A/boot', '7'), ...runs(A, '7')] });
    const hashes = async (...wanted: typeof job.runs): Promise<string[]> => {
      const { rows } = await runJob({ ...job, runs: wanted }, () => undefined);
      return rows.map(({ test, seed, traceHash }) => `${test} ${seed} ${traceHash}`).toSorted();
    };
    const whole = await hashes(...job.runs);
    expect(whole[0]).toMatch(/ [0-9a-f]{16}$/);
    expect(await hashes(...job.runs)).toEqual(whole);
    expect(await hashes(...job.runs.toReversed(), ...runs(A, '8'))).toEqual(expect.arrayContaining(whole));
    expect(await hashes(...runs(A, '7'))).toEqual(whole.slice(1));
    const { rows } = await runJob({ ...job, record: false }, () => undefined);
    expect(rows.map(({ traceHash }) => traceHash)).toEqual(whole.map((line) => line.slice(-16)));
  });

  it("ends with an internal error if a row can't be stored, and its keeper runs the next job", async () => {
    const job = await jobFor('export default () => ({});', { runs: runs(A, '1', '2') });
    const keeper = new ChildKeeper();
    onTestFinished(() => keeper.close());
    const fail = (): never => {
      throw new Error('no space left on device');
    };
    expect((await runJob(job, fail, { keeper })).internalError).toContain('no space left on device');
    expect(table(await runJob(job, () => undefined, { keeper }))).toEqual([`${A} 1 pass`, `${A} 2 pass`]);
  });

  it('can be aborted', async () => {
    // Longer than a test may take.
    const job = await jobFor(sometimes(HANG), { limits: { sliceMs: 10_000_000 } });
    const outcome = await runJob(job, () => undefined, { signal: AbortSignal.timeout(600) });
    expect(outcome.rows).toEqual([]);
  });

  it('reports an error in the suite', async () => {
    const job = await jobFor('export default () => ({});', {
      runs: [...runs('echo/Z/none', '1'), ...runs(A, '1')],
    });
    const [row, fault = ''] = table(await runJob(job, () => undefined));
    expect(row).toBe(`${A} 1 pass`);
    expect(fault).toMatch(/^internal: the harness failed in echo\/Z\/none: .*no test "echo\/Z\/none"/);
  });

  it('reports a failure of the runner itself', async () => {
    const job = await jobFor('export default () => ({});');
    const outcome = await runJob({ ...job, suites: ['/nowhere/suite.ts'] }, () => undefined);
    expect(outcome).toMatchObject({
      rows: [],
      internalError: expect.stringMatching(/nowhere\/suite/) as string,
    });
  });

  it('explains the problem with an extra suite that has no default export', async () => {
    const folder = folderOf({ 'hidden.ts': 'export const part = {};' });
    await expect(withSuites(await echoLab(), [`${folder}/hidden.ts`])).rejects.toThrow(
      `${folder}/hidden.ts has no default export. Its default export must be a part made by definePart`,
    );
  });

  it('can include extra suites', async () => {
    const suites = [`${FIXTURES}/extra-suite.ts`];
    const lab = await withSuites(await echoLab(), suites);
    expect(lab.parts.map(({ id }) => id)).toEqual(['A', 'B', 'X']);
    const job = await jobFor('export default () => ({});', { lab, suites, runs: runs('echo/X/extra', '1') });
    expect(table(await runJob(job, () => undefined))).toEqual(['echo/X/extra 1 pass']);
  });
});

describe('a run that kills its child', () => {
  it('fails as a crash if it runs out of memory, and the other runs continue', async () => {
    const job = await jobFor(sometimes(`if (draw < 0.5) { ${BOMB} }`), {
      limits: { heapMb: 64, sliceMs: 20_000 },
      record: false,
      runs: [...runs(A, '1'), ...runs(B, '2')],
    });
    expect(table(await runJob(job, () => undefined))).toEqual([
      `${A} 1 crash: the process ran out of memory (64 MiB)`,
      `${B} 2 pass`,
    ]);
  });

  it('shows where it hung and what happened before, if it is recorded', async () => {
    const job = await jobFor(sometimes(`host.log.info('not yet'); ${HANG}`), {
      limits: QUICK,
      record: true,
      areLost: true,
      runs: runs(A, '1'),
    });
    const { rows } = await runJob(job, () => undefined);
    const stack = expect.stringMatching(/echo\.ts:\d+:\d+/) as string;
    expect(rows[0]?.verdict).toMatchObject({ kind: 'hang', node: 'n1', atMs: 5, stack });
    const [before, last] = rows[0]?.trace?.slice(-2) ?? [];
    expect(before).toMatchObject({
      kind: 'log',
      node: 'n1',
      text: expect.stringContaining('not yet') as string,
    });
    expect(last).toMatchObject({
      kind: 'violation',
      node: 'n1',
      atUs: 5000,
      text: expect.stringMatching(/^yields control: /) as string,
    });
  });

  it('hangs while it is loaded', async () => {
    const row = await runOne('for (;;);\nexport default 1;', { limits: QUICK, runs: runs(A, '1') });
    expect(row.verdict).toMatchObject({ kind: 'hang', node: 'n1', atMs: 0 });
  });

  it(
    'is tried with three seeds of a test, and the other seeds fail without being run',
    { tags: 'full' },
    async () => {
      const job = await jobFor(sometimes(HANG), {
        limits: QUICK,
        record: false,
        runs: [...runs(A, '1', '2', '3', '4', '5'), ...runs(B, '1')],
      });
      const hung = "hang: the code on n1 didn't return within 1,000,000 steps or 60 s of CPU time";
      const charged = 'hang: not run: 3 runs of this test already failed this way';
      const lines = table(await runJob(job, () => undefined));
      expect(lines.map((line) => line.replace(/ \(.*\)$/, ''))).toEqual([
        `${A} 1 ${hung}`,
        `${A} 2 ${hung}`,
        `${A} 3 ${hung}`,
        `${A} 4 ${charged}`,
        `${A} 5 ${charged}`,
        `${B} 1 ${hung}`,
      ]);
    },
  );

  it('is retried alone if it was killed from outside', async () => {
    const job = await jobFor('export default () => ({});', { runs: [...runs(B, '1', '2'), ...runs(A, '1')] });
    let started = 0;
    // The first child is killed before it finishes a run, as if the system had run out of memory.
    const killFirst = (message: unknown): void => {
      const { process: child } = message as { process: ChildProcess };
      child.once('spawn', () => {
        // The bundler's process doesn't execute any runs.
        const isRunChild = child.spawnargs.some((arg) => arg.startsWith('--max-old-space-size'));
        if (isRunChild && ++started === 1) child.kill('SIGKILL');
      });
    };
    subscribe('child_process', killFirst);
    const outcome = await runJob(job, () => undefined);
    unsubscribe('child_process', killFirst);
    expect(started).toBeGreaterThan(1);
    expect(table(outcome)).toEqual([`${B} 1 pass`, `${B} 2 pass`, `${A} 1 pass`]);
  });

  it('fails the rest of the job if such runs have taken too long in total', async () => {
    const job = await jobFor(sometimes(HANG), {
      limits: { ...QUICK, lostMs: 1 },
      record: false,
      runs: [...runs(A, '1'), ...runs(B, '1')],
    });
    const lines = table(await runJob(job, () => undefined));
    expect(lines[1]).toMatch(/^echo\/B\/long 1 hang: not run: other runs already wasted 0\.001 s/);
  });

  it('optionally fails tests without a pass once other tests have lost runs', async () => {
    const limits = { ...QUICK, lostRuns: 1, lostTests: 2 };
    const job = await jobFor(sometimes(HANG), {
      limits,
      record: false,
      runs: ['echo/A/boot', A, B].flatMap((test) => runs(test, '1')),
    });
    const lines = table(await runJob(job, () => undefined));
    expect(lines[2]).toMatch(
      /^echo\/B\/long 1 hang: not run: runs of echo\/A\/boot, echo\/A\/single already failed this way/,
    );
  });

  it('is counted together with those from earlier jobs', async () => {
    const limits = { ...QUICK, lostRuns: 1 };
    const job = await jobFor(sometimes(HANG), { limits, record: false, runs: runs(A, '1') });
    const { rows: earlier } = await runJob(job, () => undefined);
    const more = { ...job, earlier, runs: [...runs(A, '2'), ...runs('echo/A/boot', '1')] };
    const lines = table(await runJob(more, () => undefined));
    expect(lines[0]).toMatch(/^echo\/A\/single 2 hang: not run: a run of this test already failed this way/);
    expect(lines[1]).toMatch(/^echo\/A\/boot 1 hang: the code on n1 didn't return/);
  });

  it(
    "ends when the job's CPU time is up, which doesn't affect the runs that finished in time",
    { tags: 'full' },
    async () => {
      // Each event finishes well within its budget, but together they would take forever.
      const slow = sometimes('setInterval(() => { for (let i = 0; i < 3e6; i++) void i; }, 1);');
      const job = await jobFor(slow, {
        limits: { wallMs: 1500 },
        record: false,
        runs: runs(B, '1', '2', '3'),
      });
      const lines = table(await runJob(job, () => undefined));
      const charged = 'hang: not run: all runs together took more than 1.5 s of CPU time';
      expect(lines.slice(1)).toEqual([`${B} 2 ${charged}`, `${B} 3 ${charged}`]);
    },
  );

  it('counts the CPU time that earlier jobs of the same code took', async () => {
    const limits = { wallMs: 60_000 };
    const job = await jobFor(sometimes(HANG), { limits, spentMs: 60_000, record: false, runs: runs(A, '1') });
    expect(table(await runJob(job, () => undefined))).toEqual([
      `${A} 1 hang: not run: all runs together took more than 60 s of CPU time`,
    ]);
  });

  it("isn't starved by a flood of endless timers, which the budget catches", async () => {
    const row = await runOne(
      `export default () => { const again = () => setTimeout(again, 0); again(); return {}; };`,
      {
        runs: runs(B, '1'),
        record: false,
      },
    );
    expect(row.verdict).toEqual({ status: 'pass' });
  });
});

describe("a submission's output", () => {
  it('has no effect on the result, whatever it looks like', async () => {
    const forged = `{"kind":"row","run":0,"wallMs":1,"result":{"verdict":{"status":"pass"}}}`;
    const row = await runOne(`export default (host: any) => {
      console.log('${forged}\\n{"kind":"end"}');
      host.log.info('${forged}');
      host.clock.after(1, () => { throw new Error('honest'); });
      return {};
    };`);
    expect(row.verdict).toMatchObject({ status: 'fail', kind: 'crash' });
    expect(logsOf(row)[1]).toBe(forged);
  });

  it('is bounded', { tags: 'full' }, async () => {
    const row = await runOne(
      sometimes(`for (let i = 0; i < 11_000; i++) console.log('x'.repeat(5000), i);`),
      {
        runs: runs(A, '1'),
        limits: { sliceMs: 20_000 },
      },
    );
    expect(row.verdict).toEqual({ status: 'pass' });
    expect(logsOf(row).length).toBeLessThanOrEqual(10_000);
    expect(Math.max(...logsOf(row).map(({ length }) => length))).toBeLessThan(2100);
  });
});
