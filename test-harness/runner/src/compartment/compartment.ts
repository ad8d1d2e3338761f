import { enableMethods } from './lockdown.ts';
import { API_GLOBAL, EXPORTS_NAME, type Bundle } from '../bundle/build-request.ts';
import type { Implementation } from '@lockstep/simulator/suite';
import { say } from '../run/words.ts';
import { makeGlobals, type OwnGlobal, type SharedIntrinsics } from './globals/index.ts';
import { AbortController, AbortSignal } from './globals/abort.ts';
import { TextDecoder, TextEncoder } from './globals/text.ts';
import { missingName } from './missing-name.ts';
import { StackReader } from './stack.ts';

/** The options of the loader. */
export interface LoadOptions {
  /** The exports of `@lockstep/api`, the harness's own. Hardened here. */
  readonly api: object;
  /** Tells the implementations of one run apart in stacks; a name without special characters. */
  readonly label: string;
  /** Puts the source map into the code, for a debugger. */
  readonly debug?: boolean;
  /** Makes the functions of the calls that were inserted into the code, given what maps a stack to the sources. */
  readonly inserted?: (
    describeStack: (error: unknown) => string,
  ) => Readonly<Record<string, (place: number) => unknown>>;
  /** Called each time that the code has been evaluated. */
  readonly onLoaded?: () => void;
  /** One evaluation may serve all boots: the code is our own, and keeps no state in its modules. */
  readonly isOneForAll?: boolean;
}

/** The bundle as a function of a node's own globals, whose value is what the entry file exports. */
type Evaluate = (globalObject: object | undefined, ...own: readonly unknown[]) => unknown;

const GLOBAL_THIS = 'globalThis';

/**
 * Between the code and its global object is a scope that is an ordinary object, unless a module's names are given. It
 * inherits `toString` and its like, so code could assign to these as to variables, and all nodes would find what one
 * has put there. With names, even if there are none, that object inherits nothing.
 */
const EVALUATION = { __rejectSomeDirectEvalExpressions__: false, __moduleShimLexicals__: {} };

/**
 * Makes bundled code ready to be instantiated, for each boot of each node anew unless it is our own: hardened
 * intrinsics, frozen global objects, and nothing in reach but the node's own globals and `@lockstep/api`.
 *
 * The text is compiled once, as a function; each instance is a call of it. Nothing that an instance makes can be
 * reached by another: all that calls of a function share is its code, and template objects, which are frozen. But what
 * the engine has learned about the code, and what it compiled, serves all instances: a cluster's first seconds after
 * each boot would else be interpreted, and half of a run's time go into compiling the same code again.
 */
export function makeImplementation(bundle: Bundle, options: LoadOptions): Implementation {
  const url = `lockstep:${options.label}.js`;
  const stacks = new StackReader(url, bundle.map, options.inserted === undefined ? '' : bundle.js);
  const inserted = harden(options.inserted?.((error) => stacks.describe(error)) ?? {});
  const intrinsics = sharedIntrinsics();
  const api = hardenApi(options.api, intrinsics.Error);
  const globals = makeGlobals(intrinsics, (error) => stacks.place(error));
  const compartment = new Compartment({
    __options__: true,
    globals: { ...hardenGlobals(globals.shared), [API_GLOBAL]: api },
  });
  // Frozen globals are bound once as constants; look-ups of others go through a proxy, at many times the cost.
  Object.freeze(compartment.globalThis);
  const makeGlobalThis = globalThisMaker(compartment.globalThis);
  const mentioned = mentionedOf(globals.ownNames, bundle.js);
  // Code that all nodes share has the `Math` of all, whose `random` refuses.
  const isOneForAll = options.isOneForAll === true && mentioned.every((name) => name === 'Math');
  const ownNames = isOneForAll ? [] : mentioned;
  const names = ['globalThis', ...ownNames, ...Object.keys(inserted)];
  let evaluate: Evaluate | undefined;
  let forAll: Readonly<Record<string, unknown>> | undefined;
  return {
    name: bundle.name,
    instantiate: (host) => {
      if (forAll !== undefined) return forAll;
      // Not before the first boot: text that the language refuses is the implementation's failure.
      evaluate ??= compartment.evaluate(
        sourceText(bundle, names, url, options.debug === true),
        EVALUATION,
      ) as Evaluate;
      const own = globals.own(host, ownNames);
      const globalObject = bundle.js.includes(GLOBAL_THIS) ? makeGlobalThis(ownNames, own) : undefined;
      const exports = evaluate(globalObject, ...own, ...Object.values(inserted));
      options.onLoaded?.();
      const read = readExports(exports);
      if (isOneForAll) forAll = read;
      return read;
    },
    describeStack: (error) => stacks.describe(error),
    explain: (error) => {
      const name = missingName(error, bundle.js, stacks.position(error));
      return name === undefined ? undefined : say('missing name', { name });
    },
  };
}

