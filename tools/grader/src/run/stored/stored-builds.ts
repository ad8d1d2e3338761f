import type { Engine } from '@lockstep/runs';
import { join } from 'node:path';
import { digestSources, type Sources } from '@lockstep/test-harness/load';
import type { BuildOutcome, Bundle, Job, LabInfo } from '@lockstep/test-harness/runner';
import * as z from 'zod';
import { digest } from '../../formats/digest.ts';
import { appendLine, readLines } from './lines.ts';

const lineSchema = z.strictObject({ key: z.string(), hash: z.string() });

/**
 * Caches the hash of each submission's bundle. A regrade finds stored runs by that hash, so it bundles the code only
 * if a run is missing.
 */
export class StoredBuilds {
  readonly #engine: Engine;
  readonly #folder: string;
  readonly #isReadOnly: boolean;
  #hashes: Map<string, string> | undefined;
  /** For each bundle that has no code yet, a function that builds it. */
  readonly #pending = new WeakMap<Bundle, () => Promise<BuildOutcome>>();

  constructor(engine: Engine, folder: string, isReadOnly: boolean) {
    this.#engine = engine;
    this.#folder = folder;
    this.#isReadOnly = isReadOnly;
  }

  /** Bundles sources. If the hash is cached, returns a bundle without code, which {@link whole} fills in. */
  async build(sources: Sources, lab: LabInfo): Promise<BuildOutcome> {
    const key = await this.#keyOf(sources, lab);
    this.#hashes ??= new Map(readLines(this.#file, lineSchema).map(({ key: one, hash }) => [one, hash]));
    const hash = this.#hashes.get(key);
    if (hash === undefined) {
      const built = await this.#engine.buildSources(sources, lab);
      if (built.ok) this.#put(key, built.bundle.hash);
      return built;
    }
    const bundle: Bundle = { name: sources.name, hash, js: '', map: '' };
    let building: Promise<BuildOutcome> | undefined;
    this.#pending.set(bundle, () => (building ??= this.#engine.buildSources(sources, lab)));
    return { ok: true, bundle };
  }

  /** Returns the job with the code of all its bundles. */
  async whole(job: Job): Promise<Job> {
    const { implementation, layers, references } = job;
    return {
      ...job,
      implementation: await this.#wholeBundle(implementation),
      layers: await this.#wholeBundles(layers),
      ...(references === undefined ? {} : { references: await this.#wholeBundles(references) }),
    };
  }

  async #wholeBundles(bundles: Readonly<Record<string, Bundle>>): Promise<Record<string, Bundle>> {
    const whole: Record<string, Bundle> = {};
    for (const [id, bundle] of Object.entries(bundles)) whole[id] = await this.#wholeBundle(bundle);
    return whole;
  }

  async #wholeBundle(bundle: Bundle): Promise<Bundle> {
    const built = await this.#pending.get(bundle)?.();
    if (built === undefined) return bundle;
    if (!built.ok)
      throw new Error(`${bundle.name} built earlier, but fails to build now: ${String(built.message)}`);
    return built.bundle;
  }

  get #file(): string {
    return join(this.#folder, 'builds.ndjson');
  }

  #put(key: string, hash: string): void {
    this.#hashes?.set(key, hash);
    if (this.#isReadOnly) return;
    appendLine(this.#file, { key, hash });
  }

  /** Hashes the bundler and all of its input. */
  async #keyOf({ name, files, unread }: Sources, lab: LabInfo): Promise<string> {
    const identity = await this.#engine.runIdentity(lab, []);
    const parts = [identity, name, lab.entry, digestSources(files), digestSources(unread)];
    return digest(...parts).slice(0, 32);
  }
}
