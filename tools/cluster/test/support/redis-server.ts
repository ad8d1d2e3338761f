import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Debian has Redis's server in the package redis-server; .ci/run installs it. */
export const HAS_REDIS_SERVER = spawnSync('redis-server', ['--version']).status === 0;

/** Starts a real Redis server on a Unix socket in a temporary folder. */
export async function startRedis(): Promise<{ readonly path: string; readonly stop: () => Promise<void> }> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-redis-'));
  const path = join(folder, 'redis.sock');
  const options = ['--port', '0', '--unixsocket', path, '--databases', '1', '--save', '', '--dir', folder];
  const server = spawn('redis-server', options, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  for await (const text of server.stdout) if (String(text).includes('ready to accept connections')) break;
  server.stdout.resume();
  const stop = async (): Promise<void> => {
    server.kill();
    await ended;
    rmSync(folder, { recursive: true, force: true });
  };
  return { path, stop };
}
