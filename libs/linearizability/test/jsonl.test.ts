import { describe, expect, test } from 'vitest';
import { check, formatNamed, HistoryReader, modelNames, type SomeFormat } from '../src/index.ts';

function formatOf(name: string): SomeFormat {
  const format = formatNamed(name);
  if (format === undefined) throw new Error(`no format ${name}`);
  return format;
}

/** Pushes a text in small pieces, and returns the verdict. */
function verdictOf(model: string, text: string, piece = 7): string {
  const reader = new HistoryReader(formatOf(model));
  for (let place = 0; place < text.length; place += piece) reader.push(text.slice(place, place + piece));
  return check(formatOf(model).model, reader.end()).verdict;
}

test('an integer that JSON would round is rejected', () => {
  const line = '{"client":1,"op":"write","arg":1789012345678901248,"call":0,"ret":1}';
  expect(() => verdictOf('register', line)).toThrow(
    'Line 1: 1789012345678901248 is too large to be represented exactly',
  );
});

test('the check gives up on a queue that outgrows the limit, instead of running out of memory', () => {
  const format = formatOf('queue');
  const reader = new HistoryReader(format);
  for (let i = 0; i < 2_000; i++) {
    const [op, value] = i < 1_000 ? ['enqueue', `"arg":${i % 500}`] : ['dequeue', `"out":${i % 500}`];
    reader.push(`{"client":1,"op":"${op}",${value},"call":${2 * i},"ret":${2 * i + 1}}\n`);
  }
  const { verdict } = check(format.model, reader.end(), { limit: { configurations: 10_000 } });
  expect(verdict).toBe('unknown');
});

describe('times with more digits than a number can hold', () => {
  const history = (ends: readonly [string, string]): string =>
    `{"client":1,"key":"k","op":"put","arg":"a","call":${ends[0]}01,"ret":${ends[0]}02}
     {"client":2,"key":"k","op":"get","out":"","call":${ends[1]}03,"ret":${ends[1]}04}`;
  test.each(['17662464001234567', '1766246400.1234567', '1766246400123.4567'])(
    'keep their order: %s…',
    (start) => {
      expect(verdictOf('kv', history([start, start]))).toBe('violated');
      const reader = new HistoryReader(formatOf('kv'));
      reader.push(history([start, start]));
      expect(reader.end().map(({ call }) => reader.timeOf(call))).toEqual([`${start}01`, `${start}03`]);
    },
  );
  test('are rejected with advice if a return lies centuries ahead', () => {
    const line = '{"client":1,"op":"write","arg":1,"call":1766246400123456703,"ret":8000000000000000000}';
    expect(() => verdictOf('register', line)).toThrow('never returned, write null or leave `ret` out.');
  });
  test('are rejected if they are too far from the first one', () => {
    expect(() => verdictOf('kv', history(['0.', '17662464001234567']))).toThrow(
      "Line 2: `call` 1766246400123456703 is too far from the first line's `call` to be represented exactly.",
    );
  });
});

const LARGEST = ['9223372036854775807', '18446744073709551615', '9.223372036854776e18', '9007199254740991'];
const INFINITE = [
  '1.7976931348623157e308',
  '1e999',
  'Infinity',
  '+Inf',
  'inf',
  '"Infinity"',
  '"+Inf"',
  '"∞"',
];

test.each([...LARGEST, ...INFINITE])('an operation that returns at %s never returned', (ret) => {
  for (const call of ['3', '1766246400123456701']) {
    const reader = new HistoryReader(formatOf('kv'));
    reader.push(`{"client":1,"op":"get","call":${call},"ret": ${ret}}`);
    expect(reader.end().map((operation) => operation.ret)).toEqual([undefined]);
  }
});

describe('an unknown field', () => {
  const put = '{"client":1,"key":"k","op":"put","arg":"a","call":0,"ret":1,"note":"slow","time":1766246400}';
  test('is skipped and reported once', () => {
    const reader = new HistoryReader(formatOf('kv'));
    reader.push(`${put}\n${put}\n`);
    expect([reader.end().length, reader.skippedFields]).toEqual([2, ['note', 'time']]);
  });
  test('may be another name for `ret` if no operation has one', () => {
    expect(() => verdictOf('kv', put.replace('"ret"', '"end"'))).toThrow(
      'Line 1: unknown field "end", perhaps a misspelled `ret`, which no line has.',
    );
  });
});

