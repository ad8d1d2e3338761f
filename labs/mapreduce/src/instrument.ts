import type { Application, Json, MapContext, ReduceContext } from '@lockstep/api';
import { textOfValue } from './trace-observations.ts';
import type { MapReduceObservation } from './seen.ts';

/** The hooks that observe an application and make it take time. */
export interface Instruments {
  readonly observe: (observation: MapReduceObservation) => void;
  /** Reports to the advisory judges. */
  readonly peek?: ((observation: MapReduceObservation) => void) | undefined;
  readonly sleep: (ms: number, name: string) => Promise<void>;
  readonly recordMs: (line: string) => number;
  readonly keyMs: (key: string) => number;
  /** Called for each pair that map emits. */
  readonly emitted: (key: string, value: Json, path: string) => void;
}

/**
 * Wraps an application for the implementation. Each call is reported to the judges, takes the time that the test has
 * set, and rejects invalid arguments.
 */
export function instrument(app: Application, instruments: Instruments): Application {
  const { observe, peek, sleep, recordMs, keyMs, emitted } = instruments;
  const misused = (what: string): never => {
    observe({ kind: 'misused', what });
    throw new TypeError(what);
  };
  const watched: Application = {
    map(line: string, context: MapContext) {
      const path: unknown = (context as Partial<MapContext> | undefined)?.path;
      if (typeof line !== 'string' || typeof path !== 'string') {
        return misused('map was called with something other than a line and a context that names its file');
      }
      observe({ kind: 'mapping', path, line });
      const watchedContext = watching(context, emitted);
      const ms = recordMs(line);
      if (ms === 0) {
        void app.map(line, watchedContext);
        observe({ kind: 'mapped', path, line });
        return undefined;
      }
      return sleep(ms, 'app.map').then(() => {
        void app.map(line, watchedContext);
        observe({ kind: 'mapped', path, line });
      });
    },
    reduce(key: string, values: readonly Json[], context: ReduceContext) {
      if (typeof key !== 'string' || !Array.isArray(values) || values.length === 0) {
        return misused('reduce was called with something other than a key and a list of its values');
      }
      observe({ kind: 'reducing', key });
      peek?.({ kind: 'reduce-input', key, values: linesOf(values) });
      const ms = keyMs(key);
      if (ms === 0) {
        void app.reduce(key, values, context);
        observe({ kind: 'reduced', key });
        return undefined;
      }
      return sleep(ms, 'app.reduce').then(() => {
        void app.reduce(key, values, context);
        observe({ kind: 'reduced', key });
      });
    },
    ...pureFunctions(app, peek),
  };
  for (const method of Object.values(watched)) Object.freeze(method);
  return Object.freeze(watched);
}

function watching(context: MapContext, emitted: Instruments['emitted']): MapContext {
  const { path, count, emit } = context;
  return {
    path,
    count,
    emit(key, value) {
      emitted(key, value, path);
      emit(key, value);
    },
  };
}

function linesOf(values: readonly unknown[]): string {
  return Array.from(values, textOfValue).join('\n');
}

type Pure = Pick<Application, 'combine' | 'partition' | 'compare'>;

function pureFunctions({ combine, partition, compare }: Application, peek: Instruments['peek']): Pure {
  return {
    ...(combine && {
      combine(key: string, values: readonly Json[]) {
        const result = combine(key, values);
        if (typeof key === 'string' && Array.isArray(values))
          peek?.({ kind: 'combined', key, values: linesOf(values), result: textOfValue(result) });
        return result;
      },
    }),
    ...(partition === undefined ? {} : { partition: (key: string, count: number) => partition(key, count) }),
    ...(compare === undefined ? {} : { compare: (a: string, b: string) => compare(a, b) }),
  };
}
