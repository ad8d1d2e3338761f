import { enableMethods } from './lockdown.ts';
import { API_GLOBAL, EXPORTS_NAME, type Bundle } from '../bundle/build-request.ts';
import type { Implementation } from '@lockstep/simulator/suite';
import { CLASSES, makeGlobals, type OwnGlobal, type SharedIntrinsics } from './globals/index.ts';
import { LANGUAGE } from '../solution/list.ts';
import { HARDEN_NAME } from './inserted-text.ts';
import { describeMissing, missingName } from './missing-name.ts';
import { StackReader } from './stack.ts';

/** The options of the loader. */
export interface LoadOptions {
  /** The harness's own exports of `@lockstep/api`. The loader hardens them. */
  readonly api: object;
  /** Identifies this implementation in stack traces. It must not contain special characters. */
  readonly label: string;
  /** Embeds the source map in the code, for a debugger. */
  readonly debug?: boolean;
  /** Creates the functions that instrumented code calls. It receives a function that maps a stack to the sources. */
  readonly inserted?: (
    describeStack: (error: unknown) => string,
  ) => Readonly<Record<string, (place: number) => unknown>>;
  /** Called after each evaluation of the code. */
  readonly onLoaded?: () => void;
  /** Evaluate the code once for all boots. This is only safe for our own code, which has no module-level state. */
  readonly isOneForAll?: boolean;
}

/** The bundle as a function that takes a node's globals and returns the entry file's exports. */
type Evaluate = (globalObject: object | undefined, ...own: readonly unknown[]) => unknown;

/**
 * SES puts a scope object between the code and its global object. By default the scope object inherits `toString` and
 * similar methods. Code could assign to those names as if they were variables, which would let nodes share values.
 * Passing module lexicals, even an empty set, gives the scope object no prototype.
 */
const EVALUATION = { __rejectSomeDirectEvalExpressions__: false, __moduleShimLexicals__: {} };

/**
 * Prepares bundled code to be instantiated for each boot of each node. The code sees hardened built-ins, a frozen
 * global object, the node's own globals and `@lockstep/api`, and nothing else.
 *
 * The text is compiled once as a function, and each instance is one call. Instances share only that function's code
 * and its template objects, which are frozen. They also share the engine's optimized code. Without that, each boot
 * would start in the interpreter, and recompiling would take half of a run's time.
 */
export function makeImplementation(bundle: Bundle, options: LoadOptions): Implementation {
  const url = `lockstep:${options.label}.js`;
  const stacks = new StackReader(url, bundle.map, options.inserted === undefined ? '' : bundle.js);
  const inserted = harden({
    ...options.inserted?.((error) => stacks.describe(error)),
    ...(options.isOneForAll === true ? { [HARDEN_NAME]: harden } : {}),
  });
  const intrinsics = sharedIntrinsics();
  const api = hardenApi(options.api, intrinsics.Error);
  const globals = makeGlobals(intrinsics, (error) => stacks.place(error));
  const compartment = compartmentWith({
    ...hardenGlobals(globals.shared, intrinsics.Error),
    [API_GLOBAL]: api,
  });
  // Frozen globals are bound once as constants. Other globals are looked up through a proxy, which is much slower.
  Object.freeze(compartment.globalThis);
  const makeGlobalThis = globalThisMaker(compartment.globalThis);
  // Code that mentions `globalThis` can reach all globals.
  const seesAll = bundle.js.includes('globalThis');
  const needed = seesAll ? globals.ownNames : neededOf(globals.ownNames, bundle.js, intrinsics.Math);
  const isOneForAll = options.isOneForAll === true && needed.every((name) => name in globals.shared);
  const ownNames = isOneForAll ? [] : needed;
  const names = ['globalThis', ...ownNames, ...Object.keys(inserted)];
  let evaluate: Evaluate | undefined;
  let forAll: Readonly<Record<string, unknown>> | undefined;
  return {
    name: bundle.name,
    instantiate: (host) => {
      if (forAll !== undefined) return forAll;
      // Compile at the first boot, so that a syntax error counts as the implementation's failure.
      evaluate ??= compartment.evaluate(
        sourceText(bundle, names, url, options.debug === true),
        EVALUATION,
      ) as Evaluate;
      const own = globals.own(host, ownNames);
      const globalObject = seesAll ? makeGlobalThis(ownNames, own) : undefined;
      const exports = evaluate(globalObject, ...own, ...Object.values(inserted));
      options.onLoaded?.();
      const read = readExports(exports);
      if (isOneForAll) forAll = read;
      return read;
    },
    describeStack: (error) => stacks.describe(error),
    explain: (error) => describeMissing(missingName(error, bundle.js, stacks.position(error))),
  };
}