/** For each model, a history with all its operations, and one change that breaks it. */
const EXAMPLES: Record<
  string,
  { readonly lines: readonly string[]; readonly wrong: readonly [string, string] }
> = {
  kv: {
    lines: [
      '{"client":1,"key":"k","op":"put","arg":"a","out":null,"call":0,"ret":1}',
      '{"client":2,"key":"k","op":"append","arg":"b","call":2,"ret":3}',
      '{"client":2,"key":"k","op":"cas","arg":{"from":"ab","to":"c"},"out":true,"call":4,"ret":5}',
      '{"client":1,"key":"k","op":"get","out":"c","call":6,"ret":7}',
      '{"client":1,"key":"k","op":"put","arg":"d","call":8,"ret":null}',
    ],
    wrong: ['"out":"c"', '"out":"ab"'],
  },
  'versioned-kv': {
    lines: [
      '{"client":1,"key":"k","op":"put","arg":{"value":"a","version":0},"out":true,"call":0,"ret":1}',
      '{"client":1,"key":"k","op":"put","arg":{"value":"b","version":0},"out":false,"call":2,"ret":3}',
      '{"client":2,"key":"k","op":"get","out":{"value":"a","version":1},"call":4,"ret":5}',
    ],
    wrong: ['"version":1', '"version":2'],
  },
  register: {
    lines: [
      '{"client":"a","op":"write","arg":7,"call":0,"ret":1}',
      '{"client":"b","op":"read","out":7,"call":2,"ret":3}',
    ],
    wrong: ['"out":7', '"out":null'],
  },
  'cas-register': {
    lines: [
      '{"client":1,"op":"cas","arg":{"from":null,"to":7},"out":true,"call":0,"ret":1}',
      '{"client":1,"op":"read","out":7,"call":2,"ret":3}',
    ],
    wrong: ['true', 'false'],
  },
  mutex: {
    lines: [
      '{"client":1,"op":"lock","call":0,"ret":1}',
      '{"client":2,"op":"trylock","out":false,"call":2,"ret":3}',
      '{"client":1,"op":"unlock","call":4,"ret":5}',
    ],
    wrong: ['"out":false', '"out":true'],
  },
  lease: {
    lines: [
      '{"client":1,"op":"acquire","out":1,"call":0,"ret":1}',
      '{"client":2,"op":"acquire","out":null,"call":2,"ret":3}',
      '{"client":1,"op":"renew","arg":1,"out":true,"call":4,"ret":5}',
      '{"client":1,"op":"release","arg":1,"out":true,"call":6,"ret":7}',
    ],
    wrong: ['"out":1', '"out":2'],
  },
  queue: {
    lines: [
      '{"client":1,"op":"enqueue","arg":"a","call":0,"ret":1}',
      '{"client":2,"op":"dequeue","out":"a","call":2,"ret":3}',
      '{"client":2,"op":"dequeue","out":null,"call":4,"ret":5}',
    ],
    wrong: ['"out":"a"', '"out":null'],
  },
  counter: {
    lines: [
      '{"client":1,"op":"add","arg":2,"call":0,"ret":1}',
      '{"client":2,"op":"read","out":2,"call":2,"ret":3}',
    ],
    wrong: ['"out":2', '"out":1'],
  },
  set: {
    lines: [
      '{"client":1,"op":"add","arg":5,"call":0,"ret":1}',
      '{"client":2,"op":"contains","arg":5,"out":true,"call":2,"ret":3}',
      '{"client":1,"op":"remove","arg":5,"call":4,"ret":5}',
    ],
    wrong: ['true', 'false'],
  },
};

