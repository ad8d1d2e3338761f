import { readFileSync, renameSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { referenceCode, type Code, type Machines } from '../src/index.ts';
import { Clusters } from './support/clusters.ts';
import { RunningCluster } from './support/running-cluster.ts';

const clusters = new Clusters();

/** Makes our Raft write its option `preVote` to the server's log, and gives it another source. */
function watched({ bundle }: Code, source: string): Code {
  const js = bundle.js.replace('server.boot();', '$& host.log.warn("preVote is " + options.preVote);');
  return { bundle: { ...bundle, js }, source };
}

test.each([
  { source: 'reference', preVote: true },
  { source: 'reference of zab', preVote: true },
  { source: 'reference-copy/raft', preVote: undefined },
])('a log from $source gets $preVote as its option preVote', async ({ source, preVote }) => {
  const code = await referenceCode('kv', 'raft');
  code['raft'] = watched(code['raft'] as Code, source);
  const data = clusters.in(source.replaceAll(/\W/g, '-'));
  const cluster = new RunningCluster(data, code, 0, { system: 'kv', servers: 1, isEmbedded: true });
  clusters.opened(() => cluster.stop());
  await cluster.ready();
  await cluster.stop();
  expect(readFileSync(`${data}/n1/log.jsonl`, 'utf8')).toContain(`preVote is ${preVote}`);
});

test(
  'a node exits if most servers lack the poll, and only names a minority that does',
  { tags: 'ci' },
  async () => {
    const code = await referenceCode('kv', 'raft');
    const { bundle, source } = code['raft'] as Code;
    const withoutPoll = {
      ...code,
      raft: { source, bundle: { ...bundle, js: bundle.js.replace('preVote: (args)', 'other: (args)') } },
    };
    const [m1, m2, m3] = await findFreeAddresses(3);
    const peers = { m1, m2, m3 } as Machines['peers'];
    const start = (node: string, its: typeof code, folder = node): RunningCluster => {
      const size = { system: 'kv', servers: 3, isEmbedded: true, machines: { node, peers } } as const;
      const cluster = new RunningCluster(clusters.in(folder), its, 0, size);
      clusters.opened(() => cluster.stop());
      return cluster;
    };
    const [first, second] = [start('m1', code), start('m2', withoutPoll), start('m3', withoutPoll)];
    await expect(first.outcome).rejects.toThrow("m1 can't join m2, m3, whose Lockstep is older");
    await second.stop();
    // This process has cached the module in m2's folder.
    renameSync(clusters.in('m2'), clusters.in('m2-upgraded'));
    const upgraded = [start('m1', code), start('m2', code, 'm2-upgraded')];
    for (const [n, node] of upgraded.entries()) {
      await node.reaches(`m${n + 1} upgrade`);
      expect(await clusters.connect((await node.ready()).port).incr('writes')).toBe(n + 1);
    }
  },
);
