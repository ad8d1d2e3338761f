import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { ROOT } from '../../../cli/test/run-cli.ts';

/** A command of ours in a document. */
export interface Sample {
  /** `file:line` */
  readonly place: string;
  /** The words after `lockstep`. */
  readonly args: readonly string[];
}

/** Every `npx lockstep …` of a document, in samples for a shell and within sentences. */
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
        // With an ellipsis it is no whole command.
        return command === undefined || command.includes('…') ? [] : [{ place, args: wordsOf(command) }];
      });
    });
}

/** Words as a shell gives them to a program: not where the input comes from. */
function wordsOf(command: string): string[] {
  return [...command.replace(/ < \S+$/, '').matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map(
    ([, a, b, c]) => a ?? b ?? c ?? '',
  );
}

/** The output of a command as a document has it: the command stands in a comment above it. */
export interface Printed extends Sample {
  readonly text: string;
  /** Puts what is printed today in its place. */
  update(text: string): void;
}

/** All that documents show of our output. */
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

/** Of what a command prints, the part that documents show: all before the files and further commands. */
export function shownPart(output: string): string {
  return `${output.split(/\n {2}(?:Seed|The whole run|种子|完整)/)[0]?.trimEnd() ?? ''}\n`;
}

/** The points of each part, from the table at the beginning of a handout. */
export function handoutPoints(path: string): Map<string, number> {
  const rows = readFileSync(path, 'utf8').matchAll(/^\| ([A-Z]) \|.*\| (\d+(?:\.\d+)?) \|$/gm);
  return new Map([...rows].map(([, part = '', points = '']) => [part, Number(points)]));
}
