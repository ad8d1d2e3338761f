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

describe('a layer below untrusted code', () => {
  /** It exports only a factory, so its classes and constants are reachable only through what the factory returns. */
  const LAYER = `const LIMITS = { sizes: [1] };
    class Refusal extends Error { explain() {} }
    function helper() {}
    export default () => ({ error: new Refusal(), limits: LIMITS, helper });`;

  /** Tries to mark each of the layer's objects, and logs which ones it could mark. */
  const MARKER = `export default (host: any, layer: any) => {
    const { error, limits, helper } = layer('below').default();
    const prototype = Object.getPrototypeOf(error);
    const targets = { error, prototype, type: error.constructor, method: error.explain, sizes: limits.sizes, helper };
    const mark = (target: any) => !Object.hasOwn(target, 'mark') && Reflect.set(target, 'mark', 1);
    const marked = Object.entries(targets).filter(([, target]) => mark(target));
    host.log.info(marked.map(([name]) => name).join(' '));
    return {};
  };`;

  it('is evaluated only once if it is a reference', async () => {
    const layers = { below: { ...(await bundle(CODE)), isReference: true as const } };
    const implementation = await bundle(
      `export default (host: any, layer: any) => layer('below').default(host);`,
    );
    expect((await seenBy({ implementation, layers })).toSorted()).toEqual(['0', '1', '2', '3', '4', '5']);
  });

  it("is frozen if it is a reference, so that nodes can't pass data through it", async () => {
    const layers = { below: { ...(await bundle(LAYER)), isReference: true as const } };
    const seen = await seenBy({ implementation: await bundle(MARKER), layers });
    expect(seen).toEqual(Array.from({ length: 6 }, () => 'error'));
  });

  it("is new and unfrozen in each boot if it is the student's own", async () => {
    const seen = await seenBy({
      implementation: await bundle(MARKER),
      layers: { below: await bundle(LAYER) },
    });
    expect(seen).toEqual(Array.from({ length: 6 }, () => 'error prototype type method sizes helper'));
  });
});
