import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import * as api from '@lockstep/api';
import { makeGlobals } from '@lockstep/runner/browser';
import type { Implementation } from '@lockstep/simulator/suite';
import { LOOP_CHECK, type Code } from '../formats.ts';
import { LANGUAGE } from './platform.ts';
import type { Watchdog } from './watchdog.ts';

type Exports = Readonly<Record<string, unknown>>;
type Evaluate = (...globals: readonly unknown[]) => void;

const MAX_FRAMES = 12;

/** Calling `eval` indirectly hides our local variables from the code. */
// oxlint-disable-next-line no-eval -- this worker exists to evaluate code
const evaluate: (text: string) => unknown = globalThis.eval;

/**
 * Prepares code for runs. Each module is compiled once but evaluated at every boot, so nodes share no variables.
 *
 * @param label distinguishes the implementations of one run in stack traces.
 */
export function implementationOf(code: Code, label: string, watchdog: Watchdog): Implementation {
  const frames = frameReader(code, label);
  const describeStack = (error: unknown): string =>
    frames(error)
      .map(({ name, place }) => (name === '' ? `at ${place}` : `at ${name} (${place})`))
      .join('\n');
  const globals = makeGlobals({ Date, Math }, (error) => frames(error)[0]?.place ?? '');
  // Strict code can't have a parameter called `eval`.
  const { eval: _, ...shared } = globals.shared;
  const common = { ...shared, ...watchdog.buffers, atob: undefined };
  const language = Object.fromEntries(LANGUAGE.map((name) => [name, Reflect.get(globalThis, name)]));
  const names = ['exports', 'module', 'require', 'globalThis', LOOP_CHECK];
  const parameters = [...names, ...Object.keys(common), ...globals.ownNames].join(',');
  const compiled = new Map<string, Evaluate>();
  const compile = (path: string): Evaluate => {
    const text = `(function(${parameters}){"use strict";${code.modules[path]?.js ?? ''}\n})`;
    const made = compiled.get(path) ?? (evaluate(`${text}\n//# sourceURL=${urlOf(label, path)}`) as Evaluate);
    compiled.set(path, made);
    return made;
  };
  watchdog.watch(describeStack);
  return {
    name: code.name,
    describeStack,
    instantiate: (host) => {
      const own = globals.own(host, globals.ownNames);
      const named = Object.fromEntries(globals.ownNames.map((name, i) => [name, own[i]]));
      const given = [
        Object.freeze({ ...language, ...common, ...named }),
        watchdog.loop,
        ...Object.values(common),
        ...own,
      ];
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
        // TypeScript's generated code looks up its helper functions on `this`, so we can pass in our own.
        compile(path).call({ __rest: rest }, module.exports, module, require, ...given);
        return module.exports;
      };
      return { ...load(code.entry) };
    },
  };
}

/** Implements `const { a, ...others } = source`. TypeScript's own helper would drop a key named `__proto__`. */
function rest(source: object, taken: readonly PropertyKey[]): object {
  const others = { ...source };
  for (const key of taken) Reflect.deleteProperty(others, key);
  return others;
}

function urlOf(label: string, path: string): string {
  return `lockstep:${label}/${encodeURIComponent(path).replace(/['()]/g, escape)}`;
}

/**
 * Extracts the stack frames that belong to this code. V8 writes them as `at name (url:1:2)`, and other engines as
 * `name@url:1:2`.
 */
function frameReader(code: Code, label: string): (error: unknown) => { name: string; place: string }[] {
  const frame = new RegExp(String.raw`^(?:\s+at (?:(.*) \()?|(.*)@)lockstep:${label}/(\S+):(\d+):(\d+)\)?$`);
  const maps = new Map<string, TraceMap>();
  const read = (text: string): { name: string; place: string }[] => {
    const [, v8Name, name = v8Name ?? '', file = '', line, column] = frame.exec(text) ?? [];
    const path = decodeURIComponent(file);
    const json = code.modules[path]?.map;
    if (json === undefined) return [];
    const map = maps.get(path) ?? new TraceMap(json);
    maps.set(path, map);
    const found = originalPositionFor(map, { line: Number(line), column: Number(column) - 1 });
    if (found.line === null) return [];
    const shown = /^(Object\.)?eval$|<anonymous>|\.eval$/.test(name) ? '' : name.replace(/[/<]+$/, '');
    return [{ name: shown, place: `${path}:${found.line}:${found.column + 1}` }];
  };
  return (error) =>
    error instanceof Error ? (error.stack ?? '').split('\n').flatMap(read).slice(0, MAX_FRAMES) : [];
}
