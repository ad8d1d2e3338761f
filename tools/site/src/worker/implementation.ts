import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import * as api from '@lockstep/api';
import {
  describeMissing,
  LANGUAGE,
  makeGlobals,
  missingTimerMethod,
  positionWithout,
} from '@lockstep/runner/browser';
import type { Implementation } from '@lockstep/simulator/suite';
import { CallStack } from '@lockstep/simulator/trace';
import { innerErrors } from '@lockstep/simulator/world';
import type { Code } from '../formats.ts';
import { HELPERS } from './helpers.ts';
import { framesOf, functionOf, type Evaluate } from './scripts.ts';
import type { Watchdog } from './watchdog.ts';

type Exports = Readonly<Record<string, unknown>>;

/** Line and column start at 1. */
type Position = Parameters<typeof positionWithout>[0];

const MAX_FRAMES = 12;

/** Finds the name in the message of a ReferenceError. The second form is WebKit's. */
const UNDECLARED = /^\S+(?= is not defined$)|(?<=^Can't find variable: )\S+$/;

/**
 * Prepares code for runs. Each module is compiled once but evaluated at every boot, so nodes share no variables.
 *
 * @param label distinguishes the implementations of one run in stack traces.
 */
export function implementationOf(code: Code, label: string, watchdog: Watchdog): Implementation {
  const frames = frameReader(code, label);
  const framesWithin = (error: unknown): ReturnType<typeof frames> =>
    [error, ...innerErrors(error, () => false).map(([, inner]) => inner)]
      .map(frames)
      .find(({ length }) => length > 0) ?? [];
  const describeStack = (error: unknown): string =>
    framesWithin(error)
      .map(({ name, place }) => (name === '' ? `at ${place}` : `at ${name} (${place})`))
      .join('\n');
  const globals = makeGlobals({ Date, Math }, (error) => frames(error)[0]?.place ?? '');
  // Strict code can't have a parameter called `eval`. Each boot has its own `AbortController`.
  const { eval: _, AbortController: __, ...shared } = globals.shared;
  const common = { ...shared, ...watchdog.buffers };
  const language = Object.fromEntries(
    Object.keys(LANGUAGE).map((name) => [name, Reflect.get(globalThis, name)]),
  );
  const names = ['exports', 'module', 'require', 'globalThis'];
  const parameters = [...names, ...Object.keys(common), ...globals.ownNames].join(',');
  const compiled = new Map<string, Evaluate>();
  const compileOnce = (path: string): Evaluate => {
    const { js = '', counted } = code.modules[path] ?? {};
    const inserted = [counted?.stepName ?? [], counted?.enterName ?? []].flat().join(',');
    return functionOf(urlOf(label, path), `${parameters},${inserted}`, js);
  };
  const compile = (path: string): Evaluate => compiled.getOrInsertComputed(path, compileOnce);
  watchdog.watch(describeStack);
  // Each module numbers its places from zero, and the counter tells them apart by this function.
  const steps = new Map(
    Object.keys(code.modules).map((path) => [path, watchdog.counter.hook((error) => describeStack(error))]),
  );
  const calls = code.lines && new CallStack(code.lines);
  return {
    ...(calls === undefined ? {} : { calls }),
    name: code.name,
    describeStack,
    explain: (error) => describeMissing(missingIn(error)),
    instantiate: (host) => {
      const own = globals.own(host, globals.ownNames);
      const named = Object.fromEntries(globals.ownNames.map((name, i) => [name, own[i]]));
      const given = [Object.freeze({ ...language, ...common, ...named }), ...Object.values(common), ...own];
      const loaded = new Map<string, { exports: Exports }>();
      const load = (path: string): Exports => {
        const known = loaded.get(path);
        if (known !== undefined) return known.exports;
        const module = { exports: {} };
        loaded.set(path, module);
        const require = (specifier: string): unknown => {
          const target = code.modules[path]?.imports?.[specifier];
          return target === undefined ? api : load(target);
        };
        compile(path).call(HELPERS, module.exports, module, require, ...given, steps.get(path), calls?.enter);
        return module.exports;
      };
      return { ...load(code.entry) };
    },
  };
}

function missingIn(error: unknown): string | undefined {
  if (error instanceof ReferenceError) return UNDECLARED.exec(error.message)?.[0];
  return error instanceof TypeError ? missingTimerMethod(error.message) : undefined;
}

/** Leaves out what an engine has made up for a function without a name, such as the compiler's variable `_a`. */
function ownName(name: string): string {
  if (/(^|\.)(eval|_[a-z])$|<anonymous>|__lockstep/.test(name)) return '';
  return name.replace(/^Object\.|\b_[a-z]\.|[/<]+$/g, '');
}

/** Returns a module's name in stack traces. */
export function urlOf(label: string, path: string): string {
  return `lockstep:${label}/${encodeURIComponent(path).replace(/['()]/g, escape)}`;
}

/**
 * Extracts the stack frames that belong to this code. V8 writes them as `at name (url:1:2)`, and other engines as
 * `name@url:1:2`.
 */
export function frameReader(
  code: Code,
  label: string,
): (error: unknown) => { name: string; place: string }[] {
  const frame = new RegExp(String.raw`^(?:\s+at (?:(.*) \()?|(.*)@)lockstep:${label}/(\S+):(\d+):(\d+)\)?$`);
  const maps = new Map<string, TraceMap>();
  const before = (json: string, { line, column }: Position): Position | undefined => {
    const map = maps.getOrInsertComputed(json, () => new TraceMap(json));
    const found = originalPositionFor(map, { line, column: column - 1 });
    return found.line === null ? undefined : { line: found.line, column: found.column + 1 };
  };
  const read = (text: string): { name: string; place: string }[] => {
    const [, v8Name, name = v8Name ?? '', file = '', line, column] = frame.exec(text) ?? [];
    const path = decodeURIComponent(file);
    const { map, counted } = code.modules[path] ?? {};
    if (map === undefined || counted === undefined) return [];
    const inCounted = before(map, { line: Number(line), column: Number(column) });
    const found = inCounted && before(counted.map, positionWithout(inCounted, counted.js));
    if (found === undefined) return [];
    return [{ name: ownName(name), place: `${path}:${found.line}:${found.column}` }];
  };
  return (error) => (error instanceof Error ? framesOf(error).flatMap(read).slice(0, MAX_FRAMES) : []);
}
