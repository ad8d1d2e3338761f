import type { Host, NodeId, RaftStatus, RpcError } from '@lockstep/api';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import { doubtOnDecode, type Exhausted } from './crash.ts';
import { raiseDoubt } from './doubts.ts';
import { SharedGlobals } from './globals.ts';
import { fromPayload, toAscii, toPayload, type Handlers, type Service, type Signature } from './handlers.ts';
import { Instance, type DetachedStep, type Recording } from './instance.ts';
import type { Owner } from './machine.ts';
import { INPUT, type Encoded, type Output, type OutputOf, type Packet } from './protocol.ts';
import { blockedGoroutines } from './stacks.ts';
import { stateOf, StoredState } from './state.ts';
import { Warnings } from './warnings.ts';

/** What the Go programs of one run have in common. */
export class SharedRunState {
  readonly handlers: Handlers = new Map();
  /** The same for each machine, because two kinds of servers may have a type with the same name. */
  readonly handlersOn = new Map<NodeId, Handlers>();
  readonly warnings = new Warnings();
  readonly globals = new SharedGlobals();
  /** How the names of Raft's RPCs begin. From 2025, a student can rename that type. */
  raftPrefix = 'Raft.';
  /** The first machine's first draw chooses this for all. */
  newestFirstPercent: number | undefined;
  /** The servers that a test is about to crash between two writes. Each of their saves is a write of its own. */
  readonly savingApart = new Set<NodeId>();
  /** Called just before a server starts a write. */
  beforeWrite: ((node: NodeId) => void) | undefined;
}

/** What a lab adds to a {@link GoServer}. */
export interface Listener extends Pick<Owner, 'callsOvertake'> {
  readonly shared: SharedRunState;
  readonly recording: Recording;
  /** True if the machine is part of the tester's own process at MIT, and so shares its global variables. */
  readonly isInTester: boolean;
  /** Receives the lab's own outputs at once. Whatever other machines can notice must go through `hold`. */
  output?(output: Output): void;
  /** Called after each step, with the number of the call of `GetState` that is blocked, if any. */
  stepped(blockedPoll: number | undefined): void;
  crashed(error: string, frames: readonly string[], exhausted?: Exhausted): void;
  /** Returns the scope for an RPC such as `Raft.RequestVote`. The default is the server's own `Host`. */
  hostFor?(method: string): Host;
  /** Finds the machine for a name that was given to `labrpc.Named`. Calls to an unknown name are lost. */
  nodeNamed?(name: string): NodeId | undefined;
  /** Stands between the program and the network. It may delay `send`, and must pass on its result. */
  intercept?(to: NodeId, method: string, args: unknown, send: () => Promise<unknown>): Promise<unknown>;
}

/**
 * `Call` waits for a handler without a limit; see `Lab.waitsForHandlers`. But some of our networks lose messages
 * silently, and labrpc reports a loss within seven seconds.
 */
export const CALL = { timeoutMs: 7000 };
/** A handler that has run for this long is listed as blocked, whatever it waits for. */
export const STUCK_MS = 5000;
/** How long a call to an unknown name takes to fail. */
const UNKNOWN_MS = 50;
/** A step that only fires a timer and has no output rarely changes the status, so we poll only this often. */
const POLL_NS = 50e6;
/** Each boot draws its `gapEvery` for guest/bridge/hooks.go. 0 means no pauses before `Lock`. */
const GAP_EVERY = [0, 2, 2, 4];
/** Most runs have Go's usual order, and so does seed 1. With several cores, the other orders happen too. */
const NEWEST_FIRST_PERCENT = [100, 100, 100, 100, 100, 100, 50, 0];
/** The length of `callers` in guest/bridge/callers.go. */
const CALLERS = 6;
/** The name on the disk for the Persister's snapshot. */
export const SNAPSHOT = '(snapshot)';

/** A call of the Persister. `count` is the number of calls so far. */
interface Save {
  readonly count: number;
  readonly state: string;
  readonly snapshot: string;
  readonly lines: readonly SourcePlace[];
}

/** One boot of a Go server on a `Host`: its labrpc and its Persister. */
export class GoServer {
  /** The contents of the Persister. */
  readonly saved = { state: '', snapshot: '' };
  /** The latest result of `GetState`. */
  status: RaftStatus = { term: 0, isLeader: false };
  /** True once the solution's constructor has returned. It stays false on a client machine. */
  hasBooted = false;
  /** The ids of the calls for which the program is waiting. */
  readonly openCalls = new Set<number>();
  /** When its Raft last sent an RPC, by the server's clock. */
  latestRaftCallMs = -Infinity;
  readonly #boot = Promise.withResolvers<void>();
  /** Resolves once the solution's constructor has returned. */
  readonly booted = this.#boot.promise;
  readonly #host: Host;
  readonly #servers: readonly NodeId[];
  readonly #listener: Listener;
  readonly #seed: number;
  readonly #go: Instance;
  readonly #services = new Map<Host, Service>();
  /** The requests that have no reply yet, oldest first. */
  readonly #requests = new Map<
    number,
    { readonly sinceMs: number; reply(value: Encoded, lines: readonly SourcePlace[]): void }
  >();
  readonly #returns = new Map<number, (json: string) => void>();
  /** Output commit: whatever the program emits after a save waits until that save is durable. */
  readonly #held: { readonly save: number; readonly act: () => void }[] = [];
  readonly #stored = new StoredState();
  #storedSnapshot = '';
  readonly #unwritten: Save[] = [];
  #saves = 0;
  #durable = 0;
  #isWriting = false;
  #lastId = 0;
  #pollAtNs = 0;
  #polls = 0;
  #isPolling = false;

