import type { NodeId } from '@lockstep/api';
import { msg, type Phrase, type Text } from '@lockstep/sentences';
import { isDeviceCall, type TraceEvent, type TraceKind, type WhyStep } from './event.ts';
import { hundredths } from './history.ts';
import { nodesOf } from './key-events.ts';
import { packetOf, type Packet } from './packets.ts';
import { Phrases } from './phrases.ts';
import { foldSteps, type PlacedRow } from './repeated-steps.ts';
import { lineBeside, LineIndex, placeOfStack } from './source-lines.ts';
import { describeRow, timelineRows, unfoldedRows, type Row, type RowKind } from './timeline-rows.ts';
import { displayWidth, fit, visibleText, wrap } from './visible-text.ts';

/** The style of a piece of text. It determines the color. */
export type TimelineStyle = 'time' | 'lane' | 'message' | 'lost' | 'state' | 'log' | 'fault' | 'bad' | 'gap';

/** A row's text, in English and as data. */
export interface RowText {
  readonly kind: string;
  readonly text: string;
  readonly phrase?: Phrase;
}

/** Options for drawing a timeline. */
export interface TimelineOptions {
  /**
   * The nodes to draw, in order. Default: all nodes in the events. If there are many, nodes without a row are left
   * out.
   */
  readonly nodes?: readonly NodeId[];
  /** The width in characters. Default: 120. */
  readonly width?: number;
  /** The maximum number of rows. Default: 40. */
  readonly rows?: number;
  /** Shows the end of the run even if the violation is about much earlier events. */
  readonly toEnd?: boolean;
  /** The phrases of the steps. Without them, steps can't be translated. */
  readonly phrases?: Phrases;
  /** Translates a row. */
  readonly translate?: (row: RowText) => string;
  /** Draws with ASCII characters only, for simple terminals. */
  readonly ascii?: boolean;
  /** Colors a piece of text. It must not change the text's width. */
  readonly paint?: (style: TimelineStyle, text: string) => string;
}

interface Glyphs {
  readonly shaft: string;
  readonly right: string;
  readonly left: string;
  readonly start: string;
  readonly lost: string;
  readonly lane: string;
  readonly rule: string;
  readonly gap: string;
  readonly marks: Readonly<Record<RowKind, string>>;
}

const UNICODE: Glyphs = {
  shaft: '─',
  right: '▶',
  left: '◀',
  start: '○',
  lost: '╳',
  lane: '│',
  rule: '┄',
  gap: '⋮',
  marks: {
    message: '○',
    lost: '╳',
    timeout: '?',
    boot: '▲',
    crash: '╳',
    state: '●',
    change: '◦',
    log: '»',
    threw: '»',
    fault: '!',
    note: '▪',
    quiet: '·',
    violation: '╳',
    gap: '⋮',
    fold: '⋮',
  },
};

const ASCII: Glyphs = {
  shaft: '-',
  right: '>',
  left: '<',
  start: 'o',
  lost: 'x',
  lane: '|',
  rule: '.',
  gap: ':',
  marks: {
    message: 'o',
    lost: 'x',
    timeout: '?',
    boot: '^',
    crash: 'X',
    state: '*',
    change: '+',
    log: '"',
    threw: '"',
    fault: '!',
    note: '=',
    quiet: '.',
    violation: 'X',
    gap: ':',
    fold: ':',
  },
};

const STYLES: Readonly<Record<RowKind, TimelineStyle>> = {
  message: 'message',
  lost: 'lost',
  timeout: 'lost',
  boot: 'state',
  crash: 'fault',
  state: 'state',
  change: 'message',
  log: 'log',
  threw: 'bad',
  fault: 'fault',
  note: 'log',
  quiet: 'gap',
  violation: 'bad',
  gap: 'gap',
  fold: 'gap',
};

/** The time column is wider than this only if a time needs the space. */
const MIN_TIME_COLUMNS = 11;

/** With more nodes than this, nodes without a row get no column. The text needs the space. */
const MAX_IDLE_COLUMNS = 8;

/** How many lines one row may take. */
const MAX_LINES = 3;
const MAX_MESSAGE_LINES = 2;
/** The full message is already printed above the timeline. */
const MAX_VIOLATION_LINES = 4;

/**
 * Draws the last events of a run as text. Each row has the virtual time in ms, one column per node, and a
 * description. Messages are arrows between the columns.
 */
export function renderTimeline(events: readonly TraceEvent[], options: TimelineOptions = {}): string[] {
  const { phrases = new Phrases() } = options;
  const rows = timelineRows(events, options.rows ?? 40, options.toEnd, phrases);
  const all = options.nodes ?? nodesOf(events);
  const nodes = all.length > MAX_IDLE_COLUMNS ? all.filter((node) => isIn(rows, node)) : all;
  const canvas = new Canvas(nodes, rows, { ...options, phrases });
  canvas.beginWith(rows);
  return [canvas.header(), ...rows.flatMap((row) => canvas.row(row))];
}

