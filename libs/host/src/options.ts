import type { Writable } from 'node:stream';
import type { DiskError, Host, NodeId } from '@lockstep/api';
import type { Files } from './disk/files.ts';
import type { HostLimits } from './limits.ts';
import { MAX_SOCKET_PATH_BYTES } from './rpc/address.ts';
import type { PeerAddress } from './rpc/address.ts';

/** The options of `startHost`. */
export interface HostOptions {
  /** This node's id. */
  readonly id: NodeId;
  /** The address to listen on. Port 0 lets the system choose. */
  readonly address: PeerAddress;
  /** The other nodes and their addresses. An entry for this node is ignored. */
  readonly peers: Readonly<Record<NodeId, PeerAddress>>;
  /** Nodes that may call this one, but that it never calls. */
  readonly callers?: readonly NodeId[];
  /**
   * A shared secret. Both sides of a connection must prove that they know it before sending anything else. Without
   * it, any process that connects can claim to be any node. Traffic is never encrypted.
   */
  readonly secret?: string;
  /** The directory for this node's disk. It is created if necessary, and can't be shared. */
  readonly directory: string;
  /** The stream for log lines. Default: standard error. */
  readonly log?: Writable;
  /** Makes `host.random` repeatable. The same seed gives the same numbers at each boot. */
  readonly seed?: string;
  /** Overrides for `DEFAULT_LIMITS`. */
  readonly limits?: Partial<HostLimits>;
  /**
   * Called when the disk fails. It rejects writes until the node restarts, so a process with a single node should
   * exit.
   */
  readonly diskFailed?: (error: DiskError) => void;
  /** Verifies every large value at the start, and notes the log's length after each sync to detect a lost end. */
  readonly verifiesDisk?: boolean;
  /** Wraps the file system under the node's disk, for fault injection. */
  readonly wrapFiles?: (files: Files) => Files;
}

/** A Host that can be stopped while its node keeps running. */
export interface HostPart {
  readonly host: Host;
  end(): void;
}

/** A running Host. */
export interface RunningHost {
  readonly host: Host;
  /** The address that it listens on, with the actual port. */
  readonly address: PeerAddress;
  /**
   * Returns another Host for the same node, which can be stopped on its own. A stopped Host sends nothing, and its
   * promises never settle.
   */
  openPart(): HostPart;
  /**
   * Stops the node as a crash would. Timers stop at once, and pending calls and writes never settle. Resolves when
   * the port and the directory are free.
   */
  close(): Promise<void>;
  /**
   * Drops all messages to and from these peers. Each call replaces the previous set, and an empty set heals the
   * partition.
   */
  cutOff(peers: ReadonlySet<NodeId>): void;
}

const MAX_PORT = 65_535;
const MAX_ID_CHARACTERS = 100;

/** Rejects invalid options before anything is started. */
export function checkOptions(options: HostOptions): void {
  checkId('id', options.id);
  checkAddress('address', options.address, 0);
  for (const [id, address] of Object.entries(options.peers)) {
    checkId('an id in peers', id);
    checkAddress(`peers.${id}`, address, 1);
  }
  for (const id of options.callers ?? []) checkId('an id in callers', id);
  if (options.secret === '') throw new TypeError('secret must not be empty');
  if (typeof options.directory !== 'string' || options.directory === '')
    throw new TypeError(`directory must be a path, not ${show(options.directory)}`);
  for (const [name, value] of Object.entries(options.limits ?? {})) {
    if (typeof value !== 'number' || !(value > 0))
      throw new TypeError(`limits.${name} must be a positive number, not ${show(value)}`);
  }
}

function checkId(what: string, id: unknown): void {
  if (typeof id !== 'string' || id === '' || id.length > MAX_ID_CHARACTERS)
    throw new TypeError(`${what} must be a name of 1 to ${MAX_ID_CHARACTERS} characters, not ${show(id)}`);
}

function checkAddress(what: string, address: PeerAddress, minPort: number): void {
  if ('path' in address) {
    const bytes = Buffer.byteLength(address.path);
    if (bytes > 0 && bytes <= MAX_SOCKET_PATH_BYTES) return;
    throw new TypeError(
      `${what}.path must have 1 to ${MAX_SOCKET_PATH_BYTES} bytes, not ${bytes}: ${show(address.path)}`,
    );
  }
  const { host, port } = address;
  if (typeof host !== 'string' || host === '')
    throw new TypeError(`${what}.host must be a name or an IP address, not ${show(host)}`);
  if (!Number.isInteger(port) || port < minPort || port > MAX_PORT)
    throw new TypeError(`${what}.port must be an integer from ${minPort} to ${MAX_PORT}, not ${show(port)}`);
}

function show(value: unknown): string {
  return typeof value === 'string' ? `"${value.slice(0, 100)}"` : String(value);
}
