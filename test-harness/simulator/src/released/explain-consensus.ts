/**
 * Keeps the import path `@lockstep/simulator/evidence/consensus`. The function took the simulator's private records,
 * which a suite could never get. It always reports "no finding"; use `logExplainers` of the Raft lab instead.
 */
export function explainConsensus(..._inputs: readonly unknown[]): undefined {
  return undefined;
}
