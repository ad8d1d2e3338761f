import { avoidableSituations, type Lab, type Part, type Test } from '@lockstep/simulator/suite';
import type { LabDescription, PartInfo, TestInfo } from '../lab-info.ts';

/** Extracts the data from a lab's definition. */
export function describeLab(lab: Lab): LabDescription {
  return {
    id: lab.id,
    title: lab.title,
    entry: lab.entry,
    contract: lab.contract,
    reference: lab.reference,
    libraries: lab.libraries ?? {},
    layers: lab.layers,
    parts: lab.parts.map(describePart),
    ...(lab.place === undefined ? {} : { place: lab.place }),
    ...(lab.reveals === undefined ? {} : { reveals: lab.reveals }),
    ...(lab.firstSteps === undefined ? {} : { firstSteps: describePart(lab.firstSteps) }),
    ...(lab.costs === undefined ? {} : { costs: lab.costs }),
    scenarios: (lab.scenarios ?? []).map(describeTest),
    ...(lab.searched === undefined ? {} : { searched: lab.searched.map(describeTest) }),
    ...(lab.neededParts === undefined ? {} : { neededParts: lab.neededParts }),
  };
}

function describePart({ id, title, tests }: Part<unknown>): PartInfo {
  return { id, title, tests: tests.map(describeTest) };
}

function describeTest(test: Test<unknown>): TestInfo {
  return {
    id: test.id,
    title: test.title,
    about: test.about,
    points: test.points,
    servers: test.servers,
    ...(test.general === true ? { general: true as const } : {}),
    ...(test.safety === true ? { safety: true as const } : {}),
    course: test.course ?? [],
    situations: test.situations ?? {},
    ...(test.avoidable === undefined ? {} : { avoidable: avoidableSituations(test) }),
  };
}
