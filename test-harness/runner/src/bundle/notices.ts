/*
 * A library's license requires its notice in every copy. So each bundle ends with a comment that has the notices of
 * its libraries, and they go wherever the bundle goes: into a package, a site or a failure page.
 */
import type { Metafile } from 'esbuild';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';

/** What a bundled library requires us to pass on. */
export interface Notice {
  /** The name and the version, such as `preact 11.3.0`. */
  readonly library: string;
  readonly text: string;
}

/** Captures the folder of the innermost installed package in a path. Our own workspaces may look installed. */
const INSTALLED = /^(.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/@][^\\/]*)[\\/]/;
const OWN_WORKSPACE = /[\\/]@lockstep[\\/][^\\/]+$/;
const NOTICE_FILE = /^(?:(?:mit-)?licen[cs]e|copying|notice|third.?party)(?!.*\.(?:[cm]?[jt]s|json)$)/i;

const INTRODUCTION = 'Lockstep bundles the following libraries. Each has its own license.';
const HEADING = '\n\n======== Library: ';
const [OPENING, CLOSING] = [`/*! ${INTRODUCTION}`, '\n*/\n'];

/**
 * Reads the notices of the libraries that have code in a build's output.
 *
 * @param root the build's working folder.
 */
export function noticesOf(metafile: Metafile, root: string): Notice[] {
  const folders = Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .flatMap(([input]) => INSTALLED.exec(resolve(root, input))?.[1] ?? []);
  // Lockstep itself may be an installed package.
  const isOurs = (folder: string): boolean =>
    OWN_WORKSPACE.test(folder) || join(root, sep).startsWith(join(folder, sep));
  const isLibrary = (folder: string): boolean => !isOurs(folder) && existsSync(join(folder, 'package.json'));
  return sortedNotices([...new Set(folders)].filter(isLibrary).map(noticeIn));
}

/** Reads the notice of the library in a folder. */
export function noticeIn(folder: string): Notice {
  const read = (name: string): string =>
    readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n').trim();
  const { name, version, license, author } = JSON.parse(read('package.json')) as {
    name?: string;
    version?: string;
    license?: unknown;
    author?: unknown;
  };
  const files = readdirSync(folder, { withFileTypes: true })
    .flatMap((item) => (item.isFile() && NOTICE_FILE.test(item.name) ? item.name : []))
    .sort();
  const text =
    files.length > 0
      ? files.map(read).join('\n\n')
      : `The package has no license file. Its package.json has ${JSON.stringify({ license, author })}.`;
  return { library: [name, version].join(' '), text };
}

/** Sorts notices by library, and keeps one for each. */
export function sortedNotices(notices: readonly Notice[]): Notice[] {
  const byLibrary = new Map(notices.map((notice) => [notice.library, notice]));
  return [...byLibrary.values()].sort((a, b) => (a.library < b.library ? -1 : 1));
}

/** Returns the text of a file of notices. */
export function noticesText(notices: readonly Notice[]): string {
  return `${INTRODUCTION}${sections(notices)}\n`;
}

function sections(notices: readonly Notice[]): string {
  return notices.map(({ library, text }) => `${HEADING}${library}\n\n${text}`).join('');
}

/** Returns the comment that ends a bundle. */
export function noticesComment(notices: readonly Notice[]): string {
  if (notices.length === 0) return '';
  // One character beyond ASCII would make V8 store the whole bundle in twice the memory. A slash may end the comment.
  const escaped = sections(notices).replace(
    /[^\t\n -~]|\\|(?<=\*)\//g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `${OPENING}${escaped}${CLOSING}`;
}

/** Reads the notices at the end of a bundle. An installed package has its bundles, but not their libraries. */
export function noticesInBundle(code: string): Notice[] {
  const start = code.lastIndexOf(`\n${OPENING}`);
  if (start === -1) return [];
  const [, ...found] = code
    .slice(start, -CLOSING.length)
    .replace(/\\u(\w{4})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .split(HEADING);
  return found.map((section) => {
    const [library = '', ...paragraphs] = section.split('\n\n');
    return { library, text: paragraphs.join('\n\n') };
  });
}
