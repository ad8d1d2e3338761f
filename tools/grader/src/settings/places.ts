/* Finds the line of a mistake in `grading.yaml`. */
import { isMap, isNode, LineCounter, parseDocument, visit } from 'yaml';
import { GradingError } from '../formats/grading-error.ts';

/** Puts the file and the line before a message about the setting at this path. */
export type SettingLocator = (path: readonly PropertyKey[], message: string) => string;

/** Makes a file's {@link SettingLocator}. If the message quotes a key or value of the setting, it gets that one's line. */
export function locator(file: string, text: string): SettingLocator {
  return (path, message) => {
    const lineCounter = new LineCounter();
    let node: unknown = parseDocument(text, { lineCounter }).contents;
    let place = node;
    for (const name of path) {
      const pair = isMap(node) ? node.items.find(({ key }) => String(key) === name) : undefined;
      if (pair === undefined) break;
      [place, node] = [pair.key, pair.value];
    }
    visit(isNode(node) ? node : null, {
      Scalar(_, scalar) {
        if (!message.includes(`"${String(scalar)}"`)) return undefined;
        place = scalar;
        return visit.BREAK;
      },
    });
    const [offset = 0] = (isNode(place) && place.range) || [];
    return `${file}, line ${lineCounter.linePos(offset).line || 1}: ${message}`;
  };
}

/** Interprets a setting, and adds its line to any {@link GradingError}. */
export function atSetting<T>(
  locate: SettingLocator | undefined,
  path: readonly string[],
  interpret: () => T,
): T {
  try {
    return interpret();
  } catch (error) {
    throw error instanceof GradingError && locate ? new GradingError(locate(path, error.message)) : error;
  }
}