/** A change of a node's state, in words. */
export interface ChangeRow {
  readonly atUs: number;
  readonly node: NodeId;
  readonly text: string;
  /** The line that made it, and its caller. */
  readonly place: string | undefined;
}

/**
 * Draws each of the events in `news`, with the line behind each message and each call to a device, and
 * the changes that each step made. Steps that repeat are folded.
 *
 * @param events also has the sends of those messages.
 * @returns the lines, and the time of the last one if `options.rows` has cut the list short.
 */
export function renderSteps(
  events: readonly TraceEvent[],
  news: readonly TraceEvent[],
  options: Omit<TimelineOptions, 'toEnd'> & {
    readonly lines: LineIndex;
    readonly changes: readonly ChangeRow[];
  },
): { lines: string[]; cutAtUs: number | undefined } {
  const { phrases = new Phrases(), lines, changes } = options;
  const sends = new Map(events.filter(({ kind }) => kind === 'send').map((send) => [send.message, send]));
  const messages = new Map(news.map(({ sequence, message }) => [sequence, message]));
  const calls = new Set(news.filter(isDeviceCall).map(({ sequence }) => sequence));
  const senderOf = ({ sequence, from }: Row): string | undefined => {
    if (calls.has(sequence)) return placeOfStack(lines, lines.actionOf(sequence)?.stack.slice(0, 3) ?? []);
    const send = from === undefined ? undefined : sends.get(messages.get(sequence));
    const stack = send && lines.actionOf(send.sequence)?.stack;
    return stack && placeOfStack(lines, stack.slice(0, 2));
  };
  const unfolded: PlacedRow[] = [
    ...unfoldedRows(events, news, phrases).map((row) => ({ ...row, place: senderOf(row) })),
    ...changes.map((change) => ({ ...change, kind: 'change' as const, sequence: 0 })),
  ];
  // A step takes no time. Its changes follow the event that began it, and come before what it sends and a violation.
  const sent = new Set(sends.values().map(({ sequence }) => sequence));
  const rankOf = ({ kind, sequence }: Row): number => {
    if (kind === 'change') return 1;
    return kind === 'violation' || sent.has(sequence) ? 2 : 0;
  };
  unfolded.sort((a, b) => a.atUs - b.atUs || rankOf(a) - rankOf(b));
  const folded = foldSteps(unfolded, phrases);
  const limit = options.rows ?? Infinity;
  const cutAtUs = folded.length > limit ? folded[limit - 1]?.atUs : undefined;
  const isListed = ({ atUs }: Row): boolean => hundredths(atUs / 1000) <= hundredths((cutAtUs ?? 0) / 1000);
  // A fold must not count the steps after the cut.
  const rows = cutAtUs === undefined ? folded : foldSteps(unfolded.filter(isListed), phrases);
  const all = options.nodes ?? nodesOf(events);
  const nodes = all.length > MAX_IDLE_COLUMNS ? all.filter((node) => isIn(rows, node)) : all;
  const canvas = new Canvas(nodes, rows, { ...options, phrases });
  canvas.beginWith(rows);
  const drawn = rows.flatMap((row) => canvas.row(row, row.place, row.kind === 'change'));
  return { lines: [canvas.header(), ...drawn], cutAtUs };
}

/** Draws the steps that led to a failure as a timeline. */
export function renderWhy(
  steps: readonly WhyStep[],
  options: Omit<TimelineOptions, 'rows' | 'toEnd'> & {
    readonly lines?: LineIndex;
    readonly events?: readonly TraceEvent[] | undefined;
  } = {},
): string[] {
  const { phrases = new Phrases() } = options;
  const rows = steps.map((step) => ({
    ...rowOf(step, phrases),
    packet: packetAt(step, options.events ?? []),
  }));
  const all = options.nodes ?? [];
  const canvas = new Canvas(
    [
      ...new Set(rows.flatMap(({ packet }) => packet?.farSide ?? [])),
      ...all.filter((node) => isIn(rows, node)),
    ],
    rows,
    { ...options, phrases },
  );
  const index = options.lines ?? new LineIndex();
  const placeOf = ({ sequence, kind }: Row): string | undefined => {
    // A state that the test polled isn't the work of the step's first line.
    const isPolled = kind === 'state' && index.mainActionOf(sequence) === undefined;
    const line =
      kind === 'violation' || kind === 'boot' || isPolled ? undefined : lineBeside(index, sequence);
    return line === undefined ? undefined : visibleText(index.nameOf(line));
  };
  return [canvas.header(), ...rows.flatMap((row) => canvas.row(row, placeOf(row), true))];
}

