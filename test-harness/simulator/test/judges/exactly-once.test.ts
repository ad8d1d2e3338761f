import { describe, expect, test } from 'vitest';
import { exactlyOnce, type AppendEvent } from '../../src/judges/index.ts';
import type { Judge, Moment } from '../../src/suite/index.ts';

interface Seen {
  readonly kind: 'appends';
  readonly event: AppendEvent;
}

/** Returns the judge's first verdict on these events, which are 1.5 ms apart. */
function judged(events: readonly AppendEvent[]): string | undefined {
  const judge: Judge<Seen> = exactlyOnce(({ event }: Seen) => event);
  const moment = (sequence: number): Moment => ({ node: undefined, boot: 1, atMs: sequence * 1.5, sequence });
  for (const [i, event] of events.entries()) {
    const violation = judge.observe({ kind: 'appends', event }, moment(i));
    if (violation !== undefined) return violation.message;
  }
  return undefined;
}

const append = (token: string, client: string): AppendEvent => ({
  kind: 'append',
  id: token,
  client,
  key: 'k',
  token,
});
const appended = (token: string): AppendEvent => ({ kind: 'appended', id: token });
const read = (value: string): AppendEvent[] => [
  { kind: 'get', id: 'r', client: 'c3', key: 'k' },
  { kind: 'read', id: 'r', value },
];

describe('the exactly-once judge', () => {
  test('accepts each append appearing once, in any possible order', () => {
    const both = [append('<a>', 'c1'), append('<b>', 'c2'), appended('<a>'), appended('<b>')];
    expect(judged([...both, ...read('<b><a>')])).toBeUndefined();
  });

  test('accepts a text that is no token, and still follows the tokens beside it', () => {
    const both = [append('+a', 'c1'), appended('+a'), append('<b>', 'c1'), appended('<b>')];
    expect(judged([...both, ...read('+a<b>')])).toBeUndefined();
    expect(judged([...both, ...read('+a')])).toContain('missing <b>');
  });

  test.each<[string, AppendEvent[]]>([
    ['appended it twice', [append('<a>', 'c1'), appended('<a>'), append('<a>', 'c1')]],
    ['appended it in a longer text', [append('<a>', 'c1'), append(' <a>', 'c2')]],
    ['put it and appended it', [{ kind: 'overwrite', key: 'k', value: '<a>' }, append('<a>', 'c1')]],
    ['put both copies at once', [{ kind: 'overwrite', key: 'k', value: '<a> <a>' }]],
  ])('accepts a token that appears twice because clients %s', (_, writes) => {
    expect(judged([...writes, ...read('<a> <a>')])).toBeUndefined();
  });

  test('keeps judging a key when clients repeat its token on another key', () => {
    const elsewhere: AppendEvent = { kind: 'append', id: '2', client: 'c2', key: 'other', token: '<a>' };
    expect(judged([append('<a>', 'c1'), elsewhere, ...read('<a><a>')])).toContain("twice: c1's append");
  });

  test('reports whose append is missing, when it returned, and when it was missed', () => {
    expect(judged([append('<a>', 'c1'), appended('<a>'), ...read('')])).toBe(
      'c3 read "k" (3.0 to 4.5 ms), and the value is missing <a>, although c1\'s append of it (0.0 to 1.5 ' +
        'ms) had returned before the read began',
    );
  });

  test('reports whose append appears twice, even if it never returned', () => {
    expect(judged([append('<a>', 'c1'), ...read('<a><a>')])).toBe(
      'c3 read "k" (1.5 to 3.0 ms), and the value contains <a> twice: c1\'s append of it (from 0.0 ms, no ' +
        'reply) took effect more than once.',
    );
  });

  test('reports when each of two misordered appends ran', () => {
    const inTurn = [append('<a>', 'c1'), appended('<a>'), append('<b>', 'c2'), appended('<b>')];
    expect(judged([...inTurn, ...read('<b><a>')])).toBe(
      'c3 read "k" (6.0 to 7.5 ms), and the value has <a> after <b>, although c2\'s append of <b> (3.0 to ' +
        "4.5 ms) started only after c1's append of <a> (0.0 to 1.5 ms) had returned",
    );
  });
});
