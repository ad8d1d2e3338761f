import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { textOfError } from '@lockstep/sentences';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { checkHistory, type CheckOptions } from '../src/histories/check.ts';
import { entriesOf } from '../src/histories/jepsen/entries.ts';
import { translate } from '../src/language/translate.ts';
import { createColors } from '../src/terminal/colors.ts';
import { processIo } from '../src/terminal/io.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-jepsen-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function checked(text: string, options: CheckOptions = {}): Promise<{ status: number; out: string }> {
  const [path, lines] = [join(folder, 'history'), [] as string[]];
  writeFileSync(path, text);
  const io = { ...processIo(), colors: createColors(false), out: (line: string) => void lines.push(line) };
  return { status: await checkHistory(io, path, options), out: lines.join('\n') };
}

/** Expands rows such as `0 invoke write 1` into maps, one on each line. */
function edn(...rows: readonly string[]): string {
  const toMap = (row: string): string =>
    row.replace(/^(\S+) (\w+) (\w+) (.*)$/, '{:process $1, :type :$2, :f :$3, :value $4}');
  return rows.map(toMap).join('\n');
}

const did = (f: string, value: string): string[] => [`0 invoke ${f} ${value}`, `0 ok ${f} ${value}`];
const saw = (f: string, value: string): string[] => [`1 invoke ${f} nil`, `1 ok ${f} ${value}`];
const sawAt = (key: number, value: string): string[] => [
  `1 invoke read [${key} nil]`,
  `1 ok read [${key} ${value}]`,
];

