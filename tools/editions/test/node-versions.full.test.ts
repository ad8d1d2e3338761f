import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { COMPARED_MAJORS, discoverLabs } from '@lockstep/test-harness/runner';
import { inThisTurn, readTraceHashes } from '@lockstep/test-harness/vitest';
import { beforeAll, describe, expect, it } from 'vitest';
import { copyExample, hashesIn, packed, projectWith, run } from './installed.ts';
import { hasMicromamba, otherNode } from './other-node.ts';

const OTHER_MAJORS = COMPARED_MAJORS.filter((major) => !process.version.startsWith(`v${major}.`));
/** Paxos and Zab share Raft's harness. */
const LABS = (await discoverLabs()).filter(({ id }) => id !== 'paxos' && id !== 'zab');

describe('another version of Node', () => {
  let project = '';
  /** The result of this version. */
  let graded = {};

  beforeAll(async () => {
    project = await projectWith(await packed());
    copyExample('raft/throws-on-start', join(project, 'broken'));
    copyExample('raft/throws-on-start', join(project, 'class/bob'));
    await lockstep(process.execPath, 'test', 'raft', '--impl', 'broken', '--part', 'A', '--seeds', '1');
    graded = await gradedBy(process.execPath);
  });

  function lockstep(node: string, ...args: readonly string[]): ReturnType<typeof run> {
    return run(project, node, ['node_modules/lockstep/tools/cli/bin/lockstep.mjs', ...args]);
  }

  /** Trace hashes of a lab's tests. */
  async function hashesOf(node: string, lab: string, tests: readonly string[]): Promise<object> {
    const json = join(project, 'results.json');
    const { status, output } = await lockstep(
      node,
      'test',
      lab,
      '--test',
      tests.join(),
      '--seeds',
      '1',
      '--json',
      json,
    );
    expect({ status, output }).toMatchObject({ status: 0 });
    return hashesIn(json);
  }

  /** The results of a grading, without the version of Node. */
  async function gradedBy(node: string): Promise<object> {
    const { status, output } = await lockstep(node, 'grade', 'class', '--lab', 'raft', '--seeds', '1');
    expect({ status, output }).toMatchObject({ status: 0 });
    const results = JSON.parse(readFileSync(join(project, '.lockstep/grade/results.json'), 'utf8')) as object;
    rmSync(join(project, '.lockstep/grade'), { recursive: true });
    return { ...results, nodeMajor: 0 };
  }

  it.for(OTHER_MAJORS)('runs, grades and replays the same way: Node %d', async (major, context) => {
    context.skip(!hasMicromamba, 'This needs micromamba');
    const other = await otherNode(major);

    for (const lab of LABS) {
      const pinned = readTraceHashes(lab);
      const tests = inThisTurn(
        lab.parts.flatMap((part) => part.tests),
        major,
      ).map(({ id }) => id);
      const expected = tests.map((id) => [id, [pinned?.get(id)]]);
      expect(await hashesOf(other, lab.id, tests)).toMatchObject(Object.fromEntries(expected));
    }
    expect(await gradedBy(other)).toEqual(graded);
    const replayed = await lockstep(other, 'replay', '.lockstep/failures/raft-A-initial-election-1.json');
    expect(replayed.output).toContain('the same as when it was recorded');
    expect(replayed.output).not.toContain('runs may differ');
  });
});
