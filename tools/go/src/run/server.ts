import type { Host, NodeId, RpcError, Timer } from '@lockstep/api';
import type { BootContext } from '@lockstep/test-harness/suite';
import { callersAt } from './callers.ts';
import { crashOf } from './crash.ts';
import { Fields, type Show } from './fields.ts';
import { Goroutines } from './goroutines.ts';
import { fromPayload, signatureOf, toPayload, type Handlers, type Signature } from './handlers.ts';
import { ENDLESS, Exit, Machine } from './machine.ts';
import { INPUT, OUTPUT, toAscii, type Message } from './protocol.ts';
import { blockedGoroutines } from './stacks.ts';
import { stateOf, StoredState } from './state.ts';
import { Warnings } from './warnings.ts';

/** What the Go programs of one run have in common. */
export class Shared {
  readonly handlers: Handlers = new Map();
  /** The same for each machine, because two kinds of servers may have a type with the same name. */
  readonly handlersOn = new Map<NodeId, Handlers>();
  readonly warnings = new Warnings();
}

/** What a lab adds to a {@link GoServer}. */
export interface Listener {
  readonly shared: Shared;
  /** Receives the lab's own outputs at once. Whatever other machines can notice must go through `hold`. */
  output(message: Required<Message>): void;
  /** Called after each step. `isLooking` is true if a call of `GetState` is blocked. */
  stepped(isLooking: boolean): void;
  crashed(error: string, frames: readonly string[]): void;
  /** Returns the scope for an RPC such as `Raft.RequestVote`. The default is the server's own `Host`. */
  hostFor?(method: string): Host;
  /** Finds the machine for a name that was given to `labrpc.Named`. Calls to an unknown name are lost. */
  nodeNamed?(name: string): NodeId | undefined;
  /** Stands between the program and the network. It may delay `send`, and must pass on its result. */
  intercept?(to: NodeId, method: string, args: unknown, send: () => Promise<unknown>): Promise<unknown>;
  /** Puts the fields of the solution's struct on the page of a recorded run. */
  readonly show?: Show | undefined;
  readonly fromLines?: BootContext['fromLines'];
  readonly switched?: BootContext['switched'];
}

type Service = Record<string, (args: unknown, options?: { readonly timeoutMs: number }) => Promise<unknown>>;

/** `Call` has no timeout, but in the course's tests it returns within seven seconds. */
const CALL = { timeoutMs: 7000 };
/** How long a call to an unknown name takes to fail. */
const UNKNOWN_MS = 50;
/** A step that only fires a timer and has no output rarely changes the status, so we look only this often. */
const LOOK_NS = 50e6;
/**
 * After such a step, timers are due no sooner than this. Goroutines that poll then wake up together. On Linux, an idle
 * Go program also sleeps for at least a millisecond.
 */
const IDLE_NS = 1.05e6;
/** Each boot draws its `gapEvery` for guest/bridge/hooks.go. 0 means no pauses before `Lock`. */
const GAP_EVERY = [0, 2, 2, 4];
const SNAPSHOT = '(snapshot)';

/** One boot of a Go server on a `Host`: its labrpc, its Persister, its clock and its output. */
export class GoServer {
  /** The contents of the Persister. */
  readonly saved = { state: '', snapshot: '' };
  readonly #host: Host;
  readonly #servers: readonly NodeId[];
  readonly #listener: Listener;
  readonly #program: string;
  readonly #go: Machine;
  readonly #fields: Fields | undefined;
  readonly #goroutines: Goroutines | undefined;
  readonly #services = new Map<Host, Service>();
  readonly #replies = new Map<number, (json: string, shape: string) => void>();
  readonly #returns = new Map<number, (json: string) => void>();
  /** Output commit: whatever the program emits after a save waits until that save is durable. */
  readonly #held: { readonly save: number; readonly act: () => void }[] = [];
  readonly #stored = new StoredState();
  #storedSnapshot = '';
  /** Attributes a write to the latest save. */
  #fromSave = directly;
  #saves = 0;
  #durable = 0;
  #isWriting = false;
  #requests = 0;
  #random: number;
  #timer: { readonly dueNs: number; readonly timer: Timer } | undefined;
  #lookAtNs = 0;
  #isLooking = false;
  /** The latest step only fired a timer, and had no output. */
  #isIdle = false;
  #exitTrace = '';
  #dump: string | undefined;

