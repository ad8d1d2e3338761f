import type { NodeId } from '@lockstep/api';
import { boot } from '@lockstep/lab-raft/boot';
import { Cluster } from '@lockstep/lab-raft/cluster';
import type { Driver } from '@lockstep/lab-raft/driver';
import type { RaftSeen } from '@lockstep/lab-raft/seen';
import type { Implementation, Judge, Lab, RunOptions, RunResult } from '@lockstep/simulator/suite';
import type { Code } from '../formats.ts';

/* The exports of the first playground, which moved in whole steps. They stay for code that imports them. */

/** The methods of that playground's worker. */
export interface PlaygroundWorker {
  play(raft: Code, steps: readonly Step[]): readonly Scene[];
}

/** One click in the playground. */
export type Step =
  | { readonly kind: 'wait' }
  | { readonly kind: 'crash' | 'restart'; readonly node: NodeId }
  | { readonly kind: 'cut' | 'mend'; readonly link: readonly [NodeId, NodeId] }
  | { readonly kind: 'write'; readonly node: NodeId; readonly value: string };

/** A server's state after a step. A server that is down keeps its last state. */
export interface Server {
  readonly id: NodeId;
  readonly role: 'follower' | 'candidate' | 'leader' | 'down';
  readonly term: number;
  readonly commitIndex: number;
  readonly log: readonly (readonly [term: number, value: string])[];
}

/** The cluster after a step. */
export interface Scene {
  readonly servers: readonly Server[];
}

/** A script, with the cluster's state at the start and after each step. */
export interface Tour {
  readonly steps: readonly Step[];
  readonly scenes: readonly Scene[];
}

/**
 * How much virtual time passes in a step. A `wait` step is long enough for an election. Other steps allow for a round
 * trip and a heartbeat.
 */
const STEP_MS = { wait: 1_000, other: 150 };

/**
 * Returns the options for running these steps. The run appends the cluster's state to `scenes` at the start and after
 * each step.
 */
export function playgroundRun(raft: Implementation, steps: readonly Step[], scenes: Scene[]): RunOptions {
  const servers = new Map<NodeId, Server>();
  const run = async (cluster: Cluster): Promise<void> => {
    const look = (): void => {
      const shown = cluster.servers.flatMap((id): Server[] => {
        const server = servers.get(id);
        return server === undefined ? [] : [cluster.world.isUp(id) ? server : { ...server, role: 'down' }];
      });
      scenes.push({ servers: shown });
    };
    await cluster.sleep(STEP_MS.other);
    look();
    for (const step of steps) {
      await take(cluster, step);
      await cluster.sleep(step.kind === 'wait' ? STEP_MS.wait : STEP_MS.other);
      look();
    }
  };
  const timeLimitMs = (steps.length + 1) * (STEP_MS.wait + STEP_MS.other);
  const test = { id: 'raft/P/playground', title: '', about: '', points: 0, servers: 3, timeLimitMs, run };
  const lab: Lab<Driver, Cluster, RaftSeen> = {
    id: 'raft',
    title: '',
    entry: '',
    contract: '',
    reference: '',
    layers: [],
    parts: [{ id: 'P', title: '', tests: [test] }],
    boot: (context) => boot(context),
    sample: (driver) => driver.sample(),
    judges: () => [watcher(servers)],
    script: (world) => new Cluster(world),
  };
  return { lab, test: test.id, seed: '1', implementation: raft, inspect: true };
}

/** Throws if the playground's run failed, which would be a bug in Lockstep. */
export function checkPassed({ verdict }: RunResult): void {
  if (verdict.status === 'fail') throw new Error(verdict.message);
}

async function take(cluster: Cluster, step: Step): Promise<void> {
  if (step.kind === 'write') await cluster.start(step.node, step.value);
  else if ('node' in step) cluster[step.kind](step.node);
  else if ('link' in step) {
    const [a, b] = step.link;
    const change = step.kind === 'cut' ? 'block' : 'unblock';
    cluster.network[change](a, b);
    cluster.network[change](b, a);
  }
}

/**
 * Keeps `servers` up to date. We implement this as an advisory judge, because only advisory judges can see what
 * `inspect()` returns.
 */
function watcher(servers: Map<NodeId, Server>): Judge<RaftSeen> {
  return {
    property: 'playground',
    advisory: true,
    observe: (seen, { node: id }) => {
      if (seen.kind !== 'inspected' || id === undefined) return undefined;
      const log = (servers.get(id)?.log ?? []).slice(0, seen.lastIndex);
      for (const { index, term, command } of seen.entries)
        log[index - 1] = [term, command.slice(0, command.lastIndexOf('#'))];
      servers.set(id, { id, role: seen.role, term: seen.currentTerm, commitIndex: seen.commitIndex, log });
      return undefined;
    },
  };
}