/** A device's own report of a packet follows the call that sent it. */
function packetAt({ sequence }: WhyStep, events: readonly TraceEvent[]): Packet | undefined {
  const own = events.find((event) => event.sequence === sequence);
  const event =
    own?.kind === 'observe' && own.node === undefined
      ? events.find((one) => one.sequence === own.parent)
      : own;
  return event && packetOf(event);
}

function rowOf({ kind, text, ...place }: WhyStep, phrases: Phrases): Row {
  return { ...place, kind: STEP_ROWS[kind] ?? 'state', text: phrases.visible(text) };
}

const STEP_ROWS: Partial<Readonly<Record<TraceKind, RowKind>>> = {
  deliver: 'message',
  crash: 'crash',
  boot: 'boot',
  fault: 'fault',
  timeout: 'timeout',
  lost: 'lost',
  violation: 'violation',
};

function isIn(rows: readonly Row[], node: NodeId): boolean {
  return rows.some((row) => row.node === node || row.from === node);
}

/** Returns the entries of a legend for a timeline's marks. */
export function timelineLegend(ascii = false): Text[] {
  const { marks, start, shaft, right, lost } = ascii ? ASCII : UNICODE;
  return [
    msg`${start + shaft + right} delivered`,
    msg`${start + shaft + lost} lost`,
    msg`${marks.timeout} no reply`,
    msg`${marks.state} state`,
    msg`${marks.log} log`,
    msg`${marks.fault} fault`,
    msg`${marks.crash} crash`,
    msg`${marks.boot} boot`,
  ];
}

/** One character in the node columns. */
interface Cell {
  readonly style: TimelineStyle | undefined;
  readonly char: string;
}

const BLANK: Cell = { style: undefined, char: ' ' };

class Canvas {
  readonly #nodes: readonly NodeId[];
  readonly #glyphs: Glyphs;
  readonly #paint: (style: TimelineStyle, text: string) => string;
  readonly #textOf: (row: Row) => string;
  readonly #timeColumns: number;
  readonly #lane: number;
  readonly #textColumns: number;
  /** The nodes that are down, and when each one crashed. */
  readonly #down = new Map<NodeId, number>();

  constructor(
    nodes: readonly NodeId[],
    rows: readonly Row[],
    options: TimelineOptions & { readonly phrases: Phrases },
  ) {
    const width = options.width ?? 120;
    this.#nodes = nodes;
    this.#glyphs = options.ascii === true ? ASCII : UNICODE;
    this.#paint = options.paint ?? ((_, text) => text);
    const { phrases, translate } = options;
    this.#textOf = (row) => {
      const text = describeRow(row, phrases);
      const phrase = typeof text === 'string' ? {} : { phrase: text };
      return translate === undefined
        ? String(text)
        : visibleText(translate({ kind: row.kind, text: String(text), ...phrase }));
    };
    this.#timeColumns = rows.reduce((most, row) => Math.max(most, timeOf(row).length + 2), MIN_TIME_COLUMNS);
    const share = Math.floor(
      (width * (width < 100 ? 0.3 : 0.42) - this.#timeColumns) / Math.max(1, nodes.length),
    );
    // A few lanes have room for a name such as `client`.
    const named = nodes.length > 4 ? [] : nodes.map((node) => Math.min(6, node.length));
    this.#lane = Math.max(4, ...named, Math.min(10, share));
    this.#textColumns = Math.max(24, width - this.#timeColumns - this.#lane * nodes.length - 1);
  }

  /**
   * Marks the nodes that were down when these rows start. Those are the nodes whose first boot isn't preceded by a
   * crash.
   */
  beginWith(rows: readonly Row[]): void {
    for (const node of this.#nodes) {
      const first = rows.find((row) => row.node === node && (row.kind === 'boot' || row.kind === 'crash'));
      if (first?.kind === 'boot') this.#down.set(node, -1);
    }
  }

  header(): string {
    const names = this.#nodes.map((node) => center(fit(node, this.#lane), this.#lane)).join('');
    return this.#paint('time', `${'ms'.padStart(this.#timeColumns - 2)}  ${names}`.trimEnd());
  }

