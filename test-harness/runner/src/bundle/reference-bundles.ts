import { MessageError } from '@lockstep/sentences';
import { buildReference } from './build.ts';
import type { BuildOutcome, Bundle } from './build-request.ts';
import type { LabInfo } from '../lab-info.ts';

/** Finds a lab by its id, and throws if there is none. */
export function labById(labs: readonly LabInfo[], id: string): LabInfo {
  const lab = labs.find((candidate) => candidate.id === id);
  if (lab === undefined) throw new Error(`there is no lab "${id}"`);
  return lab;
}

/** Builds the references of a lab's lower layers, keyed by lab id. */
export async function layerBundles(labs: readonly LabInfo[], lab: LabInfo): Promise<Record<string, Bundle>> {
  const layers: Record<string, Bundle> = {};
  for (const id of lab.layers) layers[id] = builtOrThrow(await buildReference(labById(labs, id)));
  return layers;
}

/** Returns the bundle, or throws the build's error message. */
export function builtOrThrow(outcome: BuildOutcome): Bundle {
  if (outcome.ok) return outcome.bundle;
  throw new MessageError(outcome.message);
}
