import type { Text } from '@lockstep/sentences';
import {
  displayWidth,
  fit,
  withPhrase,
  type StateChange,
  type TraceEvent,
} from '@lockstep/test-harness/trace';

/** A period of time: a client's operation, or a network partition. */
interface Span {
  readonly who: string;
  readonly what: Text;
  readonly fromUs: number;
  /** Absent if it hasn't ended. */
  readonly toUs?: number;
}

/** Options for {@link drawOperations}. */
export interface Canvas {
  readonly columns: number;
  readonly ascii: boolean;
  /** Translates a label, and gives its values the names that reports use. */
  readonly translate: (text: Text) => string;
}

const LABEL_SHARE = 0.45;
const INDENT = '  ';
/** The width of the duration column. */
const DURATION = 9;

/**
 * Draws one row for each client operation and each partition. Events are evenly spaced, because only their order
 * matters. Each row ends with its duration.
 */
export function drawOperations(
  trace: readonly TraceEvent[],
  states: readonly StateChange[],
  { columns, ascii, translate }: Canvas,
): string[] {
  const spans = [...cutsOf(trace), ...operationsOf(trace, states)].sort((a, b) => a.fromUs - b.fromUs);
  const labels = spans.map(({ who, what }) => `${who}  ${translate(what)}`.trimStart());
  const labelWidth = Math.min(Math.max(...labels.map(displayWidth)), Math.floor(columns * LABEL_SHARE));
  const width = columns - labelWidth - 2 * INDENT.length - DURATION;
  const moments = [...new Set(spans.flatMap(({ fromUs, toUs = Infinity }) => [fromUs, toUs]))].sort(
    (a, b) => a - b,
  );
  const place = (us: number): number =>
    Math.round((moments.indexOf(us) / Math.max(1, moments.length - 1)) * (width - 1));
  const [begin, line, end, open] = ascii ? ['|', '-', '|', '>'] : ['├', '─', '┤', '╌'];
  return spans.map(({ fromUs, toUs }, i) => {
    const [first, last] = [place(fromUs), place(toUs ?? Infinity)];
    const bar = `${begin}${line.repeat(Math.max(0, last - first - 1))}${toUs === undefined ? open : end}`;
    const took = toUs === undefined ? '' : ` ${((toUs - fromUs) / 1000).toFixed(1)} ms`;
    const label = fit(labels[i] ?? '', labelWidth);
    const gap = ' '.repeat(labelWidth - displayWidth(label));
    return `${INDENT}${label}${gap}${INDENT}${' '.repeat(first)}${bar}${took}`;
  });
}

/** Finds the clients' operations. Their calls are in the node states, and their answers are in the trace. */
function operationsOf(trace: readonly TraceEvent[], states: readonly StateChange[]): Span[] {
  const begun = new Map<string, Span>();
  for (const [sequence, atUs, node, name, value] of states) {
    if (!name.startsWith('operations/') || !/^[cn]\d+$/.test(node)) continue;
    const span = begun.get(name);
    if (span === undefined) begun.set(name, { who: node, what: value ?? '', fromUs: atUs });
    else if (value === null) {
      const answer = trace.find(
        ({ kind, parent, phrase }) =>
          kind === 'observe' && parent === sequence && phrase?.id !== 'trace/calls',
      );
      begun.set(name, {
        ...span,
        what: answer ? withPhrase(answer.text, answer.phrase) : span.what,
        toUs: atUs,
      });
    }
  }
  return [...begun.values()];
}

/** Finds the periods during which the network was partitioned. */
function cutsOf(trace: readonly TraceEvent[]): Span[] {
  const spans: Span[] = [];
  for (const { kind, atUs, phrase } of trace) {
    if (kind !== 'fault') continue;
    const last = spans.at(-1);
    const isOpen = last !== undefined && last.toUs === undefined;
    if (phrase?.id === 'trace/cut' && !isOpen) {
      // If the network heals and is cut again at the same instant, that's one partition.
      const fromUs = last?.toUs === atUs ? (spans.pop()?.fromUs ?? atUs) : atUs;
      spans.push({ who: '', what: 'the network is cut', fromUs });
    }
    if (phrase?.id === 'trace/heal' && isOpen) spans.splice(-1, 1, { ...last, toUs: atUs });
  }
  return spans;
}
