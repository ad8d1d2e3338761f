import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { filesIn } from './files.ts';
import { checkLimits, readLimits } from './limits.ts';
import { checkHandouts } from './steps.ts';
import { languageOf } from './translations/pages.ts';

/** The words are split in two so that this check doesn't flag its own source. */
const UNFINISHED = new RegExp(`\\b(${['TO' + 'DO', 'FIX' + 'ME', 'X' + 'XX', 'HA' + 'CK'].join('|')})\\b`);

/**
 * Lists broken relative links and marks of unfinished work in the English documents below `root`, as `file:line  …`.
 * Translations may lag behind, so `npm run translations` checks those.
 */
export function checkDocuments(root: string): string[] {
  return originalsIn(root).flatMap((path) => checkText(root, path));
}

function originalsIn(root: string): string[] {
  return documentsIn(root).filter((path) => languageOf(path) === undefined);
}

/** Lists the problems of one document. */
export function checkText(root: string, path: string): string[] {
  const name = relative(root, path);
  let isFenced = false;
  let isShell = false;
  return readFileSync(path, 'utf8')
    .split('\n')
    .flatMap((line, index) => {
      const place = `${name}:${index + 1}  `;
      const mark = UNFINISHED.exec(line)?.[1];
      const found = mark === undefined ? [] : [`${place}"${mark}" marks unfinished work.`];
      const fence = /^\s*(?:```|~~~)(\w*)/.exec(line);
      if (fence !== null) isFenced = !isFenced;
      if (fence !== null) isShell = isFenced && fence[1] === 'sh';
      // Interactive zsh, the default on macOS, passes a pasted comment to the command as arguments.
      if (isShell && /(^|\s)#\s/.test(line))
        found.push(`${place}This shell sample has a comment. Move it into the text.`);
      const broken = isFenced ? [] : linkTargets(line).filter((target) => !leadsInside(root, path, target));
      return [...found, ...broken.map((target) => `${place}The link to ${target} is broken.`)];
    });
}

/** Lists the Markdown files below a folder. */
export function documentsIn(folder: string): string[] {
  return filesIn(folder).filter((path) => path.endsWith('.md'));
}

function leadsInside(root: string, document: string, target: string): boolean {
  const [file = '', fragment] = decodeURIComponent(target).split('#');
  const path = file === '' ? document : join(dirname(document), file);
  if (relative(root, path).startsWith('..') || !existsSync(path)) return false;
  return fragment === undefined || !path.endsWith('.md') || anchorsOf(path).has(fragment);
}

/** Returns the anchors that GitHub generates for a document's headings. */
function anchorsOf(path: string): ReadonlySet<string> {
  const headings = readFileSync(path, 'utf8').matchAll(/^#{1,6} +(.*)$/gm);
  return new Set(
    [...headings].map(([, text = '']) =>
      text
        .toLowerCase()
        .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
        .trim()
        .replaceAll(' ', '-'),
    ),
  );
}

/** Returns the relative targets of `[text](target)`, `![alt](target)` and `[label]: target`. */
function linkTargets(line: string): string[] {
  const prose = line.replace(/`[^`]*`/g, '');
  const found = [
    ...prose.matchAll(/\]\(\s*<?([^)\s>]+)>?[^)]*\)/g),
    ...prose.matchAll(/^\s*\[[^\]]+\]:\s+<?([^\s>]+)/g),
  ];
  return found
    .map((match) => match[1] ?? '')
    .filter((target) => target !== '' && !/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(target));
}

if (process.argv[1] === import.meta.filename) {
  // There are no options, so this refuses any argument.
  parseArgs({});
  const root = process.cwd();
  const problems = [
    ...checkDocuments(root),
    ...checkLimits(root, originalsIn(root), await readLimits(root)),
    ...(await checkHandouts(root)),
  ];
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length > 0 ? 1 : 0;
}
