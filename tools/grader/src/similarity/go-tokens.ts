import { declarationsOf, tokensOf } from '@lockstep/go/source/tokens';
import type { Token } from './tokens.ts';

const KEYWORDS = new Set(
  (
    'break case chan const continue default defer else fallthrough for func go goto if interface map range return ' +
    'select struct switch type var append cap close copy delete false len make nil panic true'
  ).split(' '),
);

/** Layout decides where these appear. */
const SEPARATORS = new Set(['\n', ';', ',', '(', ')']);

/** Lists a file's tokens, without its imports and types. */
export function goTokens(text: string): Token[] {
  const tokens = tokensOf(withoutOpenEnds(text));
  // Each function begins anew, so that a type with an unclosed brace doesn't swallow the rest of the file.
  const starts = tokens.flatMap(({ text: word, at }, i) =>
    word === 'func' && text[at - 1] === '\n' ? i : [],
  );
  return [0, ...starts]
    .flatMap((from, i) => declarationsOf(tokens.slice(from, starts[i])))
    .filter(([first]) => !['package', 'import', 'type'].includes(first?.text ?? ''))
    .flat()
    .flatMap(({ text: word, at }): Token[] => {
      if (SEPARATORS.has(word)) return [];
      if (/^["'`]/.test(word)) return [{ kind: 'string', at }];
      if (/^\d/.test(word)) return [{ kind: 'number', at }];
      if (KEYWORDS.has(word) || !/^[\p{L}_]/u.test(word)) return [{ kind: word, at }];
      return [{ kind: 'name', at }];
    });
}

/** Disarms a comment or a raw string that never ends. Positions stay the same. */
function withoutOpenEnds(text: string): string {
  const lastEnd = text.lastIndexOf('*/');
  const closed = text.replaceAll('/*', (start, at: number) => (at > lastEnd ? '  ' : start));
  return closed.split('`').length % 2 === 0 ? closed.replaceAll('`', '"') : closed;
}
