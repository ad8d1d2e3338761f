import type { BuildOutcome, Bundle, Job, LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure, FailureContext } from '@lockstep/test-harness/trace';
import type { Engine } from './engine.ts';
import type { RunsOutcome } from './run-many.ts';
import { findLayer } from './stand-ins.ts';
import { lockstepVersion } from './version.ts';

/** Where an implementation's code comes from: a folder, or the lab's reference with an optional bug. */
export type Source = Failure['source'];

/** An implementation that is ready to run, with the layers it builds on. */
export interface LoadedImplementation {
  readonly lab: LabInfo;
  readonly source: Source;
  readonly bundle: Bundle;
  readonly layers: Readonly<Record<string, LoadedLayer>>;
  /** Absolute paths of additional suite files. */
  readonly suites: readonly string[];
}

/** A lower layer. If it has no path, it's a reference implementation. */
export interface LoadedLayer {
  readonly bundle: Bundle;
  readonly path?: string;
  /** Set if the layer is another lab's reference, such as Paxos in place of Raft. */
  readonly lab?: string;
  /** The layer's reference, as a fallback if `bundle` is a different implementation. */
  readonly reference?: Bundle;
}

/** All tests of a lab, in order. */
export function testsOf(lab: LabInfo): TestInfo[] {
  return lab.parts.flatMap(({ tests }) => tests);
}

/** The job fields that all runs of an implementation share. */
export function jobBase({ lab, bundle, layers, suites }: LoadedImplementation): Omit<Job, 'runs'> {
  const below = Object.entries(layers);
  const references = below.flatMap(([id, { reference }]) =>
    reference === undefined ? [] : [[id, reference]],
  );
  return {
    lab,
    implementation: bundle,
    layers: Object.fromEntries(below.map(([id, layer]) => [id, layer.bundle])),
    ...(references.length === 0 ? {} : { references: Object.fromEntries(references) as Job['layers'] }),
    ...(suites.length === 0 ? {} : { suites }),
  };
}

/** Describes an implementation for failure files. */
export async function failureContext(
  engine: Pick<Engine, 'runIdentity'>,
  loaded: LoadedImplementation,
): Promise<Omit<FailureContext, 'test'>> {
  const layers = Object.entries(loaded.layers).map(([id, { bundle, path, lab }]) => [
    id,
    {
      name: bundle.name,
      hash: bundle.hash,
      ...(path === undefined ? {} : { path }),
      ...(lab === undefined ? {} : { lab }),
    },
  ]);
  return {
    lockstepVersion: lockstepVersion(),
    lab: loaded.lab.id,
    contract: loaded.lab.contract,
    nodeMajor: nodeMajor(),
    runIdentity: await engine.runIdentity(loaded.lab, loaded.suites),
    implementation: { name: loaded.bundle.name, hash: loaded.bundle.hash },
    ...(loaded.lab.dialect === undefined ? {} : { dialect: loaded.lab.dialect }),
    source: loaded.source,
    layers: Object.fromEntries(layers),
    suites: [...loaded.suites],
    overrides: {},
  };
}

/** The major version of the running Node. */
export function nodeMajor(): number {
  return Number(process.versions.node.split('.')[0]);
}

/** Builds each lab's reference once and caches it. */
export class ReferenceCache {
  readonly #engine: Engine;
  readonly #labs: readonly LabInfo[];
  readonly #built = new Map<string, Promise<BuildOutcome>>();
  readonly #outcomes = new Map<string, Promise<RunsOutcome>>();

  constructor(engine: Engine, labs: readonly LabInfo[]) {
    this.#engine = engine;
    this.#labs = labs;
  }

  /** The lab's bundled reference. Throws if it doesn't build, which is a bug in Lockstep. */
  async bundle(labId: string): Promise<Bundle> {
    const outcome = await this.#build(labId);
    if (!outcome.ok) throw new Error(`the reference of ${labId} cannot be built: ${String(outcome.message)}`);
    return outcome.bundle;
  }

  /** Like {@link bundle}, but returns `undefined` in a students' edition, which lacks the reference. */
  async bundleIfThere(labId: string): Promise<Bundle | undefined> {
    const outcome = await this.#build(labId);
    return !outcome.ok && outcome.code === 'no-folder' ? undefined : this.bundle(labId);
  }

  #build(labId: string): Promise<BuildOutcome> {
    return this.#built.getOrInsertComputed(labId, () => this.#engine.buildReference(this.lab(labId)));
  }

  /** Runs the reference once per key, so that the whole class shares the outcome. */
  once(key: string, run: () => Promise<RunsOutcome>): Promise<RunsOutcome> {
    return this.#outcomes.getOrInsertComputed(key, run);
  }

  lab(id: string): LabInfo {
    return findLayer(this.#labs, id);
  }

  /** The references of all layers that a lab builds on. */
  async layersOf(lab: LabInfo): Promise<Record<string, LoadedLayer>> {
    const layers: Record<string, LoadedLayer> = {};
    for (const id of lab.layers) layers[id] = { bundle: await this.bundle(id) };
    return layers;
  }

  /** Loads the lab's reference on top of reference layers. It's in TypeScript, whatever the submission's language. */
  async load(adapted: LabInfo): Promise<LoadedImplementation> {
    const { dialect: _, ...lab } = adapted;
    const [bundle, layers] = [await this.bundle(lab.id), await this.layersOf(lab)];
    return { lab, source: { kind: 'reference' }, bundle, layers, suites: [] };
  }
}
