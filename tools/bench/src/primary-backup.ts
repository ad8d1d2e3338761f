/**
 * `nx run bench:primary-backup` measures how much replication slows down the key/value guest, in virtual time. It
 * tries three round-trip times between the servers.
 */
import { parseArgs } from 'node:util';
import { measureReference } from './reference.ts';
import { print } from './measure.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const measured = await measureReference('primary-backup');
const alone = measured.get('alone') ?? {};
for (const [name, values] of measured) {
  const { ms = NaN, 'requests/s': speed = NaN, 'bytes a request': bytes = NaN } = values;
  const columns = [
    name.padEnd(18),
    `${ms.toFixed(2).padStart(7)} ms for a single request`,
    `${(ms - (alone['ms'] ?? NaN)).toFixed(2).padStart(7)} ms held`,
    `${Math.round(speed).toLocaleString('en').padStart(8)} requests/s of 16 clients`,
    `${((100 * speed) / (alone['requests/s'] ?? NaN)).toFixed(0).padStart(4)}%`,
    `${bytes.toFixed(0).padStart(5)} channel bytes per request`,
  ];
  print(columns.join('  '));
}
