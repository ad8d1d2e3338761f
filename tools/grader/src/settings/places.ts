/* Finds the line of a mistake in `grading.yaml`. */
import { msg, type Text } from '@lockstep/sentences';
import { isMap, isNode, LineCounter, parseDocument, visit } from 'yaml';
import { GradingError } from '../formats/grading-error.ts';

/** Puts the file and the line before a message about the setting at this path. */
export type SettingLocator = (
  path: readonly PropertyKey[],
  message: Text,
  culprits?: readonly string[],
) => Text;

/** Makes a file's {@link SettingLocator}. If the setting contains a culprit, the message gets its line. */
export function locator(file: string, text: string): SettingLocator {
  return (path, message, culprits = []) => {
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
        if (!culprits.includes(String(scalar))) return undefined;
        place = scalar;
        return visit.BREAK;
      },
    });
    const [offset = 0] = (isNode(place) && place.range) || [];
    return msg`${file}, line ${lineCounter.linePos(offset).line || 1}: ${message}`;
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
    if (!(error instanceof GradingError) || locate === undefined) throw error;
    throw new GradingError(locate(path, error.text, error.culprits));
  }
}
