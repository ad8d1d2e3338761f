import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { differenceOf, type FailedRun, type Finding } from '../../src/explain/index.ts';
import {
  allWithShortNames,
  describeFailure,
  withShortNames,
  type FailureReport,
} from '../../src/failure/index.ts';
import { brief, endOf, whereTheyDiffer } from '../../src/picture/layout.ts';
import { textOf } from '../../src/suite/words.ts';
import { deriveNonce } from '../../src/world/streams.ts';
import { explain } from '../../src/explain/explain.ts';
import type { RunResult } from '../../src/suite/run.ts';
import type { Lab } from '../../src/suite/types.ts';
import type { Explanation, Violation } from '../../src/suite/verdict.ts';

const VIOLATION = {
  kind: 'safety',
  property: 'lost count',
  message: 'the count went down. Counts only grow.',
} as const;

/** The report on a run that fails at 9 ms. */
function reportWith(...findings: Finding[]): FailureReport {
  return reportOn({}, findings);
}

function reportOn(
  facts: Partial<Violation & { explanation: Explanation }>,
  findings: Finding[],
  recorded: readonly object[] = [],
): FailureReport {
  const violation = { ...VIOLATION, ...facts };
  const result = { verdict: { status: 'fail', ...violation, atMs: 9 } } as RunResult;
  const run = {
    facts: recorded,
    timers: [],
    disks: new Map(),
    violation,
    endMs: 9,
    servers: [],
    settings: {},
  };
  const lab: Pick<Lab, 'explainers' | 'layers'> = { explainers: [() => findings], layers: [] };
  const { verdict } = explain(result, run as FailedRun, lab as Lab);
  if (verdict.status === 'pass') throw new Error('The run passed.');
  return describeFailure({ verdict });
}

const row = (atMs: number, text: string) => ({ at: { atMs }, sentence: textOf(text) });
const wrongAt = (atMs: number) => ({ title: 'mistake', at: { node: 'n1', atMs, event: 1 } });
const rowsOf = ({ rows }: FailureReport): string[] => rows.map(({ atMs, text }) => `${atMs ?? '-'} ${text}`);

