import { afterAll, expect, it, vi } from 'vitest';
import { runJob } from '../../src/index.ts';
import { jobFor } from './echo.ts';

// As on a machine with nothing else to do: what little processor time a slice gets on a busy one is no evidence, and a
// longer slice follows. See hang-evidence.test.ts for that.
vi.mock('../../src/run/hang-evidence.ts', () => ({ isLikely: () => true, isProven: () => true }));

// Files share a process: this one imports everything anew, and so does the next.
vi.hoisted(() => vi.resetModules());
afterAll(() => {
  vi.doUnmock('../../src/run/hang-evidence.ts');
  vi.resetModules();
});

it.each([false, true])(
  'a hang is believed at the first limit after hangs in three tests (recorded: %s)',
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
