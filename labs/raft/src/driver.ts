import type { Raft, RaftStatus, StartResult } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { BootContext } from '@lockstep/test-harness/suite';
import { asCommand, change, makeCommand, show } from './commands.ts';
import type { Command } from './commands.ts';
import { isOneOfMany, payloadOf } from './payloads.ts';
import { Reader } from './reader.ts';
import { isIndex, isTerm } from './seen.ts';
import type { InspectedState, InspectedEntry, RaftObservation } from './seen.ts';
import { describe } from './service.ts';
import { say } from './words.ts';
import type { Service, ServiceSettings } from './service.ts';

/** A server's move to a later term. */
export interface TermChange {
  readonly term: number;
  /** Virtual time in ms. */
  readonly atMs: number;
  /** True if it led the previous term. */
  readonly hasLed: boolean;
}

/** A command, with the index and term that `start` returned for it. */
export interface Accepted extends StartResult {
  readonly command: Command;
}

/** Stands in for a status that isn't an object. */
const NO_STATUS: Partial<RaftStatus> = {};

/** The lab's handle on one boot of a server: the Raft instance and the service on top of it. */
export class Driver {
  readonly service: Service;
  readonly reader: Reader;
  readonly #raft: Raft;
  readonly #context: BootContext<RaftObservation>;
  /** As of the end of the node's last event. */
  #status: RaftStatus = { term: 0, isLeader: false };
  readonly #termChanges: TermChange[] = [];
  #accepted: Accepted | undefined;
  #applied = -1;
  #appliedAtMs = 0;
  #inspection = '';
  #entries: InspectedEntry[] = [];

  constructor(raft: Raft, service: Service, context: BootContext<RaftObservation>) {
    this.#raft = raft;
    this.service = service;
    this.reader = new Reader(raft, context);
    this.#context = context;
  }

  /** The server's status at the end of its last event. */
  get status(): RaftStatus {
    return this.#status;
  }

  /** The virtual time at which the service last made progress. */
  get appliedAtMs(): number {
    return this.#appliedAtMs;
  }

  /** The latest command that `start` has accepted in this boot. */
  get accepted(): Accepted | undefined {
    return this.#accepted;
  }

  /** Returns the first time in this boot that the server moved past this term. */
  leftTerm(term: number): TermChange | undefined {
    return this.#termChanges.find((change) => change.term > term);
  }

  /** Returns the command that the service has applied at `index` in this boot. */
  appliedAt(index: number): Command | undefined {
    return this.service.commands[index - 1];
  }

