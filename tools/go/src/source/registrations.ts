/*
 * Up to 2025, MIT's servers and clerks share one process, and so one table of gob's types. A group may rely on a type
 * that only the controller registers, or read its disk before it calls Register. Our machines share nothing, so each
 * registers all types when it boots.
 */
import { closingBracketOf, declarationsOf, type Edit, type Token } from './tokens.ts';

const BUILT_IN =
  /^(?:map|any|interface|struct|string|bool|byte|u?int\d*|float\d+|make|new|\d+|""|[&*.(){}[\]])$/;

/**
 * Returns edits that repeat a file's calls of `Register` in `init` functions, without adding a line.
 *
 * @param globals the names that the package declares. A call that needs any other name stays where it is.
 */
export function earlyRegistrations(tokens: readonly Token[], globals: ReadonlySet<string>): Edit[] {
  const aliases = tokens.filter((_, i) => /["/](?:lab)?gob"$/.test(tokens[i + 1]?.text ?? ''));
  const packages = new Set(['gob', 'labgob', ...aliases.map(({ text }) => text)]);
  return declarationsOf(tokens).flatMap((declaration) => {
    const first = declaration[0];
    const words = declaration.map(({ text }) => text);
    if (first?.text !== 'func' || words[1] === 'init') return [];
    const calls = words.flatMap((word, i) => {
      if (!packages.has(word) || words.slice(i + 1, i + 4).join('') !== '.Register(') return [];
      const argument = words.slice(i + 4, closingBracketOf(declaration, i + 3));
      return isEmptyValue(argument, globals)
        ? `${word}.Register(${argument.join(' ').replace(/\B | \B/g, '')})`
        : [];
    });
    return calls.length === 0 ? [] : { at: first.at, text: `func init() { ${calls.join('; ')} }; ` };
  });
}

/** Accepts values such as `Op{}`, `&rpc.Args{}`, `new(Op)` and `Err("")`, whose names can only be those of types. */
function isEmptyValue(words: readonly string[], globals: ReadonlySet<string>): boolean {
  return (
    /^(?:[^()]+\{\}|(?:new|make)\([^()]+\)|\w+\((?:0|"")\))$/.test(words.join('')) &&
    words.every(
      (word, i) => BUILT_IN.test(word) || globals.has(word) || words[i - 1] === '.' || words[i + 1] === '.',
    )
  );
}
