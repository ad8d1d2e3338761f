import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { ROOT } from '../../../cli/test/run-cli.ts';

/** A Lockstep command in a document. */
export interface Sample {
  /** `file:line` */
  readonly place: string;
  /** The words after `lockstep`. */
  readonly args: readonly string[];
}

/** Finds every `npx lockstep …` in a document, both in shell samples and in sentences. */
export function commandsIn(path: string): Sample[] {
  let fence: string | undefined;
  return readFileSync(path, 'utf8')
    .split('\n')
    .flatMap((line, i) => {
      const mark = /^\s*```(\w*)/.exec(line);
      if (mark !== null) fence = fence === undefined ? (mark[1] ?? '') : undefined;
      const texts =
        fence === 'sh'
          ? [line.replace(/(^|\s)#.*$/, '')]
          : fence === undefined
            ? [...line.matchAll(/`([^`]+)`/g)].map(([, text = '']) => text)
            : [];
      const place = `${relative(ROOT, path)}:${i + 1}`;
      return texts.flatMap((text) => {
        const [, command] = /(?:^|\s)npx lockstep (.*)$/.exec(text) ?? [];
        // A command with an ellipsis is incomplete.
        return command === undefined || command.includes('…') ? [] : [{ place, args: wordsOf(command) }];
      });
    });
}

/** Splits a command into words as a shell would, and drops any input redirection. */
function wordsOf(command: string): string[] {
  return [...command.replace(/ < \S+$/, '').matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map(
    ([, a, b, c]) => a ?? b ?? c ?? '',
  );
}

/** A sample of output in a document. The comment above it has the command. */
export interface Printed extends Sample {
  readonly text: string;
  /** Replaces the sample with the current output. */
  update(text: string): void;
}

/** Finds all samples of output in a document. */
export function printedIn(path: string): Printed[] {
  const document = readFileSync(path, 'utf8');
  return [...document.matchAll(/<!-- npx lockstep (.*) -->\n```text\n([^]*?)```/g)].map((match) => {
    const [whole, command = '', text = ''] = match;
    const line = document.slice(0, match.index).split('\n').length;
    return {
      place: `${relative(ROOT, path)}:${line}`,
      args: wordsOf(command),
      text,
      update(now) {
        const written = readFileSync(path, 'utf8');
        writeFileSync(
          path,
          written.replace(whole, () => whole.replace(`text\n${text}`, () => `text\n${now}`)),
        );
      },
    };
  });
}

/** The part of a command's output that documents show. It ends before the file names and suggested commands. */
export function shownPart(output: string): string {
  return `${output.split(/\n {2}(?:The test  |Page  |The whole run|本测试  |页面  |完整)/)[0]?.trimEnd() ?? ''}\n`;
}

/** The points of each part, from the table at the beginning of a handout. */
export function handoutPoints(path: string): Map<string, number> {
  const rows = readFileSync(path, 'utf8').matchAll(/^\| ([A-Z]) \|.*\| (\d+(?:\.\d+)?) \|$/gm);
  return new Map([...rows].map(([, part = '', points = '']) => [part, Number(points)]));
}