  /**
   * Calls Raft's `start`. Must run inside an event of the node.
   *
   * @param value what to pass to Raft instead of the command. The service maps it back to the command.
   */
  propose(command: Command, value: unknown = command): StartResult | undefined {
    this.#context.observe({ kind: 'offered', command });
    const {
      changesData = false,
      isStrict = false,
      leaderMustAccept = isStrict,
    } = this.#context.settings as ServiceSettings;
    const isPlain = isStrict && isOneOfMany(command);
    const payload = isStrict && !isPlain ? payloadOf(command) : undefined;
    const boxed: unknown = changesData && !isPlain && value === command ? { text: command } : value;
    const given: unknown = payload === undefined ? boxed : { text: command, payload };
    const answer: unknown = this.#raft.start(given);
    if (changesData) change(given);
    if (answer === undefined) {
      this.#context.observe({ kind: 'refused', command });
      if (leaderMustAccept && this.#readStatus().isLeader)
        this.#misused(say('leader refuses', { command: show(command) }));
      return undefined;
    }
    const { index, term } = (
      typeof answer === 'object' && answer !== null ? answer : {}
    ) as Partial<StartResult>;
    if (!isIndex(index) || !isTerm(term)) {
      const answered = `{index: ${describe(index)}, term: ${describe(term)}}`;
      this.#misused(say('answer of start', { answer: answered }));
      return undefined;
    }
    this.#accepted = { command, index, term };
    const status = this.#readStatus();
    this.#context.observe({
      kind: 'proposed',
      ...(isPlain ? {} : { text: say('takes', { command: show(command), index, term }) }),
      command,
      index,
      term,
      status: { term: status.term, isLeader: status.isLeader },
    });
    return { index, term };
  }

  /** Calls `start` `count` times in the same event. */
  proposeMany(operation: string, count: number, nonce: string): void {
    for (let i = 0; i < count; i++) this.propose(makeCommand(operation, `${nonce}.${i}`));
  }

  /** Samples the server after each of its events. */
  sample(): void {
    const before = this.#status;
    const now = this.#readStatus();
    const { lastApplied } = this.service;
    const isSame =
      now.term === before.term && now.isLeader === before.isLeader && now.leaderHint === before.leaderHint;
    if (now.term > before.term)
      this.#termChanges.push({
        term: now.term,
        atMs: this.#context.worldMs?.() ?? this.#context.host.clock.now(),
        hasLed: before.isLeader,
      });
    if (lastApplied !== this.#applied) this.#appliedAtMs = this.#context.worldMs?.() ?? 0;
    if (!isSame || lastApplied !== this.#applied) {
      this.#status = now;
      this.#applied = lastApplied;
      const text = isSame ? undefined : describeChange(before, now);
      this.#context.observe({
        kind: 'status',
        ...now,
        applied: lastApplied,
        ...(text === undefined ? {} : { text }),
      });
    }
    if (this.#context.peek !== undefined) this.#inspect(this.#context.peek);
    this.service.states?.look(this.#raft);
  }

  #readStatus(): RaftStatus {
    const status: unknown = this.#raft.status();
    const isObject = typeof status === 'object' && status !== null;
    const { term, isLeader, leaderHint }: Partial<RaftStatus> = isObject ? status : NO_STATUS;
    const hasHint = leaderHint !== undefined;
    if (!isTerm(term) || typeof isLeader !== 'boolean' || (hasHint && typeof leaderHint !== 'string')) {
      const hint = hasHint ? `, leaderHint: ${describe(leaderHint)}` : '';
      const answer = `{term: ${describe(term)}, isLeader: ${describe(isLeader)}${hint}}`;
      this.#misused(say(hasHint ? 'answer of status, with a hint' : 'answer of status', { answer }));
      return { term: 0, isLeader: false };
    }
    return hasHint ? { term, isLeader, leaderHint } : { term, isLeader };
  }

  /** Reports changes in `inspect()` to the advisory judges, if the implementation has it. */
  #inspect(peek: (seen: RaftObservation) => void): void {
    const seen = this.#raft.inspect?.();
    if (seen === undefined) return;
    const { role, currentTerm, votedFor, commitIndex, lastIncludedIndex, lastIncludedTerm, lastIndex } = seen;
    const last = seen.entry(lastIndex)?.term ?? lastIncludedTerm;
    const key = [role, currentTerm, votedFor, commitIndex, lastIncludedIndex, lastIndex, last].join();
    if (key === this.#inspection) return;
    this.#inspection = key;
    const inspected: InspectedState = {
      kind: 'inspected',
      role,
      currentTerm,
      ...(votedFor === undefined ? {} : { votedFor }),
      commitIndex,
      lastIncludedIndex,
      lastIncludedTerm,
      lastIndex,
      entries: this.#changedEntries(lastIncludedIndex, lastIndex, (index) => seen.entry(index)),
    };
    peek(inspected);
  }

  #changedEntries(
    from: number,
    to: number,
    entryAt: (index: number) => { readonly term: number; readonly command: unknown } | undefined,
  ): InspectedEntry[] {
    const log: InspectedEntry[] = [];
    for (let index = from + 1; index <= to; index++) {
      const entry = entryAt(index);
      if (entry !== undefined) log.push({ index, term: entry.term, command: asCommand(entry.command) });
    }
    const known = this.#entries;
    this.#entries = log;
    // Both logs are sorted by index.
    let next = 0;
    const changed = log.findIndex(({ index, term, command }) => {
      while ((known[next]?.index ?? index) < index) next++;
      const old = known[next];
      return old?.index !== index || old.term !== term || old.command !== command;
    });
    return changed < 0 ? [] : log.slice(changed);
  }

  #misused(what: Sentence): void {
    this.#context.observe({ kind: 'misused', what });
  }
}

/** Describes a server's role as it sees it: `leader of term 3`, `follower of n2 in term 3`. */
export function describeRole({ term, isLeader, leaderHint: leader }: RaftStatus): Sentence {
  if (isLeader) return say('leader', { term });
  return leader === undefined ? say('no leader', { term }) : say('follower', { leader, term });
}

function describeChange(before: RaftStatus, now: RaftStatus): Sentence | undefined {
  const { term, isLeader, leaderHint: leader } = now;
  if (isLeader && !before.isLeader) return say('becomes leader', { term });
  if (before.isLeader && !isLeader) return say('steps down', { role: describeRole(now) });
  if (leader === undefined) return term === before.term ? undefined : say('enters term', { term });
  return say(term === before.term ? 'follows' : 'enters term of a leader', { term, leader });
}
