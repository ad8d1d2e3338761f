import type { LabInfo } from '@lockstep/test-harness/runner';

/** Bounds that were among a lab's `costs` up to some release. A general test that exceeded them kept points. */
const FORMER_COSTS = [
  {
    lab: 'kv',
    until: 6,
    costs: [
      ['Raft’s calls for a read, one at a time', 'Raft’s calls for a read', 'Raft’s calls for a get'],
      ['writes to disks for a read', 'writes to disks for a get'],
    ],
  },
];

/** Returns a lab's `costs` as they were in a release, if they have changed since. */
export function costsAsReleased({ id, costs = [] }: LabInfo, release: number): Pick<LabInfo, 'costs'> {
  const former = FORMER_COSTS.filter(({ lab, until }) => lab === id && release <= until);
  return former.length === 0 ? {} : { costs: [...costs, ...former.flatMap((one) => one.costs)] };
}
