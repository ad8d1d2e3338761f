import type {
  DiskRequest,
  Exit,
  Host,
  Input,
  NodeId,
  Output,
  ReplicaDevices,
  ReplicaInspection,
  ReplicaOptions,
  VirtualMachine,
} from '@lockstep/api';
import { claim } from './claim.ts';
import type { Intake } from './intake.ts';
import { LogSender } from './log-sender.ts';
import type { ReplicaRpc } from './messages.ts';
import { MAX_GATHERED, RETRY_MS } from './numbers.ts';
import { Outbox } from './outbox.ts';
import { Recruiter } from './recruiter.ts';
import type { Copyable } from './recruiter.ts';
import { Signal } from './signal.ts';

/** The parts of a primary. */
export interface PrimaryParts {
  readonly host: Host;
  readonly machine: VirtualMachine;
  readonly devices: ReplicaDevices;
  readonly options: ReplicaOptions;
  readonly intake: Intake;
}

/** The state that a backup carries over when it becomes the primary. */
export interface Inheritance {
  /** The last wall clock value that the guest read. */
  readonly clock: number;
  /** Packets that the former primary may not have sent. */
  readonly inDoubt: readonly Output[];
  /** When the guest armed its timer, in ms on this server's clock. */
  readonly armedAtMs: number;
}

/** An input that is waiting to be injected. */
interface Arrival {
  readonly input: Input;
  /** For a timer, the count at which it was armed. The guest may have rearmed it since. */
  readonly armedAt?: number;
}

/** The live replica. It runs the guest, logs its inputs, and holds back its outputs. */
export class Primary {
  readonly #parts: PrimaryParts;
  readonly #onLost: () => void;
  readonly #outbox: Outbox;
  #epoch: number;
  #sender: LogSender | undefined;
  #recruiter: Recruiter | undefined;
  #copies = 0;
  /** A pending request to copy the machine the next time it stops. */
  #copyWanted: { readonly peer: NodeId; readonly take: (copy: Copyable) => void } | undefined;
  #isLive = true;
  #isHalted = false;
  readonly #arrivals: Arrival[] = [];
  #clock = 0;
  readonly #wake = new Signal();

  /** @param onLost called when another server has become the primary and this server's machine is free. */
  constructor(parts: PrimaryParts, epoch: number, onLost: () => void) {
    this.#parts = parts;
    this.#epoch = epoch;
    this.#onLost = onLost;
    this.#outbox = new Outbox(parts.host, parts.devices.network);
  }

  get epoch(): number {
    return this.#epoch;
  }

  /** The state of the log for the current or incoming backup. */
  get log(): ReplicaInspection | undefined {
    return this.#sender;
  }

  /** Starts with a fresh machine, and optionally a backup that has an identical one. */
  startWith(backup: NodeId | undefined): void {
    if (backup === undefined) {
      this.#recruit();
    } else {
      this.#sender = this.#logTo(backup);
      this.#sender.bind();
      this.#sender.open();
    }
    this.#start();
  }

  /** Goes live with a machine that has been replaying another primary's log (§2.3, §3.4). */
  takeOver({ clock, inDoubt, armedAtMs }: Inheritance): void {
    const { machine } = this.#parts;
    this.#clock = clock;
    void this.#announce();
    for (const output of inDoubt) {
      this.#outbox.add(output);
      this.#outbox.send(output);
    }
    for (const request of machine.pendingDisk) void this.#execute(request);
    this.#startTimer(armedAtMs);
    this.#recruit();
    this.#start();
  }

