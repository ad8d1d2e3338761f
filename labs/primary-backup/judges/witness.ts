import type { Judge, Moment, Occurrence, Violation, WorldView } from '@lockstep/test-harness/suite';
import { shortHex } from '../src/hex.ts';
import { nameOfInput } from '../src/input-names.ts';
import { IN_DOUBT_MS, SETTLED_MS, START_US } from '../src/numbers.ts';
import type { DiskDone, PacketSent, PrimaryBackupObservation, StateHashed } from '../src/seen.ts';
import { firstBackup } from '../src/settings.ts';
import { broken, type Property } from '../src/words.ts';
import { GenuineInputs } from './genuine-inputs.ts';
import { Lineage } from './lineage.ts';
import { MachineRecord, requestKey } from './record.ts';
import type { Recorded, SavedState } from './record.ts';
import { SharedDisk } from './shared-disk.ts';

/** A packet that has gone out to the clients. */
interface SentPacket {
  readonly packet: string;
  /**
   * When each live machine sent the packet, in ms, with one entry for each period in which it was live. The latest
   * comes last.
   */
  readonly sentAtMs: Map<string, number>;
}

/** A packet or a disk write that a machine has released. */
interface Release {
  readonly from: MachineRecord;
  readonly madeAtMs: number;
  readonly atMs: number;
}

/**
 * Checks single-machine equivalence: clients must not be able to tell the servers from one machine. We call that
 * machine the *lineage*. It runs on the winner of the newest epoch. Its inputs are the log entries that it replayed,
 * followed by the inputs that it got while live. Clients must see every packet that the lineage sends (O*), and no
 * other packets.
 *
 * Most violations are reported as they happen. To find the rest, the judge replays the lineage at the end of the run.
 */
export class Witness implements Judge<PrimaryBackupObservation> {
  readonly property = 'single-machine equivalence' satisfies Property;
  readonly #world: Partial<WorldView>;
  readonly #first: string;
  readonly #second: string;
  readonly #machines = new Map<string, MachineRecord>();
  readonly #inputs = new GenuineInputs();
  readonly #disk = new SharedDisk();
  readonly #spoken = new Map<number, SentPacket>();
  readonly #released = new Map<number, Release>();
  readonly #written = new Map<number, Release & { readonly key: string }>();
  readonly #saved = new Map<string, SavedState>();
  /** The winner of each epoch. */
  readonly #winners: Map<number, string>;
  /** When each machine stopped being live, in ms. This excludes any time for which faults delayed its successor. */
  readonly #endedMs = new Map<string, number>();
  #live: MachineRecord | undefined;
  /**
   * The time at which the machine's state may have been lost from all servers, or `undefined` if a server still has
   * it.
   */
  #lostMs: number | undefined;
  /** How long the script keeps a successor from going live, in ms. */
  #delayedMs = 0;

  constructor(world: Pick<WorldView, 'servers' | 'settings'> & Partial<WorldView>) {
    this.#world = world;
    this.#first = `${world.servers[0] ?? ''}.1`;
    this.#second = `${firstBackup(world) ?? ''}.1`;
    this.#winners = new Map([[1, this.#first]]);
  }

