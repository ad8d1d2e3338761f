import type { LabInfo } from '@lockstep/test-harness/runner';

/** Lists the labs that students write as a lab's lower layers. */
export function ownLayersOf(lab: LabInfo, standIns = lab.standIns): string[] {
  return lab.layers.map((id) => standIns?.[id] ?? id);
}

/** Finds the lab with a layer's reference. A students' edition may have only the lab that stands in for it. */
export function findLayer(labs: readonly LabInfo[], id: string): LabInfo {
  const lab =
    labs.find((one) => one.id === id) ??
    labs.find((one) => labs.some(({ standIns }) => standIns?.[id] === one.id));
  if (lab === undefined) throw new Error(`another lab builds on the lab ${id}, which does not exist`);
  return lab;
}
