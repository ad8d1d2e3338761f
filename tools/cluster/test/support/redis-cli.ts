import { spawn, spawnSync } from 'node:child_process';

/** True if Redis's own client is installed; Debian has it in the package redis-tools. */
export const HAS_REDIS_CLI = spawnSync('redis-cli', ['--version']).status === 0;

/** Returns what `redis-cli` prints when a user types these commands. */
export async function redisCli(port: number, commands: readonly string[], options: readonly string[] = []) {
  const child = spawn('redis-cli', ['--no-raw', '-p', String(port), ...options]);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  child.stdin.end(`${commands.join('\n')}\n`);
  await new Promise((resolve) => child.on('close', resolve));
  return output.trimEnd().split('\n');
}
