import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

const FIXTURES = join(import.meta.dirname, 'fixtures/natural-failures');

test("replies that are still in flight on a slow link don't count as idle traffic", async () => {
  const impl = join(FIXTURES, 'late-replies.tgz');
  const args = ['test', 'primary-backup', '--impl', impl, '--test', 'D/scale-worlds', '--seed', '3'];
  expect(await lockstep(args, { cwd: makeFolder() })).toMatchObject({ status: 0 });
});

test.each<[name: string, clue: RegExp, marked: number[]]>([
  ['dynamo-1', /n2 dropped v7 from its disk by overwriting "k0"/, []],
  ['mapreduce-1', /"records" is 0.*records went from 6 to 0.*map.done went from \d to 0/, []],
  ['mapreduce-3', /sent the coordinator nothing for a worker timeout \(100.0 ms\)/, []],
  ['paxos-1', /n1 sent it nothing else in that time/, []],
  ['paxos-5', /100 raft.accept calls.*acceptedUpTo: 0.*last request was {ballot: 6, first: 28/, []],
  ['paxos-7', /went to a timer on n2 \(paxos.ts:209\)/, []],
  ['primary-backup-1', /took 147 packets .* maxWaitingPackets is 64/, []],
  ['primary-backup-3', /not a backup.*called from impl\/channel.ts:37/, [41]],
  ['primary-backup-5', /again, although it had gone out \d+ ms before.*still in doubt/, []],
  ['shardkv-1', /moves 8 shards, although 4 would be enough/, []],
  ['zab-3', /applies "30" at index 2, but only n2, n3/, []],
  ['zab-9', /raft.newLeader {epoch: 7, after: 0, transactions: \[2612 items/, []],
])(
  'the report on %s has its clue, and marks no innocent line',
  { tags: 'full' },
  async (name, clue, marked) => {
    const cwd = makeFolder();
    execFileSync('tar', ['-xzf', join(FIXTURES, 'sealed.tgz'), '--strip-components=2', `sealed/${name}`], {
      cwd,
    });
    const run = JSON.parse(readFileSync(join(cwd, 'run.json'), 'utf8'));
    // The sample names a test that is now in part D.
    const id = run.test.replace('paxos/C/lost-writes', 'paxos/D/lost-writes');
    const args = ['test', run.lab, '--impl', 'impl', '--test', id, '--seed', String(run.seed)];
    const { out } = await lockstep(args, { cwd });
    expect(out.replace(/\s+/g, ' ')).toMatch(clue);
    expect([...out.matchAll(/^ +> +(\d+) /gm)].map(([, line]) => Number(line))).toEqual(marked);
  },
);
