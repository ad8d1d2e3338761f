/** A token of Go source. A line break that ends a statement is the token `\n`. */
export interface Token {
  readonly text: string;
  readonly at: number;
}

/** Unterminated comments and strings match too, so that scanning takes linear time. */
const TOKEN =
  /\/\/[^\n]*|\/\*[^]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`[^`]*`?|[\p{L}\p{N}_]+|\+\+|--|\S|\n/gu;
const ENDS_STATEMENT = /^(?:[\p{L}\p{N}_"'`)\]}]|\+\+|--)/u;

/** Splits Go source into tokens, without the comments. */
export function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  for (const { 0: text, index: at } of source.matchAll(TOKEN)) {
    if (text.startsWith('//') || text.startsWith('/*')) continue;
    if (text !== '\n' || ENDS_STATEMENT.test(tokens.at(-1)?.text ?? '')) tokens.push({ text, at });
  }
  return tokens;
}

/** Returns the position of the bracket that closes the one at `open`. For any other token, returns `open`. */
export function closingBracketOf(tokens: readonly Token[], open: number): number {
  let depth = 0;
  for (let i = open; i < tokens.length; i++) {
    const text = tokens[i]?.text;
    if (text === '(' || text === '[' || text === '{') depth++;
    else if (text === ')' || text === ']' || text === '}') depth--;
    if (depth <= 0) return i;
  }
  return tokens.length;
}

/** Splits a file into its top-level declarations. */
export function declarationsOf(tokens: readonly Token[]): Token[][] {
  const all: Token[][] = [];
  for (let from = 0, i = 0; i <= tokens.length; i = Math.max(i, closingBracketOf(tokens, i)) + 1) {
    if (i < tokens.length && tokens[i]?.text !== '\n' && tokens[i]?.text !== ';') continue;
    if (i > from) all.push(tokens.slice(from, i));
    from = i + 1;
  }
  return all;
}

/** Returns the quoted paths that a file imports. */
export function importsOf(tokens: readonly Token[]): Token[] {
  return declarationsOf(tokens)
    .filter(([first]) => first?.text === 'import')
    .flatMap((declaration) => declaration.filter(({ text }) => /^["`]/.test(text)));
}

/** Replaces `length` characters at a position. */
export interface Edit {
  readonly at: number;
  readonly text: string;
  readonly length?: number;
}

/** Applies edits that don't overlap. */
export function applyEdits(source: string, edits: readonly Edit[]): string {
  let result = '';
  let from = 0;
  for (const { at, text, length = 0 } of edits.toSorted((a, b) => a.at - b.at)) {
    result += source.slice(from, at) + text;
    from = at + length;
  }
  return result + source.slice(from);
}
