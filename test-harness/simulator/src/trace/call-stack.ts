import { Catches } from './catches.ts';
import type { Declaration } from './field-watcher.ts';
import type { ReceivedFact, ReturnedFact } from './record.ts';
import type { SourceFile } from './source-lines.ts';
import { Watcher, type ChangeSite, type Probe } from './watcher.ts';

/*
 * Instrumented code keeps its own call stack here. The engine's stack traces wouldn't do: they are slow, they differ
 * between browsers, and a handler has already returned when its reply is sent.
 */

/** A statement, or the start of a function. */
export interface Statement {
  /** The line's id; see `LINES_PER_FILE`. */
  readonly line: number;
  /** Set for the first statement in a branch of an `if`. */
  readonly isBranch?: true;
  /** For a `return`: the name of the function whose result it returns, or an empty string. */
  readonly returns?: string;
  /** For the start of a function: its name. */
  readonly name?: string;
  /** For the start of a function: set if it can't await or yield. */
  readonly isSynchronous?: true;
  /** For a statement that jumps out of an `if`: the line of that condition. */
  readonly guard?: number;
  /** Set if this isn't a statement, but a change inside one. */
  readonly change?: ChangeSite;
  /** Set if this isn't a statement, but the declaration of this field. */
  readonly declares?: string;
}

/** The sources of instrumented code. The code refers to a statement by its index. */
export interface LineTable {
  readonly files: readonly SourceFile[];
  readonly statements: readonly Statement[];
}

/** The work on one request, which may take several steps. */
export interface RequestHandling {
  readonly ran: Set<number>;
  /** The handler's own call. */
  frame?: Frame;
  hasReplied?: true;
}

/** The most lines in one stack. */
export const MAX_DEPTH = 6;

/** The most suspended functions that we follow on one node. Code may abandon any number of them. */
const MAX_SUSPENDED = 2_000;

/** The most messages that a frame remembers. */
const MAX_WITHIN = 3;
const NO_MESSAGES: Frame['within'] = [];

/** Follows the calls of one implementation. All nodes share it, since only one of them runs at a time. */
export class CallStack {
  readonly table: LineTable;
  top: Frame | undefined = undefined;
  /** Collects the statements of the current step. */
  ran: Set<number> | undefined = undefined;
  /** The request whose handler is the next function to start. */
  expected: RequestHandling | undefined = undefined;
  /** Collects the suspended functions of the node that is running, each with the time at which it stopped. */
  suspended: Map<Frame, number> | undefined = undefined;
  nowMs = 0;
  /** The message that the current step handles. */
  message: ReceivedFact | ReturnedFact | undefined = undefined;
  /** The frames report their changes to it. */
  readonly watcher = new Watcher();
  readonly catches = new Catches();
  readonly #unwatched = unwatchedFrame(this);

  constructor(table: LineTable) {
    this.table = table;
  }

  /**
   * Instrumented code calls this at the start of each function. A class's fields have no frame, so all declarations
   * call its property `declare`.
   */
  readonly enter: (statement: number) => Frame = Object.assign(
    (statement: number) => this.#enter(statement),
    {
      declare: <T>(value: T, declaration: Declaration): T => {
        this.watcher.fields?.declare(value, declaration);
        return value;
      },
    },
  );

  #enter(statement: number): Frame {
    if (this.watcher.isReading) throw new Error('the code must not run while its state is read');
    this.watcher.settle();
    if (this.watcher.skips(statement) && this.table.statements[statement]?.isSynchronous)
      return this.#unwatched;
    return new WatchedFrame(this, statement, this.watcher);
  }
}

/** One call of a function. Instrumented code calls `at`, `pause` and `exit`. */
export class Frame {
  /** See `Origin.within`. */
  readonly within: readonly (ReceivedFact | ReturnedFact)[];
  readonly #stack: CallStack;
  readonly #handling: RequestHandling | undefined;
  #caller: Frame | undefined;
  /** The first caller and its statement. While it's suspended at that statement, it awaits this function. */
  #origin: Frame | undefined;
  readonly #originStatement: number;
  #statement: number;
  #isPaused = false;
  #hasPaused = false;
  /** The `return` that has begun, and the call whose result it passes on. */
  #return: Statement | undefined = undefined;
  #delegate: Frame | undefined = undefined;

