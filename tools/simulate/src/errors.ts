/* An error may come from another realm, as in Jest, so nothing here uses `instanceof`. */

const NOT_THE_USERS = /[( ]node:|node_modules|[\\/](simulator|libs[\\/]api|tools[\\/]simulate)[\\/]src[\\/]/;

const ALWAYS_A_MISTAKE = /^(TypeError|ReferenceError|NotPlainData|AssertionError)\b/;
/** People throw these on purpose too. */
const SOMETIMES_A_MISTAKE = /^(RangeError|SyntaxError|URIError|DataCloneError)$/;
/** The engine throws these without a frame of its own. */
const FROM_AN_OPERATOR =
  /^(Maximum call stack size exceeded|Invalid (array|string) length|Division by zero)$/;

/** Lists the frames of an error's stack, innermost first. */
export function framesOf(error: unknown): string[] {
  const lines = String(Object(error).stack).split('\n');
  return lines.filter((line) => /^\s+at /.test(line)).map((line) => line.trim());
}

function isUsers(frame: string): boolean {
  return /:\d+/.test(frame) && !NOT_THE_USERS.test(frame);
}

/** Returns the lines of the user's code in an error's stack. */
export function usersFrames(error: unknown): string {
  return framesOf(error).filter(isUsers).join('\n');
}

/** Names a programming error. Returns `undefined` for an error that was thrown on purpose. */
export function mistakeIn(error: unknown): string | undefined {
  const { name = '', message = '' }: Partial<Error> = Object(error);
  // Jest's assertions have no name of their own.
  if ('matcherResult' in Object(error)) return 'AssertionError';
  if (!SOMETIMES_A_MISTAKE.test(name)) return ALWAYS_A_MISTAKE.exec(name)?.[0];
  return FROM_AN_OPERATOR.test(message) || !isUsers(framesOf(error)[0] ?? '') ? name : undefined;
}
