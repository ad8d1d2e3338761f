import { afterAll, expect, it, vi } from 'vitest';
import { runJob } from '../../src/index.ts';
import { jobFor } from './echo.ts';

// Simulate an idle machine. On a busy one, a slice gets too little CPU time to prove a hang, so it is retried with a
// higher limit. hang-evidence.test.ts covers that case.
vi.mock('../../src/run/hang-evidence.ts', () => ({ isLikely: () => true, isProven: () => true }));

// Test files share a process, so reset the modules before and after this one.
vi.hoisted(() => vi.resetModules());
afterAll(() => {
  vi.doUnmock('../../src/run/hang-evidence.ts');
  vi.resetModules();
});

it.each([false, true])(
  "after hangs in three tests, a further hang isn't retried (recorded: %s)",
  async (record) => {
    const job = await jobFor(
      'export default (host: any) => { host.clock.after(5, () => { for (;;); }); return {}; };',
      {
        limits: { sliceMs: 30 },
        record,
        runs: ['echo/A/boot', 'echo/A/single', 'echo/B/long', 'echo/B/more'].map((test) => ({
          test,
          seed: '1',
        })),
      },
    );
    const { rows } = await runJob(job, () => undefined);
    const limits = rows.map(
      ({ verdict }) => verdict.status === 'fail' && /running for (.*) s of/.exec(verdict.message)?.[1],
    );
    expect(limits).toEqual(['0.3', '0.3', '0.3', '0.03']);
  },
);
