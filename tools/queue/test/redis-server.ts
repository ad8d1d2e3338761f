import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

/** Settings as in `redis.conf`. Each word of a value is a separate item. */
type Settings = Readonly<Record<string, string | readonly string[]>>;

/** A Redis server for one test, on a free local port and with its files in a temporary folder. */
export class RedisServer {
  readonly port: number;
  readonly #folder = mkdtempSync(join(tmpdir(), 'lockstep-redis-'));
  readonly #settings: Settings;
  #process: ChildProcess | undefined;

  private constructor(port: number, settings: Settings) {
    this.port = port;
    // A log rewrite runs in a separate process that keeps writing after the server is killed.
    this.#settings = { appendonly: 'yes', 'auto-aof-rewrite-percentage': '0', ...settings };
  }

  static async start(settings: Settings = {}): Promise<RedisServer> {
    const server = new RedisServer(await freePort(), settings);
    await server.#spawn();
    return server;
  }

  get url(): string {
    return `redis://127.0.0.1:${this.port}`;
  }

  /** Kills the server and starts it again. */
  async restart(): Promise<void> {
    await this.stop();
    await this.#spawn();
  }

  async #spawn(): Promise<void> {
    const settings = { ...this.#settings, port: this.port, bind: '127.0.0.1', dir: this.#folder, save: '' };
    const args = Object.entries(settings).flatMap(([name, value]) => [
      `--${name}`,
      ...[value].flat().map(String),
    ]);
    const child = spawn('redis-server', args, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.#process = child;
    for await (const line of createInterface({ input: child.stdout }))
      if (line.includes('Ready to accept connections')) break;
    if (child.exitCode !== null) throw new Error(`redis-server ended with status ${child.exitCode}`);
    child.stdout.resume();
  }

  async stop(): Promise<void> {
    const child = this.#process;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
