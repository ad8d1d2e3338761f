import type { Host, NodeId } from '@lockstep/api';

/**
 * The actions that a check can ask a node to run, by name. Each takes and returns plain data, and may be
 * asynchronous. An action that throws fails the check.
 */
export type Actions = Readonly<Record<string, (argument: never) => unknown>>;

/** The program of a node in a check. It is called once per boot, and keeps its state in closures. */
export type ConformanceService = (host: Host) => Actions;

/**
 * The world that checks run in. Its network loses nothing, and each node has a disk that survives crashes. Time may
 * be real or simulated, so checks wait for things to happen and never measure how long they took.
 */
export interface ConformanceWorld {
  /**
   * Runs an action on a node and resolves with a copy of the result. Rejects if the action throws, or if the node is
   * down or crashes first.
   */
  run<T = unknown>(node: NodeId, action: string, argument?: unknown): Promise<T>;
  /** Cuts a node's power. Once this resolves, that boot has no further effects. */
  crash(node: NodeId): Promise<void>;
  /** Restarts a crashed node with the same service and whatever is left on its disk. */
  restart(node: NodeId): Promise<void>;
  /** Lets `ms` milliseconds pass. */
  sleep(ms: number): Promise<void>;
}

/**
 * A check of one guarantee of the node API. Its nodes are booted before it runs, and know each other as peers. A
 * world must also fail the check if a node crashes by itself during the check or soon after, for example on an
 * unhandled rejection.
 */
export interface ConformanceCheck {
  /** The guarantee, as a sentence. */
  readonly name: string;
  /**
   * True if nodes crash in the check, or would if the guarantee were broken. Each node should then get its own
   * process.
   */
  readonly isAboutCrashes: boolean;
  readonly nodes: Readonly<Record<NodeId, ConformanceService>>;
  run(world: ConformanceWorld): Promise<void>;
}

/** Thrown when a Host breaks a guarantee of the node API. */
export class ConformanceFailure extends Error {
  override readonly name = 'ConformanceFailure';
}
