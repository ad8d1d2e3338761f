import type { Catalogue } from '@lockstep/site/formats';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { textsIn } from '../../src/commands/site/content.ts';
import type { ShownRuns } from '../../src/commands/site/shown-runs.ts';
import { makeFolder, writeFiles } from '../run-cli.ts';

const NO_RUNS = { actionOf: () => undefined, demos: () => [] } as unknown as ShownRuns;

const HANDOUT = `# Raft

**0.1. Begin.** This step asks nothing.

**2. Vote.**

**Question:** Who may [vote](https://example.com)?

<details><summary>One design</summary>

The answer.

</details>

**3. Count.**

**Question:** Which votes count?
`;

test("a site lists its own handouts' questions, and offers our code only where it's released", async () => {
  const raft = (await discoverLabs('raft')).find(({ id }) => id === 'raft');
  if (raft === undefined) throw new Error('There is no Raft lab');
  const folder = makeFolder();
  cpSync(join(raft.folder, 'starter'), join(folder, 'starter'), { recursive: true });
  const released = readFileSync(join(raft.folder, 'steps/0.1.diff'), 'utf8');
  writeFiles(folder, { 'README.md': HANDOUT, 'steps/0.1.diff': released });

  const { labs } = textsIn('en', [{ ...raft, folder }], NO_RUNS).get('catalogue.json') as Catalogue;
  expect(labs.flatMap(({ questions }) => questions)).toEqual([
    { step: '2', title: 'Vote', html: '<p>Who may vote?</p>\n', canStart: true },
    { step: '3', title: 'Count', html: '<p>Which votes count?</p>\n', canStart: false },
  ]);
});
