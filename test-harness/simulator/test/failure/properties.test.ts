import { describe, expect, expectTypeOf, test } from 'vitest';
import { failureVerdictSchema, headline, propertyOf } from '../../src/failure/index.ts';
import { violations, type Violation } from '../../src/suite/index.ts';
import { boundedViolation } from '../../src/suite/verdict.ts';

const TICKETS = {
  'unique tickets': {
    headline: 'ticket issued twice',
    expected: 'no two clients get one ticket',
    blame: true,
  },
  'unique tickets/old': { headline: 'old ticket reissued' },
  durability: { headline: 'lost ticket' },
} as const;

const { broken, isAbout } = violations(
  'tickets',
  {
    'unique tickets/twice': '{node} issued a ticket twice',
    'unique tickets/old': '{node} reissued a ticket',
    'durability/lost': '{node} lost a ticket',
    'fairness/starved': '{node} got no ticket',
    'progress/none': '{node} issued no ticket',
  },
  { durability: { headline: 'lost write' }, fairness: { headline: 'starved client' } },
  TICKETS,
);

/** Writes a violation as a failure file does, and reads it back. */
function stored(violation: Violation) {
  const text = JSON.stringify({ status: 'fail', atMs: 1, ...boundedViolation(violation) });
  return failureVerdictSchema.parse(JSON.parse(text));
}

describe('a stored failure', () => {
  const twice = broken('unique tickets/twice', { node: 'n1' });

  test("keeps its lab's declaration", () => {
    expect(propertyOf(stored(twice))).toEqual(TICKETS['unique tickets']);
  });

  test('keeps the declaration if the lab has replaced its sentence', () => {
    const { phrase: _, ...plain } = { ...twice, message: 'two clients hold ticket 7' };
    expect(headline(stored(plain))).toBe('ticket issued twice');
  });

  test('has the declaration of its sentence, if there is one', () => {
    expect(propertyOf(stored(broken('unique tickets/old', { node: 'n1' })))).toEqual({
      headline: 'old ticket reissued',
    });
  });

  test("isn't named after another lab's property with the same name", () => {
    expect(headline(stored(broken('durability/lost', { node: 'n1' })))).toBe('lost ticket');
  });

  test('has the declaration from any table of its lab', () => {
    expect(headline(stored(broken('fairness/starved', { node: 'n1' })))).toBe('starved client');
  });

  test('has the common headline of a common property', () => {
    expect(headline(stored(broken('progress/none', { node: 'n1' })))).toBe('no progress');
  });

  test('is named after its property if nobody has declared it', () => {
    expect(headline(stored({ kind: 'safety', property: 'constructor', message: '' }))).toBe('constructor');
  });
});

test('only declared and common properties have a type that a lab accepts', () => {
  type Name = Parameters<typeof isAbout>[1];
  expectTypeOf<'unique tickets' | 'fairness' | 'progress'>().toExtend<Name>();
  expectTypeOf<'election safety'>().not.toExtend<Name>();
  expect(isAbout({ property: 'durability' }, 'progress', 'durability')).toBe(true);
});
