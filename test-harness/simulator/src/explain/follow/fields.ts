/* Reads from a line of TypeScript or Go which fields it uses. A wrong guess costs only a row in a report. */
import type { LineIndex } from '../../trace/source-lines.ts';

/** How far above a line we look for the declarations of its variables. */
const MAX_LINES_BACK = 25;

/** Returns the fields that a line reads, itself or through the variables that the lines above it have declared. */
export function fieldsReadAt(index: Pick<LineIndex, 'textOf'>, line: number): string[] {
  const codeOf = (id: number): string => index.textOf(id).replace(/(["'`]).*?\1|\/\/.*/g, '');
  // A line that throws reads what its condition reads.
  let code = codeOf(line) + (/^\s*if\b/.test(codeOf(line - 1)) ? codeOf(line - 1) : '');
  const variablesIn = (text: string): string[] => text.match(/(?<![.\w#])[A-Za-z_]\w*/g) ?? [];
  const unknown = new Set(variablesIn(code));
  for (
    let id = line - 1;
    id >= line - MAX_LINES_BACK && !/^(?:func|function|class)\b/.test(codeOf(id + 1));
    id--
  ) {
    const [, left, right = ''] =
      /^\s*((?:(?:for|if) )?\(?(?:const|let)\b.*?|[\w, ]+(?=:=))(?::?=|\bof\b)(.*)/.exec(codeOf(id)) ?? [];
    const declared = variablesIn(left ?? '').filter(
      (name) => !KEYWORDS.includes(name) && unknown.delete(name),
    );
    if (declared.length === 0) continue;
    code += ` ${right}`;
    for (const name of variablesIn(right)) unknown.add(name);
  }
  return [...code.matchAll(/\.#?([A-Za-z_]\w*)\b(?!\()/g)].flatMap(([, name = '']) =>
    name === 'length' ? [] : name,
  );
}

const KEYWORDS = ['for', 'if', 'const', 'let', '_'];

/** Returns the field that a change is about: `log` for `state.log[3]`, `log.length` and `len(log)`. */
export function fieldOf(name: string): string {
  return /(\w+)\)?$/.exec(name.replaceAll(/\[.*?\]|\.has\(.*|\.(?:length|size)$/g, ''))?.[1] ?? '';
}
