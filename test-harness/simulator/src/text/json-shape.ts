/** How much structure a JSON text has. */
export interface JsonShape {
  /** The most arrays and objects that lie inside each other. */
  readonly depth: number;
  /** The number of values at all levels. An empty array or object counts twice. */
  readonly values: number;
}

/**
 * Measures a JSON text without parsing it, so that a reader can refuse it first. `JSON.parse` accepts any depth, but
 * `JSON.stringify` and every recursive function then overflow the stack.
 */
export function shapeOfJson(text: string): JsonShape {
  let [depth, open, values] = [0, 0, 1];
  let isInString = false;
  for (let i = 0; i < text.length; i++) {
    const char = text[i];
    if (char === '"') isInString = !isInString;
    else if (isInString) i += char === '\\' ? 1 : 0;
    else if (char === ',') values += 1;
    else if (char === ']' || char === '}') open -= 1;
    else if (char === '[' || char === '{') {
      values += 1;
      open += 1;
      depth = Math.max(depth, open);
    }
  }
  return { depth, values };
}
