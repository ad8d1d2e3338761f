/** `nx run bench:suite` measures one seed of each lab, or of the named labs, on the reference. */
import { parseArgs } from 'node:util';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { benchSuite } from './suite.ts';

const labs = await discoverLabs();
const named = parseArgs({ allowPositionals: true }).positionals;
await benchSuite(
  labs.filter(({ id }) => named.length === 0 || named.includes(id)),
  labs,
);
