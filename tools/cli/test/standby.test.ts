import { referenceCode, runCluster } from '@lockstep/cluster';
import { expect, onTestFinished, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

test('a standby prints the time of its copy when it lags, and when it stops', { tags: 'ci' }, async () => {
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const code = await referenceCode('kv', 'raft');
  const port = await new Promise<number>((listening, reject) => {
    runCluster({
      system: 'kv',
      servers: 1,
      code,
      data: makeFolder(),
      isEmbedded: true,
      listenAt: { host: '127.0.0.1', port: 0 },
      signal: stop.signal,
      events: { listening },
    }).catch(reject);
  });
  let hasWarned = false;
  const { out } = await lockstep(['standby', '--port', String(port), '--data', 'my copy'], {
    cwd: makeFolder(),
    onOutput: (text, interrupt) => {
      if (text.includes('follows')) stop.abort();
      if (hasWarned || !text.includes('may lack')) return;
      hasWarned = true;
      interrupt();
    },
  });
  expect(out).toMatch(/(my copy may lack the writes since \S+Z\n)\1stopped; to take over.* --data 'my copy'/);
});
