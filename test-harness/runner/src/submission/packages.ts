/* Platforms keep no folders for single files, but Go needs one for each package. */
import { msg } from '@lockstep/sentences';
import { posix } from 'node:path';
import { isOtherSource, LANGUAGE_FILES } from '../language-files.ts';
import { Refusal, show, type Sources } from './sources.ts';

type Files = Sources['files'];

function packageOf(text: string): string | undefined {
  return /^package (\w+)/m.exec(text)?.[1]?.replace(/_test$/, '');
}

/** If files of several packages lie side by side, moves each to the folder from which the others import it. */
export function sortedIntoPackages(files: Files): Files {
  const names = new Set(
    [...files.values()].map(packageOf).filter((name) => name !== undefined && name !== 'main'),
  );
  if (names.size < 2 || files.keys().some((path) => path.includes('/'))) return files;
  // The first element of an import path is the module, or `..`.
  const imported = [...files.values()].flatMap((text) =>
    [...text.matchAll(/^[\w \t]{0,80}"(?!net\/)[\w.-]+\/([\w/-]+)"/gm)].map(([, path = '']) =>
      path.split('/'),
    ),
  );
  const folderOf = (name: string): string => {
    const isOwn = (element: string): boolean => element === name || element === `${name}1`;
    const path = imported.find((elements) => elements.some(isOwn));
    return path?.slice(0, path.findLastIndex(isOwn) + 1).join('/') ?? name;
  };
  return new Map(
    files.entries().map(([name, text]) => [posix.join('.', folderOf(packageOf(text) ?? '.'), name), text]),
  );
}

/**
 * Puts single files into their packages in an earlier submission, where they replace their namesakes.
 *
 * @throws {@link Refusal} if a file fits several folders equally well.
 */
export function overlayFiles(earlier: Files, later: Files): Files {
  const all = new Map(earlier);
  for (const [given, text] of later) {
    // A browser numbers the second copy of a file.
    const [name, own] = [posix.basename(given).replace(/ ?\(\d+\)(?=\.\w+$)/, ''), packageOf(text)];
    const isSibling = ([path, other]: readonly [string, string]): boolean =>
      isOtherSource(name) && own !== undefined ? packageOf(other) === own : posix.basename(path) === name;
    const folders = [...new Set([...earlier].filter(isSibling).map(([path]) => posix.dirname(path)))];
    const usual = folders.filter((folder) => LANGUAGE_FILES.packages.includes(posix.basename(folder)));
    const [path = given, other] = (usual.length > 0 ? usual : folders).map((folder) =>
      posix.join(folder, name),
    );
    if (other !== undefined) {
      const candidates = `${show(path)} or ${show(other)}`;
      throw new Refusal(
        'refused-file',
        msg`${show(name)} could replace ${candidates}. Ask for the whole submission.`,
      );
    }
    all.set(path, text);
  }
  return sortedIntoPackages(all);
}
