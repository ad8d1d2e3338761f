import type { Apply, ApplyMessage, Host, NodeId, Raft, RaftOptions, RaftStatus, Timer } from '@lockstep/api';
import type { Violation } from '@lockstep/test-harness/suite';
import { INPUT, OUTPUT, toAscii, type Message } from './protocol.ts';
import { GoServer } from './server.ts';
import { broken } from './words.ts';

/** What the servers of one run share with the test. The solution can't reach it. */
export interface Run {
  /** `ApplyMsg` has no term, so we remember the one that `Start` returned for each command. */
  readonly terms: Map<string, number>;
  /** The latest boot of each server. */
  readonly servers: Map<NodeId, GoServer>;
  /** A call of `GetState` was blocked at the end of an event, so the judges may have missed a term. */
  hasMissedStatus: boolean;
}

/** What one boot of a Go Raft needs. */
export interface PeerSetup extends RaftOptions {
  readonly program: string;
  readonly host: Host;
  readonly servers: readonly NodeId[];
  readonly run: Run;
  readonly apply: Apply;
  /** The tester of 2021 ignores commands and snapshots that its service already has. */
  readonly ignoresOld: boolean;
  /** Ends the run. */
  fail(violation: Violation & { readonly stack?: string }): void;
}

/** What `Snapshot` gets. The service needs the index and the term at boot, and a Go Raft doesn't deliver them then. */
type Envelope = [index: number, term: number, data: unknown];

/** Marks a command that isn't a plain string. */
const JSON_MARK = 'json:';
/** `Start` may wait this long for a goroutine that sleeps. */
const START_MS = 1000;
/** This is longer than two calls of `Call` can take. */
const DEADLOCK_MS = 15_000;

/** Makes a Go solution look like a `Raft` of the lab's contract. */
export class RaftPeer implements Raft {
  readonly #setup: PeerSetup;
  readonly #go: GoServer;
  readonly #inbox: ApplyMessage[] = [];
  readonly #appliedTerms = new Map<number, number>();
  #status: RaftStatus = { term: 0, isLeader: false };
  #ledTerm = 0;
  #isAlmostLeader = false;
  #isServiceBusy = false;
  #lastApplied = 0;
  #lastSnapshot = 0;
  #started: Required<Message> | undefined;
  #booted: (() => void) | undefined;
  #deadlock: Timer | undefined;

