import { labOfReference, type Code, type RunClusterOptions } from '@lockstep/cluster';
import type { LoadedImplementation } from '@lockstep/runs';
import { msg } from '@lockstep/sentences';
import { visibleText } from '@lockstep/test-harness/text';
import { localize, type Io } from '../terminal/io.ts';

/** The system for each lab. All replicated logs run as `raft`. */
export const SYSTEMS: Readonly<Record<string, RunClusterOptions['system']>> = {
  kv: 'kv',
  shardkv: 'shardkv',
  dynamo: 'dynamo',
  raft: 'raft',
  paxos: 'raft',
  zab: 'raft',
};

/** Says whose code runs in each layer, because the default is ours even inside a solution's folder. */
export function describeCode(io: Io, code: Readonly<Record<string, Code>>): string {
  const layers = Object.entries(code).map(
    ([id, { bundle, source }]) =>
      `${id} = ${visibleText(labOfReference(source) === undefined ? bundle.name : source)}`,
  );
  return localize(io, msg`code: ${layers.join(', ')}`);
}

/** Converts an implementation and its lower layers to the format that `runCluster` expects. */
export function codeOf(id: string, { bundle, source, layers }: LoadedImplementation): Record<string, Code> {
  const own = source.kind === 'folder' ? source.path : undefined;
  // Any replicated log can serve as the `raft` layer, including Paxos and Zab.
  const code: Record<string, Code> =
    SYSTEMS[id] === 'raft'
      ? { raft: { bundle, source: own ?? referenceFor('raft', id) } }
      : { [id]: { bundle, source: own ?? 'reference' } };
  for (const [name, layer] of Object.entries(layers))
    code[name] = { bundle: layer.bundle, source: layer.path ?? referenceFor(name, layer.lab) };
  return code;
}

function referenceFor(layer: string, lab = layer): string {
  return lab === layer ? 'reference' : `reference of ${lab}`;
}
