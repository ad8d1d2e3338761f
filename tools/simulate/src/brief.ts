import { fit } from '@lockstep/simulator/text';
import { inspect, types } from 'node:util';

const MAX_COLUMNS = 160;

/** Formats a value for one line of a report. */
export function brief(value: unknown): string {
  const options = { breakLength: Infinity, compact: true, depth: 3, maxArrayLength: 10 };
  const isError = value instanceof Error || types.isNativeError(value);
  return fit(isError ? String(value) : inspect(value, options), MAX_COLUMNS);
}
