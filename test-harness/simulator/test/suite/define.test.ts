import { describe, expect, it } from 'vitest';
import { takeDeclaredParts, testsOf } from '../../src/suite/declared.ts';
import { defineLab } from '../../src/suite/define.ts';
import type { Lab, Test } from '../../src/suite/types.ts';

const run = (): Promise<void> => Promise.resolve();

function makeTest(id: string, more: object): Test<unknown> {
  return { id, title: 'A test', about: 'It passes.', points: 1, servers: 1, run, ...more };
}

function labWith(tests: Partial<Lab>): Lab {
  return defineLab({
    id: 'toy',
    title: 'A toy',
    entry: 'toy.ts',
    contract: 'toy/1',
    reference: 'toy.ts',
    layers: [],
    parts: [],
    boot: () => undefined,
    judges: () => [],
    script: () => undefined,
    ...tests,
  });
}

describe('a lab', () => {
  it.each(['replacedBy', 'timeLimit', 'constructor'])('refuses a test with the unknown field %s', (field) => {
    const parts = [{ id: 'H', title: 'Hidden', tests: [makeTest('toy/H/old', { [field]: 1 })] }];
    expect(() => labWith({ parts })).toThrow(`test "toy/H/old" has the unknown field "${field}"`);
  });

  it('refuses unknown fields in the tests outside its parts too', () => {
    expect(() => labWith({ scenarios: [makeTest('toy/scenario/a', { seeds: 1 })] })).toThrow('"seeds"');
    expect(() => labWith({ searched: [makeTest('toy/search/a', { seeds: 1 })] })).toThrow('"seeds"');
  });

  it('accepts a test from a test() function', () => {
    testsOf('toy')('passes', { points: 2, safety: true }, run);
    expect(labWith({ parts: takeDeclaredParts() }).parts[0]?.tests).toMatchObject([{ id: 'toy/H/passes' }]);
  });
});
