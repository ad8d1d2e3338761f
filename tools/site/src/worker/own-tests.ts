import * as api from '@lockstep/api';
import { CLASSES, makeGlobals } from '@lockstep/runner/compartment/globals';
import { OWN_PART, takeDeclaredParts, type Part, type RunOptions } from '@lockstep/simulator/suite';
import type { Code } from '../formats.ts';
import { HELPERS } from './helpers.ts';
import { frameReader, urlOf } from './implementation.ts';
import { framesOf, functionOf } from './scripts.ts';
import type { Watchdog } from './watchdog.ts';

const LABEL = 'tests';

/** A test runs on no node, so its output has no place in a timeline. */
const SILENT = { log: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** The worker has deleted the browser's globals. A test gets those that need no node, and p-queue needs them all. */
function globalsOfTests(): Record<string, unknown> {
  const { queueMicrotask, structuredClone } = makeGlobals({ Date, Math }, () => '').shared;
  // A test can't start a timer, so there is none to clear.
  const clear = (): void => undefined;
  return {
    ...CLASSES,
    console: SILENT,
    queueMicrotask,
    structuredClone,
    clearTimeout: clear,
    clearInterval: clear,
  };
}

/** A student's own tests, and the option that lets a report show their lines. */
export interface OwnTests extends Required<Pick<RunOptions, 'testFrames'>> {
  readonly part: Part<unknown>;
}

/**
 * Evaluates the files of a student's own tests. Throws an error with a message for the student.
 *
 * @param kit what the lab's `test` module exports.
 */
export function loadOwnTests(code: Code, kit: object, watchdog: Watchdog): OwnTests {
  const frames = frameReader(code, LABEL);
  const stackOf = (error: unknown): string =>
    frames(error)
      .map(({ place }) => `at ${place}`)
      .join('\n');
  const globals = globalsOfTests();
  const loaded = new Map<string, { exports: object }>();
  const load = (path: string): object => {
    const known = loaded.get(path);
    if (known !== undefined) return known.exports;
    const module = { exports: {} };
    loaded.set(path, module);
    const { js = '', counted, imports = {} } = code.modules[path] ?? {};
    const require = (specifier: string): object => {
      const target = imports[specifier];
      return target === undefined ? (specifier === '@lockstep/api' ? api : kit) : load(target);
    };
    const names = ['exports', 'module', 'require', counted?.stepName ?? '_', ...Object.keys(globals)];
    const evaluate = functionOf(urlOf(LABEL, path), names.join(), js);
    evaluate.call(
      HELPERS,
      module.exports,
      module,
      require,
      watchdog.counter.hook(stackOf),
      ...Object.values(globals),
    );
    return module.exports;
  };
  try {
    load(code.entry);
  } catch (error) {
    takeDeclaredParts();
    throw new Error(`${frames(error)[0]?.place ?? code.name}: ${String(error)}`, { cause: error });
  }
  const parts = takeDeclaredParts();
  const graded = parts.find(({ id }) => id !== OWN_PART)?.tests[0];
  if (graded !== undefined)
    throw new Error(`Your own tests aren't graded, so remove the points of "${graded.title}".`);
  const [part] = parts;
  if (part === undefined) throw new Error('Your test files declare no test. Call test() at their top level.');
  const testFrames: OwnTests['testFrames'] = (error) => {
    const top =
      error instanceof Error ? framesOf(error).find((frame) => /:\d+:\d+\)?$/.test(frame)) : undefined;
    return { stack: stackOf(error), isThrower: top?.includes(`lockstep:${LABEL}/`) === true };
  };
  return { part, testFrames };
}
