import { declarationsOf, tokensOf } from '../../../go/src/source/tokens.ts';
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
  return declarationsOf(tokensOf(text))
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
