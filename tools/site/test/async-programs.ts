/* Draws the source of small async programs. They use every part of the language that queues jobs. */
import * as fc from 'fast-check';

/** The resources and iterables that the programs use. Each logs its calls. */
export const PRELUDE = `
  const fail = (error) => { throw error; };
  const later = (value) => Promise.resolve().then(() => value);
  const thenable = (value) => ({ then: (go) => (log('then'), go(value)) });
  class Sub extends Promise {}
  const disposable = (key, result) => ({ [Symbol[key]]: () => (log(key), result()) });
  const iterable = (key, wrap, values, { close, recover }) => ({
    [Symbol[key]]() {
      const call = (name, result) => (...args) => (log([name, ...args]), wrap(result()));
      // V8's Array.fromAsync closes an iterator again and again, until that succeeds.
      let closings = 0;
      const closeOnce = () => (closings++ === 0 ? close() : { done: true });
      const next = call('next', () => ({ done: values.length === 0, value: values.shift()?.() }));
      return { next, return: close && call('return', closeOnce), throw: recover && call('throw', recover) };
    },
  });
  const ask = (generator, requests) => {
    for (const [how, value] of requests) generator[how](value()).then(log, (error) => log(['rejected', error]));
    return generator;
  };`;

type Source = fc.Arbitrary<string>;

/** Builds a source from a template whose holes are drawn. */
function code(texts: TemplateStringsArray, ...holes: Source[]): Source {
  return fc.tuple(...holes).map((drawn) => String.raw({ raw: texts }, ...drawn));
}

function several(item: Source, separator: string, minLength = 0): Source {
  return fc.array(item, { minLength, maxLength: 3 }).map((items) => items.join(separator));
}

const number = fc.nat(99).map(String);
const plain = fc.oneof(
  number,
  code`Promise.resolve(${number})`,
  code`later(${number})`,
  code`thenable(${number})`,
  code`Sub.resolve(${number})`,
  code`Promise.reject(${number})`,
  code`fail(${number})`,
);
const answer = fc.oneof(
  fc.constantFrom('undefined', '() => 1'),
  code`() => ({ done: ${fc.boolean().map(String)}, value: ${plain} })`,
);
const handMade = code`iterable(${fc.constantFrom(
  `'iterator', (result) => result`,
  `'asyncIterator', (result) => result`,
  `'asyncIterator', later`,
)}, [${several(code`() => ${plain}`, ',')}], { close: ${answer}, recover: ${answer} })`;
const syncResource = fc.oneof(fc.constantFrom('null', '1', '{}'), {
  weight: 4,
  arbitrary: code`disposable('dispose', () => ${plain})`,
});
const requests = several(
  code`['${fc.constantFrom('next', 'next', 'return', 'throw')}', () => ${plain}]`,
  ',',
  1,
);

/** Returns the statements that may stand in an async function, or in an async generator. */
function statements(depth: number, isGenerator: boolean, isInLoop: boolean): Source {
  const simple = [
    code`log(${number});`,
    code`log(await ${plain});`,
    code`if (${fc.boolean().map(String)}) ${fc.oneof(
      fc.constantFrom('return;', 'return undefined;', ...(isInLoop ? ['break;', 'continue;'] : [])),
      code`return ${plain};`,
      code`throw ${number};`,
    )}`,
    ...(isGenerator ? [fc.constant('yield;'), code`log(yield ${plain});`, code`log(yield ${number});`] : []),
  ];
  if (depth === 0) return several(fc.oneof(...simple), '\n', 1);
  const block = statementsOf(depth - 1, isGenerator, isInLoop);
  const loopBody = statementsOf(depth - 1, isGenerator, true);
  const call = code`(async () => { ${statementsOf(depth - 1, false, false)} })()`;
  const generator = code`(async function* () { ${statementsOf(depth - 1, true, false)} })()`;
  const items = fc.oneof(
    code`[${several(plain, ',')}]`,
    handMade,
    generator,
    code`ask(${generator}, [${requests}])`,
  );
  const resource = fc.oneof(
    fc.constant('null'),
    syncResource,
    code`disposable('asyncDispose', () => ${fc.oneof(plain, call)})`,
    code`ask(${generator}, [['next', () => 0]])`,
  );
  const declarations = fc
    .array(fc.oneof(code`using # = ${syncResource};`, code`await using # = ${resource};`), {
      minLength: 1,
      maxLength: 4,
    })
    .map((lines) => lines.map((line, index) => line.replace('#', `r${index}`)).join('\n'));
  const additions = several(
    fc.oneof(
      code`stack.use(${resource});`,
      code`stack.defer(() => ${plain});`,
      code`stack.adopt(${number}, log);`,
    ),
    '\n',
  );
  const mapper = fc.oneof(fc.constant('undefined'), code`(value, index) => (log([value, index]), ${plain})`);
  const nested = [
    code`log(await ${call});`,
    code`try { ${block} } catch (error) { log(error); }`,
    code`try { ${block} } finally { ${block} }`,
    code`for (let i = 0; i < 2; i++) try { ${loopBody} } catch (error) { log(error); }`,
    code`for await (const item of ${items}) { log(item); ${loopBody} }`,
    code`for ${fc.constantFrom('', 'await')} (await using item of [${several(resource, ',')}]) { ${loopBody} }`,
    code`{ ${declarations} ${block} }`,
    code`{ const asked = ask(${generator}, [${requests}]); ${block} ask(asked, [${requests}]); }`,
    code`{ await using stack = new AsyncDisposableStack(); ${additions} ${block} }`,
    code`{ const stack = new AsyncDisposableStack(); ${additions}
      await stack.move().disposeAsync(); await stack.disposeAsync(); }`,
    code`log(await Array.fromAsync(${fc.oneof(items, code`{ length: 2, 0: ${plain}, 1: ${plain} }`)}, ${mapper}));`,
    ...(isGenerator ? [code`log(yield* ${items});`, code`log(yield* ${handMade});`] : []),
  ];
  return several(fc.oneof(...simple, ...nested), '\n', 1);
}

const known = new Map<string, Source>();

function statementsOf(...kind: Parameters<typeof statements>): Source {
  return known.getOrInsertComputed(kind.join(), () => statements(...kind));
}

/** One async function or generator, which starts at once. */
export const task: Source = fc.oneof(
  code`(async () => { ${statementsOf(2, false, false)} })().then(log, log);`,
  code`ask((async function* () { ${statementsOf(2, true, false)} })(), [['next', () => 0], ${requests}, ${requests}]);`,
);
