import { SourceMap } from 'node:module';
import type { SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';
import { types } from 'node:util';
import { cutFront } from '@lockstep/simulator/trace';
import { isModuleFile } from '../solution/modules/names.ts';
import { innerErrors } from '@lockstep/simulator/world';
import { positionWithout } from './inserted-text.ts';
import type { TextPosition } from './inserted-text.ts';

/** The maximum number of frames to show. */
const MAX_FRAMES = 12;
/** A stack starts with the error's message. If the message is longer than this, building the stack takes too long. */
const MAX_MESSAGE = 100_000;
/** Longer paths are truncated at the front, so that the file name is kept. */
const MAX_PATH = 200;

/** Maps stack traces of one bundle back to its source files. */
export class StackReader {
  readonly #frame: RegExp;
  readonly #mapText: string;
  readonly #js: string;
  #map: SourceMap | undefined;

  /**
   * @param url the `sourceURL` that the code was evaluated with.
   * @param map its source map, as JSON.
   * @param js the code itself, if it's instrumented.
   */
  constructor(url: string, map: string, js = '') {
    this.#mapText = map;
    this.#js = js;
    const quoted = RegExp.escape(url);
    this.#frame = new RegExp(`^\\s+at (?:(.*) \\()?${quoted}:(\\d+):(\\d+)\\)?$`);
  }

  /** Returns the frames of this bundle's own files, one per line. The result is empty if there are none. */
  describe(error: unknown): string {
    // A timer or a built-in may have created the error. Then the error that it wraps shows where the work began.
    const wrapped = innerErrors(error, types.isProxy).map(([, inner]) => inner);
    const places = [error, ...wrapped].values().map((one) => this.#places(one, MAX_FRAMES));
    return (places.find(({ length }) => length > 0) ?? [])
      .map(({ name, place }) => (name === '' ? `at ${place}` : `at ${name} (${place})`))
      .join('\n');
  }

  /** Returns where in this bundle the error was created, such as `raft.ts:12:5`, or an empty string. */
  place(error: unknown): string {
    return this.#places(error, 1)[0]?.place ?? '';
  }

  /** Returns the position of the bundle's topmost frame in the bundled text, if the stack has one. */
  position(error: unknown): TextPosition | undefined {
    const [match] = this.#frames(error);
    return match === undefined ? undefined : { line: Number(match[2]), column: Number(match[3]) };
  }

  *#frames(error: unknown): Generator<RegExpExecArray> {
    for (const line of stackOf(error)) {
      const match = this.#frame.exec(line);
      if (match !== null) yield match;
    }
  }

  #places(error: unknown, limit: number): { name: string; place: string }[] {
    const found: { name: string; place: string }[] = [];
    for (const match of this.#frames(error)) {
      const place = this.#lookUp({ line: Number(match[2]), column: Number(match[3]) });
      if (place === undefined) continue;
      found.push({ name: shortName(match[1] ?? ''), place });
      if (found.length === limit) break;
    }
    return found;
  }

  /** Stack positions start at 1, and source map positions start at 0. */
  #lookUp(position: TextPosition): string | undefined {
    const { line, column } = this.#js === '' ? position : positionWithout(position, this.#js);
    this.#map ??= new SourceMap(JSON.parse(this.#mapText) as SourceMapPayload);
    const entry = this.#map.findEntry(line - 1, column - 1);
    // A failed assertion is the fault of the line that made it.
    if (!('originalSource' in entry) || isModuleFile(entry.originalSource)) return undefined;
    const source = entry.originalSource;
    const path = source.startsWith('file:') ? fileURLToPath(source) : source;
    return `${cutFront(path, MAX_PATH)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
}

/** Returns the lines of an error's stack, or none if it isn't safe to read. */
export function stackOf(error: unknown): string[] {
  if (!types.isNativeError(error) || types.isProxy(error)) return [];
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  return typeof message === 'string' && message.length > MAX_MESSAGE ? [] : getStackString(error).split('\n');
}

/** Returns a function's name without the wrappers that the bundler and the evaluator add. */
function shortName(name: string): string {
  const isWrapper =
    name === 'eval' ||
    name === 'Object.eval' ||
    name === '<anonymous>' ||
    // V8 guesses an anonymous function's name from the code around it, which includes the calls that we insert.
    name.includes('__lockstep') ||
    name.startsWith('Object.<anonymous>');
  return isWrapper
    ? ''
    : name
        .replace(/^Proxy\./, '')
        .replace(/[^\w$.<># ]/g, '')
        .slice(0, 80);
}
