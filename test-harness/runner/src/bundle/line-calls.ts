import type { Statement } from '@lockstep/simulator/trace';
import { parse, type AnyNode, type Function as FunctionNode, type IfStatement } from 'acorn';
import { ENTER_NAME, LINE_MARKS, unusedName } from '../compartment/inserted-text.ts';
import { catchWrappings } from './catch-calls.ts';
import { changesBy, makesCollection, nameOf, probeOf, scratchOf, type Change } from './changes.ts';

/** Returns the id of the student's line for a position in the code, if it has one. The column starts at 0. */
export type LineAt = (position: { readonly line: number; readonly column: number }) => number | undefined;

/** Code that reports its lines. */
export interface TracedCode {
  readonly js: string;
  /** The name under which it expects `CallStack.enter`. */
  readonly enterName: string;
}

/**
 * Makes each function report its statements and its changes of state to a `Frame`. Line numbers don't change. Callees
 * stay as they are, because engines quote them in error messages, and those can become part of a run. Code that can't
 * be parsed is returned unchanged.
 *
 * @param statements receives the statements that the code refers to. Several modules can share the list.
 */
export function instrumentLines(
  js: string,
  lineAt: LineAt,
  statements: Statement[],
  sourceType: 'script' | 'module' = 'script',
): TracedCode {
  const enterName = unusedName(ENTER_NAME, js);
  const walker = new Walker(js, enterName, lineAt, statements);
  try {
    const tree = parse(js, { ecmaVersion: 'latest', sourceType, locations: true, preserveParens: true });
    walker.visit(tree, tree, false);
  } catch {
    return { js, enterName };
  }
  let [result, from] = ['', 0];
  // The sort is stable, so insertions at one position stay nested.
  for (const [at, text] of walker.insertions.sort(([a], [b]) => a - b)) {
    result += `${js.slice(from, at)}${LINE_MARKS[0]}${text}${LINE_MARKS[1]}`;
    from = at;
  }
  return { js: result + js.slice(from), enterName };
}

/** The text to put before and after a node. */
type Wrapping = readonly [before: string, after: string];

const LISTS: ReadonlySet<string> = new Set(['BlockStatement', 'StaticBlock', 'SwitchCase']);
const LOOPS: ReadonlySet<string> = new Set(['ForStatement', 'WhileStatement', 'DoWhileStatement']);

class Walker {
  readonly insertions: (readonly [at: number, text: string])[] = [];
  readonly #js: string;
  readonly #enter: string;
  readonly #frame: string;
  readonly #lineAt: LineAt;
  readonly #statements: Statement[];
  readonly #branches = new Set<AnyNode | null | undefined>();
  /** Maps each statement that jumps out of an `if` to the line of the condition. */
  readonly #guards = new Map<AnyNode, number | undefined>();
  readonly #operands = new Map<AnyNode, Wrapping[]>();
  /** The keyword that declares each variable. */
  readonly #kinds = new Map<AnyNode, string>();
  #isScratch: (change: Change) => boolean = () => false;

  constructor(js: string, enterName: string, lineAt: LineAt, statements: Statement[]) {
    this.#js = js;
    this.#enter = enterName;
    this.#frame = `${enterName}Frame`;
    this.#lineAt = lineAt;
    this.#statements = statements;
  }

