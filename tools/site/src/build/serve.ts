import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { extname } from 'node:path';
import { constants, gzip } from 'node:zlib';
import { ASSETS } from './assemble.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
};

/** Any port will do, because a tunnel may forward another one. */
const LOCAL_HOST = /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/i;

/**
 * Serves a site's files to this machine only. Rejects if the port is taken.
 *
 * @param base the site's path prefix, which ends with a slash.
 */
export async function serveSite(
  files: ReadonlyMap<string, string>,
  port: number,
  base = '/',
): Promise<Server> {
  const server = createServer(({ url = '', headers }, response) => {
    // Another site could point its own name at this machine, and read our solutions (DNS rebinding).
    if (!LOCAL_HOST.test(headers.host ?? '')) {
      response.writeHead(403, { 'content-type': 'text/plain' });
      response.end('Open the address that "lockstep site" printed.');
      return;
    }
    const [asked = ''] = url.split('?');
    const path = asked.startsWith(base) ? asked.slice(base.length) || 'index.html' : '';
    const content = files.get(path);
    if (content === undefined) return void response.writeHead(404, { 'cache-control': 'no-cache' }).end();
    response.setHeader('content-type', `${TYPES[extname(path)] ?? 'text/plain'}; charset=utf-8`);
    // An asset's name has a hash of its content. The page asks for each script twice; see `loadModule`.
    response.setHeader(
      'cache-control',
      path.startsWith(`${ASSETS}/`) ? 'private, max-age=86400' : 'no-cache',
    );
    response.setHeader('vary', 'accept-encoding');
    if (!/\bgzip\b/.test(String(headers['accept-encoding']))) return void response.end(content);
    // A tunnel may be slow. Without one, a higher level would cost more time than it saves.
    gzip(content, { level: constants.Z_BEST_SPEED }, (error, zipped) =>
      error === null ? response.setHeader('content-encoding', 'gzip').end(zipped) : response.end(content),
    );
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return server;
}