  /**
   * @param place the line of code to name after the text.
   * @param isShort whether the text has been shortened already.
   */
  row(row: Row, place?: string, isShort = false): string[] {
    // A node that acts is up, even if its boot isn't shown. But a message sent before a crash can arrive after it.
    const actor = row.from ?? row.node;
    const downSince = actor === undefined ? undefined : this.#down.get(actor);
    const isAlive =
      downSince !== undefined &&
      row.kind !== 'crash' &&
      (row.kind === 'boot' || (row.sentUs ?? row.atUs) > downSince);
    if (isAlive && actor !== undefined) this.#down.delete(actor);
    const lanes = this.#lanes(row);
    if (row.kind === 'crash' && row.node !== undefined) this.#down.set(row.node, row.atUs);
    const time = timeOf(row);
    const lines =
      isShort && row.kind !== 'violation' ? wrap(this.#textOf(row), this.#textColumns) : this.#describe(row);
    if (place !== undefined && displayWidth(`${lines.at(-1) ?? ''}  ${place}`) > this.#textColumns)
      lines.push('');
    const rest = this.#blankLanes();
    return lines.map((line, i) => {
      const stamp = this.#paint('time', (i === 0 ? time : '').padStart(this.#timeColumns - 2));
      // On the path to a failure, a green sentence would look like praise.
      const text = isShort && STYLES[row.kind] === 'state' ? line : this.#paint(STYLES[row.kind], line);
      const isPlaced = place !== undefined && i === lines.length - 1;
      const after = isPlaced ? `${line === '' ? '' : '  '}${this.#paint('time', place)}` : '';
      return `${stamp}  ${i === 0 ? lanes : rest} ${text}${after}`.trimEnd();
    });
  }

  #describe(row: Row): string[] {
    const { kind } = row;
    const text = this.#textOf(row);
    const max =
      kind === 'message' || kind === 'lost'
        ? MAX_MESSAGE_LINES
        : kind === 'violation'
          ? MAX_VIOLATION_LINES
          : MAX_LINES;
    const lines = wrap(text, this.#textColumns);
    if (lines.length <= max) return lines;
    const kept = lines.slice(0, max - 1);
    return [...kept, fit(lines.slice(max - 1).join(' '), this.#textColumns)];
  }

  /** Draws the node columns of a row, with its mark or arrow. */
  #lanes(row: Row & { readonly packet?: Packet | undefined }): string {
    const cells = this.#blankCells();
    const style = STYLES[row.kind];
    const at = this.#center(row.packet?.to ?? row.node);
    const start = this.#center(row.packet?.from ?? row.from);
    if (isGap(row)) return this.#joinCells(cells);
    if (at !== undefined && start !== undefined) this.#arrow(cells, start, at, row.kind === 'lost', style);
    else if (at !== undefined) cells[at] = { style, char: this.#glyphs.marks[row.kind] };
    else cells.fill({ style: 'gap', char: this.#glyphs.rule });
    return this.#joinCells(cells);
  }

  #arrow(cells: Cell[], from: number, to: number, isLost: boolean, style: TimelineStyle): void {
    const step = Math.sign(to - from);
    const { start, shaft, right, left, lost } = this.#glyphs;
    // A message from a node to itself has no arrow.
    if (step === 0) {
      cells[to] = { style, char: isLost ? lost : start };
      return;
    }
    const end = isLost ? to - step : to;
    for (let i = from; i !== end; i += step) cells[i] = { style, char: shaft };
    cells[from] = { style, char: start };
    cells[end] = { style, char: isLost ? lost : step > 0 ? right : left };
  }

  #blankLanes(): string {
    return this.#joinCells(this.#blankCells());
  }

  #blankCells(): Cell[] {
    const cells = Array.from({ length: this.#lane * this.#nodes.length }, () => BLANK);
    for (const node of this.#nodes) {
      const at = this.#center(node);
      if (at !== undefined && !this.#down.has(node)) cells[at] = { style: 'lane', char: this.#glyphs.lane };
    }
    return cells;
  }

  /** Colors each run of characters at once. An escape sequence per character would bloat the output. */
  #joinCells(cells: readonly Cell[]): string {
    let line = '';
    let run = '';
    let style: Cell['style'];
    for (const cell of [...cells, BLANK]) {
      if (cell.style !== style && run !== '') {
        line += style === undefined ? run : this.#paint(style, run);
        run = '';
      }
      style = cell.style;
      run += cell.char;
    }
    // Drop the blank that we added to end the last run.
    return run === '' ? line : line + run.slice(0, -1);
  }

  #center(node: NodeId | undefined): number | undefined {
    const index = node === undefined ? -1 : this.#nodes.indexOf(node);
    return index < 0 ? undefined : index * this.#lane + Math.floor((this.#lane - 1) / 2);
  }
}

function timeOf(row: Row): string {
  return isGap(row) ? '' : (row.atUs / 1000).toFixed(2);
}

/** Reports whether a row stands for hidden rows. */
function isGap({ kind }: Row): boolean {
  return kind === 'gap' || kind === 'fold';
}

function center(text: string, columns: number): string {
  const space = columns - displayWidth(text);
  const left = Math.max(0, Math.floor(space / 2));
  return ' '.repeat(left) + text + ' '.repeat(Math.max(0, space - left));
}
