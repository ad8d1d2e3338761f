import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { interrupt } from '../../cli/test/interruptions.ts';
import { PACKING_SCENARIOS } from '../../cli/test/writing-commands.ts';
import { filesBelow, packed, projectWith } from './installed.ts';

/** The scenarios would only pack these into one tarball. Without them, they do the same writes in far less time. */
const BALLAST = [
  /^(dist\/lib|examples\/submissions|tools\/go\/(src|guest|example))\//,
  // A course's types are made from the declarations of the modules that a solution may import.
  /^test-harness\/\w+\/src\/(?!solution\/modules\/)/,
  /^dist\/programs\/(site-|run-(?!raft|kv))/,
  /^labs\/(raft|kv|consensus)\/(bugs|explain|judges|picture|suite)\//,
  /^labs\/(paxos|zab|dynamo|shardkv|reshard|mapreduce|primary-backup)\//,
];

let binary: string;

beforeAll(async () => {
  const root = join(await projectWith(await packed()), 'node_modules/lockstep');
  for (const file of filesBelow(root))
    if (BALLAST.some((one) => one.test(relative(root, file)))) rmSync(file);
  binary = join(root, 'tools/cli/bin/lockstep.mjs');
});

for (const [name, scenario] of Object.entries(PACKING_SCENARIOS))
  it(`${name} leaves a whole result, whichever write a kill or a full disk stops`, async ({ annotate }) => {
    const { problems, counts } = await interrupt(scenario, { binary });
    await annotate(JSON.stringify(counts));
    expect(problems).toEqual([]);
  });
