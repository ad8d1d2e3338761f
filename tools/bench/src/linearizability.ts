/**
 * `nx run bench:linearizability` times the checker on a thousand operations on one key, with different numbers of
 * clients. The checker needs no search if all written values are unique, and a full search if values repeat.
 */
import { parseArgs } from 'node:util';
import { makeRandom } from '@lockstep/host';
import { check, formatNamed, HistoryReader } from '@lockstep/linearizability';
import { asLines, historyOf } from './history.ts';
import { print } from './measure.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const LIMIT_MS = 20_000;

const format = formatNamed('kv');
if (format === undefined) throw new Error('there is no model kv');
for (const values of [Infinity, 20]) {
  for (const clients of [5, 10, 15, 20, 25]) {
    const reader = new HistoryReader(format);
    const random = makeRandom('1');
    reader.push(asLines(historyOf({ model: 'kv', operations: 1_000, clients, keys: 1, values }, random)));
    const history = reader.end();
    const began = performance.now();
    const limit = { now: () => performance.now(), deadline: began + LIMIT_MS };
    const { verdict, steps } = check(format.model, history, { limit });
    const ms = (performance.now() - began).toFixed(1);
    const shape = `${clients} clients, values ${values === Infinity ? 'written once' : 'that repeat'}`;
    print(`${shape.padEnd(36)} ${verdict}: ${ms} ms, ${steps.toLocaleString('en')} steps`);
  }
}