describe('a history in a file', () => {
  test('there is an example for every model', () => {
    expect(Object.keys(EXAMPLES).toSorted()).toEqual([...modelNames].toSorted());
  });
  test.each(Object.entries(EXAMPLES))('%s', (model, { lines, wrong }) => {
    const text = lines.join('\n');
    expect(verdictOf(model, text)).toBe('linearizable');
    expect(verdictOf(model, `\uFEFF${text}\r\n\n`, 1000)).toBe('linearizable');
    expect(verdictOf(model, text.replace(...wrong))).toBe('violated');
  });
  test.each([
    ['kv', '"op":"put","arg":"x"'],
    ['register', '"op":"write","arg":8'],
    ['mutex', '"op":"unlock"'],
    ['queue', '"op":"enqueue","arg":"z"'],
    ['counter', '"op":"add","arg":1'],
    ['set', '"op":"remove","arg":5'],
  ])('%s: an operation that answers false has failed', (model, asked) => {
    const [first = '', ...others] = EXAMPLES[model]?.lines ?? [];
    const late = `{"client":9,"key":"${model === 'kv' ? 'k' : ''}",${asked},"call":1.2,"ret":1.8`;
    const withIt = (out: string): string => [first, `${late}${out}}`, ...others].join('\n');
    expect(verdictOf(model, withIt(',"out":false'))).toBe('linearizable');
    expect(verdictOf(model, withIt(''))).toBe('violated');
  });
  test('numbers operations by their position in the file, including failed ones', () => {
    const reader = new HistoryReader(formatOf('counter'));
    for (const out of [false, null, false, false, null])
      reader.push(`{"client":1,"op":"add","arg":1,"out":${out},"call":0,"ret":1}\n`);
    expect([reader.end().map((_, index) => reader.placeOf(index)), reader.failed]).toEqual([[1, 4], 3]);
  });
});

describe('a malformed line is reported with the reason', () => {
  const good = '{"client":1,"key":"k","op":"get","out":"","call":0,"ret":1}';
  test.each([
    ['{"client":1,', 'not a JSON object'],
    ['"a"', 'not a JSON object'],
    ['{', 'not a JSON object: each operation must fit on one line'],
    [`${good},`, 'not a JSON object: nothing may follow the last brace, not even a comma'],
    [`${good}\r${good}`, 'not a JSON object: each operation needs its own line'],
    [
      '# a run',
      'not a JSON object: it looks like a comment or a marker, but a history may contain only operations',
    ],
    ["{'client':1}", 'not a JSON object: names and strings need double quotes'],
    ...['-Infinity', 'NaN', 'None'].map((word): [string, string] => [
      good.replace('"ret":1', `"ret": ${word}`),
      'not a JSON object: JSON has null, true and false, but not None, NaN or Infinity; ' +
        'use null for a missing `ret`',
    ]),
    ['{"client":1,"key":": NaN", oops}', 'not a JSON object'],
    ['\x1f\x8b\b', 'not a JSON object: the file is compressed; unpack it first'],
    ['[1]', 'not a JSON object'],
    ['{"client":1,}', 'not a JSON object: there is a comma before a closing bracket'],
    [
      '{"client":1,"op":"get","out":"","call":0,"retrun":1}',
      'unknown field "retrun", perhaps a misspelled `ret`',
    ],
    [
      '{"client":1,"Key":"k","op":"get","out":"","call":0,"ret":1}',
      'unknown field "Key", perhaps a misspelled `key`',
    ],
    [
      '{"client":1,"key":"k","op":"put","arg":"a","call":0,"ret":1,"error":"timeout"}',
      '"error" indicates a failure: mark a failed write with `out: false`, and leave out `ret` if the ' +
        'outcome is unknown',
    ],
    ['{"op":"get","out":"","call":0,"ret":1}', '`client` must be a number or a string'],
    ['{"client":1,"op":"get","out":"","call":"noon","ret":1}', '`call` must be a finite number'],
    ['{"client":1,"op":"get","out":"","call":2,"ret":1}', '`ret` is earlier than `call`'],
    [
      '{"client":1,"op":"get","out":null,"call":0,"ret":1}',
      '`out` of a get must be a string ("" for a missing key)',
    ],
    ['{"client":1,"op":"put","arg":1,"call":0,"ret":1}', '`arg` of put must be a string'],
    [
      '{"client":1,"op":"cas","arg":{"from":"a"},"out":true,"call":0}',
      '`arg` of a cas must be {"from": string, "to": string}',
    ],
    ['{"client":1,"op":"incr","call":0}', 'unknown operation "incr": expected get, put, append, cas'],
  ])('%s', (line, reason) => {
    const reader = new HistoryReader(formatOf('kv'));
    expect(() => {
      reader.push(`${good}\n\n${line}\n${good}`);
      reader.end();
    }).toThrow(`Line 3: ${reason}.`);
  });
  test("an operation's name may be in upper case", () => {
    const reader = new HistoryReader(formatOf('kv'));
    reader.push(good.replace('"get"', '"GET "'));
    expect(reader.end()).toHaveLength(1);
  });
  test("the last line doesn't need a newline", () => {
    const reader = new HistoryReader(formatOf('kv'));
    reader.push(`${good}\n{"client":1`);
    expect(() => reader.end()).toThrow('Line 2: not a JSON object.');
  });
});
