import { runSimulation } from '@lockstep/simulator/node';
import { defineLab, type Implementation, type ScriptWorld, type Test } from '@lockstep/simulator/suite';
import { describe, expect, it } from 'vitest';
import { chooseLayers, type Layers } from '../../src/child/layer-choice.ts';

const layer = (name: string, factory: () => unknown): Implementation => ({
  name,
  instantiate: () => ({ default: factory }),
  describeStack: () => '',
});

const test = (id: string, asksOfLayers: Test<unknown>['asksOfLayers'] = {}): Test<ScriptWorld> => ({
  id,
  title: id,
  about: '',
  points: 1,
  servers: 1,
  asksOfLayers,
  run: (world) => world.sleep(10),
});

const ASKS = { below: ['readIndex'] };
const lab = defineLab({
  id: 'x',
  title: 'X',
  entry: 'x.ts',
  contract: 'x/1',
  reference: '',
  layers: ['below'],
  parts: [{ id: 'A', title: 'A', tests: [test('x/A/plain'), test('x/A/asks', ASKS)] }],
  searched: [test('x/search/asks', ASKS)],
  boot: (context) => (context.layer('below')['default'] as () => unknown)(),
  judges: () => [],
  script: (world): ScriptWorld => world,
});
const reference = layer('reference', () => ({ readIndex: () => 1 }));

/** Returns the name of the layer that a test runs on, given the factory of the student's own layer. */
async function below(
  id: string,
  factory: () => unknown,
  references: Layers = { below: reference },
): Promise<string | undefined> {
  const given = { layers: { below: layer('own', factory) }, references };
  const { probe, chosen } = chooseLayers(lab, id, given);
  if (probe !== undefined)
    await runSimulation({ lab, test: id, seed: '1', implementation: reference, ...probe });
  return chosen()['below']?.name;
}

class Reader {
  readIndex(): number {
    return 1;
  }
}

describe('the layer below a test that needs readIndex', () => {
  it.each([
    ['own', 'inherits the method', () => new (class extends Reader {})()],
    ['own', 'is created asynchronously', async () => new Reader()],
    ['own', 'computes the name of the method', () => ({ [['read', 'Index'].join('')]: (): number => 1 })],
    ['reference', 'lacks the method', () => ({ start: (): number => 1 })],
    ['reference', 'has a field of that name in a message', () => ({ message: () => ({ readIndex: 1 }) })],
    ['reference', 'has a number of that name', () => ({ readIndex: 1 })],
  ])("is %s if the student's %s", async (name, _, factory) => {
    expect(await below('x/A/asks', factory)).toBe(name);
    expect(await below('x/search/asks', factory)).toBe(name);
  });

  it("is the student's if there is no reference", async () => {
    expect(await below('x/A/asks', () => ({}), {})).toBe('own');
  });
});

it("a test that needs nothing optional runs on the student's layer", async () => {
  expect(await below('x/A/plain', () => ({}))).toBe('own');
});