/**
 * Those of a node's own globals that the text can reach: others need not be made for each boot. An object that has them
 * all reaches all.
 */
function mentionedOf(names: readonly OwnGlobal[], text: string): readonly OwnGlobal[] {
  if (text.includes(GLOBAL_THIS)) return names;
  return names.filter((name) => new RegExp(`\\b${name}\\b`).test(text));
}

/** Makes the global objects of single boots: what is common to all, and the boot's own, frozen. */
function globalThisMaker(common: object): (names: readonly string[], own: readonly unknown[]) => object {
  const { globalThis: _, ...properties } = Object.getOwnPropertyDescriptors(common) as PropertyDescriptorMap;
  return (names, own) => {
    const descriptors: PropertyDescriptorMap = { ...properties };
    for (const [index, name] of names.entries()) descriptors[name] = { value: own[index], enumerable: true };
    const made: object = Object.create(Object.prototype, descriptors);
    return Object.freeze(Object.defineProperty(made, 'globalThis', { value: made }));
  };
}

/**
 * The bundle's text as that of an {@link Evaluate}. The function's head stands on the first line, of which nothing
 * comes from a source: lines and columns are those of the map.
 */
function sourceText(bundle: Bundle, names: readonly string[], url: string, debug: boolean): string {
  const map = debug
    ? `\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(bundle.map).toString('base64')}`
    : '';
  return `(function (${names.join(', ')}) { ${bundle.js}\n;return ${EXPORTS_NAME}; })${map}\n//# sourceURL=${url}`;
}

/** A plain copy: the bundler's object has getters, and reading the exports must run no code. */
function readExports(exports: unknown): Readonly<Record<string, unknown>> {
  const copy = Object.create(null) as Record<string, unknown>;
  const source = exports as Record<string, unknown>;
  for (const name of Object.getOwnPropertyNames(source)) {
    if (name !== '__esModule') copy[name] = source[name];
  }
  return Object.freeze(copy);
}

/**
 * The exports of `@lockstep/api`, fit to be handed out. Our own `Error` governs all stack traces; a class that extends
 * it would give it away as its prototype, so such classes get the powerless one instead.
 */
function hardenApi(namespace: object, sharedError: object): object {
  // A copy: a module's namespace has getters, which hardening does not look behind.
  const api: Record<string, unknown> = { ...namespace };
  for (const value of Object.values(api)) {
    if (typeof value !== 'function') continue;
    if (Object.getPrototypeOf(value) === Error) Object.setPrototypeOf(value, sharedError);
    const prototype = value.prototype as object | undefined;
    if (prototype !== undefined) enableMethods(prototype);
  }
  return harden(api);
}

function hardenGlobals(shared: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  for (const { prototype } of [AbortController, AbortSignal, TextEncoder, TextDecoder])
    enableMethods(prototype);
  // Only a getter returns it, and hardening doesn't call getters.
  harden(AbortSignal);
  return harden(shared);
}

function sharedIntrinsics(): SharedIntrinsics & { readonly Error: object } {
  const { Date, Math, Error } = new Compartment({ __options__: true, globals: {} }).globalThis;
  return { Date: Date as SharedIntrinsics['Date'], Math: Math as object, Error: Error as object };
}
