import { markup } from '../trace/visible-text.ts';

type Attributes = Readonly<Record<string, string | number>>;

/** A `testcase` element. A case that passed has no outcome. */
export interface JUnitCase {
  readonly attributes: Attributes;
  readonly outcome?: readonly [tag: 'failure' | 'error' | 'skipped', attributes: Attributes, text?: string];
}

/** Writes `testsuite` elements as a JUnit XML document, and escapes all values. */
export function junitXml(suites: readonly { attributes: Attributes; cases: readonly JUnitCase[] }[]): string {
  const elements = suites.map(
    ({ attributes, cases }) =>
      `  ${open('testsuite', attributes)}>\n${cases.map(caseXml).join('\n')}\n  </testsuite>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${elements.join('\n')}\n</testsuites>\n`;
}

function caseXml({ attributes, outcome }: JUnitCase): string {
  const head = `    ${open('testcase', attributes)}`;
  if (outcome === undefined) return `${head}/>`;
  const [tag, details, text] = outcome;
  const rest = text === undefined ? '/>' : `>${markup(text)}</${tag}>`;
  return `${head}>\n      ${open(tag, details)}${rest}\n    </testcase>`;
}

function open(tag: string, attributes: Attributes): string {
  const pairs = Object.entries(attributes).map(([name, value]) => ` ${name}="${markup(String(value))}"`);
  return `<${tag}${pairs.join('')}`;
}
