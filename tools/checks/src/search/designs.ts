/* All the code that we call correct. */
import { loadImplementation, type ImplementationOptions } from '@lockstep/cli/code/load';
import { readSolution, storedSteps } from '@lockstep/cli/labs/stored';
import { expectedSchema } from '@lockstep/grader';
import { engine, ReferenceCache, type LoadedImplementation } from '@lockstep/runs';
import { workedSteps } from '@lockstep/handouts/worked-solution';
import { parseBug } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { buildPoint, type SweepPoint } from '@lockstep/test-harness/vitest-sweep';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../files.ts';
import { writeSources } from '../solutions/folders.ts';

/** Each kind's share of a search. Students write what the handouts say, so the worked solutions get the most. */
export const SHARES = { worked: 14, example: 2, variant: 1, timing: 1, go: 1, stack: 1, reference: 1 };

/** A correct solution of one lab. */
export interface Design {
  /** Starts with the lab and the kind, as in `raft/example/async-loops`. */
  readonly id: string;
  readonly kind: keyof typeof SHARES;
  readonly load: () => Promise<LoadedImplementation>;
  /** The cost bounds that it's known to miss. */
  readonly breaks?: readonly string[];
  /** Selects the tests that it must pass. Default: all. */
  readonly only?: RegExp | undefined;
}

const EXAMPLES = join(ROOT, 'examples/submissions');
const GO_LABS = ['mapreduce', 'raft', 'kv', 'shardkv'];

/** Lists the correct designs of all labs. Nothing is built until a design is loaded. */
export async function correctDesigns(labs: readonly LabInfo[]): Promise<Design[]> {
  const own = new Map(labs.map((lab) => [lab, designsOf(labs, lab)]));
  const timings = await Promise.all(labs.map((lab) => timingsOf(labs, lab)));
  return [...[...own.values()].flat(), ...timings.flat(), ...labs.flatMap((lab) => stacksOf(own, lab))];
}

function designsOf(labs: readonly LabInfo[], lab: LabInfo): Design[] {
  const design = (kind: Design['kind'], name: string, options: () => ImplementationOptions): Design => ({
    id: [lab.id, kind, name].filter((part) => part !== '').join('/'),
    kind,
    load: once(() => loadImplementation(labs, lab, options())),
  });
  const variants = filesIn(join(lab.folder, 'test/variants')).map((patch) => ({
    ...design('variant', basename(patch, '.json'), () => ({ patch })),
    breaks: parseBug(readFileSync(patch, 'utf8'), patch).breaks,
  }));
  return [
    ...(storedSteps(lab.folder).length > 0 ? [design('worked', '', () => ({ impl: writeWorked(lab) }))] : []),
    ...examplesOf(lab).map((impl) => design('example', basename(impl), () => ({ impl }))),
    ...variants,
    ...(GO_LABS.includes(lab.id) ? [design('go', '', () => ({ impl: join(ROOT, 'tools/go/example') }))] : []),
    design('reference', '', () => ({ reference: true })),
  ];
}

/** Writes the last step's code to a folder, where a report can quote it. */
function writeWorked(lab: LabInfo): string {
  const folder = join(ROOT, 'dist/worked', lab.id);
  writeSources(folder, workedSteps(readSolution(lab.folder)).at(-1)?.after ?? {});
  return folder;
}

function examplesOf(lab: LabInfo): string[] {
  return filesIn(EXAMPLES).flatMap((folder) => {
    const file = join(folder, 'expected.json');
    if (!existsSync(file)) return [];
    const { submissions } = expectedSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
    return Object.entries(submissions).flatMap(([name, expected]) =>
      expected[lab.id]?.points === 'all' ? [join(folder, name)] : [],
    );
  });
}

async function timingsOf(labs: readonly LabInfo[], lab: LabInfo): Promise<Design[]> {
  const file = join(lab.folder, 'test/timings.ts');
  if (!existsSync(file)) return [];
  const { TIMINGS } = (await import(pathToFileURL(file).href)) as { TIMINGS: readonly SweepPoint[] };
  return TIMINGS.map((point) => {
    const name = `${basename(point.impl ?? 'reference')} with ${point.name}`;
    const load = async (): Promise<LoadedImplementation> => {
      const { implementation, layers } = await buildPoint(labs, lab, point);
      let loaded = { ...(await new ReferenceCache(engine, labs).load(lab)), bundle: implementation };
      for (const [id, bundle] of Object.entries(layers)) loaded = withLayer(loaded, id, bundle);
      return loaded;
    };
    const id = `${lab.id}/timing/${name.toLowerCase().replace(/\W+/g, '-')}`;
    return { id, kind: 'timing', only: point.only, load: once(load) };
  });
}

/** Puts each store on each other design that has the contract of its lower layer. */
function stacksOf(designs: ReadonlyMap<LabInfo, readonly Design[]>, lab: LabInfo): Design[] {
  const stores = designs.get(lab)?.filter(({ kind }) => kind !== 'go' && kind !== 'variant') ?? [];
  return lab.layers.flatMap((layer) => {
    const contract = designs.keys().find(({ id }) => id === layer)?.contract;
    const layers = [...designs]
      .flatMap(([other, own]) => (other.contract === contract ? own : []))
      .filter(
        ({ id, kind, breaks = [] }) => kind !== 'go' && breaks.length === 0 && id !== `${layer}/reference`,
      );
    return stores.flatMap((store) =>
      layers.map((below): Design => ({
        id: `${lab.id}/stack/${basename(store.id)}/on/${below.id}`,
        kind: 'stack',
        load: async () => withLayer(await store.load(), layer, (await below.load()).bundle),
      })),
    );
  });
}

function withLayer(
  loaded: LoadedImplementation,
  id: string,
  bundle: LoadedImplementation['bundle'],
): LoadedImplementation {
  const reference = loaded.layers[id]?.bundle ?? bundle;
  return { ...loaded, layers: { ...loaded.layers, [id]: { bundle, reference, path: bundle.name } } };
}

function filesIn(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder).toSorted() : []).map((name) => join(folder, name));
}

function once(load: () => Promise<LoadedImplementation>): () => Promise<LoadedImplementation> {
  let loading: Promise<LoadedImplementation> | undefined;
  return () => (loading ??= load());
}
