/* Parses a handout's Markdown. To Markdown, a fold's tags and its contents are unrelated, so we make them one token. */
import { tokensOf } from '@lockstep/handouts/markdown';
import { Marked, type Token, type TokenizerExtension } from 'marked';

/** A `<details>` element. */
export interface Fold {
  readonly type: 'fold';
  readonly raw: string;
  /** The Markdown that is visible while the fold is closed. */
  readonly summary: string;
  /** The Markdown inside it. */
  readonly text: string;
}

const OPENING = /(?<!`)<details\b/i;
const FOLD_TAG = /(?<!`)<(\/?)details\b[^<>]*>/gi;
const HEAD = /^ *<details\b[^>]*>\s*(?:<summary\b[^>]*>([^]*?)<\/summary>)?/i;
/** A comment, or any tag that isn't part of a fold. */
const OTHER_HTML = /<!--[^]*?(?:-->|$)|<\/?(?!details\b|summary\b)[a-z][^<>]*>/gi;

const FOLDS: TokenizerExtension = {
  name: 'fold',
  level: 'block',
  // Marked asks at each paragraph, and only a fold inside that paragraph matters.
  start: (source) => OPENING.exec(source.split('\n\n', 1)[0] ?? '')?.index,
  tokenizer(source): Fold | undefined {
    const [head, summary = ''] = HEAD.exec(source) ?? [];
    if (head === undefined) return undefined;
    let depth = 0;
    for (const { 0: tag, 1: slash, index } of source.matchAll(FOLD_TAG)) {
      depth += slash === '' ? 1 : -1;
      if (depth > 0) continue;
      const raw = source.slice(0, index + tag.length);
      return { type: 'fold', raw, summary, text: source.slice(head.length, index) };
    }
    // As in a browser, a fold that is never closed hides the rest.
    return { type: 'fold', raw: source, summary, text: source.slice(head.length) };
  },
};

const [plain, folding] = [new Marked(), new Marked({ extensions: [FOLDS] })];

/** Parses Markdown into blocks, each of which may be a {@link Fold}. */
export function parseMarkdown(markdown: string): Token[] {
  // Markdown takes a whole line for HTML if it begins with a comment, even if a sentence or a fold follows.
  const blocks = tokensOf(markdown, plain).map(({ type, raw }) => (type === 'html' ? withoutHtml(raw) : raw));
  return tokensOf(blocks.join(''), folding);
}

/** Removes comments and tags, except those of folds. */
export function withoutHtml(html: string): string {
  return html.replace(OTHER_HTML, '');
}

/** Lists the outermost folds of a text, in order. */
export function foldsIn(markdown: string): Fold[] {
  const folds: Fold[] = [];
  void folding.walkTokens(parseMarkdown(markdown), (token) => {
    if (token.type === 'fold') folds.push(token as Fold);
  });
  return folds;
}
