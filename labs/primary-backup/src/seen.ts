import type { GuestName } from '@lockstep/guest-machine';
import type { DiskCompletion, DiskRequest, Input, NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from '@lockstep/test-harness/explain';

/**
 * What this lab's judges observe. Some observations come from the wrapper around each virtual machine, and the rest
 * from the devices. The judges never look inside an implementation.
 */
export type PrimaryBackupObservation =
  | MachineObservation
  | DeviceObservation
  | ClientObservation
  | ContractViolated
  | { readonly kind: 'role'; readonly role: string; readonly epoch: number }
  | { readonly kind: 'status'; readonly text: string | Sentence };

/** Observations from the boundary of a machine. The `Moment` names its node. */
export type MachineObservation =
  | MachineStarted
  | InputInjected
  | OutputMade
  | RequestMade
  | { readonly kind: 'timer-armed'; readonly count: number; readonly delayUs: number }
  | { readonly kind: 'drawn'; readonly word: number }
  | InputRejected
  | RunCalled
  | { readonly kind: 'ran'; readonly count: number }
  | StateHashed;

/** A new machine, at instruction 0. */
export interface MachineStarted {
  readonly kind: 'machine-on';
  readonly guest: GuestName;
  /** See `ReplicaOptions.maxLagInstructions`. */
  readonly maxLag: number;
}

/** An input was injected. */
export interface InputInjected {
  readonly kind: 'input';
  readonly text?: string | Sentence;
  readonly count: number;
  readonly input: Input;
}

/** The machine has rejected an input. Only advisory judges see this. */
export interface InputRejected {
  readonly kind: 'rejected';
  /** The input's kind. */
  readonly input: string;
  /** A completion's request. */
  readonly id: number;
  /** The instruction count at which the guest halted, if it has. */
  readonly haltedAt?: number;
}

/** The implementation calls `machine.run`. Only the record has this. */
export interface RunCalled {
  readonly kind: 'run-called';
  /** The instruction count at the time of the call. */
  readonly count: number;
  /** Absent if the run has no limit. */
  readonly until?: number;
}

/** The guest has produced a packet. The hypervisor has the packet, but hasn't sent it yet. */
export interface OutputMade {
  readonly kind: 'output-made';
  readonly count: number;
  readonly number: number;
  /** In hex. */
  readonly packet: string;
}

/** The guest has made a disk request. */
export interface RequestMade {
  readonly kind: 'request-made';
  readonly count: number;
  readonly request: DiskRequest;
}

/** The hash of a machine's state, taken at a checkpoint or when the state was saved or restored. */
export interface StateHashed {
  readonly kind: 'checkpoint' | 'saved' | 'restored';
  readonly text?: string | Sentence;
  readonly count: number;
  /** How many packets the guest has sent so far. */
  readonly outputs: number;
  readonly hash: string;
}

/** Observations from the switch and the storage. */
export type DeviceObservation =
  | TakeoverBlocked
  | PacketDelivered
  | PacketSent
  | AddressAnnounced
  | EpochWon
  | HasBackup
  | WriteStarted
  | DiskDone;

/** One boot of one server. */
interface OfServer {
  readonly server: NodeId;
  readonly boot: number;
}

/** The switch has delivered a client's packet to a server. */
export interface PacketDelivered extends OfServer {
  readonly kind: 'delivered';
  /** In hex. */
  readonly packet: string;
}

/** A server has sent a packet to the clients' network. */
export interface PacketSent extends OfServer {
  readonly kind: 'sent';
  readonly text: string | Sentence;
  readonly number: number;
  /** In hex. */
  readonly packet: string;
}

/** A server has taken the service's address. */
export interface AddressAnnounced extends OfServer {
  readonly kind: 'announced';
  readonly text: string | Sentence;
  readonly epoch: number;
}

/** A server has won an epoch by test-and-set. */
export interface EpochWon extends OfServer {
  readonly kind: 'won';
  readonly text: string | Sentence;
  readonly epoch: number;
}

/**
 * The script declares that one of these servers must be the backup by now, because all of them have been healthy for
 * long enough.
 */
export interface HasBackup extends OfServer {
  readonly kind: 'has-backup';
  readonly backups: readonly NodeId[];
}

/** The storage has accepted a write, whose effect others can see from now on. */
export interface WriteStarted extends OfServer {
  readonly kind: 'write-begun';
  /** The request's id. */
  readonly id: number;
}

/** The storage has executed a request, and has tried to notify the server. */
export interface DiskDone extends OfServer {
  readonly kind: 'disk-done';
  readonly request: DiskRequest;
  readonly completion: DiskCompletion;
}

/** A key/value client's requests and answers. Each request is reported once, however often it's retried. */
export type ClientObservation =
  | {
      readonly kind: 'called';
      readonly client: number;
      readonly number: number;
      readonly operation: 'get' | 'put' | 'append';
      readonly key: string;
      readonly value: string;
    }
  | { readonly kind: 'answered'; readonly client: number; readonly number: number; readonly value: string }
  | ServiceLost
  | TakeoverDelayed;

/** The script declares that no server is left to answer. Packets that haven't gone out by now never will. */
export interface ServiceLost {
  readonly kind: 'gave-up';
  readonly text: string | Sentence;
  /** The time of the first fault, in ms. Packets that should have gone out before then still count as lost. */
  readonly soundUntilMs?: number;
}

/** A server couldn't take over for `ms`, because it was paused or couldn't reach the storage. */
export interface TakeoverBlocked extends OfServer {
  readonly kind: 'held-up';
  readonly ms: number;
}

/**
 * The script has slowed the hardware, which delays the next takeover by up to `ms`. The new primary may therefore
 * resend packets that are up to `ms` older than usual.
 */
export interface TakeoverDelayed {
  readonly kind: 'takeover-delayed';
  readonly ms: number;
}

/** The implementation did something that the contract forbids. `what` describes it. */
export interface ContractViolated {
  readonly kind: 'misused';
  readonly what: string;
}

/** At `atMs`, a primary released an unacknowledged output. The client's packet behind it arrived at `sinceMs`. */
export interface EarlyOutput extends Lead {
  readonly kind: 'unacknowledged';
  readonly node: NodeId;
  readonly atMs: number;
  readonly sinceMs: number;
  readonly output: 'packet' | 'write';
  readonly number: number;
  /** The servers that may be its backup. */
  readonly backups: readonly NodeId[];
}
