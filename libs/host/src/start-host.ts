import { mkdir } from 'node:fs/promises';
import type { DiskError } from '@lockstep/api';
import { ProcessClock } from './clock.ts';
import { openDirectory } from './disk/files.ts';
import { lockDirectory } from './disk/lock.ts';
import { Storage } from './disk/storage.ts';
import { BootLifetime } from './boot-lifetime.ts';
import { DEFAULT_LIMITS } from './limits.ts';
import type { HostLimits } from './limits.ts';
import { LogLines } from './log-lines.ts';
import { checkOptions } from './options.ts';
import type { HostOptions, RunningHost } from './options.ts';
import { makeRandom } from './random.ts';
import { Network } from './rpc/network.ts';
import { SharedSecret } from './rpc/secret.ts';
import { Services } from './rpc/services.ts';
import { makeScope } from './scope.ts';

/**
 * Starts a node in this process: locks its directory, recovers its disk, starts listening, and returns its Host. The
 * peers don't have to be up.
 *
 * A process with a single node should exit when the node fails. An uncaught exception does that, and counts as a crash.
 *
 * @throws `TypeError` for invalid options; `DiskError` if the directory is in use, belongs to another node, or is
 *   corrupt; `Error` if it can't listen on the address.
 *
 * @example
 * const { host, close } = await startHost({
 *   id: 'n1',
 *   address: { host: '127.0.0.1', port: 7001 },
 *   peers: { n2: { host: '127.0.0.1', port: 7002 } },
 *   directory: 'data/n1',
 * });
 */
export async function startHost(options: HostOptions): Promise<RunningHost> {
  checkOptions(options);
  const limits = { ...DEFAULT_LIMITS, ...options.limits };
  const lifetime = new BootLifetime();
  const clock = new ProcessClock(lifetime);
  const log = new LogLines(options.log ?? process.stderr, options.id, () => clock.now());
  const ownLog = log.scope('', lifetime);
  await mkdir(options.directory, { recursive: true, mode: 0o700 });
  const lock = await lockDirectory(options.directory);
  let storage: Storage | undefined;
  let network: Network | undefined;
  const close = async (): Promise<void> => {
    lifetime.end();
    clock.stop();
    try {
      await Promise.all([network?.close(), storage?.close()]);
    } finally {
      await lock.release();
    }
  };
  try {
    storage = await openStorage(options, limits, (error) => {
      ownLog.warn(error.message, error.cause);
      options.diskFailed?.(error);
    });
    if (options.verifiesDisk === true)
      for (const [, , place] of storage.contents.places()) await storage.load(place);
    if (storage.droppedBytes > 0)
      ownLog.info(`dropped ${storage.droppedBytes} bytes of unfinished writes after a crash`);
    const services = new Services(options.id, (scope) => log.scope(scope, lifetime));
    const random = makeRandom();
    const secret = options.secret === undefined ? {} : { secret: new SharedSecret(options.secret) };
    const parts = { self: options.id, clock, limits, log: ownLog, jitter: () => random.uniform(), ...secret };
    network = new Network(parts, options, services, lifetime);
    const address = await network.listen(options.address);
    const node = {
      id: options.id,
      lifetime,
      clock,
      random: makeRandom(options.seed),
      log,
      limits,
      services,
      storage,
      network,
    };
    let closing: Promise<void> | undefined;
    const reachable = network;
    return {
      host: makeScope(node, ''),
      address,
      openPart: () => {
        const part = new BootLifetime(lifetime);
        return { host: makeScope({ ...node, lifetime: part }, ''), end: () => part.end() };
      },
      close: () => (closing ??= close()),
      cutOff: (peers) => reachable.cutOff(peers),
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function openStorage(
  { directory, id, verifiesDisk = false, wrapFiles = (files) => files }: HostOptions,
  { minGarbageBytes, largeValueBytes }: HostLimits,
  failed: (error: DiskError) => void,
): Promise<Storage> {
  return Storage.open(wrapFiles(await openDirectory(directory)), id, {
    minGarbageBytes,
    largeValueBytes,
    notesLength: verifiesDisk,
    failed,
  });
}