/** Creates a compartment whose globals are the listed language and `provided`, whatever else SES offers. */
function compartmentWith(provided: Readonly<Record<string, unknown>>): Compartment {
  const compartment = new Compartment({ __options__: true, globals: provided });
  const { globalThis: own } = compartment;
  const isListed = (name: string): boolean =>
    name === 'globalThis' || Object.hasOwn(LANGUAGE, name) || Object.hasOwn(provided, name);
  for (const name of Object.getOwnPropertyNames(own)) if (!isListed(name)) Reflect.deleteProperty(own, name);
  for (const name of Object.keys(LANGUAGE))
    if (!(name in own)) Object.defineProperty(own, name, { value: harden(Reflect.get(globalThis, name)) });
  return compartment;
}

/**
 * Returns the per-node globals that the code uses, so that each boot creates only those. Calls like `Math.max` use
 * the shared `Math`, which V8 can inline. Only `Math.random` needs the node's own copy.
 */
function neededOf(names: readonly OwnGlobal[], text: string, sharedMath: object): readonly OwnGlobal[] {
  const rest = text.replace(/\bMath\.([\w$\\]+)/g, (use, member: string) =>
    member !== 'random' && Object.hasOwn(sharedMath, member) ? '' : use,
  );
  return names.filter((name) => new RegExp(`\\b${name}\\b`).test(rest));
}

/**
 * Returns a function that creates a frozen global object for one boot, from the shared globals and the boot's own.
 */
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
 * Wraps the bundle's text as an {@link Evaluate}. The function header goes on the first line, which maps to no
 * source, so the source map stays valid.
 */
function sourceText(bundle: Bundle, names: readonly string[], url: string, debug: boolean): string {
  // In one literal, vitest would take this for the map of our own program, and crash while it prints a stack.
  const comment = ['\n//#', 'sourceMappingURL=data:application/json;base64,'].join(' ');
  const map = debug ? comment + Buffer.from(bundle.map).toString('base64') : '';
  return `(function (${names.join(', ')}) { ${bundle.js}\n;return ${EXPORTS_NAME}; })${map}\n//# sourceURL=${url}`;
}

/** Copies the exports, because the bundler's object has getters and reading an export must not run code. */
function readExports(exports: unknown): Readonly<Record<string, unknown>> {
  const copy = Object.create(null) as Record<string, unknown>;
  const source = exports as Record<string, unknown>;
  for (const name of Object.getOwnPropertyNames(source)) {
    if (name !== '__esModule') copy[name] = source[name];
  }
  return Object.freeze(copy);
}

/** Hardens the exports of `@lockstep/api`. */
function hardenApi(namespace: object, sharedError: object): object {
  // Copy the namespace, because it has getters and hardening doesn't call them.
  const api: Record<string, unknown> = { ...namespace };
  for (const value of Object.values(api)) prepareClass(value, sharedError);
  return harden(api);
}

function hardenGlobals<T>(shared: T, sharedError: object): T {
  for (const value of Object.values(CLASSES)) prepareClass(value, sharedError);
  harden(CLASSES);
  return harden(shared);
}

/**
 * The harness's `Error` controls all stack traces, and untrusted code could reach it through a subclass's prototype.
 * So subclasses inherit from the compartment's `Error` instead.
 */
function prepareClass(value: unknown, sharedError: object): void {
  if (typeof value !== 'function') return;
  if (Object.getPrototypeOf(value) === Error) Object.setPrototypeOf(value, sharedError);
  const prototype = value.prototype as object | undefined;
  if (prototype !== undefined) enableMethods(prototype);
}

function sharedIntrinsics(): SharedIntrinsics & { readonly Error: object } {
  const { Date, Math, Error } = new Compartment({ __options__: true, globals: {} }).globalThis;
  return { Date: Date as SharedIntrinsics['Date'], Math: Math as object, Error: Error as object };
}
