import { parse } from 'acorn';
import { simple } from 'acorn-walk';
import { LOOP, placeCall, STOP } from '../compartment/inserted-text.ts';

/** Longer code isn't instrumented. It would take too long, and instrumentation is only a convenience. */
const MAX_TEXT = 4_000_000;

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

/**
 * Inserts a call at the start of every loop iteration, so that a hang can be traced to its loop. Code that can't be
 * parsed is returned unchanged.
 */
export function instrumentLoops(js: string): string {
  return withInserted(js, (insert) => {
    const take = ({ body }: { readonly body: Part }): void => {
      if (body.type === 'BlockStatement') insert([body.start + 1, LOOP]);
      else insert([body.start, `{${LOOP}`], [body.end, '}']);
    };
    return {
      ForStatement: take,
      ForInStatement: take,
      ForOfStatement: take,
      WhileStatement: take,
      DoWhileStatement: take,
    };
  });
}

/**
 * Inserts a conditional breakpoint at the start of every function. We need one in every function, because the harness
 * knows when to stop but not which function will run next. Line numbers don't change, so the user's breakpoints still
 * work.
 */
export function instrumentStops(js: string): string {
  return withInserted(js, (insert) => ({
    Function: ({ body }: { readonly body: FunctionBody | { readonly type: 'an expression' } }): void => {
      if (body.type !== 'BlockStatement') return;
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
        insert([part.start, `{${call(part)};`], [part.end, '}']);
    };
    const loop = ({ body }: { readonly body: Part }): void => alone(body);
    const value = (part: Part): void => insert([part.start, `(${call(part)},`], [part.end, ')']);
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

function withInserted(
  js: string,
  visitors: (insert: (...insertions: readonly Insertion[]) => void) => object,
): string {
  if (js.length > MAX_TEXT) return js;
  const insertions: Insertion[] = [];
  try {
    const tree = parse(js, { ecmaVersion: 2025, sourceType: 'script' });
    simple(
      tree,
      visitors((...more) => void insertions.push(...more)),
    );
  } catch {
    return js;
  }
  // If several insertions have the same position, closing brackets go first, and `)` goes before `}`.
  const order = (text: string): number => (text === ')' ? 0 : text === '}' ? 1 : 2);
  insertions.sort(([a, one], [b, other]) => a - b || order(one) - order(other));
  let result = '';
  let from = 0;
  for (const [at, text] of insertions) {
    result += js.slice(from, at) + text;
    from = at;
  }
  return result + js.slice(from);
}
