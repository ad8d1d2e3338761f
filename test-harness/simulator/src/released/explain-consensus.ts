/**
 * Keeps the import path `@lockstep/simulator/evidence/consensus`. The function took the simulator's private records,
 * which a suite could never get. It always reports "no finding".
 *
 * @deprecated List `logExplainers` of `@lockstep/lab-raft/explain` in the lab's `explainers`.
 */
export function explainConsensus(..._inputs: readonly unknown[]): undefined {
  return undefined;
}
