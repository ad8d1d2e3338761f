/* Reads from TypeScript or Go which function a line is in. A wrong guess costs only a label. */
import type { LineIndex } from '@lockstep/test-harness/trace';

const GO_HEADS = [/^func (?:\([^)]*\) )?(\w+)/];

const TYPESCRIPT_HEADS = [
  /\bfunction\*? (\w+)/,
  // A method. A call looks the same, but its line ends with a semicolon or opens a callback.
  /^\s*(?:(?:private|protected|public|static|override|async|get|set) )*\*?(#?\w+)(?:<.*>)?\((?:.*\)(?:: [^=]+)? \{)?$/,
  // A function in a variable, a field or a property.
  /(#?\w+)(?:: | = )(?:async )?(?:\([^()]*\)(?:: [^=]+)?|\w+) =>/,
];

const KEYWORDS = ['if', 'for', 'while', 'switch', 'catch'];

/** Returns the name of the innermost named function around a line. */
export function functionAt(index: LineIndex, id: number): string | undefined {
  const { line, file } = index.placeOf(id);
  const heads = file.endsWith('.go') ? GO_HEADS : TYPESCRIPT_HEADS;
  let indent = Infinity;
  for (let at = id; at > id - line; at--) {
    const text = index.textOf(at).slice(0, 300).trimEnd();
    const own = text.search(/\S/);
    // The end of a long list of parameters has the indentation of the function's head.
    if (own < 0 || own >= indent || /^\s*(?:[)}]|\/[/*]|\*[ /])/.test(text)) continue;
    indent = own;
    // On the line itself, an open bracket belongs to a call.
    if (at === id && text.endsWith('(')) continue;
    const name = heads.map((head) => head.exec(text)?.[1]).find((one) => one && !KEYWORDS.includes(one));
    if (name !== undefined) return name;
  }
  return undefined;
}