describe('a report', () => {
  test("opens with the violation's first sentence if nothing else is known", () => {
    const report = reportWith();
    expect(report).toMatchObject({ name: 'lost count', summary: 'The count went down.', isComplete: false });
    expect(rowsOf(report)).toEqual(['- Counts only grow.']);
  });

  test('opens with the earliest mistake, and keeps the name of the violation', () => {
    const report = reportWith(
      { summary: textOf('A symptom.') },
      { summary: textOf('The second.'), wrong: wrongAt(5), rule: textOf('Another rule.') },
      { summary: textOf('The first.'), wrong: wrongAt(2), rule: textOf('The rule.') },
      { summary: textOf('The third.'), wrong: wrongAt(7), evidence: [row(7, 'A consequence.')] },
    );
    expect(report).toMatchObject({ name: 'lost count', summary: 'The first.', rule: 'The rule.' });
    expect(rowsOf(report)).toEqual(['5 The second.', '9 The count went down.']);
  });

  test('skips the mistakes that a lab rules out, and gives each other kind one row', () => {
    const mistake = (title: string, atMs: number): Finding => ({
      summary: textOf(title),
      wrong: { ...wrongAt(atMs), title },
      evidence: [row(atMs, `${title} in detail`)],
    });
    const explanation = { kind: 'safety', property: 'odd', message: 'Odd.', node: 'n1', atMs: 1 } as const;
    const mistakes = ['Harmless', 'Cause', 'Second', 'Third'].map((title, i) => mistake(title, i + 2));
    const report = reportOn({ explanation }, [...mistakes, { ruledOut: ['odd', 'Harmless'] }]);
    expect(report.summary).toBe('Cause.');
    expect(rowsOf(report)).toEqual([
      '1 Possibly unrelated: Odd.',
      '2 Possibly unrelated: Harmless.',
      '3 Cause in detail.',
      '4 Second.',
      '4 Second in detail.',
      '5 Third.',
      '9 The count went down.',
      '- Counts only grow.',
    ]);
  });

  test('merges the evidence of all findings by time, and says each fact once', () => {
    const report = reportWith(
      {
        summary: textOf('A symptom.'),
        evidence: [textOf('Undated.'), row(9, 'Last.'), false, row(3, 'Both.')],
      },
      { evidence: [row(3, 'Both.'), row(1, 'First.')] },
    );
    expect(report).toMatchObject({ summary: 'A symptom.', isComplete: true });
    expect(rowsOf(report)).toEqual([
      '1 First.',
      '3 Both.',
      '9 Last.',
      '9 The count went down.',
      '- Counts only grow.',
      '- Undated.',
    ]);
  });

  test.each([
    ['opens with an advisory on the chain of causes', 'safety', 'n1', true],
    ["doesn't open with an advisory about another node", 'safety', 'n2', false],
    ["doesn't blame a cost on an advisory", 'budget', 'n1', false],
  ] as const)('%s, and keeps the later evidence', (_, kind, node, opens) => {
    const explanation = { kind: 'safety', property: 'odd', message: 'Odd.', node, atMs: 2 } as const;
    const evidence = [{ at: { node: 'n1', atMs: 5 }, sentence: textOf('The clue.') }];
    const report = reportOn({ kind, explanation }, [{ evidence }]);
    expect(report.summary).toBe(opens ? 'Odd.' : 'The count went down.');
    expect(rowsOf(report).includes('2 Possibly unrelated: Odd.')).toBe(!opens);
    expect(rowsOf(report)).toContain('5 The clue.');
  });

  test.each([
    ["doesn't blame a safety violation on a client's exception", 'safety', false, false],
    ['blames a safety violation on the exception of a node that serves calls', 'safety', true, true],
    ["blames a stall on a client's exception", 'liveness', false, true],
  ] as const)('%s', (_, kind, isServing, opens) => {
    const stamp = { node: 'c1', atMs: 1, event: 1 };
    const threw = { ...stamp, kind: 'threw', where: 'uncaught', method: '', error: 'Oops', stack: () => '' };
    const received = { ...stamp, atMs: 0, kind: 'received', call: { ...stamp, node: 'n1', to: 'c1' } };
    const evidence = [{ at: { node: 'c1', atMs: 5 }, sentence: textOf('The clue.') }];
    const report = reportOn({ kind }, [{ evidence }], isServing ? [received, threw] : [threw]);
    expect(report.summary.startsWith('c1 threw Oops')).toBe(opens);
    expect(rowsOf(report).some((text) => text.includes('Possibly unrelated: c1 threw'))).toBe(!opens);
  });

  test("leaves other findings' last rows to the page, but only if the cause is known", () => {
    const evidence = [3, 4, 5, 6, 7].map((atMs) => row(atMs, 'A step.'));
    const other = { evidence: [row(2, 'Useful.'), row(1, 'Background.')] };
    const minorIn = (first: Finding): string[] =>
      reportWith(first, other).rows.flatMap(({ isMinor, text }) => (isMinor ? text : []));
    expect(minorIn({ summary: textOf('The cause.'), evidence })).toEqual(['Background.']);
    expect(minorIn({ evidence })).toEqual([]);
  });

  test('splits a longer first sentence at a colon', () => {
    const clause = `the count ${'really '.repeat(20)}went down`;
    const report = describeFailure({ verdict: { ...VIOLATION, message: `${clause}: ${clause}` } });
    expect(report.summary).toMatch(/^The count .* went down\.$/);
    expect(report.rows).toEqual([{ text: report.summary }]);
  });

  test('keeps a sentence whole if only its values make it long', () => {
    const value = `{Shards: [${'1 '.repeat(15)}2]}`;
    const message = `Query returned ${value} instead of ${value}.`;
    expect(describeFailure({ verdict: { ...VIOLATION, message } }).summary).toBe(message);
  });

  test('cuts a longer first sentence to thirty words, and shows the rest below', () => {
    const message = `n1 crashed: ${'word '.repeat(40)}end.`;
    const { summary, rows } = describeFailure({ verdict: { ...VIOLATION, message } });
    expect(summary.split(' ')).toHaveLength(30);
    expect(`${summary} ${rows[0]?.text}`.replace('… …', ' ')).toBe(message);
  });
});

