/**
 * `nx run bench:shardkv` measures writes per virtual second with 1 to 16 groups. It also measures the slowdown when a
 * third group joins and four of the twelve shards move.
 */
import { parseArgs } from 'node:util';
import { measureReference } from './reference.ts';
import { print } from './measure.ts';

// There are no options, so this refuses any argument.
parseArgs({});

for (const [name, values] of await measureReference('shardkv')) {
  const messages = Object.entries(values).map(
    ([what, value]) => `${what}: ${Number(value.toPrecision(3)).toLocaleString('en')}`,
  );
  print(`${name.padEnd(18)} ${messages.join(', ')}`);
}
