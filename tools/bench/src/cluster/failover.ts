/**
 * `nx run bench:failover OTHER [KILLS [LOG...]]` compares how long it takes to replace a killed leader, here and in
 * another checkout, such as a release. Both clusters run at once and lose their leaders at the same moment, so the
 * machine's load affects them alike.
 */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { median, print } from '../measure.ts';
import { startLockstep, type ClusterModule, type RunningLockstep } from './lockstep.ts';

/** After a killed server is up again, this is time enough for it to hear from the leader. */
const SETTLE_MS = 700;

const [other, kills = '20', ...asked] = process.argv.slice(2);
if (other === undefined) throw new Error('Name another checkout, with its dependencies installed.');
const roots = [resolve(other), REPO_ROOT];

async function start(root: string, log: string, data: string): Promise<RunningLockstep> {
  const index = pathToFileURL(join(root, 'tools/cluster/src/index.ts'));
  const cluster = (await import(index.href)) as ClusterModule;
  return startLockstep(data, { system: 'kv', servers: 3 }, { cluster, log });
}

/** Returns the ms from the kill until another leader has been elected. */
async function replaceLeader(running: RunningLockstep): Promise<number> {
  const killedAt = performance.now();
  const failover = running.killLeader();
  await failover.replaced();
  const tookMs = performance.now() - killedAt;
  await failover.restarted();
  return tookMs;
}

function describe(name: string, [theirs = NaN, ours = NaN]: readonly number[]): string {
  return `${name} ${theirs.toFixed(0)} → ${ours.toFixed(0)} ms (${(ours / theirs).toFixed(2)})`;
}

async function compare(log: string, folder: string): Promise<void> {
  await using running = new AsyncDisposableStack();
  const clusters: RunningLockstep[] = [];
  for (const [i, root] of roots.entries())
    clusters.push(running.use(await start(root, log, join(folder, `${log}-${i}`))));
  const rounds: number[][] = [];
  for (let round = 0; round < Number(kills); round++) {
    await sleep(SETTLE_MS);
    rounds.push(await Promise.all(clusters.map(replaceLeader)));
  }
  const times = roots.map((_, i) => rounds.map((round) => round[i] ?? NaN));
  const slowest = times.map((all) => Math.max(...all));
  print(`${log}, ${kills} kills: ${describe('median', times.map(median))}, ${describe('slowest', slowest)}`);
}

using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
for (const log of asked.length > 0 ? asked : ['raft', 'paxos', 'zab']) await compare(log, folder.path);
