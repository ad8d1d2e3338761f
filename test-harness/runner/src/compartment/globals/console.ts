import type { TestOutput } from '@lockstep/simulator/suite';
import { formatLine } from './format.ts';
import type { Locate } from './format.ts';

type Functions = Record<string, (...args: never[]) => unknown>;

/**
 * Creates all the methods of `console`. Each call writes one line to the run's timeline, and timers use the node's
 * clock.
 *
 * @param locate finds where an error was created.
 */
export function makeConsole({ log, clock }: TestOutput, locate: Locate): Functions {
  const counts = new Map<string, number>();
  const starts = new Map<string, number>();
  let indent = '';
  const line = (values: readonly unknown[]): string => indent + formatLine(values, locate);
  const info = (...values: unknown[]): void => log.info(line(values));
  const warn = (...values: unknown[]): void => log.warn(line(values));
  const debug = (...values: unknown[]): void => log.debug(line(values));
  const group = (...label: unknown[]): void => {
    if (label.length > 0) info(...label);
    // Deeper indentation would leave no room for the message.
    if (indent.length < 40) indent += '  ';
  };
  const tellTime = (label: string, values: readonly unknown[]): void => {
    const start = starts.get(label);
    if (start === undefined) warn(`No such label '${label}' for console.time()`);
    else info(`${label}: ${Number((clock.now() - start).toFixed(3))}ms`, ...values);
  };
  return {
    log: info,
    info,
    warn,
    error: warn,
    debug,
    assert: (isTrue?: unknown, ...values: unknown[]): void => {
      if (!isTrue) warn(...titled('Assertion failed', values));
    },
    trace: (...values: unknown[]): void => {
      const place = locate(new Error());
      warn(...titled('Trace', values), ...(place === '' ? [] : [`(${place})`]));
    },
    dir: (value: unknown): void => info(value),
    dirxml: info,
    table: (value: unknown): void => info(value),
    group,
    groupCollapsed: group,
    groupEnd: (): void => {
      indent = indent.slice(2);
    },
    count: (label: unknown = 'default'): void => {
      const name = String(label);
      counts.set(name, (counts.get(name) ?? 0) + 1);
      info(`${name}: ${counts.get(name)}`);
    },
    countReset: (label: unknown = 'default'): void => void counts.delete(String(label)),
    time: (label: unknown = 'default'): void => {
      const name = String(label);
      starts.getOrInsertComputed(name, () => clock.now());
    },
    timeLog: (label: unknown = 'default', ...values: unknown[]): void => tellTime(String(label), values),
    timeEnd: (label: unknown = 'default'): void => {
      tellTime(String(label), []);
      starts.delete(String(label));
    },
    // These need a terminal or an inspector, and a node has neither.
    clear: nothing,
    timeStamp: nothing,
    profile: nothing,
    profileEnd: nothing,
  };
}

function nothing(): void {}

/** Prepends a title to the first value, which may be a format string. */
function titled(title: string, [first, ...rest]: readonly unknown[]): unknown[] {
  if (first === undefined && rest.length === 0) return [title];
  return typeof first === 'string' ? [`${title}: ${first}`, ...rest] : [`${title}:`, first, ...rest];
}
