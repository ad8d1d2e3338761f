import ts from 'typescript';

/** A string in the source code. Values in a template are written as `{1}`, `{2}` and so on. */
export interface Literal {
  readonly text: string;
  readonly line: number;
  /** True if the string is passed to a function that translates it. */
  readonly isTranslated: boolean;
}

/**
 * The functions and classes that translate a text. If their first argument is a string, that is the text. Otherwise
 * the text is the last argument.
 */
const TRANSLATORS = /(?:^|\.#?)(?:localize|say|UsageError|BrokenWork|GradingError)$/;

/** Lists the strings of a source file. Strings joined with `+` count as one. */
export function literalsIn(path: string, source: string): Literal[] {
  const file = ts.createSourceFile(path, source, ts.ScriptTarget.Latest, true);
  const found: Literal[] = [];
  const visit = (node: ts.Node): void => {
    const pieces = piecesOf(node);
    if (pieces !== undefined && piecesOf(node.parent) === undefined) {
      found.push({
        text: pieces.reduce((text, piece, i) => `${text}{${i}}${piece}`),
        line: file.getLineAndCharacterOfPosition(node.getStart()).line + 1,
        isTranslated: isTranslated(node),
      });
    }
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(file, visit);
  return found;
}

/** The fixed text between the values of a string expression; `undefined` for any other node. */
function piecesOf(node: ts.Node): string[] | undefined {
  if (ts.isStringLiteralLike(node)) return [node.text];
  // Option names such as `longDelays` count as strings, because they are printed with Object.entries.
  if (ts.isShorthandPropertyAssignment(node)) return [node.name.text];
  if (ts.isTemplateExpression(node))
    return [node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)];
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.PlusToken) return undefined;
  const [left, right] = [piecesOf(node.left), piecesOf(node.right)];
  if (left === undefined && right === undefined) return undefined;
  const [before, after] = [left ?? ['', ''], right ?? ['', '']];
  return [...before.slice(0, -1), `${before.at(-1) ?? ''}${after[0] ?? ''}`, ...after.slice(1)];
}

function isTranslated(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isParenthesizedExpression(parent)) return isTranslated(parent);
  if (ts.isConditionalExpression(parent)) return parent.condition !== node && isTranslated(parent);
  if (!ts.isCallExpression(parent) && !ts.isNewExpression(parent)) return false;
  const [first, ...others] = parent.arguments ?? [];
  // `TABLE.say(id, values)` takes an id, not a text.
  if (others.some(ts.isObjectLiteralExpression)) return false;
  const text = first !== undefined && piecesOf(first) !== undefined ? first : (others.at(-1) ?? first);
  return text === node && TRANSLATORS.test(parent.expression.getText());
}
