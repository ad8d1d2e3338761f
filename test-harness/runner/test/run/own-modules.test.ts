import { describe, expect, it } from 'vitest';
import { runJob } from '../../src/index.ts';
import type { Job } from '../../src/index.ts';
import { bundle, jobFor, logsOf } from './echo.ts';

/** Each boot logs how many earlier boots the module has seen. */
const CODE = `const seen = new Map<number, string>();
  export default (host: any) => {
    host.log.info(String(seen.size));
    seen.set(seen.size, host.id);
    return {};
  };`;

const RUNS = [1, 2].map((seed) => ({ test: 'echo/A/boot', seed: String(seed) }));

/** The log lines of both nodes' boots in two runs. */
async function seenBy(more: Partial<Job> = {}): Promise<string[]> {
  const { rows } = await runJob(await jobFor(CODE, { runs: RUNS, ...more }), () => undefined);
  return rows.flatMap((row) => [...logsOf(row, 'n1'), ...logsOf(row, 'n2')]);
}

describe("a module's state", () => {
  it('is visible to only one boot of one server', async () => {
    expect(await seenBy()).toEqual(['0', '0', '0', '0', '0', '0']);
  });

  it('is shared if all the code is reference code, which keeps no state', async () => {
    const implementation = { ...(await bundle(CODE)), isReference: true as const };
    expect((await seenBy({ implementation })).toSorted()).toEqual(['0', '1', '2', '3', '4', '5']);
    const layers = { below: await bundle(CODE) };
    expect(await seenBy({ implementation, layers })).toEqual(['0', '0', '0', '0', '0', '0']);
  });
});
