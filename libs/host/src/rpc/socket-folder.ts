import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodeId } from '@lockstep/api';
import { MAX_SOCKET_PATH_BYTES, type PeerAddress } from './address.ts';

/**
 * Chooses where the Unix sockets of some nodes go. They go into a temporary folder if their paths would be too long, or
 * if the file system has no sockets, like a Windows drive in WSL.
 */
export class SocketFolder {
  readonly #wanted: string;
  readonly #hasSockets: boolean;
  #temporary: string | undefined;

  private constructor(wanted: string, hasSockets: boolean) {
    this.#wanted = wanted;
    this.#hasSockets = hasSockets;
  }

  /** @param wanted a folder that no other process uses. */
  static async open(wanted: string): Promise<SocketFolder> {
    const probe = socketOf(wanted, '_');
    return new SocketFolder(wanted, isShort(probe) && (await canListen(probe)));
  }

  /** Returns a socket for each node. */
  addressesOf(ids: readonly NodeId[]): Record<NodeId, PeerAddress> {
    const fit = this.#hasSockets && haveRoom(ids, this.#wanted);
    const folder = fit ? this.#wanted : (this.#temporary ??= makeTemporary(ids));
    return Object.fromEntries(ids.map((id) => [id, { path: socketOf(folder, id) }]));
  }

  /** Removes the temporary folder, if there is one. */
  clean(): void {
    if (this.#temporary !== undefined) rmSync(this.#temporary, { recursive: true, force: true });
    this.#temporary = undefined;
  }
}

function makeTemporary(ids: readonly NodeId[]): string {
  const prefix = 'lockstep-run-';
  // The user's temporary folder may have a long path too. mkdtemp adds six characters.
  const parent = haveRoom(ids, join(tmpdir(), `${prefix}XXXXXX`)) ? tmpdir() : '/tmp';
  return mkdtempSync(join(parent, prefix));
}

function haveRoom(ids: readonly NodeId[], folder: string): boolean {
  return ids.every((id) => isShort(socketOf(folder, id)));
}

function socketOf(folder: string, id: NodeId): string {
  return join(folder, `${id}.sock`);
}

function isShort(path: string): boolean {
  return Buffer.byteLength(path) <= MAX_SOCKET_PATH_BYTES;
}

async function canListen(path: string): Promise<boolean> {
  rmSync(path, { force: true });
  const server = createServer();
  try {
    await once(server.listen(path), 'listening');
  } catch {
    return false;
  }
  await once(server.close(), 'close');
  return true;
}