  constructor(program: string, host: Host, servers: readonly NodeId[], listener: Listener) {
    this.#host = host;
    this.#servers = servers;
    this.#listener = listener;
    // Shrinking may set every draw to zero, and even then all boots of all machines must differ.
    const own = Number.parseInt(host.id, 36) + Math.round(host.clock.now() * 1000) * 2 ** 16;
    const draw = host.random.integer(0, 2 ** 32 - 1);
    listener.shared.newestFirstPercent ??= NEWEST_FIRST_PERCENT[draw % NEWEST_FIRST_PERCENT.length];
    this.#seed = (draw ^ Math.imul(own, 0x9e3779b9)) | 1;
    this.#go = new Instance(program, host, listener.recording, this.#seed, {
      newestFirstPercent: listener.shared.newestFirstPercent,
      callsOvertake: listener.callsOvertake,
      isInTester: listener.isInTester,
      globals: listener.isInTester ? listener.shared.globals.join(host) : undefined,
      output: (output) => this.#output(output),
      wantsPoll: () => this.#wantsPoll(),
      crashed: (...crash) => listener.crashed(...crash),
      stepped: () => {
        this.#write();
        listener.stepped(this.#isPolling ? this.#polls : undefined);
      },
    });
  }

  /** Fills the Persister from the disk. */
  async load(): Promise<void> {
    const disk = new Map(await this.#host.disk.entries());
    this.saved.state = stateOf(disk);
    this.saved.snapshot = this.#storedSnapshot = (disk.get(SNAPSHOT) ?? '') as string;
    this.#stored.changeTo(this.saved.state);
  }

  /** Starts the program and calls its `Make`. If `mayPause` is false, there are no pauses before `Lock`. */
  boot(mayPause = true): void {
    const { id, random } = this.#host;
    this.#go.start(this.#seed >>> 22);
    const gapEvery = mayPause ? GAP_EVERY[random.integer(0, GAP_EVERY.length - 1)] : 0;
    this.send(INPUT.boot(this.#servers.indexOf(id), this.#servers.length, gapEvery ?? 0, this.saved));
  }

  /** See {@link Instance.send}. */
  send(input: Packet): void {
    this.#pollAtNs = 0;
    this.#go.send(input);
  }

  /** See {@link Instance.detach}. */
  detach(onOutput: (output: Output) => void): DetachedStep | undefined {
    return this.#go.detach(onOutput);
  }

  /** Calls a function that the program has published with `calls.Export`. Never resolves if the program ends first. */
  invoke<Result>(name: string, argument: unknown = null): Promise<Result> {
    return new Promise((resolve) => {
      this.#returns.set(++this.#lastId, (json) => resolve(JSON.parse(json) as Result));
      this.send(INPUT.invoke(this.#lastId, name, toAscii(argument)));
    });
  }

  /** The ids of the calls of {@link invoke} that haven't returned. */
  get invoked(): number[] {
    return [...this.#returns.keys()];
  }

  /** Performs an action as soon as everything that the program has saved so far is durable. */
  hold(act: () => void): void {
    if (this.#held.length === 0 && this.#saves === this.#durable) act();
    else this.#held.push({ save: this.#saves, act });
  }

  /** Lists where the goroutines are blocked. The server has no further effects, so call this only as a run ends. */
  blocked(): string[] {
    const [oldest] = this.#requests.values();
    const isStuck = oldest !== undefined && this.#host.clock.now() - oldest.sinceMs >= STUCK_MS;
    return blockedGoroutines(this.#host.id, this.#go.stacks(), isStuck);
  }

  #wantsPoll(): boolean {
    const { nowNs } = this.#go.machine;
    if (this.#isPolling || nowNs < this.#pollAtNs || this.#go.isStopped) return false;
    this.#pollAtNs = nowNs + POLL_NS;
    this.#polls++;
    return (this.#isPolling = true);
  }

  #output(output: Output): void {
    if (output.kind === 'status') this.#isPolling = false;
    else this.#pollAtNs = 0;
    switch (output.kind) {
      case 'call': {
        this.openCalls.add(output.id);
        if (output.method.startsWith(this.#listener.shared.raftPrefix))
          this.latestRaftCallMs = this.#host.clock.now();
        const lines = this.#go.linesOf(output, CALLERS);
        return this.hold(() => this.#call(output, lines));
      }
      case 'reply': {
        const lines = this.#go.marks?.takeReturn() ?? [];
        return this.hold(() => {
          this.#requests.get(output.id)?.reply(output, lines);
          this.#requests.delete(output.id);
        });
      }
      case 'return':
        this.#returns.get(output.id)?.(output.json);
        return void this.#returns.delete(output.id);
      case 'serve':
        return this.#serve(output);
      case 'save':
        return this.#save(output);
      case 'warning': {
        const warning = this.#listener.shared.warnings.add(output.warning, output.subject);
        if (warning && this.#listener.isInTester) raiseDoubt(() => doubtOnDecode(output.subject));
        return warning && this.#host.log.warn(String(warning));
      }
      case 'booted':
        this.hasBooted = true;
        for (const [host, service] of this.#services) host.serve(service);
        return this.#boot.resolve();
      default:
        if (output.kind === 'status') this.status = { term: output.term, isLeader: output.isLeader };
        return this.#listener.output?.(output);
    }
  }

  #call({ id, to, method, shape, data }: OutputOf<'call'>, lines: readonly SourcePlace[]): void {
    const { handlers, handlersOn } = this.#listener.shared;
    const answer = (input: Packet): void => {
      this.openCalls.delete(id);
      this.send(input);
    };
    const node = typeof to === 'string' ? this.#listener.nodeNamed?.(to) : this.#servers[to];
    if (node === undefined) return void this.#host.clock.after(UNKNOWN_MS, () => answer(INPUT.noReply(id)));
    const unknown = (): Packet => INPUT.noHandler(id, [...handlers.keys()]);
    const call = this.#hostFor(method).peer<Service>(node)[withoutService(method)];
    if (call === undefined) return;
    const signature = (): Signature | undefined => handlersOn.get(node)?.get(method) ?? handlers.get(method);
    const args = toPayload(data, shape, signature()?.argsShape);
    this.#go.races.sending(id, node, withoutService(method), args);
    const send = (): Promise<unknown> => this.#go.from(lines, () => call(args, CALL));
    void (this.#listener.intercept?.(node, withoutService(method), args, send) ?? send()).then(
      (payload) => {
        // The network carries only the method's name, so a wrong name of the service shows here.
        const handler = signature();
        if (handler === undefined) return answer(unknown());
        return answer(INPUT.reply(id, handler.parameter, fromPayload(payload, handler.replyShape)));
      },
      ({ code }: RpcError) => answer(code === 'unknown-method' ? unknown() : INPUT.noReply(id)),
    );
  }

  #hostFor(method: string): Host {
    return this.#listener.hostFor?.(method) ?? this.#host;
  }

  #serve({ method, signature, isRaft }: OutputOf<'serve'>): void {
    const { shared } = this.#listener;
    const { id, clock } = this.#host;
    if (isRaft) shared.raftPrefix = method.slice(0, -withoutService(method).length);
    shared.handlers.set(method, signature);
    shared.handlersOn.set(id, new Map(shared.handlersOn.get(id)).set(method, signature));
    const host = this.#hostFor(method);
    const service = this.#services.getOrInsert(host, {});
    service[withoutService(method)] = (args) =>
      new Promise((resolve) => {
        const returned = this.#listener.recording.code?.handler();
        const reply = ({ data, shape }: Encoded, lines: readonly SourcePlace[]): void => {
          returned?.(lines);
          resolve(toPayload(data, shape, signature.replyShape));
        };
        this.#requests.set(++this.#lastId, { sinceMs: clock.now(), reply });
        this.#go.races.serving(this.#lastId, withoutService(method), args);
        this.send(INPUT.request(this.#lastId, method, fromPayload(args, signature.argsShape)));
      });
  }

  #save(output: OutputOf<'save'>): void {
    const { state, snapshot } = output;
    if (state === this.saved.state && snapshot === this.saved.snapshot) return;
    Object.assign(this.saved, { state, snapshot });
    // The course's saves take no time, so they mustn't queue up behind our slow disk.
    const isApart = this.hasBooted && this.#listener.shared.savingApart.has(this.#host.id);
    if (!isApart) this.#unwritten.length = 0;
    this.#unwritten.push({ count: ++this.#saves, state, snapshot, lines: this.#go.linesOf(output, CALLERS) });
  }

  /** Only one write is pending at a time, because a later write may survive a crash without an earlier one. */
  #write(): void {
    const save = this.#isWriting ? undefined : this.#unwritten.shift();
    if (save === undefined) return;
    const { count, state, snapshot, lines } = save;
    const batch = this.#stored.changeTo(state);
    if (snapshot !== this.#storedSnapshot) batch[SNAPSHOT] = snapshot === '' ? undefined : snapshot;
    this.#storedSnapshot = snapshot;
    this.#isWriting = true;
    const written = (): void => {
      this.#durable = count;
      this.#isWriting = false;
      while ((this.#held[0]?.save ?? Infinity) <= this.#durable) this.#held.shift()?.act();
      this.#write();
    };
    // The course's disk never rejects a write.
    const write = (): void => void this.#host.disk.write(batch).then(written, write);
    if (this.hasBooted) this.#listener.shared.beforeWrite?.(this.#host.id);
    this.#go.from(lines, write);
  }
}

function withoutService(method: string): string {
  return method.slice(method.indexOf('.') + 1);
}
