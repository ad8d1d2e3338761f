/** `nx run bench:suite` measures one seed of each lab, or of the named labs, on the reference. */
import { discoverLabs } from '@lockstep/test-harness/runner';
import { benchSuite } from './suite.ts';

const labs = await discoverLabs();
const named = process.argv.slice(2);
await benchSuite(
  labs.filter(({ id }) => named.length === 0 || named.includes(id)),
  labs,
);
