/** An object or array stays on one line if it has at most this many characters. */
const SHORT = 40;

/** A quoted string (its end may be cut off), a separator, or any other character. */
const TOKEN = /"(?:[^"\\]|\\.)*"?|, |[^]/g;

/** Spreads formatted data over several lines, one member per line. Only white space changes. */
export function indented(text: string): string {
  const tokens = [...text.matchAll(TOKEN)].map(([token]) => token);
  /** For each open bracket: whether its members get their own lines. */
  const open: boolean[] = [];
  const newLine = (): string => `\n${'  '.repeat(open.length)}`;
  return tokens
    .map((token, i) => {
      if (opens(token)) {
        open.push(!closesSoon(tokens, i));
        return open.at(-1) === true ? token + newLine() : token;
      }
      if (closes(token)) return open.pop() === true ? newLine() + token : token;
      return token === ', ' && open.at(-1) === true ? `,${newLine()}` : token;
    })
    .join('');
}

function opens(token: string): boolean {
  return token === '{' || token === '[';
}

function closes(token: string): boolean {
  return token === '}' || token === ']';
}

function closesSoon(tokens: readonly string[], from: number): boolean {
  let [depth, length] = [0, 0];
  for (const token of tokens.slice(from, from + SHORT)) {
    length += token.length;
    if (opens(token)) depth++;
    if (closes(token) && --depth === 0) return length <= SHORT;
  }
  return false;
}
