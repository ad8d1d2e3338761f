import type { Application, Json, MapContext, ReduceContext } from '@lockstep/api';

/**
 * Wraps an application so that it throws where its output would be lost. In other frameworks, map and reduce return or
 * yield their results. Here they must call `emit` and `write`, and combine must return its value at once.
 */
export function failingOnUnusedResults(app: Application): Pick<Application, 'map' | 'reduce' | 'combine'> {
  const mapping = new Outputs('map', 'emit(key, value)', (context: MapContext, count): MapContext => ({
    ...context,
    emit: (key, value) => {
      count();
      context.emit(key, value);
    },
  }));
  const reducing = new Outputs('reduce', 'write(line)', (context: ReduceContext, count): ReduceContext => ({
    ...context,
    write: (line) => {
      count();
      context.write(line);
    },
  }));
  const combine = app.combine?.bind(app);
  return {
    map: (line, context) => mapping.check(context, (counted) => app.map(line, counted)),
    reduce: (key, values, context) => reducing.check(context, (counted) => app.reduce(key, values, counted)),
    ...(combine === undefined ? {} : { combine: (key, values) => combinedValue(combine(key, values)) }),
  };
}

/** Counts the outputs of map or reduce. Each task has its own context, and calls the function one record at a time. */
class Outputs<Context extends object> {
  readonly #tasks = new WeakMap<Context, { context: Context; outputs: number }>();
  readonly #name: string;
  readonly #usage: string;
  readonly #counting: (context: Context, count: () => void) => Context;

  constructor(name: string, usage: string, counting: (context: Context, count: () => void) => Context) {
    this.#name = name;
    this.#usage = usage;
    this.#counting = counting;
  }

  /** Calls the function, and throws if it returns a result without producing any output. */
  check(context: Context, call: (counted: Context) => unknown): void | Promise<void> {
    const task = this.#tasks.get(context) ?? this.#begin(context);
    const before = task.outputs;
    const result = call(task.context);
    if (result === undefined) return undefined;
    const settle = (value: unknown): void => {
      if (task.outputs > before || !isResult(value)) return;
      const did = isGenerator(value) ? 'is a generator' : 'returned a result';
      throw new TypeError(`${this.#name} ${did}, but it must call ${this.#usage} from its last argument`);
    };
    return isPromise(result) ? Promise.resolve(result).then(settle) : settle(result);
  }

  #begin(context: Context): { context: Context; outputs: number } {
    const task = { context, outputs: 0 };
    task.context = this.#counting(context, () => task.outputs++);
    this.#tasks.set(context, task);
    return task;
  }
}

/** Arrow functions return values by accident, as in `word && emit(word, 1)` or `words.map(…)`. Those aren't results. */
function isResult(value: unknown): boolean {
  if (Array.isArray(value)) return value.some((item) => !isPromise(item) && isResult(item));
  return typeof value !== 'boolean' && Boolean(value);
}

function combinedValue(value: Json): Json {
  if (isGenerator(value)) throw new TypeError('combine is a generator, but it must return one value');
  if (isPromise(value)) throw new TypeError('combine is async, but it must return its value at once');
  return value;
}

function isPromise(value: unknown): value is PromiseLike<unknown> {
  return hasMethod(value, 'then');
}

function isGenerator(value: unknown): boolean {
  return hasMethod(value, 'next');
}

function hasMethod(value: unknown, name: string): boolean {
  return typeof value === 'object' && value !== null && typeof Reflect.get(value, name) === 'function';
}
