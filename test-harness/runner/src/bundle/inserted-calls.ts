import { parse, type AnyNode, type VariableDeclaration } from 'acorn';
import { simple } from 'acorn-walk';
import {
  BRACKETS,
  placeCall,
  STEP_KIND,
  STEP_KINDS,
  STEP_NAME,
  STOP,
  unusedName,
} from '../compartment/inserted-text.ts';
import { allocationsIn } from './allocations.ts';
import { moduleCodeIn } from './module-code.ts';

export { instrumentLines, type LineAt } from './line-calls.ts';

/** A node of the syntax tree. */
export interface Part {
  readonly type: string;
  readonly start: number;
  readonly end: number;
}

/** A function body with statements. */
interface FunctionBody extends Part {
  readonly type: 'BlockStatement';
  readonly body: readonly (Part & { readonly directive?: string })[];
}

type Insertion = readonly [at: number, text: string];
type Visitors = (insert: (...insertions: readonly Insertion[]) => void) => object;
type SourceType = 'script' | 'module';

/** Code that counts its steps. */
export interface CountedCode {
  readonly js: string;
  /** The name of the function that it calls for each step; see `StepCounter.hook`. */
  readonly stepName: string;
}

/**
 * Inserts a call for each step: every function call, loop iteration, `await`, `catch` and allocation. Line numbers
 * don't change. Code that can't be parsed is returned unchanged, and only the limit on CPU time applies to it.
 */
export function instrumentSteps(js: string, sourceType: SourceType = 'script'): CountedCode {
  const stepName = unusedName(STEP_NAME, js);
  const visitors: Visitors = (insert) => {
    const before = (part: Part, kind: keyof typeof STEP_KIND): void => {
      const call = `${stepName}(${placeOf(part, kind)})`;
      if (part.type === 'BlockStatement') insert([part.start + 1, `${call};`]);
      else insert(...around(part, call, kind === 'loop' || kind === 'poll' ? 'block' : 'value'));
    };
    const loop = ({ body, test }: { readonly body: Part; readonly test?: Part | null }): void =>
      before(body, test && js.slice(test.start, test.end).includes('.now()') ? 'poll' : 'loop');
    return {
      ForStatement: loop,
      ForInStatement: loop,
      ForOfStatement: loop,
      WhileStatement: loop,
      DoWhileStatement: loop,
      Function: ({ body }: { readonly body: Part }) => before(body, 'call'),
      CatchClause: ({ body }: { readonly body: Part }) => before(body, 'catch'),
      AwaitExpression: ({ argument }: { readonly argument: Part }) => before(argument, 'await'),
      VariableDeclaration: ({ kind, declarations }: VariableDeclaration): void => {
        if (kind === 'await using') for (const { init } of declarations) if (init) before(init, 'await');
      },
      // The root is visited last, so these calls end up inside any other insertion at the same position.
      // `void` keeps a statement from continuing the line before it.
      Program: (tree: AnyNode): void => {
        for (const { part, kind, isDropped } of allocationsIn(tree))
          insert(
            [part.start, `${isDropped ? ' void' : ''}(v=>(${stepName}(${placeOf(part, kind)},v),v))(`],
            [part.end, BRACKETS.value[1]],
          );
      },
    };
  };
  return { js: withInserted(js, visitors, sourceType), stepName };
}

function placeOf({ start }: Part, kind: keyof typeof STEP_KIND): number {
  return start * STEP_KINDS + STEP_KIND[kind];
}

/**
 * Inserts a conditional breakpoint at the start of every function, except in imported modules. We need one in each,
 * because the harness knows when to stop but not which function will run next. Line numbers don't change, so the
 * user's breakpoints still work.
 */
export function instrumentStops(js: string): string {
  const isInModule = moduleCodeIn(js);
  return withInserted(js, (insert) => ({
    Function: ({ body }: { readonly body: FunctionBody | { readonly type: 'an expression' } }): void => {
      if (body.type !== 'BlockStatement' || isInModule(body.start)) return;
      const first = body.body.find(({ directive }) => directive === undefined);
      if (first !== undefined) insert([first.start, STOP]);
    },
  }));
}

/**
 * Inserts a coverage call before every statement and every conditionally evaluated expression. Each call passes its
 * index in the returned `places`.
 */
export function instrumentCoverage(js: string): { readonly js: string; readonly places: readonly Part[] } {
  const places: Part[] = [];
  const instrumented = withInserted(js, (insert) => {
    const call = (part: Part): string => placeCall(places.push(part) - 1);
    const all = (body: FunctionBody['body']): void => {
      for (const one of body) {
        const isExecuted = one.directive === undefined && one.type !== 'FunctionDeclaration';
        if (isExecuted) insert([one.start, `${call(one)};`]);
      }
    };
    const block = ({ body }: { readonly body: FunctionBody['body'] }): void => all(body);
    const alone = (part: Part | null | undefined): void => {
      if (part !== null && part !== undefined && part.type !== 'BlockStatement')
        insert(...around(part, call(part), 'block'));
    };
    const loop = ({ body }: { readonly body: Part }): void => alone(body);
    const value = (part: Part): void => insert(...around(part, call(part), 'value'));
    type Choice = { readonly consequent: Part; readonly alternate?: Part | null };
    return {
      Program: block,
      BlockStatement: block,
      StaticBlock: block,
      SwitchCase: ({ consequent }: { readonly consequent: FunctionBody['body'] }) => all(consequent),
      ForStatement: loop,
      ForInStatement: loop,
      ForOfStatement: loop,
      WhileStatement: loop,
      DoWhileStatement: loop,
      IfStatement: ({ consequent, alternate }: Choice) => [consequent, alternate].forEach(alone),
      ConditionalExpression: ({ consequent, alternate }: Required<Choice>) =>
        [consequent, alternate].forEach((part) => part !== null && value(part)),
      LogicalExpression: ({ right }: { readonly right: Part }) => value(right),
      ArrowFunctionExpression: ({ body }: { readonly body: Part }) => {
        if (body.type !== 'BlockStatement') value(body);
      },
    };
  });
  return instrumented === js ? { js, places: [] } : { js: instrumented, places };
}

/** Puts a call before a statement or an expression, with brackets around both. */
function around({ start, end }: Part, call: string, kind: keyof typeof BRACKETS): Insertion[] {
  const [open, close] = BRACKETS[kind];
  return [
    [start, `${open}${call}${kind === 'block' ? ';' : ','}`],
    [end, close],
  ];
}

function withInserted(js: string, visitors: Visitors, sourceType: SourceType = 'script'): string {
  const insertions: Insertion[] = [];
  try {
    const tree = parse(js, { ecmaVersion: 'latest', sourceType });
    simple(
      tree,
      visitors((...more) => void insertions.push(...more)),
    );
  } catch {
    return js;
  }
  // If several insertions have the same position, closing brackets go first, and `)` goes before `}`.
  const order = (text: string): number =>
    text === BRACKETS.value[1] ? 0 : text === BRACKETS.block[1] ? 1 : 2;
  insertions.sort(([a, one], [b, other]) => a - b || order(one) - order(other));
  let result = '';
  let from = 0;
  for (const [at, text] of insertions) {
    result += js.slice(from, at) + text;
    from = at;
  }
  return result + js.slice(from);
}
