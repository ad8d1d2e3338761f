import { MessageError, type PackedText, type Text } from '@lockstep/sentences';
import type { KvOptions, NodeId } from '@lockstep/api';
import type { PeerAddress } from '@lockstep/host';
import type { BackupHeader } from './backup/header.ts';
import type { Dispute } from './disks/disputes.ts';
import type { Membership } from './groups/membership.ts';

/** The id of the process that clients connect to. Additional front ends get a number appended. */
export const FRONT_END = 'front-end';

/** How servers answer reads; see `KvOptions.reads`. */
export type Reads = NonNullable<KvOptions['reads']>;

/** Servers that replicate the same state. */
export interface ReplicaGroup {
  /** The display name: `the store`, `the controller`, `group 1`. */
  readonly name: string;
  readonly servers: readonly NodeId[];
  /** The group's number, in a sharded store. */
  readonly number?: number;
}

/** A server's role in its cluster. */
export interface Place {
  readonly group: ReplicaGroup;
  /** The servers of the shard controller, in a sharded store. */
  readonly controllers?: readonly NodeId[];
}

/** The settings that every process of a cluster has. */
export interface ProcessSettings {
  readonly id: NodeId;
  readonly addresses: Readonly<Record<NodeId, PeerAddress>>;
  /** All servers of the cluster. */
  readonly servers: readonly NodeId[];
  /** The processes that may call this process, but never receive calls from it. */
  readonly callers?: readonly NodeId[];
  /** The cluster's shared secret. */
  readonly secret?: string;
  /** Other processes of the cluster are on other machines. */
  readonly isSpread?: true;
  /** The process's own folder, which is the same at every start. */
  readonly folder: string;
  /** The path of the module for each lab. */
  readonly code: Readonly<Record<string, string>>;
  /** The size at which a group refuses writes. */
  readonly maxBytes: number;
  /** Enables fault injection. Unsynced writes are then lost when the process is killed. */
  readonly takesFaults?: true;
}

/** The settings of a server. */
export interface ServerSettings extends ProcessSettings {
  readonly role: 'server';
  readonly place: Place;
  /** The backups that the cluster was restored from, in order. */
  readonly restored: readonly string[];
  readonly reads: Reads;
  /** True if the log is one of ours. Only those get the option `preVote`, which isn't part of the contract. */
  readonly isOurLog: boolean;
  /** True if the log polls its peers with the RPC `preVote`. Zab's PreVote needs no RPC of its own. */
  readonly logPolls: boolean;
  /** The system and its log, as text for the user. */
  readonly runs: string;
  /** The server marks the replacement itself, so that an unusable folder stops no other server. */
  readonly hasLostDisk?: boolean;
  /** True until the first start after a restore has succeeded. */
  readonly mayFound?: boolean;
  /** The address on which a leaderless server accepts clients. */
  readonly listenAt?: ClientAddress;
}

/** The address that clients connect to; port 0 lets the system choose. */
export interface ClientAddress {
  readonly host: string;
  readonly port: number;
  /** The password that clients must send first. It is required if other machines can connect. */
  readonly password?: string;
}

/** The sharded store's controller, and its groups. */
export interface Sharding {
  readonly controllers: readonly NodeId[];
  /** The groups when the cluster started. The cluster's folder, `data`, records later changes. */
  readonly membership: Membership;
  readonly data: string;
  /** True for the one process that adds and removes groups. */
  readonly isFounder: boolean;
}

/** A shard that has started or finished moving between two groups. */
export interface ShardMove {
  readonly shard: number;
  readonly from: number;
  readonly to: number;
  readonly hasArrived: boolean;
}

/** The settings of a front end. */
export interface FrontEndSettings extends ProcessSettings {
  readonly role: 'front-end';
  readonly sharding?: Sharding;
  /** All servers, by replica group. In a sharded store, this includes past and future groups. */
  readonly groups: readonly ReplicaGroup[];
  readonly kind: BackupKind;
  /** The backup that the cluster was restored from. */
  readonly origin?: BackupHeader | undefined;
  readonly listenAt: ClientAddress;
}

/** The settings of a process. */
export type Settings = ServerSettings | FrontEndSettings;

/** A step of a server whose disk is damaged, lost or new, or that refuses a peer. */
export type Recovery =
  | { readonly step: 'damaged'; readonly reason: string }
  | { readonly step: 'set-aside'; readonly path: string }
  /** It waits, because these servers don't answer, or leave no majority with data. */
  | { readonly step: 'answer' | 'majority'; readonly servers: readonly NodeId[] }
  /** It treats these servers as down until their Lockstep is upgraded. */
  | { readonly step: 'upgrade'; readonly servers: readonly NodeId[] }
  /** It treats these servers as down, because a majority shows that they come from another cluster or clone. */
  | { readonly step: 'forked'; readonly servers: readonly NodeId[] }
  /** Its log talks to no peer, until the step `forked` or `resumed`. */
  | ({ readonly step: 'paused' } & Dispute)
  | { readonly step: 'resumed' | 'lost' | 'agreement' | 'election' | 'rejoined' };

/** The messages that a process sends to its parent. */
export type ChildMessage =
  /** A server's view of its role and leader. It is sent at startup and on every change. */
  | {
      readonly kind: 'status';
      readonly term: number;
      readonly isLeader: boolean;
      readonly leaderHint?: NodeId;
    }
  | ({ readonly kind: 'recovery' } & Recovery)
  /** The front end is accepting clients on this port. */
  | { readonly kind: 'listening'; readonly port: number }
  /** The number of commands that the front end has answered since it started. */
  | { readonly kind: 'answered'; readonly commands: number; readonly clients: number }
  /** These groups of the sharded store must run from now on. */
  | { readonly kind: 'groups'; readonly numbers: readonly number[] }
  | ({ readonly kind: 'shard' } & ShardMove)
  /** The process can't run, and a restart won't help. The reason is shown to the user. */
  | { readonly kind: 'refused'; readonly reason: PackedText };

/** The kind of data in a backup. */
export interface BackupKind {
  /** The id of the lab. `raft` stands for any bare log. */
  readonly system: string;
  /** The names of all servers at the first start. Only a sharded store has them in its data. */
  readonly servers?: readonly string[];
  /** Where the code for each lab came from: a folder, or `reference`. */
  readonly code: Readonly<Record<string, string>>;
}

/** An error that the user can fix. Its message says how. */
export class ClusterRefused extends MessageError {
  override readonly name = 'ClusterRefused';
}

/** A folder's data was written by other code. */
export class CodeMismatchError extends ClusterRefused {
  /** The sources of that code, by lab. */
  readonly code: BackupKind['code'];

  constructor(text: Text, code: BackupKind['code']) {
    super(text);
    this.code = code;
  }
}