  #start(): void {
    this.#parts.intake.handTo((packet) => this.#arrived({ input: { kind: 'packet', packet } }));
    void this.#run();
  }

  /** Claims the service's address, so that clients' packets come to this server. */
  async #announce(): Promise<void> {
    const { host, devices } = this.#parts;
    while (this.#isLive) {
      try {
        return await devices.network.announce(this.#epoch);
      } catch {
        await host.clock.sleep(RETRY_MS);
      }
    }
  }

  // Managing the backup.

  #logTo(backup: NodeId): LogSender {
    const { host, machine } = this.#parts;
    const stream = { epoch: this.#epoch, copy: this.#copies++ };
    const sender = new LogSender(host, host.peer<ReplicaRpc>(backup), stream, {
      progress: () => this.#progress(sender),
      suspect: () => void this.#goOnAlone(sender),
      position: () => ({ reached: machine.count, released: this.#outbox.released }),
    });
    return sender;
  }

  #recruit(): void {
    const { host, options } = this.#parts;
    this.#recruiter?.close();
    this.#copyWanted = undefined;
    this.#recruiter = new Recruiter(host, options.peers, {
      copyFor: (peer) =>
        new Promise((take) => {
          this.#copyWanted = { peer, take };
          this.#interrupt();
        }),
      copied: () => this.#sender?.open(),
      abandoned: () => this.#abandon(),
    });
  }

  /** Takes a snapshot for the prospective backup, if one was requested. Call this only between runs. */
  #giveCopy(): void {
    const wanted = this.#copyWanted;
    if (wanted === undefined) return;
    this.#copyWanted = undefined;
    this.#sender = this.#logTo(wanted.peer);
    const { stream } = this.#sender;
    const rest = { clock: this.#clock, inDoubt: this.#outbox.inDoubt };
    wanted.take({ snapshot: this.#parts.machine.snapshot(), rest, stream });
  }

  #abandon(): void {
    this.#sender?.close();
    this.#sender = undefined;
  }

  /** The backup may have failed, or may think that we have. Only the shared storage can decide (§2.3). */
  async #goOnAlone(sender: LogSender): Promise<void> {
    const { host, devices } = this.#parts;
    if (sender.isBinding) {
      const won = await claim(host, devices.storage, this.#epoch + 1);
      if (!won) return this.#lose();
      this.#epoch++;
      this.#copies = 0;
    }
    if (!this.#isLive) return;
    this.#abandon();
    this.#outbox.release(Number.MAX_SAFE_INTEGER);
    this.#wake.raise();
    this.#recruit();
  }

  #lose(): void {
    if (!this.#isLive) return;
    this.#isLive = false;
    this.#sender?.close();
    this.#recruiter?.close();
    this.#outbox.close();
    this.#parts.intake.handTo(undefined);
    this.#interrupt();
  }

  /** Releases acknowledged outputs. A server with a fresh copy becomes the backup on its first reply. */
  #progress(sender: LogSender): void {
    if (!this.#isLive || sender !== this.#sender) return;
    if (!sender.isBinding) {
      sender.bind();
      // The current run began without a limit on the lag.
      this.#parts.machine.stop();
    }
    this.#outbox.release(sender.acknowledged);
    this.#wake.raise();
  }

  // Running the guest.

  /** Queues an input, and interrupts the guest to deliver it. */
  #arrived(arrival: Arrival): void {
    if (!this.#isLive) return;
    this.#arrivals.push(arrival);
    this.#interrupt();
  }

  #interrupt(): void {
    this.#parts.machine.stop();
    this.#wake.raise();
  }

  async #run(): Promise<void> {
    const { machine } = this.#parts;
    while (this.#isLive) {
      this.#giveCopy();
      const until = this.#limit();
      if (until <= machine.count) {
        await this.#wake.wait();
        continue;
      }
      const exit = await machine.run(until);
      if (!this.#isLive) break;
      this.#handle(exit);
      if (exit.kind === 'idle' && this.#arrivals.length === 0 && this.#copyWanted === undefined)
        await this.#wake.wait();
      while (!this.#isHalted) {
        const next = this.#arrivals.shift();
        if (next === undefined) break;
        this.#give(next);
      }
    }
    this.#onLost();
  }

  #handle(exit: Exit): void {
    const { devices, host } = this.#parts;
    switch (exit.kind) {
      case 'clock':
        return this.#give({ input: { kind: 'clock', microseconds: this.#readClock() } });
      case 'entropy':
        return this.#give({ input: { kind: 'entropy', word: devices.entropy() } });
      case 'output':
        this.#outbox.add(exit.output);
        return this.#hold(() => this.#outbox.send(exit.output));
      case 'disk':
        return this.#request(exit.request);
      case 'timer':
        return this.#startTimer(host.clock.now());
      case 'halt':
        this.#isHalted = true;
        return;
      default:
        return;
    }
  }

  /** Returns how far the machine may run without getting too far ahead of the backup (§2.2). */
  #limit(): number {
    const sender = this.#sender;
    if (this.#isHalted) return 0;
    if (sender === undefined) return Number.MAX_SAFE_INTEGER;
    if (!sender.isBinding) {
      if (sender.waiting > MAX_GATHERED) void this.#goOnAlone(sender);
      return Number.MAX_SAFE_INTEGER;
    }
    return sender.isFull ? 0 : sender.replayed + this.#parts.options.maxLagInstructions;
  }

  #give({ input, armedAt }: Arrival): void {
    const { machine } = this.#parts;
    if (!this.#isLive) return;
    if (input.kind === 'packet') this.#parts.intake.given();
    if (input.kind === 'timer' && machine.timer?.armedAt !== armedAt) return;
    this.#sender?.append({ count: machine.count, input });
    machine.inject(input);
  }

  /** Reads the clock for the guest, making sure that it never goes backward, even after a failover. */
  #readClock(): number {
    this.#clock = Math.max(this.#clock, this.#parts.devices.clock());
    return this.#clock;
  }

  /** Runs `act` once the backup has acknowledged that the machine reached this point. */
  #hold(act: () => void): void {
    const sender = this.#sender;
    const index = sender?.append({ count: this.#parts.machine.count }) ?? 0;
    if (sender?.isBinding === true) this.#outbox.hold(index, act);
    else act();
  }

  /** A write is visible to others, so it is held like a packet (§4.1). A read isn't. */
  #request(request: DiskRequest): void {
    if (request.operation === 'read') void this.#execute(request);
    else this.#hold(() => void this.#execute(request));
  }

  async #execute(request: DiskRequest): Promise<void> {
    const { host, devices } = this.#parts;
    while (this.#isLive) {
      try {
        const completion = await devices.storage.execute(request);
        if (completion === 'fenced') return this.#lose();
        return this.#arrived({ input: completion });
      } catch {
        await host.clock.sleep(RETRY_MS);
      }
    }
  }

  /** Schedules the guest's timer, which was armed at `armedAtMs`. */
  #startTimer(armedAtMs: number): void {
    const { host, machine } = this.#parts;
    const { timer } = machine;
    if (timer === undefined) return;
    const passed = host.clock.now() - armedAtMs;
    host.clock.after(Math.max(0, timer.delayUs / 1000 - passed), () => {
      if (this.#isLive) this.#arrived({ input: { kind: 'timer' }, armedAt: timer.armedAt });
    });
  }
}