  constructor(program: string, host: Host, servers: readonly NodeId[], listener: Listener) {
    [this.#program, this.#host, this.#servers, this.#listener] = [program, host, servers, listener];
    // Shrinking may set every draw to zero, and even then all boots of all machines must differ.
    const own = Number.parseInt(host.id, 36) + Math.round(host.clock.now() * 1000) * 2 ** 16;
    this.#random = (host.random.integer(0, 2 ** 32 - 1) ^ Math.imul(own, 0x9e3779b9)) | 1;
    this.#fields = listener.show && new Fields(program, listener.show);
    this.#goroutines = listener.switched && new Goroutines(program, listener.switched);
    this.#go = Machine.for(program, host.id, {
      output: (message) => this.#output(message),
      wantsLook: () => this.#wantsLook(),
      random: () => (this.#random = (Math.imul(this.#random, 747796405) + 2891336453) | 0),
    });
  }

  /** Fills the Persister from the disk. */
  async load(): Promise<void> {
    const disk = new Map(await this.#host.disk.entries());
    const snapshot = (disk.get(SNAPSHOT) ?? '') as string;
    Object.assign(this.saved, { state: stateOf(disk), snapshot });
    this.#stored.changeTo(this.saved.state);
    this.#storedSnapshot = snapshot;
  }

  /** Starts the program and calls its `Make`. If `mayPause` is false, there are no pauses before `Lock`. */
  boot(mayPause = true): void {
    const { id, random, clock } = this.#host;
    const { state, snapshot } = this.saved;
    // Solutions seed their timeouts with the time of day, so servers that boot together must see different times.
    this.#go.nowNs = Math.round(clock.now() * 1e6) + 1e6 + (this.#random >>> 22);
    this.#guarded(() => this.#go.initialize());
    const name = `${state.length} ${mayPause ? GAP_EVERY[random.integer(0, GAP_EVERY.length - 1)] : 0}`;
    this.send({
      kind: INPUT.boot,
      a: this.#servers.indexOf(id),
      b: this.#servers.length,
      name,
      data: state + snapshot,
    });
  }

  /** Gives the program an input. If it's running, it takes the input by itself. */
  send(input: Message): void {
    this.#go.inputs.push(input);
    this.#wake();
    this.#step();
  }

  /** Calls a function that the program has published with `calls.Export`. Never resolves if the program ends first. */
  invoke<Result>(name: string, argument: unknown = null): Promise<Result> {
    return new Promise((resolve) => {
      this.#returns.set(++this.#requests, (json) => resolve(JSON.parse(json) as Result));
      this.send({ kind: INPUT.invoke, a: this.#requests, name, data: toAscii(argument) });
    });
  }

  /** Performs an action as soon as everything that the program has saved so far is durable. */
  hold(act: () => void): void {
    if (this.#held.length === 0 && this.#saves === this.#durable) act();
    else this.#held.push({ save: this.#saves, act });
  }

  /** Lists where the goroutines are blocked. The server has no further effects, so call this only as a run ends. */
  blocked(): string[] {
    if (this.#go.isInside) return [];
    this.#dump = '';
    this.#go.inputs.push({ kind: INPUT.stacks });
    this.#guarded(() => this.#go.step());
    return blockedGoroutines(this.#host.id, this.#dump);
  }

  #wake(): void {
    this.#lookAtNs = 0;
    this.#isIdle = false;
  }

  #step(): void {
    const [go, { clock }] = [this.#go, this.#host];
    if (go.isInside || this.#dump !== undefined) return;
    const worldNs = Math.round(clock.now() * 1e6) + 1e6;
    go.nowNs = Math.max(go.nowNs, worldNs);
    if (!this.#guarded(() => this.#stepAndShow())) return;
    const earliestNs = this.#isIdle ? go.nowNs + IDLE_NS : 0;
    this.#print();
    this.#write();
    this.#listener.stepped(this.#isLooking);
    // One timer of the Host stands for all of Go's.
    const dueNs = Math.ceil(Math.max(go.dueNs, earliestNs) / 1000) * 1000;
    if (dueNs === this.#timer?.dueNs) return;
    this.#timer?.timer.cancel();
    const fire = (): void => {
      this.#timer = undefined;
      this.#isIdle = true;
      go.nowNs = Math.max(go.nowNs, dueNs);
      this.#step();
    };
    this.#timer =
      dueNs === Infinity ? undefined : { dueNs, timer: clock.after((dueNs - worldNs) / 1e6, fire) };
  }

  /** The fields matter most after a panic. */
  #stepAndShow(): void {
    try {
      this.#go.step();
      this.#goroutines?.look(this.#go.bytes);
    } finally {
      this.#fields?.show(this.#go.bytes);
    }
  }

  /** Returns false if the program has ended. */
  #guarded(run: () => void): boolean {
    try {
      run();
      return true;
    } catch (error) {
      const remains = {
        printed: decoded(this.#go.printed),
        memoryBytes: this.#go.size,
        trace: this.#exitTrace,
      };
      this.#listener.crashed(...crashOf(error, remains));
      return false;
    }
  }

  #wantsLook(): boolean {
    if (this.#isLooking || this.#go.nowNs < this.#lookAtNs || this.#dump !== undefined) return false;
    this.#lookAtNs = this.#go.nowNs + LOOK_NS;
    return (this.#isLooking = true);
  }

  #print(): void {
    if (this.#go.printed === '') return;
    for (const line of decoded(this.#go.printed).trimEnd().split('\n')) this.#host.log.info(line);
    this.#go.printed = '';
  }

  #output(message: Required<Message>): void {
    const { kind, a, name, data } = message;
    if (this.#dump !== undefined) return void (kind === OUTPUT.text && (this.#dump = data));
    if (kind === OUTPUT.status) this.#isLooking = false;
    else this.#wake();
    this.#print();
    switch (kind) {
      case OUTPUT.call: {
        const fromCall = this.#fromCallers(message);
        return this.hold(() => this.#call(message, fromCall));
      }
      case OUTPUT.reply:
        return this.hold(() => {
          this.#replies.get(a)?.(data, name);
          this.#replies.delete(a);
        });
      case OUTPUT.return:
        this.#returns.get(a)?.(decoded(data));
        return void this.#returns.delete(a);
      case OUTPUT.serve:
        return this.#serve(name, data);
      case OUTPUT.save:
        if (data === this.saved.state && name === this.saved.snapshot) return;
        this.#saves++;
        this.#fromSave = this.#fromCallers(message);
        return void Object.assign(this.saved, { state: data, snapshot: name });
      case OUTPUT.exit:
        return void (this.#exitTrace = data);
      case OUTPUT.endless:
        this.#exitTrace = data;
        throw new Exit(ENDLESS);
      case OUTPUT.flood:
        this.#exitTrace = data;
        throw new Exit(`fatal error: out of memory, with ${a} goroutines that haven't ended`);
      case OUTPUT.warning: {
        const warning = this.#listener.shared.warnings.add(a, decoded(name));
        return warning && this.#host.log.warn(String(warning));
      }
      default:
        if (kind === OUTPUT.booted) this.#fields?.watch(a, message.b, data);
        if (kind === OUTPUT.booted) for (const [host, service] of this.#services) host.serve(service);
        return this.#listener.output(message);
    }
  }

  /** Returns a function that attributes an action to the lines that emit this output, even if it's held back. */
  #fromCallers({ c }: Required<Message>): typeof directly {
    const { fromLines } = this.#listener;
    if (fromLines === undefined) return directly;
    const stack = callersAt(this.#program, this.#go.bytes, c);
    return <T>(act: () => T): T => {
      let result;
      fromLines(stack, () => void (result = act()));
      return result as T;
    };
  }

  #call({ a, b, name: typed, data }: Required<Message>, fromCall: typeof directly): void {
    const [[name = '', argsShape = '', to = ''], { handlers, handlersOn }] = [
      typed.split('\t'),
      this.#listener.shared,
    ];
    const node = b < 0 ? this.#listener.nodeNamed?.(to) : this.#servers[b];
    if (node === undefined)
      return void this.#host.clock.after(UNKNOWN_MS, () => this.send({ kind: INPUT.noReply, a }));
    const unknown = (): void =>
      this.send({ kind: INPUT.noReply, a, b: 1, data: [...handlers.keys()].join(', ') });
    const call = this.#hostFor(name).peer<Service>(node)[methodOf(name)];
    if (call === undefined) return;
    const signature = (): Signature | undefined => handlersOn.get(node)?.get(name) ?? handlers.get(name);
    const args = toPayload(data, argsShape, signature()?.argsShape);
    const send = (): Promise<unknown> => call(args, CALL);
    void (
      this.#listener.intercept?.(node, methodOf(name), args, () => fromCall(send)) ?? fromCall(send)
    ).then(
      (payload) => {
        // The network carries only the method's name, so a wrong name of the service shows here.
        const handler = signature();
        if (handler === undefined) return unknown();
        const reply = fromPayload(payload, handler.replyShape);
        return this.send({
          kind: INPUT.reply,
          a,
          name: `${handler.parameter}\t${reply.shape}`,
          data: reply.data,
        });
      },
      ({ code }: RpcError) => (code === 'unknown-method' ? unknown() : this.send({ kind: INPUT.noReply, a })),
    );
  }

  #hostFor(method: string): Host {
    return this.#listener.hostFor?.(method) ?? this.#host;
  }

  #serve(name: string, types: string): void {
    const signature = signatureOf(types);
    const [{ handlers, handlersOn }, { id }] = [this.#listener.shared, this.#host];
    handlers.set(name, signature);
    handlersOn.set(id, new Map(handlersOn.get(id)).set(name, signature));
    const host = this.#hostFor(name);
    const service = this.#services.get(host) ?? {};
    this.#services.set(host, service);
    service[methodOf(name)] = (args) =>
      new Promise((resolve) => {
        this.#replies.set(++this.#requests, (json, shape) =>
          resolve(toPayload(json, shape, signature.replyShape)),
        );
        const { shape, data } = fromPayload(args, signature.argsShape);
        // A program that version 1.0.0 compiled has no shapes.
        this.send({ kind: INPUT.request, a: this.#requests, name: `${name}\t${shape}`.trimEnd(), data });
      });
  }

  /** Only one write is pending at a time, because a later write may survive a crash without an earlier one. */
  #write(): void {
    if (this.#isWriting || this.#durable === this.#saves) return;
    const [upTo, { state, snapshot }] = [this.#saves, this.saved];
    const batch = this.#stored.changeTo(state);
    if (snapshot !== this.#storedSnapshot) batch[SNAPSHOT] = snapshot === '' ? undefined : snapshot;
    [this.#storedSnapshot, this.#isWriting] = [snapshot, true];
    const written = (): void => {
      [this.#durable, this.#isWriting] = [upTo, false];
      while ((this.#held[0]?.save ?? Infinity) <= this.#durable) this.#held.shift()?.act();
      this.#write();
    };
    // The course's disk never rejects a write.
    const write = (): void => void this.#host.disk.write(batch).then(written, write);
    this.#fromSave(write);
  }
}

function directly<T>(act: () => T): T {
  return act();
}

function methodOf(name: string): string {
  return name.slice(name.indexOf('.') + 1);
}

function decoded(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}
