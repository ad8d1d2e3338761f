import {
  bundleOf,
  moduleNotices,
  moduleSources,
  noticesInBundle,
  REPO_ROOT,
  sortedNotices,
  type Notice,
  type Program,
} from '@lockstep/runner';
import { STYLE } from '@lockstep/viewer/style';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DOWNLOAD_LOCK } from '../download-lock.ts';
import { MODULES_ASSET } from '../formats.ts';
import { FRAME_SCRIPT } from '../frame.ts';
import { loweredProgram } from './lower.ts';
import { TO_BE_LOWERED } from './programs.ts';
import { SITE_STYLE } from './style.ts';

/** The folder for files whose names contain a content hash. */
export const ASSETS = 'assets';

/** Marks a folder as ours, so that a later build may overwrite it. */
export const GENERATOR = '<meta name="generator" content="Lockstep">';

/**
 * Builds all files of a site, keyed by path.
 *
 * @param programs the programs, keyed by the names that the page uses to load them.
 * @param data the contents of the JSON files, keyed by name.
 */
export async function assembleSite(
  programs: Readonly<Record<string, Program>>,
  data: ReadonlyMap<string, unknown>,
): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  const paths: Record<string, string> = {};
  const add = (name: string, text: string): void => {
    const path = `${ASSETS}/${name.replaceAll('/', '-').replace(/\.\w+$/, `-${hashOf(text).slice(0, 12)}$&`)}`;
    paths[name] = path;
    files.set(path, text);
  };
  const bundling = Object.entries(programs).map(async ([name, program]): Promise<[string, string]> => {
    const js = readFileSync(await bundleOf(program), 'utf8');
    return [name, program.options === TO_BE_LOWERED ? await loweredProgram(name, js) : js];
  });
  const bundles = new Map(await Promise.all(bundling));
  for (const [name, js] of bundles) add(name, js);
  add('licenses.json', JSON.stringify(noticesFor([...bundles.values()])));
  add(MODULES_ASSET, JSON.stringify(moduleSources()));
  for (const [name, value] of data) add(name, JSON.stringify(value));
  const page = indexPage(paths);
  files.set('service-worker.js', serviceWorker(hashOf(page).slice(0, 12), Object.values(paths)));
  return files.set('index.html', page);
}

/** True for an asset of any build: its name has the hash of its contents. */
export function isAsset(path: string): boolean {
  const [, hash] = /-([0-9a-f]{12})\.js(?:on)?$/.exec(path) ?? [];
  return hash !== undefined && hashOf(readFileSync(path, 'utf8')).startsWith(hash);
}

/** A teacher who publishes the site also passes on our own code, so our license comes first. */
function noticesFor(bundles: readonly string[]): Notice[] {
  const own = { library: 'Lockstep', text: readFileSync(join(REPO_ROOT, 'LICENSE'), 'utf8') };
  return [own, ...sortedNotices([...bundles.flatMap(noticesInBundle), ...moduleNotices()])];
}

function hashOf(text: string, encoding: 'hex' | 'base64' = 'hex'): string {
  return createHash('sha256').update(text).digest(encoding);
}

function indexPage(paths: Readonly<Record<string, string>>): string {
  // Sandboxed frames inherit this policy, so it must allow their script, `blob:` and `eval`. Each frame adds a
  // stricter policy of its own.
  const scripts = `'self' 'sha256-${hashOf(FRAME_SCRIPT, 'base64')}' blob: 'unsafe-eval'`;
  const policy =
    `default-src 'none'; script-src ${scripts}; connect-src 'self'; ` +
    `style-src 'unsafe-inline'; img-src data:; base-uri 'none'`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}">
${GENERATOR}
<title>Lockstep</title>
<link rel="icon" href="data:,">
<style>${STYLE}${SITE_STYLE}</style>
<script type="application/json" id="assets">${JSON.stringify(paths)}</script>
<script type="module" src="${paths['page.js'] ?? ''}"></script>
</head>
<body><div id="site">
<p class="soft padded">This page needs JavaScript and a web server. <code>npx lockstep site</code> starts one.</p>
</div></body>
</html>
`;
}

/**
 * Returns a service worker that caches the whole site for offline use. When online, the page itself comes from the
 * network, so updates appear immediately. A new version isn't activated until all tabs with the old one are closed,
 * because the server may no longer have the old files. Until then, the old worker also serves the new version's
 * cache. A worker deletes the other caches only if no newer one is on its way. Other pages below the site's path may
 * belong to another course, so the worker leaves them alone.
 *
 * The worker downloads a few files at a time, and only while no page is loading any. It stores the page last, so a
 * cache that has the page is complete. If the browser ends the worker early, the next one continues.
 */
function serviceWorker(version: string, paths: readonly string[]): string {
  return `const PREFIX = 'lockstep ' + registration.scope + ' ';
const CACHE = PREFIX + '${version}';
const FILES = ${JSON.stringify(paths)};
const isOther = (name) => name.startsWith(PREFIX) && name !== CACHE;
const cached = async (request) => {
  for (const cacheName of (await caches.keys()).filter((name) => name.startsWith(PREFIX)).reverse()) {
    const response = await caches.match(request, { cacheName, ignoreVary: true });
    if (response !== undefined) return response;
  }
};
const page = async (request) => {
  const response = await fetch(request).catch(() => undefined);
  return response?.status < 500 ? response : ((await cached('./')) ?? response ?? Response.error());
};
const pagesAreIdle = async () => {
  const isPageLoading = ({ name, mode }) => name === '${DOWNLOAD_LOCK}' && mode === 'shared';
  while ((await navigator.locks?.query())?.held.some(isPageLoading))
    await navigator.locks.request('${DOWNLOAD_LOCK}', () => {});
};
const fill = async (cache) => {
  const index = await fetch('./', { cache: 'reload' });
  if (!index.ok) throw new Error('the server answered ' + index.status);
  const stored = new Set((await cache.keys()).map(({ url }) => url));
  const missing = FILES.filter((path) => !stored.has(new URL(path, location).href));
  while (missing.length > 0) {
    await pagesAreIdle();
    await cache.addAll(missing.splice(0, 3));
  }
  await cache.put('./', index);
};
const install = async () => {
  const cache = await caches.open(CACHE);
  await fill(cache).catch(async (error) => {
    // The storage may be full, and the student's work needs it more.
    if ((await cache.match('./', { ignoreVary: true })) === undefined) await caches.delete(CACHE);
    throw error;
  });
};
oninstall = (event) => event.waitUntil(install());
onactivate = (event) =>
  event.waitUntil(
    caches.keys().then((names) => {
      const old = (registration.installing ?? registration.waiting) ? [] : names.filter(isOther);
      return Promise.all([clients.claim(), ...old.map((name) => caches.delete(name))]);
    }),
  );
onfetch = (event) => {
  const { request } = event;
  if (request.mode !== 'navigate') event.respondWith(cached(request).then((response) => response ?? fetch(request)));
  else if (request.url.replace(/(index[.]html)?([?#].*)?$/, '') === registration.scope)
    event.respondWith(page(request));
};
`;
}
