/*
 * A leader may append entries of its own (Raft §8). MIT's tester treats them like any command, and only a few of its
 * tests notice them. The lab's contract forbids them, so here they become commands that its judges accept.
 */
import type { ApplyMessage, StartResult } from '@lockstep/api';

/** How one of MIT's tests notices a no-op. */
export interface NoOpRule {
  /** It expects its own commands up to this index. */
  readonly commandsUpTo?: number;
  /** It fails on any entry that isn't an int. */
  readonly needsInts?: true;
  /** It expects consecutive indexes from one leader. */
  readonly forbidsGaps?: true;
}

/** The tests that notice a no-op. They're the same in every year that has them. */
export const NO_OP_RULES: Readonly<Record<string, NoOpRule>> = {
  'raft/B/basic-agree': { commandsUpTo: 3 },
  'raft/B/rpc-bytes': { commandsUpTo: 11 },
  'raft/B/follower-failure': { commandsUpTo: 3 },
  'raft/B/leader-failure': { commandsUpTo: 4 },
  'raft/B/fail-no-agree': { commandsUpTo: 1 },
  'raft/B/count': { forbidsGaps: true },
  'raft/C/reliable-churn': { needsInts: true },
  'raft/C/unreliable-churn': { needsInts: true },
};

/** The no-ops of one run. */
export class NoOps {
  readonly #rule: NoOpRule;
  readonly #commands = new Set<string>();
  /** For each index, the latest term in which `Start` has returned it. */
  readonly #startTerms = new Map<number, number>();
  readonly #appliedTerms = new Map<number, number>();
  #latestTerm = 0;

  constructor(rule: NoOpRule = {}) {
    this.#rule = rule;
  }

  /** True if a leader's indexes may skip one. A wrong index still shows once the command is applied. */
  get allowsGaps(): boolean {
    return this.#rule.forbidsGaps !== true;
  }

  sawTerm(term: number): void {
    this.#latestTerm = Math.max(this.#latestTerm, term);
  }

  started({ index, term }: StartResult): void {
    this.#startTerms.set(index, Math.max(term, this.#startTerms.get(index) ?? 0));
  }

  applied({ index, term }: ApplyMessage): void {
    this.#appliedTerms.set(index, term);
  }

  /** Only a later leader can replace a command. Without one, an unknown value there is a damaged command. */
  mayBeAt(index: number): boolean {
    return (this.#startTerms.get(index) ?? -1) < this.#latestTerm;
  }

  /** @param text the no-op's value, as Go prints it. */
  failsTest(index: number, text: string): boolean {
    const { commandsUpTo = 0, needsInts = false } = this.#rule;
    return index <= commandsUpTo || (needsInts && !/^-?\d+$/.test(text));
  }

  /** `ApplyMsg` has no term, so a no-op gets that of the entry before it. */
  messageFor(index: number, text: string): ApplyMessage {
    const command = `${text}#no-op ${index}`;
    this.#commands.add(command);
    return { kind: 'command', index, term: this.#appliedTerms.get(index - 1) ?? 0, command };
  }

  /** Reports whether a command is from {@link messageFor}. */
  has(command: string): boolean {
    return this.#commands.has(command);
  }
}
