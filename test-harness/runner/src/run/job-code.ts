import type { Bundle } from '../bundle/build-request.ts';
import type { Job } from '../protocol/job.ts';
import type { CodeRequest, RunRequest } from '../protocol/wire.ts';

/** The code for a child to load. */
export type JobCode = Pick<RunRequest, 'implementation' | 'layers' | 'references'>;

/**
 * Prepares the job's code for its child, and decides which parts all boots may share. Sharing is faster, because V8
 * then sees the same classes in every boot. Only references are shared. The parser is loaded only if it's needed.
 *
 * @param isCounted makes the code count its steps. A reference below it isn't counted.
 */
export async function codeOf(job: Job, isCounted: boolean): Promise<JobCode> {
  const { implementation, layers, references = {} } = job;
  const all = [implementation, ...Object.values(layers), ...Object.values(references)];
  const isTrusted = all.every(({ isReference }) => isReference === true);
  const counted = async (code: CodeRequest): Promise<CodeRequest> =>
    isCounted ? { ...code, ...(await import('../bundle/inserted-calls.ts')).instrumentSteps(code.js) } : code;
  const prepareAll = async (bundles: Job['layers']): Promise<JobCode['layers']> => {
    const prepared = Object.entries(bundles).map(async ([id, one]) => {
      const code = await layerCode(job, one, isTrusted);
      return [id, one.isReference === true ? code : await counted(code)] as const;
    });
    return Object.fromEntries(await Promise.all(prepared));
  };
  return {
    implementation: await counted(await implementationCode(job, isTrusted)),
    layers: await prepareAll(layers),
    references: await prepareAll(references),
  };
}

async function implementationCode(job: Job, isTrusted: boolean): Promise<CodeRequest> {
  const { name, js, map } = job.implementation;
  if (job.debug !== undefined) return debuggedCode(job.implementation);
  if (job.recordLines === true && !isTrusted) {
    const { traceBundle } = await import('../bundle/traced-bundle.ts');
    return { name, map, ...traceBundle(job.implementation), isOneForAll: false };
  }
  if (job.tellPlaces !== true) return { name, js, map, isOneForAll: isTrusted };
  const { instrumentCoverage } = await import('../bundle/inserted-calls.ts');
  // Coverage of a module's top-level code needs a fresh instance for each boot. Searches don't need that coverage.
  return { name, js: instrumentCoverage(js).js, map, isOneForAll: isTrusted && job.explore === true };
}

/** Untrusted code can reach a layer's objects, such as the class of an error, so we freeze them before sharing. */
async function layerCode(job: Job, layer: Bundle, isTrusted: boolean): Promise<CodeRequest> {
  const { name, js, map, isReference = false } = layer;
  if (job.debug !== undefined) return debuggedCode(layer);
  if (isTrusted || !isReference) return { name, js, map, isOneForAll: isTrusted };
  const { hardenModule } = await import('../bundle/harden-module.ts');
  return { name, js: hardenModule(js), map, isOneForAll: true };
}

async function debuggedCode({ name, js, map }: Bundle): Promise<CodeRequest> {
  const { instrumentStops } = await import('../bundle/inserted-calls.ts');
  return { name, js: instrumentStops(js), map, isOneForAll: false };
}
