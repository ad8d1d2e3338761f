/* Splits a handout into marked's tokens. Marked recurses for each level, and is quadratic in a paragraph's length. */
import { msg } from '@lockstep/sentences';
import { SizeLimitError } from '@lockstep/files';
import { Lexer, type Marked, type Token, type TokensList } from 'marked';

/** The limits on a handout's Markdown. */
export const MARKDOWN_LIMITS = {
  /** Quotes, lists, emphasis and links inside each other. */
  depth: 50,
  /** The length of the text between two blank lines, apart from pasted pictures. */
  paragraphCharacters: 30_000,
} as const;

const PICTURE = /;base64,[\w+/=]+/g;

class LimitedLexer extends Lexer {
  #depth = 0;

  override blockTokens(source: string, tokens?: Token[], isClipped?: boolean): TokensList {
    return this.#nested(() => super.blockTokens(source, tokens, isClipped) as TokensList);
  }

  override inlineTokens(source: string, tokens?: Token[]): Token[] {
    return this.#nested(() => super.inlineTokens(source, tokens));
  }

  #nested<T>(lex: () => T): T {
    const { depth } = MARKDOWN_LIMITS;
    if (this.#depth > depth)
      throw new SizeLimitError(
        msg`Markdown is nested more than ${depth} levels deep, the limit for a handout.`,
      );
    this.#depth += 1;
    const tokens = lex();
    this.#depth -= 1;
    return tokens;
  }
}

/** Like `marked.lexer`, but throws {@link SizeLimitError} instead of overflowing the stack or taking hours. */
export function tokensOf(markdown: string, marked: Marked): Token[] {
  const { paragraphCharacters: limit } = MARKDOWN_LIMITS;
  const paragraphs = markdown.replace(PICTURE, '').split(/\n[ \t\r]*\n/);
  if (paragraphs.some(({ length }) => length > limit))
    throw new SizeLimitError(msg`A paragraph has more than ${limit} characters, the limit for a handout.`);
  return new LimitedLexer(marked.defaults).lex(markdown);
}
