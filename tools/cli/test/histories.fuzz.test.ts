import { formatNamed, HistoryReader, MalformedLine, type SomeFormat } from '@lockstep/linearizability';
import * as fc from 'fast-check';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { damagedJson, damagedText, JSON_WORDS, type Damaged } from '../../../test-harness/test/damage.ts';
import { fuzz } from '../../../test-harness/test/fuzz.ts';
import { checkHistory } from '../src/histories/check.ts';
import { UsageError } from '../src/terminal/exit.ts';
import { makeFolder, quietIo } from './run-cli.ts';

/** For each model, some operations with their arguments and results. */
// prettier-ignore
const OPERATIONS: Readonly<Record<string, readonly (readonly [string, unknown, unknown])[]>> = {
  kv: [['put', 'a', null], ['append', 'b', null], ['get', null, 'ab'], ['cas', { from: 'a', to: 'b' }, true]],
  'versioned-kv': [['put', { value: 'a', version: 0 }, true], ['get', null, { value: 'a', version: 1 }]],
  'cas-register': [['write', 1, null], ['read', null, 1], ['cas', { from: 1, to: 2 }, true]],
  mutex: [['lock', null, null], ['trylock', null, false], ['unlock', null, null]],
  lease: [['acquire', null, 1], ['renew', 1, true], ['release', 1, true]],
  queue: [['enqueue', 1, null], ['dequeue', null, 1]],
  counter: [['add', 2, null], ['read', null, 2]],
  set: [['add', 1, null], ['remove', 1, null], ['contains', 1, true]],
};

function ourHistory(model: string): fc.Arbitrary<object[]> {
  const operation = fc.tuple(fc.constantFrom(...(OPERATIONS[model] ?? [])), fc.nat(9), fc.nat(3));
  return fc.array(operation, { minLength: 1, maxLength: 5 }).map((all) =>
    all.map(([[op, arg, out], call, took], client) => ({
      client,
      key: 'k',
      op,
      arg,
      out,
      call,
      ret: call + took,
    })),
  );
}

/** Puts each object of a JSON array on its own line. */
const asLines = (array: string): string => array.slice(1, -1).replaceAll(/\},\{"(?=client|type)/g, '}\n{"');

function inEachForm(history: fc.Arbitrary<object[]>): fc.Arbitrary<Damaged> {
  const array = history.map((all) => JSON.stringify(all));
  const words = [...JSON_WORDS, 'Infinity', '\uFDD0', '\uFEFF'];
  return fc.oneof(
    damagedText(fc.oneof(array, array.map(asLines)), words),
    damagedJson(history),
    damagedJson(history).map((one) => ({ ...one, text: asLines(one.text) })),
  );
}

const ours = fc
  .constantFrom(...Object.keys(OPERATIONS))
  .chain((model) => fc.record({ model: fc.constant(model), file: inEachForm(ourHistory(model)) }));

const jepsens = fc
  .tuple(fc.constantFrom(['read', 'write', 'cas'], ['enqueue', 'dequeue'], ['add', 'read']), fc.boolean())
  .chain(([names, hasKeys]) =>
    fc
      .array(fc.tuple(fc.constantFrom(...names), fc.nat(2), fc.constantFrom('ok', 'ok', 'fail', 'info')), {
        minLength: 1,
        maxLength: 4,
      })
      .map((calls) =>
        calls.flatMap(([f, number, outcome], process) => {
          const own = f === 'cas' ? [number, 1] : number;
          return ['invoke', outcome].map((type) => ({ type, process, f, value: hasKeys ? [7, own] : own }));
        }),
      ),
  );

const edn = jepsens.chain((entries) => {
  const maps = entries.map(
    ({ type, process, f, value }) =>
      `{:type :${type} :process ${process} :f :${f} :value ${JSON.stringify(value)}}`,
  );
  return fc.constantFrom(maps.join('\n'), `[${maps.join(' ')}]`);
});
const EDN_WORDS = [
  ...'{}[]()";\\ \n1N/#'.split(''),
  '#{',
  '#_',
  '#a ',
  '##Inf',
  '0x',
  '2r',
  ':key ',
  'nil',
  '#inst "',
];

const folder = makeFolder();

async function expectVerdictOrRefusal({ text }: Damaged, model?: string): Promise<void> {
  const file = join(folder, 'history');
  writeFileSync(file, text);
  const outcome = await checkHistory(quietIo().io, file, { ...(model && { model }), limitMs: 500 }).catch(
    (error: unknown) => {
      if (error instanceof UsageError) return error.message;
      throw error;
    },
  );
  if (typeof outcome === 'string') expect(outcome.length).toBeLessThan(2000);
  else expect([0, 1, 4]).toContain(outcome);
}

fuzz('a damaged history gets a verdict or a short refusal', ours, ({ file, model }) =>
  expectVerdictOrRefusal(file, model),
);

fuzz('a damaged Jepsen history in JSON gets a verdict or a short refusal', inEachForm(jepsens), (file) =>
  expectVerdictOrRefusal(file),
);

fuzz(
  'a damaged Jepsen history in EDN gets a verdict or a short refusal',
  damagedText(edn, EDN_WORDS),
  (file) => expectVerdictOrRefusal(file),
);

fuzz(
  'a history reads the same wherever its pieces end',
  fc.tuple(ours, fc.integer({ min: 1, max: 50 })),
  ([{ model, file }, size]) => {
    const read = (pieceLength: number): unknown => {
      const reader = new HistoryReader(formatNamed(model) as SomeFormat);
      try {
        for (let at = 0; at < file.text.length; at += pieceLength)
          reader.push(file.text.slice(at, at + pieceLength));
        return reader.end();
      } catch (error) {
        if (error instanceof MalformedLine) return error.message;
        throw error;
      }
    };
    expect(read(size)).toEqual(read(Infinity));
  },
);
