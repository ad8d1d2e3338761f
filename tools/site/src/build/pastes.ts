import type { Files } from '@lockstep/handouts/files';
import type { Paste } from '../formats.ts';

/** The end of "Paste this over the comment "…":" or "Paste this over the methods `a` and `b`:", in both languages. */
const COMMENT = /(?:comment\s"|注释“)([^"”]+)["”][:：]\s*$/;
const METHODS = /(?:methods?|方法)\s((?:`\w+`[^`:：]*)+)[:：]\s*$/;

/** Finds the lines of the starter that a sample replaces, if the paragraph before the sample names them. */
export function pasteAfter(paragraph: string, code: string, starter: Files): Paste | undefined {
  const comment = COMMENT.exec(paragraph)?.[1]?.replace(/\s+/g, ' ');
  const methods = [...(METHODS.exec(paragraph)?.[1] ?? '').matchAll(/`(\w+)`/g)].map(([, name = '']) => name);
  for (const [path, text] of Object.entries(starter)) {
    const found =
      comment === undefined
        ? methods.map(
            (name) => new RegExp(`^ {2}(?:async )?${name}\\(.*\\{\\n[^]*?^ {2}\\}\\n`, 'm').exec(text)?.[0],
          )
        : [text.split(/(?<=\n)/).find((line) => line.includes(comment))];
    const replaces = found.filter((one) => one !== undefined);
    if (replaces.length > 0 && replaces.length === found.length) return { path, code, replaces };
  }
  return undefined;
}
