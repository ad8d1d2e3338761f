/**
 * The address of a node: a TCP port, or a Unix socket for nodes on one machine. A socket's address is known before
 * the node is up, and its folder's permissions control access.
 */
export type PeerAddress = PortAddress | SocketAddress;

/** A TCP port. */
export interface PortAddress {
  readonly host: string;
  readonly port: number;
}

/** A Unix socket. */
export interface SocketAddress {
  /** At most {@link MAX_SOCKET_PATH_BYTES} bytes. */
  readonly path: string;
}

/** The longest socket path that every operating system accepts, excluding the terminating zero. */
export const MAX_SOCKET_PATH_BYTES = 103;

/** Formats an address for messages. */
export function showAddress(address: PeerAddress): string {
  return 'path' in address ? address.path : `${address.host}:${address.port}`;
}
