import { msg } from '@lockstep/sentences';
import { CST, Lexer, Parser } from 'yaml';
import { GradingError } from './grading-error.ts';

/** Settings have about 6 levels. The library recurses for each, and reports an overflow as a syntax error. */
export const MAX_YAML_DEPTH = 100;

/** Yields the tokens of a file's YAML. Throws {@link GradingError} as soon as the text is nested too deeply. */
export function* yamlTokens(file: string, text: string): Generator<CST.Token> {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    // The stack has the document at index 0, and then the open lists and maps.
    if (CST.isCollection(parser.stack[MAX_YAML_DEPTH + 1]))
      throw new GradingError(
        msg`${file} is nested more than ${MAX_YAML_DEPTH} levels deep, the limit for YAML.`,
      );
  }
  yield* parser.end();
}

/** Throws {@link GradingError} if a file's YAML is nested too deeply. */
export function checkYamlDepth(file: string, text: string): void {
  Array.from(yamlTokens(file, text));
}
