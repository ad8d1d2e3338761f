import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { inspector } from '../../src/boot/inspected.ts';
import { quote } from '../../src/explain/values.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { Frame } from '../../src/trace/call-stack.ts';
import { shallowCopy } from '../../src/trace/containers.ts';
import { detailOf } from '../../src/trace/detail.ts';
import { FieldWatcher } from '../../src/trace/field-watcher.ts';
import { HistoryRecorder, type History } from '../../src/trace/history.ts';
import { partsOf } from '../../src/trace/in-place.ts';
import { preview } from '../../src/trace/preview.ts';
import { MAX_COMPARED_PARTS, MAX_SHOWN_PARTS } from '../../src/trace/read-budget.ts';
import { textOf } from '../../src/trace/value-text.ts';
import { Watcher } from '../../src/trace/watcher.ts';
import { isSmallAndCodeFree } from '../../src/world/code-free.ts';
import { previewOf } from '../../src/world/host.ts';
import { toyRun } from '../world/toy.ts';

/** Each level holds the next one `width` times, and the last level may hold the first. */
interface Shape {
  readonly levels: readonly { readonly isArray: boolean; readonly width: number }[];
  readonly isCyclic: boolean;
}

const WIDEST = 1000;
const level = fc.record({ isArray: fc.boolean(), width: fc.constantFrom(1, 2, 3, 20, WIDEST) });
const shapes = fc.record({
  levels: fc.array(level, { minLength: 1, maxLength: 80, size: 'max' }),
  isCyclic: fc.boolean(),
});
const WIDE: Shape = {
  levels: Array.from({ length: 8 }, () => ({ isArray: false, width: WIDEST })),
  isCyclic: false,
};

/** Makes values that count how many of their parts are read. */
class Meter {
  reads = 0;
  readonly #most: number;

  /** @param most a further read throws, so that a walk without a bound fails rather than hangs. */
  constructor(most: number) {
    this.#most = most;
  }

  make({ levels, isCyclic }: Shape, leaf = 'leaf'): unknown {
    const targets = levels.map(({ isArray }): object => (isArray ? [] : {}));
    const values = targets.map((target) => this.#watch(target));
    for (const [depth, target] of targets.entries()) {
      const part = values[depth + 1] ?? (isCyclic ? values[0] : leaf);
      for (let i = 0; i < (levels[depth]?.width ?? 0); i++) Reflect.set(target, i, part);
    }
    return values[0];
  }

  #watch(target: object): object {
    const count = <T>(result: T): T => {
      if (++this.reads > this.#most) throw new Error('too many reads');
      return result;
    };
    return new Proxy(target, {
      get: (_, key) => count<unknown>(Reflect.get(target, key)),
      getOwnPropertyDescriptor: (_, key) => count(Reflect.getOwnPropertyDescriptor(target, key)),
    });
  }
}

/** Records one assignment to the variable `name`, in a history of `state`. */
function historyOf(name: string, before: unknown, after: unknown): History {
  const history = new HistoryRecorder({ field: 'state', limit: 10 }, []);
  const watcher = new Watcher();
  const fields = new FieldWatcher(history, watcher, ['state', name]);
  const frame = { lines: () => [1] } as unknown as Frame;
  let value = before;
  history.begin('n1', 0);
  fields.watch(frame, 1, { name, how: 'value' }, () => [value, undefined, undefined]);
  value = after;
  watcher.settle();
  return history.recorded;
}

describe('however deep, wide, cyclic or shared a value is,', () => {
  it.each<[string, walks: number, (value: unknown) => unknown]>([
    ['a print', 1, (value) => previewOf(value, () => false)],
    ['the check of a state', 1, (value) => isSmallAndCodeFree(value, () => false)],
    ['the preview of a message or a device call', 1, (value) => preview(value)],
    ['the detail of a message or a disk entry', 1, (value) => detailOf(value)],
    ["the text of a line's change", 1, (value) => textOf(value, 3)],
    ['a field of inspect()', 1, (value) => inspector({ inspect: () => ({ value }) }, () => undefined)()],
    ['a quote in an explanation', 6, (value) => quote(value)],
  ])('%s reads a bounded number of its parts', async (_, walks, show) => {
    // A walk may read a part twice, and may finish the container that spends its budget.
    const most = 2 * walks * (MAX_SHOWN_PARTS + WIDEST);
    const property = fc.property(shapes, (shape) => {
      const meter = new Meter(most);
      show(meter.make(shape));
      expect(meter.reads).toBeLessThanOrEqual(most);
    });
    await fc.assert(property, { seed: 1, numRuns: 20, examples: [[WIDE]], endOnFailure: true });
  });

  it.each(['state', 'other'])('a history reads a bounded number of parts when %s changes', async (name) => {
    // It searches both values for the field, compares them, and notes their objects.
    const most = 6 * (MAX_COMPARED_PARTS + WIDEST);
    const property = fc.property(shapes, (shape) => {
      const meter = new Meter(most);
      historyOf(name, meter.make(shape, 'old'), meter.make(shape, 'new'));
      expect(meter.reads).toBeLessThanOrEqual(most);
    });
    await fc.assert(property, { seed: 1, numRuns: 3, examples: [[WIDE]], endOnFailure: true });
  });
});

it('a history says that a change was too large to compare', () => {
  const long = (last: number): number[] => [...Array<number>(MAX_COMPARED_PARTS).fill(0), last];
  expect(historyOf('state', long(1), long(2)).entries.map(({ kind }) => kind)).toEqual(['oversized']);
});

it('a sparse array is never filled in', () => {
  const sparse = Array<unknown>(2 ** 32 - 1);
  expect(isSmallAndCodeFree(sparse, () => false)).toBe(false);
  expect(shallowCopy(sparse)).toHaveLength(MAX_COMPARED_PARTS);
  expect(partsOf(sparse)).toEqual(new Map());
});

it('a huge bigint is never converted to decimal', () => {
  const huge = 1n << 100_000n;
  expect([preview(huge), detailOf(-huge), textOf(huge, 1)]).toEqual(['…n', '…n', '…']);
});

it('a recorded run shows the start of a print with a trillion leaves, and of a thrown one', async () => {
  let tree: unknown = 'leaf';
  for (let i = 0; i < 40; i++) tree = [tree, tree];
  const run = toyRun(
    (host) => {
      host.log.info('tree', tree);
      throw tree;
    },
    (world) => world.sleep(5),
    { options: { record: true } },
  );
  const { trace = [], verdict } = await runSimulation(run);
  expect(trace.find(({ kind }) => kind === 'log')?.text).toBe(
    'tree [[[2 items], [2 items]], [[2 items], [2 items]]]',
  );
  expect(verdict).toMatchObject({ status: 'fail', kind: 'crash' });
});
