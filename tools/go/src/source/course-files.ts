import { msg, type Text } from '@lockstep/sentences';
import { show } from '@lockstep/test-harness/load';
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { COURSE_DIGESTS } from './course-digests.ts';
import { filesIn, isTesterFile, type Files, type Solution } from './solution.ts';
import { closingBracketOf, declarationsOf, importsOf, tokensOf, type Token } from './tokens.ts';

/* Tells the course's files from the student's, and notices if the student has changed what the course's files do. */

/** The files that Lockstep replaces. Each pattern's name is its group in {@link COURSE_DIGESTS}. */
const REPLACED = {
  persister: /^(?:(?:.*\/)?(?:raft|tester1)\/)?persister\.go$/,
  labgob: /(?:^|\/)labgob\/labgob\.go$/,
  labrpc: /(?:^|\/)labrpc\/labrpc\.go$/,
  tester: /^(?:(?:.*\/)?raft1?\/)?(?:config|server|test)\.go$/,
};
/** Matches the folders of the packages that a student didn't write. */
export const COURSE_PACKAGE =
  /(?:^|\/)(?:labrpc|labgob|raftapi|tester1|kvtest1|porcupine|models1?)$|(?:^|\/)vendor\//;

/** Returns the digest of each declaration in one of the course's files, by its name. */
export function digestsOf(group: string, source: string): Map<string, string> {
  // People fix races in the network and the tester. Only their numbers and decisions count as behaviour.
  const counts =
    group === 'labrpc' || group === 'tester' ? /^(?:\d.*|if|else|for|return|fail|[<>=&|]{2}|!=|[<>])$/ : /./;
  return new Map(
    declarationsOf(tokensOf(source)).map((tokens) => {
      const text = normalized(tokens).filter((word) => counts.test(word));
      return [nameOf(tokens), createHash('sha256').update(text.join(' ')).digest('hex').slice(0, 8)];
    }),
  );
}

/** Returns a sentence for each of the course's files that behaves like none of the versions that we know. */
export function describeChanges(files: Files, known = COURSE_DIGESTS): Text[] {
  return replacedFiles(files).flatMap(([group, path, source]) => {
    const names = [...digestsOf(group, source)].flatMap(([name, digest]) =>
      known[`${group}.${name}`]?.includes(digest) === false ? [name] : [],
    );
    return names.length === 0
      ? []
      : [
          msg`${show(path)} differs from MIT's in ${names.join(', ')}. Lockstep doesn't use this file, so
              that change has no effect.`,
        ];
  });
}

/** Returns the files that the student wrote for a lab: its package, and the packages that it imports. */
export function ownFiles(files: Files, solution: Solution): Map<string, string> {
  const all = [...new Set(files.keys().map((path) => posix.dirname(path)))];
  const candidates = all.filter(
    (folder) => !COURSE_PACKAGE.test(folder) && !solution.packages.includes(folder),
  );
  const folders = new Set(solution.ownPackages ?? [solution.folder]);
  const own = new Map<string, string>();
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    for (const [path, text] of filesIn(files, folder).filter((file) => !isTesterFile(...file))) {
      own.set(path, text);
      const imported = importsOf(tokensOf(text)).map((quoted) => posix.basename(quoted.text.slice(1, -1)));
      for (const one of candidates) if (imported.includes(posix.basename(one))) folders.add(one);
    }
  }
  return own;
}

function replacedFiles(files: Files): [group: string, path: string, source: string][] {
  return [...files].flatMap(([path, source]) =>
    Object.entries(REPLACED)
      .filter(([group, pattern]) => pattern.test(path) && (group !== 'tester' || isTesterFile(path, source)))
      .map(([group]): [string, string, string] => [group, path, source]),
  );
}

/** A method goes by its own name, and a group of constants by its first. */
function nameOf(tokens: readonly Token[]): string {
  const from = tokens[0]?.text === 'func' && tokens[1]?.text === '(' ? closingBracketOf(tokens, 1) + 1 : 1;
  return tokens.slice(from).find(({ text }) => text !== '(')?.text ?? '';
}

const PRINTS = /^(?:\w*[Pp]rint(?:f|ln)?|[Dd]ebug\w*|Logf?|Annotate\w*)$/;

/** Returns a declaration's tokens without what can't change its behaviour: prints, wording and style. */
function normalized(tokens: readonly Token[]): string[] {
  const lines: string[][] = [[]];
  for (let i = 0; i < tokens.length; i++) {
    const text = tokens[i]?.text ?? '';
    const line = lines.at(-1) ?? [];
    const isCall = tokens[i + 1]?.text === '(';
    if (isCall && /^(?:Sprintf?|Fatal(?:f|ln)?|panic)$/.test(text)) {
      if (line.at(-1) === '.') line.length -= 2;
      line.push(text.startsWith('Sprint') ? '""' : 'fail');
      i = closingBracketOf(tokens, i + 1);
    } else if (isCall && PRINTS.test(text)) {
      line.length = 0;
      i = closingBracketOf(tokens, i + 1);
    } else if (text === '\n' || text === '{') lines.push(...(text === '{' ? [['{']] : []), []);
    else line.push(/^["`]/.test(text) ? '""' : text);
  }
  const text = lines.map((line) => line.join(' ')).filter((line) => line !== '');
  return withoutEmptyBlocks(text)
    .join(' ')
    .replace(/([<>=!&|:]) ([=&|])(?= )/g, '$1$2')
    .replace(/ == false| !(?= )|, _ (?=:=)/g, '')
    .replaceAll('interface { }', 'any')
    .split(' ');
}

/** Drops each `if` and `for` that only printed. */
function withoutEmptyBlocks(lines: readonly string[]): string[] {
  const kept: string[] = [];
  for (const line of lines) {
    if (line === '}' && kept.at(-1) === '{' && /^(?:if|for)\b/.test(kept.at(-2) ?? '')) kept.length -= 2;
    else kept.push(line);
  }
  return kept;
}