  constructor(setup: PeerSetup) {
    const { program, host, servers } = setup;
    this.#setup = setup;
    this.#go = new GoServer(program, host, servers, {
      output: (message) => this.#output(message),
      stepped: (isLooking) => this.#stepped(isLooking),
      crashed: (error, frames) => {
        const violation = broken('no crash/exit', { node: host.id, error }, { kind: 'crash' });
        setup.fail({ ...violation, ...(frames.length === 0 ? {} : { stack: frames.join('\n') }) });
      },
    });
  }

  /** Resolves once `Make` has returned. */
  async boot(): Promise<this> {
    await this.#go.load();
    this.#setup.run.servers.set(this.#setup.host.id, this.#go);
    // In the course, the service reads the stored snapshot itself.
    if (this.#go.saved.snapshot !== '') this.#restore(undefined, this.#go.saved.snapshot);
    await new Promise<void>((resolve) => {
      this.#booted = resolve;
      this.#go.boot();
    });
    return this;
  }

  status(): RaftStatus {
    return this.#status;
  }

  start(command: unknown): ReturnType<Raft['start']> {
    if (this.#isAlmostLeader) return undefined;
    const isPlain = typeof command === 'string' && /^[ -~]*$/.test(command) && !command.startsWith(JSON_MARK);
    const data = isPlain ? command : JSON_MARK + toAscii(command);
    this.#setup.run.terms.set(data, this.#status.term);
    this.#started = undefined;
    this.#go.send({ kind: INPUT.start, data });
    this.#go.hurry(START_MS, () => this.#started !== undefined);
    const started = this.#started as Required<Message> | undefined;
    if (started === undefined) this.#failBlocked('no deadlock/Start');
    if (started?.c !== 1) return undefined;
    const { a: index, b: term } = started;
    this.#setup.run.terms.set(data, term);
    if (term >= this.#status.term) this.#lead(term);
    return { index, term };
  }

  snapshot(index: number, data: unknown): void {
    // The course's service never passes a snapshot that is older than one it has taken or received.
    if (index <= this.#lastSnapshot) return;
    this.#lastSnapshot = index;
    const envelope: Envelope = [index, this.#appliedTerms.get(index) ?? 0, data];
    this.#go.send({ kind: INPUT.snapshot, a: index, data: toAscii(envelope) });
  }

  #output(message: Required<Message>): void {
    const { kind, a, b, name, data } = message;
    if (kind === OUTPUT.status) this.#report(a, b === 1);
    else if (kind === OUTPUT.started) this.#started = message;
    else if (kind === OUTPUT.snapshot) this.#restore(a, data);
    else if (kind === OUTPUT.command && !(this.#setup.ignoresOld && a <= this.#lastApplied)) {
      const command: unknown = name.startsWith(JSON_MARK) ? parsed(name.slice(JSON_MARK.length)) : name;
      this.#queue({ kind: 'command', index: a, term: this.#setup.run.terms.get(name) ?? 0, command });
    }
  }

  #restore(given: number | undefined, text: string): void {
    const envelope = parsed(text);
    const [own, term, data] = Array.isArray(envelope) ? (envelope as Envelope) : [0, 0, null];
    const index = given ?? own;
    if (this.#setup.ignoresOld && index <= this.#lastApplied) return;
    this.#lastSnapshot = Math.max(this.#lastSnapshot, index);
    this.#queue({ kind: 'snapshot', index, term, data });
  }

  #queue(message: ApplyMessage): void {
    this.#lastApplied = message.index;
    this.#appliedTerms.set(message.index, message.term);
    this.#go.hold(() => {
      this.#inbox.push(message);
      this.#deliver();
    });
  }

  /** The course's service is never slow, so ours doesn't block Go's applier. The messages wait here. */
  #deliver(): void {
    while (!this.#isServiceBusy) {
      const message = this.#inbox.shift();
      if (message === undefined) return;
      this.#isServiceBusy = true;
      const result = this.#setup.apply(message);
      this.#isServiceBusy = result !== undefined;
      void result?.then(() => {
        this.#isServiceBusy = false;
        this.#deliver();
      });
    }
  }

  /** A real `GetState` waits for a save in progress, so a new leader counts only once its saves are durable. */
  #report(term: number, isLeader: boolean): void {
    this.#booted?.();
    this.#isAlmostLeader = isLeader && term !== this.#ledTerm;
    this.#status = { term, isLeader: isLeader && !this.#isAlmostLeader };
    if (!this.#isAlmostLeader) return;
    this.#go.hold(() => {
      if (this.#isAlmostLeader && this.#status.term === term) this.#lead(term);
    });
  }

  #lead(term: number): void {
    const isNew = term !== this.#ledTerm;
    [this.#status, this.#ledTerm, this.#isAlmostLeader] = [{ term, isLeader: true }, term, false];
    if (isNew) this.#setup.onLeader?.(term);
  }

  #stepped(isLooking: boolean): void {
    if (isLooking) {
      this.#setup.run.hasMissedStatus = true;
      this.#deadlock ??= this.#setup.host.clock.after(DEADLOCK_MS, () =>
        this.#failBlocked('no deadlock/GetState'),
      );
      return;
    }
    this.#deadlock?.cancel();
    this.#deadlock = undefined;
  }

  #failBlocked(id: 'no deadlock/GetState' | 'no deadlock/Start'): void {
    const values = { node: this.#setup.host.id, seconds: DEADLOCK_MS / 1000 };
    this.#setup.fail({ ...broken(id, values, { kind: 'liveness' }), stack: this.#go.blocked().join('\n') });
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
