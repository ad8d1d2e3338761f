import { msg, type Text } from '@lockstep/sentences';
import { visibleText } from '../trace/visible-text.ts';
import { labelOf, type ViolationLabelParts, type Properties, type Property } from './verdict.ts';

/** The properties that the simulator and its own judges check, and that any lab may use. */
const COMMON = {
  'bounded memory': { headline: 'out of memory' },
  'bounded output': { headline: 'too much output' },
  'bounded stack': { headline: 'stack overflow' },
  'bounded time': { headline: 'out of time' },
  'bounded timers': { headline: 'too many timers', blame: true },
  'bounded traffic': { headline: 'too much traffic', blame: true },
  'bounded work': { headline: 'too many events' },
  check: { headline: 'failed check' },
  'commitment needs a majority': {
    headline: 'commit without a majority',
    expected: 'a command commits only after a majority has stored it',
  },
  contract: { headline: 'broken contract', blame: true },
  'election needs a majority': {
    headline: 'leader without a majority',
    expected: 'a server leads only after a majority has chosen it',
  },
  'exactly once': {
    headline: 'repeated or reordered write',
    expected: 'each write takes effect once, in order',
  },
  linearizability: {
    headline: 'inconsistent results',
    expected: 'clients get the results that a single server could give',
  },
  'missing behavior': { headline: 'missing behavior' },
  'mutual exclusion': { headline: 'lock held twice', expected: 'a lock has at most one holder' },
  'no crash': { headline: 'crash' },
  'not implemented': { headline: 'not implemented' },
  'not reached': { headline: 'not reached' },
  progress: { headline: 'no progress', expected: 'operations finish in time' },
  recovery: {
    headline: 'no recovery',
    expected: 'once faults end, a system finishes its work without a new request',
  },
  'the test comes to its end': { headline: 'the test threw' },
  'yields control': { headline: 'hang' },
} as const satisfies Properties;

/** The name of a property that a lab needn't declare. */
export type CommonProperty = keyof typeof COMMON;

const KNOWN = new Map<string, Property>(Object.entries(COMMON));

/** Returns what was declared about a violated property. An undeclared property is its own headline. */
export function propertyOf(violation: ViolationLabelParts): Property {
  const label = labelOf(violation);
  const { headline: stored, expectation, blame, isLimit } = violation.phrase?.values ?? {};
  const known =
    typeof stored === 'string'
      ? { headline: stored, expected: typeof expectation === 'string' ? expectation : undefined }
      : KNOWN.get(violation.property);
  return {
    ...known,
    ...(typeof blame === 'number' && { blame: blame === 1 }),
    ...(isLimit === 1 && { isLimit: true }),
    headline: label === violation.property ? (known?.headline ?? label) : label,
  };
}

/**
 * Names a failure in a few words: the fault, or how the code crashed. The result is escaped, because code
 * under test could imitate our errors and put any text in the property.
 */
export function headline(verdict: { readonly kind: string } & ViolationLabelParts): Text {
  const { kind, property } = verdict;
  if (kind === 'hang') return 'hang';
  if (kind === 'not-reached') return msg`not reached: ${visibleText(labelOf(verdict))}`;
  // A program in Go that uses up its memory has also exceeded a budget.
  if (property === 'no crash') return kind === 'budget' ? 'out of memory' : 'crash';
  const name = visibleText(propertyOf(verdict).headline);
  // Traces and the site store a headline without a phrase. So each of the few kinds of crash is a fixed text.
  return kind === 'crash' ? `crash (${name})` : name;
}

/** Says what a property demands, unless its violations do. */
export function expectationOf(property: string | ViolationLabelParts): string | undefined {
  return propertyOf(typeof property === 'string' ? { property } : property).expected;
}

/** The property of an explanation which shows that the log below a service broke its contract. */
export const BROKEN_LOG = 'broken log';
