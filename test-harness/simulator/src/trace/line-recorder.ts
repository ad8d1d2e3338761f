import type { NodeId } from '@lockstep/api';
import { MAX_DEPTH, type CallStack, type Frame, type RequestHandling } from './call-stack.ts';
import { ChangeLog, changesIn, type CodeReporter } from './change-log.ts';
import type { TraceKind } from './event.ts';
import { FieldWatcher } from './field-watcher.ts';
import type { HelperTest } from './helper-files.ts';
import { HISTORY_LINES, type HistoryRecorder } from './history.ts';
import type { Line, Origin, ReceivedFact, ReturnedFact, Wait } from './record.ts';
import {
  LineIndex,
  LINES_PER_FILE,
  type Action,
  type SourceLines,
  type SourcePlace,
  type StepLines,
} from './source-lines.ts';
import type { Watcher } from './watcher.ts';

/** The events that code causes by a call. */
const ACTION_OF: Partial<Readonly<Record<TraceKind, Action['kind']>>> = {
  send: 'send',
  'disk-write': 'write',
  log: 'log',
  device: 'report',
  observe: 'report',
  violation: 'report',
};

/** The most different actions that a step keeps. */
const MAX_ACTIONS = 40;
/** If the different steps need more characters than this, we forget them and start again. A failure is at the end. */
const MAX_CHARS = 4_000_000;

/** A step with statements in place of lines. */
interface Step {
  /** Code without statements has the negated ids of its lines instead. */
  readonly ran: Set<number>;
  readonly actions: Action[];
}

/** Refers to a step. A late reply changes the step of its request, and then all of that step's events follow. */
interface Slot {
  step: Step;
}

interface Entry {
  readonly sequence: number;
  readonly slot: Slot;
  action: number;
}

/** A request whose handler has started. */
export interface HandledRequest extends RequestHandling {
  readonly delivery: Entry | undefined;
  /** Where a handler in another language returned. */
  returnLines?: readonly number[];
}

/** Records which of the student's lines are behind each event. It only watches, so the run doesn't change. */
export class LineRecorder {
  readonly changes: ChangeLog;
  /** See `BootContext.code`. */
  readonly code: CodeReporter;
  readonly #stack: CallStack;
  /** A field's history needs neither the lines of steps nor the notes for a report. */
  readonly #isOfField: boolean;
  readonly #watcher: Watcher;
  readonly #isHelper: HelperTest;
  /** Most steps repeat an earlier one, so equal steps are stored once. */
  readonly #known = new Map<string, Step>();
  readonly #suspended = new Map<NodeId, Map<Frame, number>>();
  readonly #named = new Map<string, readonly Line[]>();
  readonly #linesAt = new WeakMap<readonly SourcePlace[], readonly Line[]>();
  #texts: LineIndex | undefined;
  #chars = 0;
  #entries: Entry[] = [];
  #node: NodeId | undefined = undefined;
  #slot: Slot | undefined = undefined;
  /** The action of the next event, if the call stack doesn't show it. */
  #next: Action | undefined = undefined;
  /** The delivery that the next message answers. */
  #answered: Entry | undefined = undefined;
  #request: HandledRequest | undefined = undefined;
  #hasEvents = false;
  #given: readonly number[] | undefined = undefined;