  constructor(stack: CallStack, statement: number) {
    const { top: caller, expected, table, message } = stack;
    const outer = caller?.within ?? NO_MESSAGES;
    const isNew = message !== undefined && outer.length < MAX_WITHIN && outer.at(-1) !== message;
    // With frozen prototypes, V8 discards the optimized code of `[...outer, message]` each time that it runs.
    this.within = isNew ? outer.concat(message) : outer;
    this.#stack = stack;
    this.#caller = this.#origin = caller;
    this.#originStatement = caller === undefined ? -1 : caller.#statement;
    this.#statement = statement;
    this.#handling = caller === undefined ? expected : caller.#handling;
    if (expected !== undefined) expected.frame = this;
    stack.expected = undefined;
    const name = table.statements[statement]?.name;
    if (caller !== undefined && name !== undefined && table.statements[caller.#statement]?.returns === name)
      caller.#delegate = this;
    this.#begin(statement);
  }

  /** True if the function works on a request whose caller is still waiting for the reply. */
  get isAwaitedByCaller(): boolean {
    return this.#handling !== undefined && this.#handling.hasReplied !== true;
  }

  /** A statement begins. */
  at(statement: number): void {
    this.#begin(statement);
  }

  #begin(statement: number): void {
    const stack = this.#stack;
    if (this.#isPaused) this.#resume();
    stack.top = this;
    this.#statement = statement;
    stack.ran?.add(statement);
    this.#handling?.ran.add(statement);
    const begun = stack.table.statements[statement];
    if (begun?.returns === undefined) return;
    this.#return = begun;
    this.#delegate = undefined;
  }

  /** The function is about to await or yield this value. */
  pause<T>(value: T): T {
    this.#leave();
    this.#isPaused = this.#hasPaused = true;
    const { suspended, nowMs } = this.#stack;
    if (suspended !== undefined && suspended.size < MAX_SUSPENDED) suspended.set(this, nowMs);
    return value;
  }

  /** The function returns or throws. */
  exit(): void {
    this.#leave();
    if (this.#hasPaused) this.#origin = undefined;
  }

  /** Like {@link lines}, but it goes on with the functions that await this one. */
  asyncLines(depth: number = MAX_DEPTH): number[] {
    const next = this.#caller ?? this.#awaiter;
    return depth === 0 ? [] : [this.#line, ...(next?.asyncLines(depth - 1) ?? [])];
  }

  /** A function that never paused may have passed this one's promise on to its own caller. */
  get #awaiter(): Frame | undefined {
    const origin = this.#origin;
    if (origin === undefined || origin.#statement !== this.#originStatement) return undefined;
    if (origin.#isPaused) return origin;
    return origin.#hasPaused ? undefined : origin.#awaiter;
  }

  #leave(): void {
    if (this.#isPaused) this.#resume();
    this.#stack.top = this.#caller;
    this.#caller = undefined;
  }

  /** The current line and the lines of the callers, innermost first. */
  lines(depth: number = MAX_DEPTH): number[] {
    return depth === 0 ? [] : [this.#line, ...(this.#caller?.lines(depth - 1) ?? [])];
  }

  /** The line at which the function ended. After `return helper()`, the helper's line comes first. */
  returnLines(depth: number = MAX_DEPTH): number[] {
    if (depth === 0) return [];
    return [...(this.#delegate?.returnLines(depth - 1) ?? []), this.#return?.line ?? this.#line];
  }

  get #line(): number {
    return this.#stack.table.statements[this.#statement]?.line ?? 0;
  }

  #resume(): void {
    this.#isPaused = false;
    this.#stack.suspended?.delete(this);
    this.#caller = this.#stack.top;
    this.#stack.ran?.add(this.#statement);
  }
}

/** A frame that also reports changes and decisions. Instrumented code calls its methods, and keeps keys in `held`. */
class WatchedFrame extends Frame {
  readonly held: Record<string, unknown> = {};
  readonly #watcher: Watcher;
  readonly #stack: CallStack;
  readonly #start: number;

  constructor(stack: CallStack, statement: number, watcher: Watcher) {
    super(stack, statement);
    this.#watcher = watcher;
    this.#start = statement;
    this.#stack = stack;
  }

  get catches(): Catches {
    return this.#stack.catches;
  }

  override at(statement: number): void {
    super.at(statement);
    this.#watcher.settle();
    const guard = this.#stack.table.statements[statement]?.guard;
    if (guard !== undefined) this.#watcher.decided(this, 'left', guard);
  }

  override pause<T>(value: T): T {
    this.#watcher.settle();
    return super.pause(value);
  }

  override asyncLines(depth?: number): number[] {
    this.#watcher.acts(this.#start);
    return super.asyncLines(depth);
  }

  override exit(): void {
    this.#watcher.settle();
    super.exit();
  }

  /** An expression has evaluated its last operand, and is about to make these changes. */
  watch<T>(operand: T, ...changes: readonly (readonly [site: number, probe: Probe | undefined])[]): T {
    this.#watcher.settle();
    const { fields } = this.#watcher;
    if (fields?.isListening === true) {
      for (const [site, probe] of changes) {
        const { line = 0, change } = this.#stack.table.statements[site] ?? {};
        if (change !== undefined) fields.watch(this, line, change, probe);
      }
    }
    if (this.#watcher.ignores(changes[0]?.[0] ?? 0)) return operand;
    for (const [site, probe] of changes) {
      const { line = 0, change } = this.#stack.table.statements[site] ?? {};
      // Without a probe, we can't tell whether the change happens or throws.
      if (change !== undefined && probe !== undefined) this.#watcher.watch(this, line, change, probe);
    }
    return operand;
  }

  /** The condition of an `if` that may also report a {@link skip} was true. */
  take(line: number): true {
    this.#watcher.log?.took(line);
    return true;
  }

  /** The condition of an `if` was false, and it has no `else`, or one that leaves. */
  skip(line: number): void {
    this.#watcher.settle();
    this.#watcher.decided(this, 'skipped', line);
  }
}

/** Stands in for the frames that we skip. It has only what instrumented code uses. */
function unwatchedFrame(stack: CallStack): Frame {
  const same = <T>(value?: T): T | undefined => value;
  const frame = {
    held: {},
    catches: stack.catches,
    at: same,
    exit: same,
    watch: same,
    take: () => true,
    skip: () => false,
  };
  return frame as unknown as Frame;
}
