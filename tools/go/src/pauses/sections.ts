import type { SourcePlace } from '@lockstep/test-harness/trace';
import { closingBracketOf, declarationsOf, tokensOf, type Token } from '../source/tokens.ts';

/** After one of these calls, other goroutines have had their turn in `go test` too. */
const SLOW = new Set(['Call', 'Sleep']);

/** MIT's Persister has a lock of its own, so what these methods return can be outdated by the next `Lock`. */
const PERSISTER = [
  'ReadRaftState',
  'ReadSnapshot',
  'RaftStateSize',
  'SnapshotSize',
  'Save',
  'SaveRaftState',
  'SaveStateAndSnapshot',
];

/** The methods that take a lock. */
const LOCKING = new Set(['Lock', 'RLock', ...PERSISTER]);

/** Tells a `Lock` in the middle of some work from one at its start, where a pause is only a delay. */
export class Sections {
  readonly #files = new Map<string, { readonly text: string; readonly tokens: readonly Token[] }>();
  /** The names of the functions that take a lock, and of those that take long. */
  readonly #locking = new Set([...LOCKING, 'Unlock', 'RUnlock']);
  readonly #slow = new Set(SLOW);

  constructor(files: readonly { readonly path: string; readonly text: string }[]) {
    for (const { path, text } of files) {
      const tokens = tokensOf(text);
      this.#files.set(path, { text, tokens });
      for (const declaration of declarationsOf(tokens)) {
        const words = declaration.map((token) => token.text);
        const name = words[words[1] === '(' ? closingBracketOf(declaration, 1) + 1 : 1];
        if (words[0] !== 'func' || name === undefined) continue;
        if (words.some((word) => LOCKING.has(word))) this.#locking.add(name);
        if (words.includes('Call') && !words.includes('go')) this.#slow.add(name);
      }
    }
  }

  /** Reports whether the code used a lock or the Persister on its way to this lock, in the same loop iteration. */
  locksAgain(stack: readonly SourcePlace[]): boolean {
    for (const [depth, { file, line }] of stack.entries()) {
      const { text = '', tokens = [] } = this.#files.get(file) ?? {};
      const offset = text.split('\n', line - 1).join('\n').length;
      const start = tokens.findIndex(({ at }) => at > offset);
      const end = tokens.findIndex((token, i) => i > start && token.text === '\n');
      const answer = this.#lookBack(tokens, start, depth === 0 ? end + 1 : -1);
      if (answer !== undefined) return answer;
    }
    return false;
  }

  /** Returns nothing if the answer depends on the function's caller. `next` is the token after the `Lock`. */
  #lookBack(tokens: readonly Token[], start: number, next: number): boolean | undefined {
    let answer: boolean | undefined;
    let isLoop = false;
    for (let i = 0; i < start; i++) {
      const { text = '' } = tokens[i] ?? {};
      if (text === 'for') isLoop = true;
      else if (text === 'func' && tokens[i - 1]?.text === '\n') answer = undefined;
      else if (text === '{' && isLoop) {
        const end = closingBracketOf(tokens, i);
        // A Lock that ends a loop's body begins the next iteration.
        if (end === next) return false;
        if (end > start) answer = false;
        isLoop = false;
      } else if (tokens[i - 1]?.text === '.' && tokens[i + 1]?.text === '(') {
        if (this.#slow.has(text)) answer = false;
        else if (this.#locking.has(text)) answer = true;
      }
    }
    return answer;
  }
}
