import type { Apply, ApplyMessage, Host, NodeId, Raft, RaftOptions } from '@lockstep/api';
import type { RaftStatus, StartResult, Timer } from '@lockstep/api';
import type { Judged } from './judging.ts';
import type { Show } from './fields.ts';
import { INPUT, OUTPUT, toAscii, type Message } from './protocol.ts';
import { GoServer, type Listener } from './server.ts';
import { Watchdog, type Fail } from './watchdog.ts';

/** What the servers of one run share with the test. The solution can't reach it. */
export interface Run extends Judged {
  /** `ApplyMsg` has no term, so we remember the one that `Start` returned for each command. */
  readonly terms: Map<string, number>;
  /** A call of `GetState` was blocked at the end of an event, so the judges may have missed a term. */
  hasMissedStatus: boolean;
  /** Some judges have missed the result of a {@link SlowStart}. */
  hasMissedStart: boolean;
  /** For each server that was the leader as soon as it had booted, its term. */
  readonly resumed: Map<NodeId, number>;
  /** Set if the latest call of `start` was slow. */
  slowStart?: SlowStart | undefined;
}

/**
 * A call of `Start` whose result the lab's synchronous `start` can't return. Either the call blocked, or the server had
 * left the term by the end of the event. The script waits for the result, and most judges never see it.
 */
export interface SlowStart {
  isOver: boolean;
  result?: StartResult;
  onOver?: () => void;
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
  readonly fail: Fail;
  readonly show: Show | undefined;
  readonly fromLines: Listener['fromLines'];
}

/** What `Snapshot` gets. The service needs the index and the term at boot, and a Go Raft doesn't deliver them then. */
type Envelope = [index: number, term: number, data: unknown];

/** Marks a command that isn't a plain string. */
const JSON_MARK = 'json:';

/** Makes a Go solution look like a `Raft` of the lab's contract. */
export class RaftPeer implements Raft {
  readonly #setup: PeerSetup;
  readonly #go: GoServer;
  readonly #watchdog: Watchdog;
  readonly #inbox: ApplyMessage[] = [];
  readonly #appliedTerms = new Map<number, number>();
  /** The calls of `Start` that haven't returned, by command. */
  readonly #starts = new Map<string, { readonly call: SlowStart; deadline?: Timer }>();
  #status: RaftStatus = { term: 0, isLeader: false };
  #ledTerm = 0;
  #isAlmostLeader = false;
  #isServiceBusy = false;
  #lastApplied = 0;
  #lastSnapshot = 0;
  #booted: (() => void) | undefined;

  constructor(setup: PeerSetup) {
    const { program, host, servers } = setup;
    this.#setup = setup;
    this.#watchdog = new Watchdog(host, setup.fail, () => this.#go.blocked());
    this.#go = new GoServer(program, host, servers, {
      shared: setup.run.shared,
      show: setup.show,
      fromLines: setup.fromLines,
      output: (message) => this.#output(message),
      stepped: (isLooking) => this.#stepped(isLooking),
      crashed: (error, frames) => this.#watchdog.crashed(error, frames),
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

  start(command: unknown): StartResult | undefined {
    const { run } = this.#setup;
    run.slowStart = undefined;
    if (this.#isAlmostLeader) return undefined;
    const isPlain = typeof command === 'string' && /^[ -~]*$/.test(command) && !command.startsWith(JSON_MARK);
    const data = isPlain ? command : JSON_MARK + toAscii(command);
    const [call, before]: [SlowStart, number] = [{ isOver: false }, this.#status.term];
    run.terms.set(data, before);
    this.#starts.set(data, { call });
    this.#go.send({ kind: INPUT.start, data });
    const { isOver, result } = call;
    if (isOver && result === undefined) return undefined;
    if (result !== undefined && (result.term >= this.#status.term || before === this.#status.term)) {
      if (result.term >= this.#status.term) this.#lead(result.term);
      return result;
    }
    if (!isOver) this.#starts.set(data, { call, deadline: this.#watchdog.expect('no deadlock/Start') });
    [run.slowStart, run.hasMissedStart] = [call, true];
    return undefined;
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
    else if (kind === OUTPUT.started) this.#started(message);
    else if (kind === OUTPUT.snapshot) this.#restore(a, data);
    else if (kind === OUTPUT.command && !(this.#setup.ignoresOld && a <= this.#lastApplied)) {
      const command: unknown = name.startsWith(JSON_MARK) ? parsed(name.slice(JSON_MARK.length)) : name;
      this.#queue({ kind: 'command', index: a, term: this.#setup.run.terms.get(name) ?? 0, command });
    }
  }

  #started({ a: index, b: term, c: isLeader, name }: Required<Message>): void {
    const start = this.#starts.get(name);
    if (start === undefined) return;
    this.#starts.delete(name);
    start.deadline?.cancel();
    start.call.isOver = true;
    if (isLeader === 1) {
      start.call.result = { index, term };
      this.#setup.run.terms.set(name, term);
    }
    start.call.onOver?.();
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
    if (this.#booted !== undefined && isLeader) this.#setup.run.resumed.set(this.#setup.host.id, term);
    this.#booted?.();
    this.#booted = undefined;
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
    if (isLooking) this.#setup.run.hasMissedStatus = true;
    this.#watchdog.stepped(isLooking);
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
