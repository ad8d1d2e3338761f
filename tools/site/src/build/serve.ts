import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { extname } from 'node:path';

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
    const type = `${TYPES[extname(path)] ?? 'text/plain'}; charset=utf-8`;
    response.writeHead(content === undefined ? 404 : 200, {
      'content-type': type,
      'cache-control': 'no-cache',
    });
    response.end(content);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return server;
}
