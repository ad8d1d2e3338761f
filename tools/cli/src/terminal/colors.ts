const STYLES = ['bold', 'dim', 'red', 'green', 'yellow', 'cyan', 'magenta'] as const;

/** A function for each style that we use. Styles can be nested. */
export type Colors = Readonly<Record<(typeof STYLES)[number], (text: string) => string>>;

/** Returns the styles. If colour is off, they leave a text as it is. */
export function createColors(isOn: boolean): Colors {
  // The site's translator imports `localize`, and so this file. A browser's bundle can't import a module of Node.
  const { styleText } = process.getBuiltinModule('node:util');
  // Node's own check would read the process's streams and variables, but a command may have been given others.
  const entries = STYLES.map((style) => [
    style,
    (text: string) => (isOn ? styleText(style, text, { validateStream: false }) : text),
  ]);
  return Object.fromEntries(entries) as Colors;
}
