/* What a solution may import besides `@lockstep/api` and its own files. Browsers load this file too. */

/** A module that Lockstep bundles into the solutions that import it. */
export interface ImportableModule {
  /** Its entry file, relative to {@link MODULES_FOLDER}. */
  readonly entry: string;
  /** The exports of the original that it doesn't have, each with the reason. */
  readonly lacks?: Readonly<Record<string, string>>;
}

/** The importable modules, by name. As in Node, the prefix `node:` is optional. */
export const MODULES: Readonly<Record<string, ImportableModule>> = {
  'node:assert': { entry: 'node/assert.ts' },
  'node:assert/strict': { entry: 'node/assert-strict.ts' },
  'node:events': {
    entry: 'node/events.ts',
    lacks: {
      EventEmitterAsyncResource: 'It needs node:async_hooks. Use EventEmitter',
      init: "It's internal to Node. Extend EventEmitter",
      usingDomains: "It's internal to Node. Listen for the error event",
    },
  },
  'node:timers/promises': { entry: 'node/timers-promises.ts' },
  'p-queue': { entry: 'p-queue/index.js' },
};

/** The modules' files seem to be in this folder. No file of a submission can be, because its name starts with a dot. */
export const MODULES_FOLDER = '.lockstep-modules';

/** Finds the module that an import names. */
export function moduleNamed(specifier: string): ImportableModule | undefined {
  const name = [specifier, `node:${specifier}`].find((one) => Object.hasOwn(MODULES, one));
  return name === undefined ? undefined : MODULES[name];
}

/** Reports whether a source of a bundle, given by its path or URL, belongs to one of the modules. */
export function isModuleFile(path: string): boolean {
  return path.split('/').includes(MODULES_FOLDER);
}

/** Looks for an import of a module without parsing the source, so one in a comment counts too. */
export function mayImportModule(source: string): boolean {
  const imports = source.matchAll(/(?:from|import|\*\/)\s*['"]([\w:/-]+)['"]/g);
  return [...imports].some(([, specifier = '']) => moduleNamed(specifier) !== undefined);
}
