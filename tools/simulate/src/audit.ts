import type { NodeId } from '@lockstep/api';
import type { ScriptWorld, Violation } from '@lockstep/simulator/suite';
import { brief } from './brief.ts';
import { mistakeIn, usersFrames } from './errors.ts';
import type { SimulationSpec } from './run.ts';

/** A sign of broken code that the user's own checks would miss. */
export interface Problem {
  /** The failure's property, and the text for the option `intended`. Tests depend on it, so never reword it. */
  readonly name: string;
  readonly message: string;
  readonly node?: NodeId | undefined;
  /** An error whose stack has the user's line. */
  readonly origin?: unknown;
}

/** What the runs of one test have found out. */
export interface Findings {
  readonly warnings: Map<string, Problem>;
  /** The names in the option `intended` whose problems haven't occurred. */
  readonly unused: Set<string>;
  /** Whether conditions get each node behind a proxy that selects its clock. That's slow, and changes identities. */
  bindsClocks: boolean;
}

/** Collects the problems of one run. */
export class Audit {
  /** A suspicion fails the test unless some seed clears it. */
  readonly suspicions = new Map<string, Problem>();
  readonly cleared = new Set<string>();
  /** Where each node last used its Host while it was starting, if the run is recorded. */
  readonly lastHostUse = new Map<NodeId, Error | undefined>();
  readonly isRecorded: boolean;
  /** Set before any of the user's code runs. */
  world: ScriptWorld | undefined;
  /** The node whose event is running. */
  node: NodeId | undefined;
  /** Each programming error, with its problem's name. An error counts only for the first call that it ends. */
  readonly mistakes = new Map<unknown, string>();
  /** The scopes that some node has served. */
  readonly served = new Set<string>();
  /** Each node and method that was called while the node had no service in that scope. */
  readonly calledUnserved = new Set<string>();
  /** For each node and scope: an error whose stack has the latest call of `serve`. */
  readonly serviceOrigins = new Map<string, Error>();
  /** For each node and method: whether the first call found a handler. */
  readonly #hadHandler = new Map<string, boolean>();
  readonly #unserved: (readonly [Problem, () => boolean])[] = [];
  readonly #confirmed: string | undefined;
  readonly #suspected: (readonly [Problem, () => boolean])[] = [];
  readonly intended: readonly string[];
  readonly findings: Findings;
  usesGlobals = false;
  /** The first crash. It counts even if the script has just ended. */
  crash: Violation | undefined;

  constructor({ intended = [], confirmed, findings }: SimulationSpec, isRecorded: boolean) {
    this.findings = findings;
    this.#confirmed = confirmed;
    this.intended = intended;
    this.isRecorded = isRecorded;
  }

  /** Ask this only about a problem that has occurred. */
  isIntended(name: string): boolean {
    this.findings.unused.delete(name);
    return this.intended.includes(name);
  }

  /** Captures the current stack. That's slow, and only a report needs it. */
  here(): Error | undefined {
    return this.isRecorded ? new Error('here') : undefined;
  }

  /** Adds the user's lines to a violation. */
  at(origin: unknown, violation: Violation): Violation {
    const stack = this.isRecorded ? usersFrames(origin) : '';
    return { ...violation, ...(stack !== '' && { stack }) };
  }

  /** Fails the run in a thread of its own, so that the user's code can't catch the failure. */
  end(violation: Violation, origin?: unknown): void {
    const { world } = this;
    if (violation.kind === 'crash') this.crash ??= this.at(origin, violation);
    void world?.spawn(() => world.fail(this.at(origin, violation)));
  }

  /** Fails the run, unless the problem is intended. */
  report(problem: Problem): void {
    if (!this.isIntended(problem.name)) this.end(violationOf(problem, this.intended), problem.origin);
  }

  /** Adds a warning to the test, unless the problem is intended. */
  warn(problem: Problem): void {
    if (!this.isIntended(problem.name) && !this.findings.warnings.has(problem.name))
      this.findings.warnings.set(problem.name, { ...problem, origin: problem.origin ?? new Error('here') });
  }

  /** Fails the run if a method threw because of a programming error. */
  threw(error: unknown, method: string, node: NodeId | undefined, caller?: Error): void {
    const mistake = mistakeIn(error);
    const name = `${mistake} in ${method}`;
    if (mistake === undefined || this.mistakes.has(error)) return;
    this.mistakes.set(error, name);
    const message = `${method}() failed ${node === undefined ? 'in the script' : `on ${node}`} with ${brief(error)}`;
    this.report({ name, message, node, origin: caller && usersFrames(error) === '' ? caller : error });
  }

  /** @param isFounded is asked when the script has ended. */
  suspect(problem: Problem, isFounded = (): boolean => true): void {
    if (!this.cleared.has(problem.name)) this.#suspected.push([problem, isFounded]);
  }

  /** A node may serve a method only at times, such as after its recovery or while it leads. */
  noteLookup(node: NodeId, method: string, hasHandler: boolean): void {
    const key = `${node} ${method}`;
    const hadAtFirst = this.#hadHandler.getOrInsert(key, hasHandler);
    if (hadAtFirst !== hasHandler) this.cleared.add(`unknown-method in ${method}`);
  }

  /** Suspects a call that found no handler. Once that is confirmed, the run ends at the call. */
  suspectCall(problem: Problem, isFounded = (): boolean => true): void {
    if (problem.name === this.#confirmed) this.report(problem);
    if (!this.intended.includes(problem.name)) this.#unserved.push([problem, isFounded]);
    this.suspect(problem, isFounded);
  }

  /** Names the first call that found no handler in the whole run. It may be why the run made no progress. */
  get unserved(): string | undefined {
    return this.#unserved.find(([{ name }, isFounded]) => !this.cleared.has(name) && isFounded())?.[0].name;
  }

  /** Called when the script has ended. Work that it left behind may run on, but has no time to finish. */
  finish(): void {
    for (const [problem, isFounded] of this.#suspected)
      if (!this.suspicions.has(problem.name) && isFounded()) this.suspicions.set(problem.name, problem);
  }
}

/** Words a problem, with the way to accept it. */
export function violationOf({ name, message, node }: Problem, intended: readonly string[] = []): Violation {
  const advice =
    intended.length === 0
      ? `To accept this, add the option intended: [${brief(name)}].`
      : `To accept this, the option intended needs the exact name ${brief(name)}, ` +
        `but it has only ${intended.map(brief).join(', ')}.`;
  return {
    kind: 'safety',
    property: name,
    message: `${message.trim().replace(/(?<![.?])$/, '.')} ${advice}`,
    declared: { headline: 'failed check' },
    ...(node !== undefined && { node }),
  };
}