describe('a short name', () => {
  const token = (index: number): string => `<${deriveNonce('7', index)}>`;

  test.each([
    [`append(${token(21)})`, 'append(#22)'],
    [`"${token(0)}${token(1)}"`, '"#1#2"'],
    [`"first#${deriveNonce('7', 4)}"`, '"first#5"'],
    [`${token(2).slice(0, 10)}…`, '#3…'],
    [`"…1e>${token(2)}"`, '"…#3"'],
    [`${token(2).slice(0, -1)}.......>`, '#3'],
    ['<v7-1a2b3c4d>............ and <v8-1a2b3c4d+300>', 'v7 and v8'],
    ['"c1-1l76yak0z9qm3x8b2" in internationalization', '"c1-1l76…x8b2" in internationalization'],
    ['clerk 4611686018427387904', 'clerk 4611…7904'],
    ['time 1299999998396277', 'time 1299999998396277'],
    ['#1234 at 0.30000000000000004 ms, <16384 bytes>', '#1234 at 0.30000000000000004 ms, <16384 bytes>'],
  ])('turns %s into %s', (text, short) => {
    expect(withShortNames(text, '7')).toBe(short);
  });

  test('never makes two values of a sentence look equal', async () => {
    const middle = fc.stringMatching(/^[0-9a-f]{8}$/);
    const property = fc.property(middle, middle, (one, other) => {
      const [a, b] = withShortNames(`abcd${one}ef01 abcd${other}ef01`, '7').split(' ');
      expect(a === b).toBe(one === other);
    });
    await fc.assert(property, { seed: 1 });
  });

  test("is the same in all of a page's data", () => {
    expect(allWithShortNames({ text: token(3), rows: [[1, token(3), null]] }, '7')).toEqual({
      text: '#4',
      rows: [[1, '#4', null]],
    });
  });
});

describe('the difference of two values', () => {
  test.each<[unknown, unknown, string]>([
    ['<a1><c3>', '<a1><b2><c3>', 'lacks <b2> after <a1>'],
    ['<a1><a1>', '<a1>', 'has an extra <a1> after <a1>'],
    ['the cat', '\uFEFFthe cat', 'lacks "\\u{feff}" at the start'],
    ['one two three', 'one 2 three', 'has "two" instead of "2" after "one "'],
    [{ counts: { x: 3 }, y: 1 }, { y: 1, counts: { x: 4 } }, 'has 3 instead of 4 in .counts.x'],
    [[1, 2], [1, 2, 3], 'lacks 3 in [2]'],
  ])('%j and %j: %s', (actual, expected, text) => {
    expect(String(differenceOf(actual, expected))).toBe(text);
  });

  test('is short, however long the values are', async () => {
    const text = fc.string({ maxLength: 500, size: 'max' });
    const property = fc.property(text, text, (actual, expected) => {
      expect(String(differenceOf(actual, expected)).length).toBeLessThan(200);
    });
    await fc.assert(property, { seed: 1 });
  });
});

test('a picture calls a value by the same name as the report', () => {
  const tokens = [0, 1, 2, 3].map((index) => `<${deriveNonce('7', index)}>`);
  const texts = [brief(tokens.join('')), endOf(tokens.join('')), brief('<a>')];
  expect(texts.map((text) => withShortNames(text, '7'))).toEqual(['#1', '…#2#3#4', 'a']);
});

describe('two values that a picture shows side by side', () => {
  const token = (index: number, padding = 0): string => `<${deriveNonce('7', index)}${'.'.repeat(padding)}>`;
  const shown = (a: string, b: string): string[] =>
    [a, b].map(whereTheyDiffer(a, b)).map((text) => withShortNames(text, '7'));

  test.each([0, 500])('are cut around a repeated write, with %i dots of padding', (padding) => {
    const value = (...indexes: number[]): string => indexes.map((index) => token(index, padding)).join('');
    expect(shown(value(0, 1, 1, 2, 3, 4, 5), value(0, 1, 2, 3, 4, 5))).toEqual(['…#2#2#3…', '…#2#3#4…']);
  });

  test('are short, and never look equal unless they are', async () => {
    const piece = fc.constantFrom(token(0), token(1), token(1, 50), token(1, 90), '<a>', '<abcde>', 'x', ' ');
    const text = fc.array(piece, { maxLength: 30, size: 'max' }).map((pieces) => pieces.join(''));
    const property = fc.property(
      text,
      piece,
      fc.option(piece, { nil: '' }),
      text,
      (start, one, other, end) => {
        const [a = '', b = ''] = shown(start + one + end, start + other + end);
        expect(a === b).toBe(one === other);
        expect(a.length).toBeLessThan(20);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 1000 });
  });
});
