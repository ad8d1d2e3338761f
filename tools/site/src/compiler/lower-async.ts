import ts from 'typescript';

const WITHOUT_ASYNC: ts.CompilerOptions = {
  // This is the newest target that compiles async functions to generators. Like the grader, it also replaces `**`.
  target: ts.ScriptTarget.ES2015,
  module: ts.ModuleKind.CommonJS,
  useDefineForClassFields: true,
  sourceMap: true,
};

/** TypeScript sees this name for every file. A file called .mts would stay an ES module. */
export const FILE_NAME = 'module.ts';

/**
 * Compiles JavaScript to a CommonJS module without async functions or `using`. Evaluate it with the worker's
 * `HELPERS` as `this`.
 *
 * @param onImport gets the specifier of each import.
 */
export function lowerAsync(
  js: string,
  onImport: (specifier: string) => void = () => undefined,
): { js: string; map: string } {
  const visit = (node: ts.Node): ts.Node => {
    const specifier = requiredBy(node);
    if (specifier !== undefined) onImport(specifier);
    return withBareReturn(withSpread(node));
  };
  const lowered = ts.transpileModule(js, {
    fileName: FILE_NAME,
    compilerOptions: WITHOUT_ASYNC,
    transformers: { after: [everyNode(visit)] },
  });
  return { js: textOf(lowered), map: lowered.sourceMapText ?? '' };
}

/** Returns the compiled code, without the comment that points to its source map. */
export function textOf({ outputText }: ts.TranspileOutput): string {
  return outputText.replace(/\/\/# sourceMappingURL=.*$/, '');
}

/** Returns a transformer that calls `change` for every node, children first. */
export function everyNode(change: (node: ts.Node) => ts.Node): ts.TransformerFactory<ts.SourceFile> {
  return (context) => (file) => {
    const visit = (node: ts.Node): ts.Node => change(ts.visitEachChild(node, visit, context));
    return ts.visitEachChild(file, visit, context);
  };
}

function requiredBy(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) || !ts.isIdentifier(node.expression)) return undefined;
  const [first] = node.arguments;
  return node.expression.text === 'require' && first !== undefined && ts.isStringLiteral(first)
    ? first.text
    : undefined;
}

/** TypeScript compiles a spread to Object.assign, which would call the setter for a key named `__proto__`. */
function withSpread(node: ts.Node): ts.Node {
  const { factory } = ts;
  if (!ts.isCallExpression(node)) return node;
  const { expression: callee, arguments: parts } = node;
  const isSpread =
    callee.pos < 0 &&
    ts.isPropertyAccessExpression(callee) &&
    callee.name.text === 'assign' &&
    ts.isIdentifier(callee.expression) &&
    callee.expression.text === 'Object';
  if (!isSpread) return node;
  return factory.createParenthesizedExpression(
    factory.createObjectLiteralExpression(parts.map((part) => factory.createSpreadAssignment(part))),
  );
}

/** In an async generator, TypeScript makes a bare `return` await `undefined`. The language doesn't. */
function withBareReturn(node: ts.Node): ts.Node {
  if (!ts.isReturnStatement(node)) return node;
  const written = ts.getOriginalNode(node);
  const isBare = ts.isReturnStatement(written) && written.expression === undefined;
  return isBare ? ts.factory.updateReturnStatement(node, undefined) : node;
}
