/*
 * The calls that the bundler inserts into code, and how to map positions back to the original. This is separate from
 * the parser that inserts them, because the run child doesn't need the parser.
 */

/** A position in a text. Line and column start at 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/**
 * Code instrumented for counting calls a function at each step. The function's name starts with this, and may end in
 * underscores that keep it apart from the code's own names.
 */
export const STEP_NAME = '__lockstepStep';
/**
 * A step passes its position in the text, times {@link STEP_KINDS}, plus one of these numbers. The last three are
 * allocations, which also pass their value.
 */
export const STEP_KIND = {
  call: 0,
  loop: 1,
  await: 2,
  catch: 3,
  poll: 4,
  copy: 5,
  built: 6,
  object: 7,
} as const;
/** A power of two above all kinds of steps. */
export const STEP_KINDS = 8;

/** Code instrumented for debugging calls this at the start of every function, to find out whether to stop. */
export const STOP_NAME = '__lockstepStop';

/** Code instrumented for coverage calls this function with the number of each place that it reaches. */
export const PLACE_NAME = '__lockstepPlace';

/** Code that reports its lines calls a function with this name, perhaps with underscores, as each function starts. */
export const ENTER_NAME = '__lockstepEnter';

/** The comments around each insertion in such code. */
export const LINE_MARKS = ['/*[*/', '/*]*/'] as const;

/**
 * Adds underscores to a name until no name in the code starts with it. If the code could name an inserted function, it
 * could replace it. The bundler has already resolved escapes in names.
 */
export function unusedName(name: string, js: string): string {
  const longest = (js.match(new RegExp(`${name}_*`, 'g')) ?? []).reduce(
    (most, { length }) => Math.max(most, length),
    0,
  );
  return name.padEnd(longest + 1, '_');
}

/** A shared reference calls this function with its top-level values, to freeze them. */
export const HARDEN_NAME = '__lockstepHarden';

/** Coverage tracks at most this many places and ignores the rest. */
export const MAX_PLACES = 1 << 18;

/** The inserted call of {@link STOP_NAME}. */
export const STOP = `if(${STOP_NAME}())debugger;`;

/** The call of {@link PLACE_NAME} for a place. */
export function placeCall(place: number): string {
  return `${PLACE_NAME}(${place})`;
}

/** The brackets around an inserted call and the code after it. The comments tell them from the code's own. */
export const BRACKETS = {
  block: ['/*<*/{', '/*>*/}'],
  value: ['/*<*/(', '/*>*/)'],
} as const;

/** Matches all inserted text. An insertion only shifts the rest of its own line. */
const ANY_INSERTED = new RegExp(
  [
    ...[STOP, ...BRACKETS.block, ...BRACKETS.value].map((text) => text.replace(/[(){}*]/g, String.raw`\$&`)),
    String.raw`(?: void)?\(v=>\(${STEP_NAME}_*\(\d+,v\),v\)\)\(`,
    String.raw`(?:${PLACE_NAME}|${STEP_NAME}_*)\(\d+\)[,;]`,
    String.raw`/\*\[\*/.*?(?:/\*\]\*/|$)`,
  ].join('|'),
  'g',
);

/** Maps a position in instrumented code to the same position without the inserted calls. */
export function positionWithout({ line, column }: TextPosition, js: string): TextPosition {
  const before = (js.split('\n', line)[line - 1] ?? '').slice(0, column - 1);
  return { line, column: column - (before.length - before.replaceAll(ANY_INSERTED, '').length) };
}
