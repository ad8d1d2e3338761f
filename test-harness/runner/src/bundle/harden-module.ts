import { parse, type Pattern, type Statement } from 'acorn';
import { HARDEN_NAME } from '../compartment/inserted-text.ts';

/** All submissions use the same few layers, so we parse each layer only once. */
const hardened = new Map<string, string>();

/**
 * Makes a reference's bundle freeze everything that it declares at the top level, and everything those values refer
 * to. Nodes then can't pass data through its classes, functions or constants. Line numbers don't change.
 *
 * Freezing doesn't protect the contents of a `Map`, or a variable that the module itself assigns to. References have
 * neither, which a test checks for every lab that can be a layer.
 *
 * @throws `Error` if the bundle doesn't have the form that our bundler produces.
 */
export function hardenModule(js: string): string {
  let result = hardened.get(js);
  if (result === undefined) {
    const statements = topLevelOf(js);
    const last = statements.at(-1);
    if (last?.type !== 'ReturnStatement') throw new Error("the reference's bundle has no exports");
    const names = statements.flatMap(declaredBy).join(', ');
    result = `${js.slice(0, last.start)}${HARDEN_NAME}([${names}]); ${js.slice(last.start)}`;
    hardened.set(js, result);
  }
  return result;
}

/** Returns the top-level statements of all bundled files. The bundler puts them into one arrow function. */
export function topLevelOf(js: string): readonly Statement[] {
  const [first] = parse(js, { ecmaVersion: 'latest', sourceType: 'script' }).body;
  const call = first?.type === 'VariableDeclaration' ? first.declarations[0]?.init : undefined;
  const wrapper = call?.type === 'CallExpression' ? call.callee : undefined;
  if (wrapper?.type !== 'ArrowFunctionExpression' || wrapper.body.type !== 'BlockStatement')
    throw new Error("the reference's bundle isn't wrapped in a function");
  return wrapper.body.body;
}

/** Returns the names that a statement declares. */
export function declaredBy(statement: Statement): string[] {
  if (statement.type === 'FunctionDeclaration' || statement.type === 'ClassDeclaration')
    return [statement.id.name];
  if (statement.type !== 'VariableDeclaration') return [];
  return statement.declarations.flatMap(({ id }) => namesIn(id));
}

function namesIn(pattern: Pattern | null): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name];
  if (pattern?.type === 'AssignmentPattern') return namesIn(pattern.left);
  if (pattern?.type === 'RestElement') return namesIn(pattern.argument);
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(namesIn);
  if (pattern?.type !== 'ObjectPattern') return [];
  return pattern.properties.flatMap((one) => namesIn(one.type === 'Property' ? one.value : one));
}