  observe(observation: PrimaryBackupObservation, moment: Moment): Violation | undefined {
    const id = `${moment.node ?? ''}.${moment.boot}`;
    if (observation.kind === 'machine-on') {
      const machine = new MachineRecord(id, observation);
      machine.model = this.#machines.get(this.#first);
      this.#machines.set(id, machine);
      if (id === this.#first) this.#goesLive(machine, moment);
      return undefined;
    }
    if (observation.kind === 'held-up') {
      const successor = this.#machines.get(`${observation.server}.${observation.boot}`);
      if (successor !== undefined) successor.heldUpMs += observation.ms;
      return undefined;
    }
    const machine = this.#machines.get(id);
    return machine === undefined
      ? this.#deviceSeen(observation, moment)
      : this.#machineSeen(machine, observation, moment);
  }

  /** The machines of all boots so far. */
  get machines(): MachineRecord[] {
    return [...this.#machines.values()];
  }

  /** Reports a disk request that completed more than once on a server's live machine. */
  repeatedCompletion(node: string, id: number): Violation | undefined {
    return this.#live?.node === node ? this.#inputs.repeatedCompletion(this.#live, id) : undefined;
  }

  #deviceSeen(observation: PrimaryBackupObservation, moment: Moment): Violation | undefined {
    if (observation.kind === 'gave-up') this.#lostMs = observation.soundUntilMs ?? 0;
    if (observation.kind === 'takeover-delayed') this.#delayedMs = observation.ms;
    const id = 'server' in observation ? `${observation.server}.${observation.boot}` : '';
    const machine = this.#machines.get(id);
    if (machine === undefined) return undefined;
    switch (observation.kind) {
      case 'delivered':
        this.#inputs.delivered(id, observation.packet);
        return undefined;
      case 'disk-done':
        return this.#diskDone(machine, observation, moment);
      case 'won':
        this.#winners.set(observation.epoch, id);
        if (machine !== this.#live) this.#goesLive(machine, moment);
        for (const any of this.#machines.values()) any.heldUpMs = 0;
        return undefined;
      case 'announced':
        if (this.#winners.get(observation.epoch) === id) return undefined;
        return broken('one primary/address', { node: machine.node, epoch: observation.epoch });
      case 'sent':
        return this.#sent(machine, observation, moment);
      default:
        return undefined;
    }
  }

  #machineSeen(
    machine: MachineRecord,
    observation: PrimaryBackupObservation,
    moment: Moment,
  ): Violation | undefined {
    switch (observation.kind) {
      case 'drawn':
        this.#inputs.drawn(machine.id, observation.word);
        return undefined;
      case 'input':
        return this.#input(machine, machine.add(observation, moment.atMs), moment);
      case 'output-made':
        machine.madeAtMs.set(observation.number, moment.atMs);
        return this.#made(machine, observation.number, observation.packet);
      case 'request-made':
        machine.requests.set(observation.request.id, {
          request: observation.request,
          key: requestKey(observation.request),
          madeAtMs: moment.atMs,
        });
        return this.#requested(machine, observation.request.id);
      case 'timer-armed':
        machine.armed(observation.count, moment.atMs + observation.delayUs / 1000);
        return undefined;
      case 'ran':
        machine.count = observation.count;
        return this.#lag(machine);
      case 'checkpoint':
        return checkpoint(machine, observation.count, observation.hash);
      case 'saved':
        this.#saved.set(observation.hash, machine.save(observation, moment.atMs));
        return undefined;
      case 'restored':
        return this.#restored(machine, observation, moment);
      default:
        return undefined;
    }
  }

  // Machines.

  #goesLive(machine: MachineRecord, { atMs }: Moment): void {
    if (this.#live !== undefined) {
      this.#live.part = 'dead';
      this.#endedMs.set(lifeOf(this.#live), atMs - machine.heldUpMs - this.#delayedMs);
    }
    machine.part = 'live';
    machine.lives++;
    machine.liveSinceMs = atMs;
    this.#live = machine;
  }

  #restored(machine: MachineRecord, { hash }: StateHashed, { atMs }: Moment): Violation | undefined {
    const saved = this.#saved.get(hash);
    const { node } = machine;
    if (saved === undefined) return broken('genuine state/foreign', { node });
    if (machine.part === 'live') return broken('genuine state/live', { node });
    machine.inherit(saved, atMs);
    return undefined;
  }

  /**
   * Checks that an input either matches the input at the same position in the replayed machine, or is new from the
   * hardware.
   */
  #input(machine: MachineRecord, made: Recorded, { atMs }: Moment): Violation | undefined {
    const index = machine.inputs.length - 1;
    if (machine.isFollowing && this.#isOfTheLog(machine, made, index)) return undefined;
    const { isFollowing } = machine;
    const values = { node: machine.node, what: nameOfInput(made.input), count: made.count };
    const found =
      machine.part === 'follower'
        ? broken('deterministic replay/other input', values)
        : this.#inputs.faultOf(machine, made.input, atMs);
    const fault = found && isFollowing ? { ...found, lead: { kind: 'wrong input' } } : found;
    if (fault !== undefined && isFollowing && this.#wasLoggedBeforeCrash(machine, made)) return undefined;
    if (machine.part === 'follower') return fault;
    machine.isFollowing = false;
    machine.ownSince ??= made.count;
    return fault;
  }

  /**
   * A primary can crash between logging an input and injecting it. If it could have injected this input next, we add
   * the input to its record and return true.
   */
  #wasLoggedBeforeCrash({ model, inputs }: MachineRecord, made: Recorded): boolean {
    if (model?.inputs.length !== inputs.length - 1 || made.count !== model.retired) return false;
    if (!this.#hasCrashed(model)) return false;
    const { input, atMs } = made;
    // The replay can come long after the primary read its clock.
    const readMs = input.kind === 'clock' ? Math.min(atMs, (input.microseconds - START_US) / 1000) : atMs;
    model.inputs.push({ ...made, node: model.node });
    if (this.#inputs.faultOf(model, input, readMs) === undefined) return true;
    model.inputs.pop();
    return false;
  }

  #hasCrashed({ node, boot }: MachineRecord): boolean {
    return this.#world.isUp?.(node) === false || this.#machines.has(`${node}.${boot + 1}`);
  }

  /** True if any current or former live machine had the same input. It needn't be the machine being replayed. */
  #isOfTheLog(machine: MachineRecord, made: Recorded, index: number): boolean {
    if (machine.model?.inputs[index]?.key === made.key) return true;
    const other = [...this.#machines.values()].find(
      (candidate) =>
        candidate !== machine &&
        candidate.lives > 0 &&
        machine.inputs.every(({ key }, i) => candidate.inputs[i]?.key === key),
    );
    if (other === undefined) return false;
    machine.model = other;
    return true;
  }

  #lag(machine: MachineRecord): Violation | undefined {
    const { maxLag, count } = machine;
    if (machine.id !== this.#first || this.#winners.size > 1) return undefined;
    const backup = this.#machines.get(this.#second);
    if (backup === undefined || count - backup.retired <= maxLag) return undefined;
    const values = { node: machine.node, ahead: count - backup.retired, limit: maxLag };
    return broken('bounded lag/ahead', values, { kind: 'budget' });
  }

  // Outputs.

  #sent(machine: MachineRecord, { number, packet }: PacketSent, { atMs }: Moment): Violation | undefined {
    const { node } = machine;
    if (machine.part === 'follower') {
      const ever = machine.lives === 0 ? 'never live' : 'live no more';
      return broken(`one primary/${ever}`, { node, number });
    }
    if (machine.outputs.get(number) !== packet)
      return broken('genuine outputs/packet', { node, number, packet: shortHex(packet) });
    const spoken = this.#spoken.getOrInsertComputed(number, () => ({ packet, sentAtMs: new Map() }));
    const life = lifeOf(machine);
    const lead = { kind: 'packet', number };
    const firstMs = spoken.sentAtMs.get(life);
    if (firstMs !== undefined) return broken('no packet twice/repeated', { node, number }, { lead });
    const [sender = '', beforeMs = atMs] = [...spoken.sentAtMs].at(-1) ?? [];
    spoken.sentAtMs.set(life, atMs);
    const madeAtMs = machine.madeAtMs.get(number) ?? atMs;
    if (spoken.packet === packet) this.#released.set(number, { from: machine, madeAtMs, atMs });
    // Only the original sender knew that the packet had gone out. So a resend is an error only if the original sender
    // had enough time to tell its backup.
    const ageMs = machine.liveSinceMs - beforeMs;
    if (ageMs > IN_DOUBT_MS && (this.#endedMs.get(sender) ?? 0) - beforeMs > IN_DOUBT_MS)
      return broken('no packet twice/late', { node, number, age: Math.round(ageMs) }, { lead });
    if (spoken.packet !== packet) return this.#deadBranch(number);
    const own = this.#live?.outputs.get(number);
    return own === undefined || own === packet ? undefined : this.#deadBranch(number);
  }

  #made(machine: MachineRecord, number: number, packet: string): Violation | undefined {
    machine.outputs.set(number, packet);
    const spoken = this.#spoken.get(number);
    if (spoken === undefined || spoken.packet === packet || machine !== this.#live) return undefined;
    return this.#deadBranch(number);
  }

  #diskDone(
    machine: MachineRecord,
    { request, completion }: DiskDone,
    { atMs }: Moment,
  ): Violation | undefined {
    this.#inputs.completed(machine.id, completion);
    const key = requestKey(request);
    const made = machine.requests.get(request.id);
    if (made?.key !== key)
      return broken('genuine outputs/request', { node: machine.node, request: request.id });
    if (request.operation === 'read' || !completion.ok) return undefined;
    this.#disk.executed(request);
    this.#written.set(request.id, { key, from: machine, madeAtMs: made.madeAtMs ?? atMs, atMs });
    const live = this.#live?.requests.get(request.id);
    return live === undefined || live.key === key ? undefined : this.#deadWrite(request.id);
  }

  #requested(machine: MachineRecord, request: number): Violation | undefined {
    const written = this.#written.get(request);
    if (written === undefined || machine !== this.#live) return undefined;
    return machine.requests.get(request)?.key === written.key ? undefined : this.#deadWrite(request);
  }

  /** Reports a packet that went out, but that the live machine doesn't send. */
  #deadBranch(number: number): Violation {
    const lead = { kind: 'packet', number };
    const events = this.#eventsOf(this.#released.get(number));
    return broken('single-machine equivalence/other packet', { number }, { events, lead });
  }

