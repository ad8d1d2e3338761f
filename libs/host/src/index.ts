/**
 * The node API on a real machine, with a process, TCP, a directory and the system clock.
 *
 * @packageDocumentation
 */
export { startHost } from './start-host.ts';
export type { HostOptions, HostPart, RunningHost } from './options.ts';
export { MAX_SOCKET_PATH_BYTES } from './rpc/address.ts';
export type { PeerAddress, PortAddress, SocketAddress } from './rpc/address.ts';
export type { Files, OpenFile } from './disk/files.ts';
export { CorruptDiskError } from './disk/corrupt.ts';
export { peekAtDisk } from './disk/log-file.ts';
export { isLockName, lockDirectory } from './disk/lock.ts';
export type { DirectoryLock } from './disk/lock.ts';
export { DEFAULT_LIMITS } from './limits.ts';
export type { HostLimits } from './limits.ts';
export { openFileStore } from './files/file-store.ts';
export type { FileStoreOptions } from './files/file-store.ts';
export type { FileTree } from './files/file-names.ts';
export { loadCode } from './processes/load-code.ts';
export { runAsChild } from './processes/child.ts';
export type { ParentProcess } from './processes/child.ts';
export { makeRandom } from './random.ts';
export { describeProcessExit, startChild } from './processes/parent.ts';
export type { ChildOptions, ProcessExit, RunningChild } from './processes/parent.ts';
export { Supervisor } from './processes/supervisor.ts';
export type { SupervisorOptions } from './processes/supervisor.ts';
export { syncFolder } from './files/folders.ts';
export { SocketFolder } from './rpc/socket-folder.ts';
