import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { referenceCode } from '@lockstep/cluster';
import { DEFAULT_FAULTS, runChaos } from '../src/index.ts';
import { judge } from './judge.ts';

type Chaos = Parameters<typeof runChaos>[0];

interface Disturbance
  extends Pick<Chaos, 'seed' | 'seconds'>, Partial<Pick<Chaos, 'faults' | 'signal' | 'events'>> {
  readonly groups?: number;
  readonly target?: object;
}

/** Injects faults into a three-server store (the reference by default), and checks the history. */
export async function disturb(
  system: 'kv' | 'shardkv',
  { groups = 1, target, ...options }: Disturbance,
): Promise<{ stuck: string | undefined; unused: readonly string[] | undefined; verdict: string }> {
  const code = await referenceCode(system, 'raft');
  const { stuck, unused, history } = await runChaos({
    target: { system, servers: 3, code, ...(system === 'kv' ? {} : { groups }), ...target },
    faults: DEFAULT_FAULTS,
    folder: mkdtempSync(join(tmpdir(), `lockstep-chaos-${system}-`)),
    signal: new AbortController().signal,
    ...options,
  });
  return { stuck, unused, verdict: judge(history) };
}