  constructor(stack: CallStack, history?: HistoryRecorder, isHelper: HelperTest = () => false) {
    this.#isHelper = isHelper;
    this.changes = new ChangeLog(isHelper);
    this.#stack = stack;
    this.#watcher = stack.watcher;
    this.#watcher.skimmed = stack.table.statements.map(() => 0);
    this.#isOfField = history?.field !== undefined;
    const names = history && stack.table.statements.flatMap((one) => one.change?.name ?? one.declares ?? []);
    this.#watcher.fields = history && new FieldWatcher(history, this.#watcher, names ?? []);
    this.code = {
      ...this.#reporter,
      history: history && { recorder: history, idsOf: (places) => this.#idsOf(places) },
    };
  }

  /** A node's step begins. In an omitted step, we follow only calls and rare changes. */
  begin(node: NodeId, nowMs = 0, isOmitted = false): void {
    this.#stack.suspended = this.#suspended.getOrInsertComputed(node, () => new Map());
    this.#stack.nowMs = nowMs;
    this.#node = node;
    this.#stack.top = this.#stack.message = undefined;
    if (this.#isOfField) return this.#watcher.begin(undefined, true);
    this.changes.begin(node, nowMs);
    this.#watcher.begin(this.changes, isOmitted);
    if (isOmitted) return;
    this.#hasEvents = false;
    this.#slot = { step: { ran: new Set(), actions: [] } };
    this.#stack.ran = this.#slot.step.ran;
  }

  /** The lab is about to call `status()` and `inspect()`, whose lines aren't part of the step. */
  look(): void {
    this.#watcher.isSkimming = this.#slot === undefined;
    this.#stack.ran = this.#watcher.log = undefined;
  }

  end(): void {
    if (this.#slot !== undefined && this.#hasEvents) this.#slot.step = this.#shared(this.#slot.step);
    this.#slot = this.#next = this.#answered = this.#stack.ran = this.#stack.expected = undefined;
    this.#request = this.#watcher.log = undefined;
    this.changes.end();
  }

  /** The trace has a new event. */
  event(sequence: number, kind: TraceKind, node: NodeId | undefined): void {
    const slot = this.#slot;
    if (kind === 'crash' && node !== undefined) this.#suspended.delete(node);
    if (slot === undefined || node !== this.#node || kind === 'crash') return;
    const isAnnounced = kind === 'send' || kind === 'timer' || kind === 'device';
    const action = (isAnnounced ? this.#next : undefined) ?? this.#here(ACTION_OF[kind]);
    const own = { sequence, slot, action: addAction(slot.step, action) };
    // One step may finish several handlers, so a reply gets the lines of its own request.
    this.#entries.push(isAnnounced && this.#answered !== undefined ? { ...this.#answered, sequence } : own);
    this.#hasEvents = true;
    if (isAnnounced) this.#next = this.#answered = undefined;
  }

  /** The trace has left out an event. */
  omitted(): void {
    this.#next = this.#answered = undefined;
  }

  /** The code sets a timer. Pass the result to {@link timerFires}. */
  timerSet(): Action | undefined {
    const action = this.#here('timer');
    if (this.#slot !== undefined) addAction(this.#slot.step, action);
    return action;
  }

  timerFires(set: Action | undefined): void {
    this.#next = set && { kind: 'fired', stack: set.stack };
  }

  /** The code calls a device or the lab. Pass the result to {@link returns}. */
  called(): Action | undefined {
    return this.#here('report');
  }

  returns(call: Action | undefined): void {
    this.#next = call;
  }

  /** Returns the current line, followed by the lines that call or await it. */
  waiting(): readonly Line[] {
    return this.#name(this.#given ?? this.#stack.top?.asyncLines() ?? []);
  }

  /** The ids of the current line and of its callers, for a history. They start outside the starter's helpers. */
  get callers(): number[] {
    const ids = [...new Set(this.#given ?? this.#stack.top?.asyncLines())];
    const own = ids.filter((id) => !this.#isHelper(id));
    return (own.length > 0 ? own : ids).slice(0, HISTORY_LINES);
  }

  /** The current step handles this message. */
  handles(message: ReceivedFact | ReturnedFact): void {
    this.#stack.message = message;
  }

  /** False for code in another language, which reports its lines through {@link code}. */
  get hasStatements(): boolean {
    return this.#stack.table.statements.length > 0;
  }

  /** Where the running code is. */
  get origin(): Origin {
    return { lines: this.waiting(), within: this.#stack.top?.within };
  }

  /** Where the handler returned. Read this after {@link handlerEnded}. */
  get returnLines(): readonly Line[] {
    return this.#name(this.#next?.kind === 'reply' ? this.#next.stack : []);
  }

  /** The functions that are suspended now. */
  get suspended(): Wait[] {
    return [...this.#suspended].flatMap(([node, frames]) =>
      [...frames]
        .filter(([frame]) => !this.#isYield(frame))
        .map(([frame, atMs]): Wait => {
          const lines = this.#name(frame.asyncLines());
          return { kind: 'await', node, atMs, event: 0, cause: 0, lines, isHandler: frame.isAwaitedByCaller };
        }),
    );
  }

  /** A generator that has yielded isn't waiting for anything. */
  #isYield(frame: Frame): boolean {
    const [id = 0] = frame.lines(1);
    this.#texts ??= new LineIndex({ files: this.#stack.table.files, steps: [], events: [] });
    return /\byield\b(?!.*\bawait\b)/.test(this.#texts.textOf(id));
  }

  #name(ids: readonly number[]): readonly Line[] {
    if (ids.length === 0) return [];
    const { files } = this.#stack.table;
    const nameOf = (id: number): string =>
      `${files[Math.floor(id / LINES_PER_FILE)]?.path ?? ''}:${id % LINES_PER_FILE}`;
    const key = ids.join();
    return this.#named.getOrInsertComputed(key, () =>
      [...new Set(ids)].map((id) => ({ id, name: nameOf(id) })),
    );
  }

  /** Call this between the delivery of a request and the call of its handler. */
  handlerStarts(): HandledRequest {
    this.#watcher.isSkimming = false;
    const last = this.#entries.at(-1);
    const request = { ran: new Set<number>(), delivery: last?.slot === this.#slot ? last : undefined };
    this.#stack.expected = this.#request = request;
    return request;
  }

  /** Call this before a reply is sent. Its step and the request's both get all of the handler's lines. */
  handlerEnded(request: HandledRequest, hasReturned: boolean): void {
    const { frame, ran, delivery, returnLines = frame?.returnLines() } = request;
    request.hasReplied = true;
    if (returnLines === undefined) return;
    this.#next = hasReturned ? { kind: 'reply', stack: [...new Set(returnLines)] } : undefined;
    for (const statement of ran) this.#slot?.step.ran.add(statement);
    if (delivery === undefined) return;
    const { slot } = delivery;
    const isEarlier = slot !== this.#slot;
    const step = isEarlier
      ? { ran: new Set([...slot.step.ran, ...ran]), actions: [...slot.step.actions] }
      : slot.step;
    this.#answered = delivery;
    delivery.action = addAction(step, this.#next);
    if (isEarlier) slot.step = this.#shared(step);
  }

  /** See `BootContext.fromLines`. */
  readonly fromLines = (stack: readonly SourcePlace[], act: () => void): void => {
    this.#given = this.#idsOf(stack);
    try {
      act();
    } finally {
      this.#given = undefined;
    }
  };

  readonly #reporter: CodeReporter = {
    changed: (places, name, before, after) => {
      if (before === undefined || before !== after)
        this.changes.add({ kind: 'changed', stack: this.#ran(places), name, before, after });
    },
    left: (places, kind = 'left') => this.changes.add({ kind, stack: this.#ran(places) }),
    took: (places) => this.changes.took(this.#ran(places)[0] ?? 0),
    handler: () => {
      const request = this.#request;
      return (places) => {
        const stack = this.#ran(places);
        if (request !== undefined && stack.length > 0) request.returnLines = stack;
      };
    },
  };

  #ran(places: readonly SourcePlace[]): number[] {
    const lines = this.linesAt(places);
    if (lines[0] !== undefined) this.reached(lines[0]);
    return lines.map(({ id }) => id);
  }

  /** A goroutine has woken or stopped at this line, so it ran in the current step. */
  reached({ id }: Line): void {
    this.#slot?.step.ran.add(-id);
  }

  /** Returns the student's lines among these places. */
  linesAt(stack: readonly SourcePlace[]): readonly Line[] {
    return this.#linesAt.getOrInsertComputed(stack, () => this.#name(this.#idsOf(stack)));
  }

  #idsOf(stack: readonly SourcePlace[]): number[] {
    const ids = stack.flatMap(({ file, line }) => {
      const index = this.#stack.table.files.findIndex(({ path }) => path === file);
      return index >= 0 && line >= 1 && line < LINES_PER_FILE ? [index * LINES_PER_FILE + line] : [];
    });
    return ids.slice(0, MAX_DEPTH);
  }

  /** Forgets the events that the trace has dropped. */
  dropBefore(first: number): void {
    this.#entries = this.#entries.filter(({ sequence }) => sequence >= first);
  }

  get recorded(): SourceLines {
    const { files, statements } = this.#stack.table;
    const indexes = new Map<Step, number>();
    const events = this.#entries
      .filter(({ slot: { step } }) => step.ran.size + step.actions.length > 0)
      .map(({ sequence, slot: { step }, action }) => {
        const index = indexes.getOrInsert(step, indexes.size);
        return [sequence, index, action] as const;
      });
    const branches = new Map<number, number>();
    for (const { line, isBranch } of statements)
      if (isBranch) branches.set(line, (branches.get(line) ?? 0) + 1);
    return {
      files,
      steps: [...indexes.keys()].map((step) => this.#linesOf(step, branches)),
      events,
      changes: changesIn(this.changes.notes),
    };
  }

  /** @param branches the number of branches on each line. */
  #linesOf({ ran, actions }: Step, branches: ReadonlyMap<number, number>): StepLines {
    const taken = new Map<number, number>();
    for (const index of ran) {
      const { line = Math.max(0, -index), isBranch = false } = this.#stack.table.statements[index] ?? {};
      taken.set(line, (taken.get(line) ?? 0) + Number(isBranch));
    }
    const partly = [...taken].flatMap(([line, count]) => (count < (branches.get(line) ?? 0) ? [line] : []));
    return { ran: [...taken.keys()], partly, actions };
  }

  #here(kind: Action['kind'] | undefined): Action | undefined {
    if (kind === undefined) return undefined;
    const stack = this.#given ?? this.#stack.top?.lines() ?? [];
    return stack.length === 0 ? undefined : { kind, stack: stack.filter((line, i) => line !== stack[i - 1]) };
  }

  #shared(step: Step): Step {
    let key = [...step.ran].join();
    for (const { kind, stack } of step.actions) key += `${kind}${stack.join()}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    if ((this.#chars += key.length) > MAX_CHARS) {
      this.#known.clear();
      this.#chars = 0;
      this.#entries = this.#entries.filter(({ slot }) => slot === this.#slot);
    }
    this.#known.set(key, step);
    return step;
  }
}

/** Returns the action's index in the step, or -1. */
function addAction({ actions }: Step, action: Action | undefined): number {
  if (action === undefined) return -1;
  const known = actions.findIndex(
    ({ kind, stack }) =>
      kind === action.kind &&
      stack.length === action.stack.length &&
      stack.every((line, i) => line === action.stack[i]),
  );
  return known >= 0 || actions.length === MAX_ACTIONS ? known : actions.push(action) - 1;
}
