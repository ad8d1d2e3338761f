import { describe, expect, it } from 'vitest';
import { missedBound } from '../../src/suite/bounds.ts';
import { boundedViolation, labelOf, type Violation } from '../../src/suite/verdict.ts';
import { violations } from '../../src/suite/violations.ts';

const WORDS = violations('toy', {
  'bound/too slow/ms of a put': 'A put took {value} ms. The limit is {limit} ms.',
  'bound/wrong count/tasks': '{value} tasks are running, but it should be {limit}.',
  hint: 'Look at n1.',
});

/** Returns the label and the message that a report shows, after the violation has been stored. */
function shown(violation: Violation | undefined): string | undefined {
  if (violation === undefined) return undefined;
  const stored = boundedViolation(violation);
  return `${labelOf(stored)}: ${stored.message}`;
}

describe('a missed bound', () => {
  it.each([
    ['calls', 4, { atMost: 4 }, undefined],
    ['calls', 64, { atMost: 4 }, 'calls: The test measured 64. The limit is 4.'],
    ['calls', 1, { atLeast: 2, atMost: 4 }, 'calls: The test measured 1. The minimum is 2.'],
    ['calls', 1, { atLeast: 2, atMost: 2 }, 'calls: The test measured 1, but expected 2.'],
    ['ms of a put', 9, { atMost: 8 }, 'too slow: A put took 9 ms. The limit is 8 ms.'],
    ['ms of a put', 0, { atLeast: 1 }, 'ms of a put: The test measured 0. The minimum is 1.'],
    ['tasks', 0, { atLeast: 1, atMost: 3 }, 'wrong count: 0 tasks are running, but it should be 1–3.'],
  ])('reads as a sentence: %s = %d with %o', (name, value, bound, expected) => {
    expect(shown(missedBound(WORDS, name, value, bound))).toBe(expected);
  });

  it('keeps its name as the property, and its label if it has an explanation', () => {
    const violation = missedBound(WORDS, 'ms of a put', 9, { atMost: 8, why: WORDS.say('hint', {}) });
    expect(violation).toMatchObject({ kind: 'budget', property: 'ms of a put' });
    expect(shown(violation)).toBe('too slow: A put took 9 ms. The limit is 8 ms. Look at n1.');
  });

  it('is labeled with its name if it has no sentence of its own', () => {
    const violation = missedBound(WORDS, 'disk writes per read', 2, { atMost: 1 });
    expect(shown(violation)).toBe('disk writes per read: The test measured 2. The limit is 1.');
  });
});
