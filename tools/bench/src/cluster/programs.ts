import { spawn, spawnSync } from 'node:child_process';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';

/** A program that runs for the length of a benchmark. */
export interface RunningProgram {
  stop(): Promise<void>;
}

/** Reports whether a program is on the PATH. */
export function isInstalled(command: string): boolean {
  return spawnSync(command, ['--version'], { stdio: 'ignore' }).error === undefined;
}

/** Starts a server with these options. Prints its output if it exits unexpectedly. */
export function startProgram(command: string, settings: Readonly<Record<string, string>>): RunningProgram {
  const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]);
  const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  let isStopping = false;
  let message = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (message = (message + text).slice(-2_000)));
  const ended = new Promise<void>((resolve) => {
    child.on('error', () => resolve());
    child.on('close', () => {
      if (!isStopping) process.stderr.write(`${command} has ended: ${message}\n`);
      resolve();
    });
  });
  return {
    stop: () => {
      isStopping = true;
      child.kill('SIGKILL');
      return ended;
    },
  };
}

/** Finds free ports on the loopback address. */
export async function findFreePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer());
  // Keep every port open until all are found, so that no port is returned twice.
  const ports = await Promise.all(
    servers.map(
      (server) =>
        new Promise<number>((resolve, reject) => {
          server.on('error', reject);
          server.listen(0, '127.0.0.1', () => resolve((server.address() as AddressInfo).port));
        }),
    ),
  );
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

const RETRY_MS = 50;
const TIMEOUT_MS = 30_000;

/** Retries until a newly started server answers. */
export async function untilItAnswers(ask: () => Promise<unknown>): Promise<void> {
  const giveUpAt = performance.now() + TIMEOUT_MS;
  for (;;) {
    try {
      await ask();
      return;
    } catch (error) {
      if (performance.now() > giveUpAt) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}
