/** The number of events in a run of each test, where known. */
export type Costs = ReadonlyMap<string, number>;

/** Splits the runs among child processes so that all finish at about the same time. Keeps the runs in order. */
export function partitionRuns<Run extends { readonly test: string }>(
  runs: readonly Run[],
  children: number,
  costs: Costs = new Map(),
): Run[][] {
  const known = [...costs.values()];
  const usual = known.length === 0 ? 1 : known.reduce((sum, cost) => sum + cost, 0) / known.length;
  const costOf = ({ test }: Run): number => costs.get(test) ?? usual;
  const loads = Array.from({ length: children }, () => 0);
  const owners = new Map<Run, number>();
  // Assign expensive runs first, so that the cheap ones can even out the load.
  for (const run of [...runs].sort((a, b) => costOf(b) - costOf(a))) {
    const least = loads.indexOf(Math.min(...loads));
    owners.set(run, least);
    loads[least] = (loads[least] ?? 0) + costOf(run);
  }
  return loads.map((_, child) => runs.filter((run) => owners.get(run) === child));
}
