import type { Application, Json } from '@lockstep/api';
import { failingOnUnusedResults } from './unused-results.ts';

/** What an application receives before the job starts. It is the same on every machine. */
export interface AppSetup {
  /** The options of `--set name=value`. */
  readonly options: Readonly<Record<string, string>>;
  /**
   * A few hundred sample lines from the inputs. An application can use them to split the keys into ranges of similar
   * size.
   */
  readonly sample: readonly string[];
}

/**
 * The export of an application's file, named `app` or the default. It's either the application or a deterministic
 * function that creates it.
 */
export type AppExport<V extends Json = Json> = Application<V> | ((setup: AppSetup) => Application<V>);

/** Thrown by an application that rejects its options. The message is shown to the user. */
export class AppError extends Error {
  override readonly name = 'AppError';
}

/** Creates the application from its file's exports. */
export function makeApplication(exported: unknown, setup: AppSetup): Application {
  const { app, default: fallback } = exported as { readonly app?: unknown; readonly default?: unknown };
  const found = app ?? fallback;
  const made: unknown = typeof found === 'function' ? (found as (setup: AppSetup) => unknown)(setup) : found;
  if (isApplication(made)) return forRealFiles(made);
  throw new AppError('it must export `app` (or a default) with map and reduce functions');
}

/** The application yields after this long, so that the worker can send heartbeats. */
const YIELD_AFTER_MS = 100;

/** Wraps the application to handle Windows text files, and to yield during long computations. */
function forRealFiles(app: Application): Application {
  const checked = failingOnUnusedResults(app);
  let since = performance.now();
  const yielding = (pending: void | Promise<void>): void | Promise<void> => {
    if (pending !== undefined || performance.now() - since < YIELD_AFTER_MS) return pending;
    return new Promise((resolve) => {
      setImmediate(() => {
        since = performance.now();
        resolve();
      });
    });
  };
  return {
    ...checked,
    map: (line, context) => yielding(placed(() => checked.map(plainLine(line), context))),
    reduce: (key, values, context) => yielding(placed(() => checked.reduce(key, values, context))),
    ...(app.partition === undefined ? {} : { partition: app.partition.bind(app) }),
    ...(app.compare === undefined ? {} : { compare: app.compare.bind(app) }),
  };
}

/** Runs application code, and adds the source location to any error that it throws. */
function placed(work: () => void | Promise<void>): void | Promise<void> {
  try {
    const pending = work();
    return pending === undefined ? undefined : Promise.resolve(pending).catch(throwPlaced);
  } catch (error) {
    return throwPlaced(error);
  }
}

function throwPlaced(error: unknown): never {
  if (error instanceof Error) {
    const [, place] = /^ +at .*?([^/\\( ]+\.m?ts:\d+):\d+\)?$/m.exec(error.stack ?? '') ?? [];
    if (place !== undefined && !error.message.endsWith(`(${place})`)) error.message += ` (${place})`;
  }
  throw error;
}

/** Strips a carriage return and a byte order mark. */
export function plainLine(line: string): string {
  const start = line.startsWith('\uFEFF') ? 1 : 0;
  return line.endsWith('\r') ? line.slice(start, -1) : start === 0 ? line : line.slice(start);
}

function isApplication(value: unknown): value is Application {
  if (typeof value !== 'object' || value === null) return false;
  const { map, reduce } = value as { readonly map?: unknown; readonly reduce?: unknown };
  return typeof map === 'function' && typeof reduce === 'function';
}
