import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pack } from './columns.ts';
import { renderRunPage } from './render.ts';
import type { RunView } from './run-view.ts';
import type { Overrides, SavedAnswer } from './what-if.ts';

/** The operations that a served page can request. */
export interface RunServer {
  /** Repeats the run with these overrides. */
  run(overrides: Overrides): Promise<RunView>;
  /** Writes a failure file for that run. Rejects if the run passes. */
  save(overrides: Overrides): Promise<SavedAnswer>;
}

/** A page that is being served. */
export interface PageServer {
  /** The URL includes the token, which every request needs. */
  readonly url: string;
  readonly server: Server;
}

/** A request holds only a few overrides. */
const MAX_BODY = 65_536;

/** Serves a run's page on the loopback interface. */
export async function serveRun(view: RunView, runs: RunServer): Promise<PageServer> {
  const token = randomBytes(24).toString('hex');
  const page = await renderRunPage(view, { token });
  const server = createServer((request, response) => {
    answer(request, response, { token, page, runs, host: hostOf(server) }).catch((error: unknown) =>
      send(response, 500, 'text/plain', error instanceof Error ? error.message : String(error)),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://${hostOf(server)}/?token=${token}`, server };
}

function hostOf(server: Server): string {
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

interface Served {
  readonly token: string;
  readonly page: string;
  readonly runs: RunServer;
  readonly host: string;
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  { token, page, runs, host }: Served,
): Promise<void> {
  const { pathname, searchParams } = new URL(request.url ?? '/', `http://${host}`);
  const given = request.headers['x-token'] ?? searchParams.get('token');
  // Checking the Host header prevents DNS rebinding.
  if (request.headers.host !== host || !isSame(String(given), token))
    return send(response, 403, 'text/plain', 'Open the address that "lockstep view --serve" printed.');
  if (request.method === 'GET' && pathname === '/')
    return send(response, 200, 'text/html; charset=utf-8', page);
  if (request.method !== 'POST' || !['/run', '/save'].includes(pathname))
    return send(response, 404, 'text/plain', 'There is nothing here.');
  const overrides = readOverrides(await readBody(request));
  if (overrides === undefined)
    return send(response, 400, 'text/plain', 'The request has no valid overrides.');
  const result = pathname === '/run' ? { run: pack(await runs.run(overrides)) } : await runs.save(overrides);
  return send(response, 200, 'application/json', JSON.stringify(result));
}

function isSame(given: string, token: string): boolean {
  return given.length === token.length && timingSafeEqual(Buffer.from(given), Buffer.from(token));
}

async function readBody(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > MAX_BODY) return '';
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

function readOverrides(body: string): Overrides | undefined {
  try {
    const { overrides } = JSON.parse(body) as { overrides?: unknown };
    if (typeof overrides !== 'object' || overrides === null) return undefined;
    const entries = Object.entries(overrides);
    const areNumbers = entries.every(([, value]) => typeof value === 'number' && Number.isFinite(value));
    return areNumbers ? (Object.fromEntries(entries) as Overrides) : undefined;
  } catch {
    return undefined;
  }
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, {
    'content-type': type,
    'cache-control': 'no-store',
    'referrer-policy': 'no-referrer',
    'x-content-type-options': 'nosniff',
  });
  response.end(body);
}