  #deadWrite(request: number): Violation {
    const events = this.#eventsOf(this.#written.get(request));
    return broken('single-machine equivalence/write', { request }, { events });
  }

  /** Points to the moment when a former primary released an output that its successor had to acknowledge first. */
  #eventsOf(release: Release | undefined): Occurrence[] {
    if (release === undefined || this.#live === undefined || this.#live === release.from) return [];
    const needed = { from: this.#live.node, sinceMs: release.madeAtMs };
    return [{ node: release.from.node, atMs: release.atMs, needed }];
  }

  // Final checks.

  finish({ atMs }: Moment): Violation | undefined {
    const live = this.#live;
    if (live === undefined) return undefined;
    const { outputs, requests, difference } = new Lineage(live);
    if (difference !== undefined)
      return broken('single-machine equivalence/replay', { node: live.node, difference });
    // A winner that crashed before it took an input of its own may not have finished replaying the log.
    const isCutShort = live.isFollowing && this.#hasCrashed(live);
    const contradiction = isCutShort ? undefined : this.#contradiction(outputs, requests);
    if (contradiction !== undefined) return contradiction;
    for (const number of outputs.keys()) {
      const ageMs = (this.#lostMs ?? atMs) - (live.madeAtMs.get(number) ?? 0);
      if (this.#spoken.has(number) || ageMs < SETTLED_MS) continue;
      return broken('no packet lost/never out', { number }, { lead: { kind: 'packet', number } });
    }
    const sector = isCutShort ? undefined : this.#disk.firstDifference(requests, live.inputs);
    return sector === undefined ? undefined : broken('one disk/wrong sector', { sector });
  }

  /** Reports a packet or a write that went out, but that the lineage doesn't make. */
  #contradiction(outputs: Lineage['outputs'], requests: Lineage['requests']): Violation | undefined {
    for (const [number, { packet }] of this.#spoken) {
      if (outputs.get(number) !== packet) return this.#deadBranch(number);
    }
    for (const [request, { key }] of this.#written) {
      if (requests.get(request)?.key !== key) return this.#deadWrite(request);
    }
    return undefined;
  }
}

/** Names the current or latest period in which a machine was live. */
function lifeOf({ id, lives }: MachineRecord): string {
  return `${id}#${lives}`;
}

/** A machine must pass through the same states as the machine that it follows. */
function checkpoint(machine: MachineRecord, count: number, hash: string): Violation | undefined {
  machine.hashes.set(count, hash);
  const other = machine.part === 'follower' ? machine.model?.hashes.get(count) : undefined;
  if (other === undefined || other === hash) return undefined;
  return broken('deterministic replay/other state', { node: machine.node, count });
}
