import { say } from '@lockstep/viewer/page/words';
import { DOWNLOAD_LOCK } from '../download-lock.ts';

/** Maps the name of each file to its path. The paths contain a content hash. */
const PATHS: Readonly<Record<string, string>> = JSON.parse(
  document.getElementById('assets')?.textContent ?? '{}',
);

/** One file often leads to the next, so the offline copy waits this much longer. */
const QUIET_MS = 2_000;

const texts = new Map<string, Promise<string>>();

/** True if the site has this file. A course's site lacks some references, for example. */
export function hasAsset(name: string): boolean {
  return Object.hasOwn(PATHS, name);
}

/** The address of a file. */
export function urlOf(name: string): string {
  if (!hasAsset(name)) throw new Error(say("This site doesn't have {1}.", name));
  return new URL(PATHS[name] ?? '', location.href).href;
}

/** The addresses of all files. */
export function assetUrls(): string[] {
  return Object.keys(PATHS).map(urlOf);
}

/** Loads a file once. If that fails, the next call tries again. */
export function loadText(name: string): Promise<string> {
  const download = async (): Promise<string> => {
    const response = await fetch(urlOf(name)).catch(() => undefined);
    if (response?.ok === true) return response.text();
    texts.delete(name);
    throw new Error(say("Couldn't load {1}. Check your connection and reload the page.", name));
  };
  return texts.getOrInsertComputed(name, () => withPriority(download()));
}

/** Keeps the offline copy from competing with a download. The download itself never waits for the lock. */
function withPriority(download: Promise<string>): Promise<string> {
  const quiet = Promise.allSettled([download]).then(() => new Promise((end) => setTimeout(end, QUIET_MS)));
  // Without HTTPS or storage there are no locks, but no offline copy either.
  navigator.locks?.request(DOWNLOAD_LOCK, { mode: 'shared' }, () => quiet).catch(() => undefined);
  return download;
}

/** Loads a JSON file that our own build wrote. */
export async function loadJson<T>(name: string): Promise<T> {
  return JSON.parse(await loadText(name)) as T;
}

/** Imports a module that the home page doesn't load up front. */
export async function loadModule<T>(name: string): Promise<T> {
  // A failed import doesn't say why, and browsers don't repeat it. So fetch the script first.
  await loadText(name);
  return import(urlOf(name)) as Promise<T>;
}

/** Loads the code that reads and writes archives and shared runs. */
export function loadFormats(): Promise<typeof import('./file-formats.ts')> {
  return loadModule('file-formats.js');
}

/** Lets the user save a file. */
export function download(name: string, content: string | Uint8Array): void {
  const url = URL.createObjectURL(new Blob([typeof content === 'string' ? content : content.slice()]));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
