/*
 * Reads from a line of TypeScript or Go which fields it uses. If `return entry.term` throws below
 * `const entry = this.log[i]`, those are `term` and `log`. A wrong guess costs only a row in a report.
 */
import type { LineIndex } from '../../trace/source-lines.ts';

/** How far above a line we look for the declarations of its variables. */
const MAX_LINES_BACK = 25;

const STRING_OR_COMMENT = /(["'`]).*?\1|\/\/.*/g;
const CONDITION = /^\s*if\b/;
const START_OF_FUNCTION = /^(?:func|function|class)\b/;

/** A name that doesn't follow a dot. */
const VARIABLE = /(?<![.\w#])[A-Za-z_]\w*/g;

/** A name that follows a dot, and isn't called. */
const FIELD = /\.#?([A-Za-z_]\w*)\b(?!\()/g;

/** Captures both sides of `const x = …`, `for (const x of …` and Go's `x, ok := …`. */
const DECLARATION = /^\s*((?:(?:for|if) )?\(?(?:const|let)\b.*?|[\w, ]+(?=:=))(?::?=|\bof\b)(.*)/;

/** The words on the left side of a declaration that aren't variables. */
const KEYWORDS = ['for', 'if', 'const', 'let', '_'];

/** What may follow a field in the name of a change: an index, a test of membership, or a size. */
const SUFFIXES = /\[.*?\]|\.has\(.*|\.(?:length|size)$/g;

/** Returns the fields that a line reads, itself or through the variables that the lines above it have declared. */
export function fieldsReadAt(index: Pick<LineIndex, 'textOf'>, line: number): string[] {
  const codeAt = (id: number): string => index.textOf(id).replace(STRING_OR_COMMENT, '');
  let code = codeAt(line);
  // A line that throws reads what its condition reads.
  if (CONDITION.test(codeAt(line - 1))) code += codeAt(line - 1);

  const undeclared = new Set(variablesIn(code));
  for (let id = line - 1; id >= line - MAX_LINES_BACK; id--) {
    const hasLeftFunction = START_OF_FUNCTION.test(codeAt(id + 1));
    if (hasLeftFunction) break;
    const [, left = '', right = ''] = DECLARATION.exec(codeAt(id)) ?? [];
    const declared = variablesIn(left).filter((name) => undeclared.has(name) && !KEYWORDS.includes(name));
    if (declared.length === 0) continue;
    for (const name of declared) undeclared.delete(name);
    for (const name of variablesIn(right)) undeclared.add(name);
    code += ` ${right}`;
  }
  return fieldsIn(code);
}

function variablesIn(code: string): string[] {
  return code.match(VARIABLE) ?? [];
}

function fieldsIn(code: string): string[] {
  const names = Array.from(code.matchAll(FIELD), ([, name = '']) => name);
  return names.filter((name) => name !== 'length');
}

/** Returns the field that a change is about: `log` for `state.log[3]`, `log.length` and `len(log)`. */
export function fieldOf(name: string): string {
  const path = name.replaceAll(SUFFIXES, '');
  const [, lastWord = ''] = /(\w+)\)?$/.exec(path) ?? [];
  return lastWord;
}
