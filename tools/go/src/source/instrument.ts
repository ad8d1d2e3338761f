import { closing, type Edit, type Token } from './tokens.ts';

/* Inserts calls of guest/bridge/hooks.go into a solution. No edit adds a line, so stack traces keep their numbers. */

/** Returns the file that declares the hooks in one of the solution's packages. */
export function hooksFile(name: string): string {
  const calls = ['Turn', 'Exiting'].map((hook) => `func lockstep${hook}() { lockstepBridge.${hook}() }`);
  return [
    `package ${name}`,
    'import lockstepBridge "lockstep/bridge"',
    'type lockstepLoop = lockstepBridge.Loop',
    'var lockstepEncoding, lockstepRegistering = lockstepBridge.Encoding, lockstepBridge.Registering',
    'func lockstepGap(place int) { lockstepBridge.Gap(place) }',
    ...calls,
    '',
  ].join('\n');
}

/** Returns the edits that count loop iterations, pause before `Lock`, and name the values that are persisted. */
export function hooksFor(tokens: readonly Token[]): Edit[] {
  return tokens.flatMap(({ text, at }, i): Edit[] => {
    if (text === 'for') return loopHooks(tokens, i);
    if (text === 'goto') return [{ at, text: 'lockstepTurn(); ' }];
    if (text === 'gob' && textOf(tokens, i, i + 4) === 'gob.Register(') {
      const [open, end] = [tokens[i + 3]?.at ?? 0, tokens[closing(tokens, i + 3)]?.at ?? 0];
      return [
        { at: open + 1, text: 'lockstepRegistering(' },
        { at: end, text: ')' },
      ];
    }
    const before = tokens[i - 1]?.text;
    return before === '\n' || before === ':' || before === '{' ? statementHooks(tokens, i) : [];
  });
}

function textOf(tokens: readonly Token[], from: number, to: number): string {
  return tokens
    .slice(from, to)
    .map(({ text }) => text)
    .join('');
}

const LONGEST_STATEMENT = 200;

function statementHooks(tokens: readonly Token[], from: number): Edit[] {
  let to = from;
  while (to < from + LONGEST_STATEMENT && !/^[\n{};]$/.test(tokens[to]?.text ?? '\n')) to++;
  const [text, at] = [textOf(tokens, from, to), tokens[from]?.at ?? 0];
  if (/^(?:defer|go|case|return|func|else|for)$/.test(tokens[from]?.text ?? '')) return [];
  if (/^[\w.]+\.R?Lock\(\)$/.test(text)) return [{ at, text: `lockstepGap(${from}); ` }];
  if (/^(?:log\.Fatal(?:f|ln)?|os\.Exit)\(/.test(text)) return [{ at, text: 'lockstepExiting(); ' }];
  const names = [...text.matchAll(/\.Encode\(&?(?:\w+\.)*(\w*)/g)].map(([, name]) => `"${name || 'value'}"`);
  const isStatement = tokens[from - 1]?.text !== ':' && tokens[to]?.text !== '}';
  return names.length > 0 && isStatement ? [{ at, text: `lockstepEncoding(${names.join(', ')}); ` }] : [];
}

function loopHooks(tokens: readonly Token[], from: number): Edit[] {
  // The header may contain braces too, but only the body's closing brace ends a line or a block.
  let open = from + 1;
  for (; open < tokens.length; open = closing(tokens, open) + 1) {
    if (tokens[open]?.text === '{' && /^[\n}]$/.test(tokens[closing(tokens, open) + 1]?.text ?? '\n')) break;
  }
  const [first, body, end] = [tokens[from], tokens[open], tokens[closing(tokens, open)]];
  if (first === undefined || body === undefined || end === undefined) return [];
  if (isBounded(tokens.slice(from + 1, open).map(({ text }) => text)))
    return [{ at: body.at + 1, text: ' lockstepTurn();' }];
  const isLabelled = tokens[from - 1]?.text === ':' && /^[\n{]$/.test(tokens[from - 3]?.text ?? '');
  const label = isLabelled && tokens[from - 2]?.text !== 'default' ? tokens[from - 2] : undefined;
  // A goto can't jump into the block that holds the loop's state.
  if (
    label !== undefined &&
    tokens.some(({ text }, i) => text === 'goto' && tokens[i + 1]?.text === label.text)
  )
    return [{ at: body.at + 1, text: ' lockstepTurn();' }];
  return [
    { at: (label ?? first).at, text: '{ var lockstepState lockstepLoop; ' },
    { at: body.at + 1, text: ' lockstepState.Turn();' },
    { at: end.at + 1, text: ' }' },
  ];
}

/** True for a range loop, and for a loop whose condition tests the variable that its last clause changes. */
function isBounded(header: readonly string[]): boolean {
  const [first, last] = [header.indexOf(';'), header.lastIndexOf(';')];
  return (
    header.includes('range') || (first < last && header.slice(first, last).includes(header[last + 1] ?? ''))
  );
}