describe('a Jepsen history', () => {
  const maps = edn(...did('write', '1'), ...did('cas', '[1 2]'), ...saw('read', '1')).split('\n');
  const objects = [
    ['write', 1],
    ['cas', [1, 2]],
    ['read', 1],
  ].flatMap(([f, value]) => ['invoke', 'ok'].map((type) => ({ process: 0, type, f, value })));

  test.each([
    ['a map on each line', maps.join('\r\n')],
    ['a vector with comments', `\uFEFF; a run {of three}\n[${maps.join(' ; next\n ')}] ; done\n\n`],
    ['a list on one line', `(${maps.join(' ')})`],
    ['records', maps.map((map) => `#jepsen.history.Op${map.replaceAll(',', ',\n')}`).join('\n')],
    [
      "Knossos's records, which have the index -1 until it numbers them",
      `[${maps.map((map) => `#knossos.op.Op${map.replace(/}$/, ', :index -1}')}`).join(' ')}]`,
    ],
    ['JSON lines', objects.map((one) => JSON.stringify(one)).join('\n')],
    ['a JSON array', JSON.stringify(objects, null, 2)],
  ])('can be written as %s', async (_, text) => {
    expect(JSON.parse((await checked(text, { json: true })).out)).toMatchObject({
      model: 'cas-register',
      operations: 3,
      verdict: 'violated',
      failing: { index: 2, operation: 'read() = 1', call: 4, ret: 5 },
    });
  });

  test.each([
    ['a failed write has no effect', 1, ['0 invoke write 1', '0 fail write 1', ...saw('read', '1')]],
    [
      'a failed cas says nothing',
      0,
      [...did('write', '1'), '0 invoke cas [1 2]', '0 fail cas [1 2]', ...saw('read', '1')],
    ],
    [
      'info may take effect later',
      0,
      ['0 invoke write 1', '0 info write :timeout', ...saw('read', 'nil'), ...saw('read', '1')],
    ],
    ['so may an unfinished write', 0, ['0 invoke write 1', ...saw('read', '1')]],
    ['nil is a value', 1, [...did('write', '1'), ...saw('read', 'nil')]],
    [
      'the nemesis is no client',
      0,
      [':nemesis info start {"n1" #{"n2"}}', ':nemesis invoke kill nil', ...saw('read', 'nil')],
    ],
    [
      'keys are independent',
      0,
      [...did('write', '[0 1]'), ...sawAt(1, 'nil'), ...did('cas', '[0 [1 2]]'), ...sawAt(0, '2')],
    ],
    ['each key is judged', 1, [...did('write', '[0 1]'), ...sawAt(1, '1')]],
    ['the pair of a cas is no key', 1, [...did('cas', '[nil 1]'), ...did('cas', '[nil 2]')]],
    [
      'a key may be a field',
      0,
      [...did('append', '"a" :key "x"'), '1 invoke get nil :key "y"', '1 ok get nil'],
    ],
    [
      'a mutex is released',
      0,
      [...did('acquire', 'nil'), ...did('release', 'nil'), ...did('acquire', 'nil')],
    ],
    ['a mutex has one holder', 1, [...did('acquire', 'nil'), ...saw('acquire', 'nil')]],
    ['a queue keeps its order', 1, [...did('enqueue', '1'), ...did('enqueue', '2'), ...saw('dequeue', '2')]],
    ['a counter adds up', 0, [...did('add', '2'), ...did('add', '3N'), ...saw('read', '5')]],
  ])('has its usual meaning: %s', async (_, status, rows) => {
    expect(await checked(edn(...rows))).toMatchObject({ status });
  });

  test.each([
    [edn(...did('txn', '[[:r 1 nil]]')), 'line 2: no model has the operations of this Jepsen history (txn)'],
    [edn(...did('add', '1'), ...saw('read', '#{1}')), 'line 4: a read returns a whole collection'],
    [edn('0 ok write 1'), "line 1: process 0 completes an operation that it hasn't invoked"],
    [
      edn('0 invoke write 1', '0 invoke write 2'),
      'line 2: process 0 is still running its operation of line 1',
    ],
    [edn('0 invoke write 1', '0 done write 1'), 'line 2: `type` must be invoke, ok, fail or info'],
    [edn('0 invoke write 1 :index 7', '1 invoke write 1 :index 3'), "line 2: `index` doesn't increase"],
    [edn(...did('write', '9007199254740993')), 'line 2: an integer is too large'],
    [edn(...did('write', '0x20000000000001')), 'line 2: an integer is too large'],
    [edn(...did('write', '2r102')), 'must be a scalar'],
    [edn(...did('cas', '1')), 'line 2: `value` of a cas must be [from to]'],
    [edn(...did('write', '1')).slice(0, -1), 'line 2: a bracket or a string is never closed'],
    [`[${edn(...did('write', '1'))}`, 'line 2: the file ends before its first bracket is closed'],
    [`Run 3\n${edn(...did('write', '1'))}`, 'line 1: expected a map'],
    ['0\t:invoke\t:write\t1\n', "this is Jepsen's log; check the history.edn"],
  ])('is refused with the place and the reason (%#)', async (text, reason) => {
    await expect(checked(text)).rejects.toThrow(reason);
  });

  test.each([
    [edn(...did('cas', '1')), 'cas 的 `value` 必须是 [from to]，两项的类型都是 scalar'],
    ['{"client": 1, "op": "cas", "call": 1}', 'cas 的 `arg` 必须是 {"from": string, "to": string}'],
    ['{"client": 1, "op": "get", "call": 2, "ret": 1}', '`ret` 早于 `call`'],
  ])("is refused in Chinese, in the terms of the file's format (%#)", async (text, reason) => {
    const refusal = await checked(text).then(() => '', textOfError);
    expect(translate(refusal, 'zh-CN')).toContain(reason);
  });

  test.each([
    ...['0x10', '+0X10N', '020', '2r10000', '36rG', '32/2', '16.', '1.6e+01'].map((text) => [text, '16']),
    ['-0xfF', '-255'],
    ['##NaN', '##NaN'],
    ['##-Inf', '##-Inf'],
  ])("reads Clojure's number %s as %s", async (written, read) => {
    expect(await checked(edn(...did('write', written), ...saw('read', read)))).toMatchObject({ status: 0 });
    expect(await checked(edn(...did('write', written), ...saw('read', '10')))).toMatchObject({ status: 1 });
  });

  test('names the right model if it is given another one', async () => {
    await expect(checked(edn(...did('write', '1')), { model: 'kv' })).rejects.toThrow(
      'use --model cas-register',
    );
  });

  test('keeps any string, and is never mistaken for a shorter history when it is cut off', async () => {
    const strings = fc.array(fc.string({ unit: fc.constantFrom(...'a;[](){}"\\,# \n'.split('')) }), {
      minLength: 1,
    });
    const holds = fc.property(strings, fc.nat(), (values, cut) => {
      const lines = values.map((value) => edn(`0 invoke write ${JSON.stringify(value)}`));
      const read = entriesOf(`[${lines.join('\n')}]`, 'edn').map(({ fields }) => fields.get('value'));
      expect(read).toEqual(values);
      const last = lines.at(-1) ?? '';
      const short = lines.with(-1, last.slice(0, 1 + (cut % (last.length - 1))));
      expect(() => entriesOf(short.join('\n'), 'edn')).toThrow(/never closed|not valid EDN/);
    });
    await fc.assert(holds, { seed: 1 });
  });
});

describe('a value that nothing wrote', () => {
  test.each([
    [saw('read', '0'), 'but no operation wrote 0, and the initial value is null.'],
    [did('cas', '[3 4]'), 'but no operation wrote 3, and the initial value is null.'],
    [
      [...did('append', '"a"'), ...saw('get', '"ab"')],
      'but no operation wrote "ab", and the initial value is "".',
    ],
    [saw('dequeue', '5'), 'but no operation added 5.'],
  ])('is named (%#)', async (rows, sentence) => {
    expect((await checked(edn(...rows))).out).toContain(sentence);
  });

  test('is not blamed if the write merely came too late', async () => {
    const { status, out } = await checked(edn(...saw('read', '1'), ...did('write', '1')));
    expect([status, out.includes('no operation wrote')]).toEqual([1, false]);
  });

  test('may be the initial value, which --initial sets', async () => {
    const rows = [...saw('read', '0'), ...did('cas', '[0 4]'), ...saw('read', '4')];
    expect((await checked(edn(...rows))).out).toContain('--initial');
    expect(await checked(edn(...rows), { initial: '0' })).toMatchObject({ status: 0 });
    expect(await checked(edn(...rows, ...saw('read', '0')), { initial: '0' })).toMatchObject({ status: 1 });
    expect(await checked(edn(...saw('read', 'nil')), { initial: '0' })).toMatchObject({ status: 1 });
  });
});
