import { referenceCode, runCluster } from '@lockstep/cluster';
import { expect, onTestFinished, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { lockstep, makeFolder } from './run-cli.ts';

test(
  'a standby prints the time of its copy when it lags, and a command that takes over',
  { tags: 'ci' },
  async () => {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    const code = await referenceCode('shardkv', 'raft');
    const port = await new Promise<number>((listening, reject) => {
      runCluster({
        system: 'shardkv',
        groups: 3,
        servers: 1,
        code,
        data: makeFolder(),
        isEmbedded: true,
        listenAt: { host: '127.0.0.1', port: 0 },
        signal: stop.signal,
        events: { listening },
      }).catch(reject);
    });
    const cwd = makeFolder();
    let hasWarned = false;
    const { out } = await lockstep(['standby', '--port', String(port), '--data', 'my copy'], {
      cwd,
      onOutput: (text, interrupt) => {
        if (text.includes('follows')) stop.abort();
        if (hasWarned || !text.includes('may lack')) return;
        hasWarned = true;
        interrupt();
      },
    });
    expect(out).toMatch(
      /(my copy may lack the writes since \S+Z\n)\1stopped; to take over.* --data 'my copy'/,
    );
    const words = /run shardkv.* --data/.exec(out)?.[0].split(' ') ?? [];
    const [at] = await findFreeAddresses(1);
    const door = ['--host', `${at?.host}`, '--port', `${at?.port}`];
    const taken = await lockstep([...words, 'my copy', ...door, '--embedded'], {
      cwd,
      onOutput: (text, interrupt) => void (text.endsWith('Ctrl-C stops\n') && interrupt()),
    });
    expect(taken).toMatchObject({ status: 0, err: '' });
  },
);