  /** @param hasFrame false at the top level, and in the bundler's own helpers. */
  visit(node: AnyNode, parent: AnyNode, hasFrame: boolean): void {
    const wrappings = hasFrame ? [...this.#pauses(node, parent), ...this.#reports(node, parent)] : [];
    if (hasFrame) wrappings.unshift(...catchWrappings(node, parent, this.#frame, this.#lineAt));
    if (hasFrame) wrappings.push(...(this.#operands.get(node) ?? []), ...this.#watches(node));
    wrappings.unshift(...this.#declares(node, parent));
    if (node.type === 'IfStatement') this.#noteBranches(node);
    if (node.type === 'VariableDeclaration')
      for (const one of node.declarations) this.#kinds.set(one, node.kind);
    for (const [before] of wrappings) this.#insert(node.start, before);
    if ('params' in node) this.#function(node, parent);
    else for (const child of Object.values(node).flat()) if (isNode(child)) this.visit(child, node, hasFrame);
    for (const [, after] of wrappings.toReversed()) this.#insert(node.end, after);
  }

  #insert(at: number, text: string): void {
    if (text !== '') this.insertions.push([at, text]);
  }

  #function(node: AnyNode & FunctionNode, parent: AnyNode): void {
    const { body, params } = node;
    for (const parameter of params) this.visit(parameter, node, false);
    const isBlock = body.type === 'BlockStatement';
    const name = nameOf(node.id ?? ('key' in parent ? parent.key : 'id' in parent ? parent.id : undefined));
    const facts = {
      ...(!node.async && !node.generator && { isSynchronous: true as const }),
      ...(name === '' ? {} : { name }),
      ...(isBlock ? {} : { returns: calleeOf(body) }),
    };
    const index = this.#add(isBlock ? node : body, facts);
    if (index === undefined) return this.visit(body, node, false);
    const open = `const ${this.#frame}=${this.#enter}(${index});try{`;
    const close = `}finally{${this.#frame}.exit()}`;
    this.#insert(isBlock ? body.start + 1 : body.start, isBlock ? open : `{${open}return `);
    const outer = this.#isScratch;
    this.#isScratch = scratchOf(node, name);
    this.visit(body, node, true);
    this.#isScratch = outer;
    this.#insert(isBlock ? body.end - 1 : body.end, isBlock ? close : `${close}}`);
  }

  #noteBranches({ test, consequent, alternate }: IfStatement): void {
    const line = this.#lineOf(test);
    const jump = statementsOf(consequent).find(isJump);
    // "Left" says that the condition was true, so an `else` that leaves has skipped the branch.
    if (line !== undefined && (alternate ? statementsOf(alternate).some(isJump) : jump === undefined))
      this.#operands.set(test, [['(', `)?${this.#frame}.take(${line}):${this.#frame}.skip(${line})`]]);
    for (const branch of [consequent, alternate]) this.#branches.add(statementsOf(branch)[0]);
    if (jump !== undefined) this.#guards.set(jump, line);
  }

  /** Announces an expression's changes as late as possible, because its operands may await, or change the target. */
  #watches(node: AnyNode): Wrapping[] {
    const changes = changesBy(node).filter((change) => !this.#isScratch(change));
    if (changes[0] === undefined) return [];
    const [{ operand, key }] = changes;
    const held = `${this.#frame}.held.at${node.end}`;
    const sites = changes.map((change) => {
      const { name, probe } = probeOf(change, this.#js, held);
      const { how, isInPlace } = change;
      const site = this.#add(node, { change: { name, how, ...(isInPlace && { isInPlace }) } });
      return `[${site ?? -1},${probe}]`;
    });
    const [open, close] = [`${this.#frame}.watch(`, `,${sites.join()})`];
    if (key !== undefined) this.#operands.set(key, [[`${held}=(`, ')']]);
    if (operand !== undefined)
      this.#operands.set(operand, [[open, close], ...(this.#operands.get(operand) ?? [])]);
    else if (node.type === 'CallExpression' && node.arguments.length === 0)
      this.#insert(node.end - 1, `${open}void 0${close}`);
    else return [[`(${open}0${close},`, ')']];
    return [];
  }

  /** Reports the first value of a property, or of a variable that a closure keeps; see `Declaration`. */
  #declares(value: AnyNode, parent: AnyNode): Wrapping[] {
    const target = this.#declaredBy(value, parent);
    // A function gets its name from the declaration, and would lose it inside a call.
    const line = target === undefined || isDefinition(value) ? undefined : this.#lineOf(parent);
    if (line === undefined) return [];
    this.#add(parent, { declares: nameOf(target) });
    // The bundler uses `var` for everything at a module's top level, including constants and its own tables.
    const kind = this.#kinds.get(parent);
    const isState = kind === undefined || kind === 'let' || (kind !== 'var' && makesCollection(value));
    const owner = parent.type === 'VariableDeclarator' ? '' : ',this';
    return [[`${this.#enter}.declare(`, `,[${JSON.stringify(nameOf(target))},${line},${isState}${owner}])`]];
  }

  /** Returns the variable or property that starts with this value. */
  #declaredBy(value: AnyNode, parent: AnyNode): AnyNode | undefined {
    if (parent.type === 'PropertyDefinition')
      return parent.value === value && !parent.computed ? parent.key : undefined;
    if (parent.type === 'VariableDeclarator' && parent.init === value && parent.id.type === 'Identifier')
      return this.#isScratch({ how: 'value', target: parent.id }) ? undefined : parent.id;
    if (parent.type !== 'AssignmentExpression' || parent.right !== value) return undefined;
    // A constructor that keeps its argument makes no change that we watch.
    const { left } = parent;
    const isOwn = left.type === 'MemberExpression' && left.object.type === 'ThisExpression' && !left.computed;
    return isOwn && this.#isScratch({ how: 'value', target: left, operand: value }) ? left : undefined;
  }

  /** Takes the frame off the stack wherever the function is suspended. */
  #pauses(node: AnyNode, parent: AnyNode): Wrapping[] {
    const pause = `${this.#frame}.pause(`;
    const isInLoop = parent.type === 'ForOfStatement' && parent.await;
    const awaitsAfterBody = isInLoop || (parent.type === 'ForOfStatement' && isAwaitUsing(parent.left));
    const wrappings: Wrapping[] = [];
    if (
      parent.type === 'AwaitExpression' ||
      parent.type === 'YieldExpression' ||
      (isInLoop && node === parent.right)
    )
      wrappings.push([pause, ')']);
    if (awaitsAfterBody && node === parent.body) wrappings.push(['try{', `}finally{${pause})}`]);
    // The block awaits at its end. Resources are disposed of in reverse order, so ours comes just before that.
    if (isAwaitUsing(node) && LISTS.has(parent.type))
      wrappings.push(['', `;using ${this.#frame}${node.start}={[Symbol.dispose]:()=>${pause})};`]);
    if (node.type === 'YieldExpression' && node.argument === null) wrappings.push(['', `${pause})`]);
    return wrappings;
  }

  /** Reports a statement, or a loop's condition or update, which run again after the body. */
  #reports(node: AnyNode, parent: AnyNode): Wrapping[] {
    if ('init' in parent && node === parent.init) return [];
    if ('left' in parent && node === parent.left) return [];
    if (node.type === 'BlockStatement' || parent.type === 'LabeledStatement') return [];
    const isStatement = node.type.endsWith('Statement') || node.type === 'VariableDeclaration';
    if (!isStatement && !LOOPS.has(parent.type)) return [];
    // Source maps have no entry for the `if` of an `else if`.
    const mapped = node.type === 'IfStatement' && parent.type === 'IfStatement' ? node.test : node;
    const guard = this.#guards.get(node);
    const index = this.#add(mapped, {
      ...(guard === undefined ? {} : { guard }),
      ...(this.#branches.has(node) ? { isBranch: true } : {}),
      ...(node.type === 'ReturnStatement' ? { returns: calleeOf(node.argument) } : {}),
    });
    if (index === undefined) return [];
    const call = `${this.#frame}.at(${index})`;
    if (!isStatement) return [[`${call},`, '']];
    return [LISTS.has(parent.type) ? [`${call};`, ''] : [`{${call};`, '}']];
  }

  #lineOf({ loc }: AnyNode): number | undefined {
    return loc === null || loc === undefined ? undefined : this.#lineAt(loc.start);
  }

  #add(node: AnyNode, facts: Omit<Statement, 'line'>): number | undefined {
    const line = this.#lineOf(node);
    return line === undefined ? undefined : this.#statements.push({ line, ...facts }) - 1;
  }
}

function isNode(value: unknown): value is AnyNode {
  return typeof value === 'object' && value !== null && 'type' in value;
}

function isDefinition(node: AnyNode): boolean {
  return node.type === 'ParenthesizedExpression' ? isDefinition(node.expression) : 'body' in node;
}

function isAwaitUsing(node: AnyNode): boolean {
  return node.type === 'VariableDeclaration' && node.kind === 'await using';
}

function isJump({ type }: AnyNode): boolean {
  return /^(?:Return|Continue|Break|Throw)Statement/.test(type);
}

function statementsOf(branch: AnyNode | null | undefined): readonly AnyNode[] {
  return branch?.type === 'BlockStatement' ? branch.body : branch ? [branch] : [];
}

/** Returns the name of the function that an expression calls last, or an empty string if it isn't a call. */
function calleeOf(node: AnyNode | null | undefined): string {
  if (node?.type === 'AwaitExpression') return calleeOf(node.argument);
  return node?.type === 'CallExpression' ? nameOf(node.callee) : '';
}
