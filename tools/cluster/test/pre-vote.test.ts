import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { referenceCode, type Code } from '../src/index.ts';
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
