/* Evaluates code under a name that its stack frames will show. */

/** Calling `eval` indirectly hides our local variables from the code. */
// oxlint-disable-next-line no-eval -- this worker exists to evaluate code
const evaluate: (text: string) => unknown = globalThis.eval;

// The worker deletes these globals before it loads any code.
const { Blob, URL } = globalThis;
const importScripts: (url: string) => void = Reflect.get(globalThis, 'importScripts');

/** WebKit gives evaluated code neither a name nor lines. There, the code must be a script with a real URL. */
const HAS_SOURCE_URLS = String(evaluate('new Error().stack\n//# sourceURL=lockstep:probe')).includes(
  'lockstep:probe:1',
);

/** A script can't return a value, so it leaves one in this global. */
const RESULT = 'lockstepScript';

const namesByUrl = new Map<string, string>();

/** Runs a module's code with the values of its globals. */
export type Evaluate = (...globals: readonly unknown[]) => void;

/** Turns a compiled module into a function whose parameters are the module's globals. */
export function functionOf(name: string, parameters: string, js: string): Evaluate {
  // The inner block lets the module declare a name that is also a global, such as a class `Event`.
  return evaluateAs(name, `(function(${parameters}){"use strict";{${js}\n}})`) as Evaluate;
}

/** Returns the value of an expression. */
function evaluateAs(name: string, expression: string): unknown {
  if (HAS_SOURCE_URLS) return evaluate(`${expression}\n//# sourceURL=${name}`);
  const url = URL.createObjectURL(new Blob([`this.${RESULT}=${expression}`], { type: 'text/javascript' }));
  namesByUrl.set(url, name);
  try {
    importScripts(url);
    return Reflect.get(globalThis, RESULT);
  } finally {
    Reflect.deleteProperty(globalThis, RESULT);
    URL.revokeObjectURL(url);
  }
}

/** Returns an error's stack frames, with the names that {@link functionOf} was given. */
export function framesOf({ stack = '' }: Error): string[] {
  return stack.replace(/blob:\S+?(?=:\d+:\d+$)/gm, (url) => namesByUrl.get(url) ?? url).split('\n');
}
