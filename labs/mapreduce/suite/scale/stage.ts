import { DEFAULT_WORKER_TIMEOUT_MS } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import { compose } from '@lockstep/test-harness/faults';
import { drawnNetwork } from '@lockstep/test-harness/services';
import { COORDINATOR } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import type { ExpectedResult } from '../../src/job-options.ts';
import { BLOCK_BYTES } from '../../src/file-stores.ts';
import { scaleTimeLimit } from '../../src/numbers.ts';
import { PER_FAILURE_MS, SLACK_MS, SLOW_PIECE_CALLS, SLOW_TASK_CALLS } from '../shared/limits.ts';
import { distances, reliable } from '../shared/networks.ts';
import { slowestCallMs } from './plan.ts';
import type { Step } from './plan.ts';

export const REDUCE_TASKS = 3;

/** Every file has one record with each of these keys. The default partition gives each reduce task one of them. */
export const KEYS = ['a', 'e', 'g'];

/** The record and the key whose calls take long. */
export const LONG_RECORD = '0 a 1';
export const LONG_KEY = 'a';

/**
 * This record's key sorts before the slow key in the same reduce task. The output is therefore half written while the
 * slow call runs.
 */
const WIDE_RECORD = `0 C 0 ${'x'.repeat(BLOCK_BYTES)}\n`;

/** The time of the other map calls. It's long enough for every worker to get a task. */
const RECORD_MS = 40;

/** A step in progress, with its time limits. */
export interface Stage extends Step {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  readonly expected: ExpectedResult;
  /** The total time of the application's calls, and of the calls to slow stores and over slow links. */
  readonly workMs: number;
  /** The time limit for the job without failures, and the extra time for each failure. */
  readonly jobMs: number;
  readonly failureMs: number;
  /** True if a fault never found the call that it was meant to interrupt. */
  hasSkippedFault: boolean;
}

export function start(cluster: Cluster, step: Step): Stage {
  const { kind, conditions, faults, style } = step;
  const { workerTimeoutMs, mapMs, reduceMs } = conditions;
  const { shared, local } = cluster.devices;
  const nodes = cluster.workers.slice(0, step.workers);
  for (const node of [COORDINATOR, ...nodes]) shared.slow(node, conditions.sharedMs);
  local.slow(conditions.diskReadMs, conditions.diskWriteMs);
  local.fail(style.failing, faults.diskErrors);
  useNetwork(cluster, step, kind === 'faults');
  const inputs = Array.from({ length: nodes.length + 1 }, (_, file) => ({
    path: `in/${file}`,
    text: KEYS.map((key) => `${file} ${key} ${file + 1}\n`).join('') + (file === 1 ? WIDE_RECORD : ''),
  }));
  const expected = cluster.launch(
    {
      app: 'scaled',
      inputs,
      recordMs: RECORD_MS,
      longCalls: [
        [LONG_RECORD, mapMs],
        [LONG_KEY, reduceMs],
      ],
      blockBytes: { shared: BLOCK_BYTES, local: 4 * BLOCK_BYTES },
      job: {
        reduceTasks: REDUCE_TASKS,
        backupTasks: kind === 'faults' && style.backupTasks,
        ...(workerTimeoutMs === DEFAULT_WORKER_TIMEOUT_MS ? {} : { workerTimeoutMs }),
      },
    },
    nodes,
    { ...conditions, ...faults },
  );
  const calls =
    SLOW_TASK_CALLS * (inputs.length + REDUCE_TASKS) + SLOW_PIECE_CALLS * inputs.length * REDUCE_TASKS;
  const workMs = expected.mapMs + mapMs + reduceMs + calls * slowestCallMs(conditions);
  const jobMs = workMs + scaleTimeLimit(SLACK_MS, workerTimeoutMs);
  return {
    ...step,
    cluster,
    nodes,
    expected,
    workMs,
    jobMs,
    failureMs: scaleTimeLimit(PER_FAILURE_MS, workerTimeoutMs),
    hasSkippedFault: false,
  };
}

export function useNetwork({ network }: Cluster, { conditions, style }: Step, isFaulty: boolean): void {
  const { loses, againMs } = style;
  const base = isFaulty
    ? drawnNetwork({ loses, againMs, reorders: false, strays: 0, bytesPerMs: 0 })
    : reliable();
  network.use(compose(base, distances(conditions.coordinatorLinkMs, conditions.workerLinkMs)));
}
