import { UsageError } from '../terminal/exit.ts';

/**
 * Real servers and workers need Unix sockets and `fsync` on directories. Windows has neither.
 *
 * @throws {@link UsageError} on Windows.
 */
export function requireUnix(platform: NodeJS.Platform = process.platform): void {
  if (platform === 'win32') {
    throw new UsageError('Running real servers and workers requires Linux or macOS. On Windows, use WSL.');
  }
}
