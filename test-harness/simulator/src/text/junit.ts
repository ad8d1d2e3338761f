import { markup } from '../trace/visible-text.ts';

type Attributes = Readonly<Record<string, string | number>>;

/** A `testcase` element. A case that passed has no outcome. */
export interface JUnitCase {
  readonly attributes: Attributes;
  readonly outcome?: readonly [tag: 'failure' | 'error' | 'skipped', attributes: Attributes, text?: string];
}

/** Writes `testsuite` elements as JUnit XML, with the counts that Jenkins requires. It escapes all values. */
export function junitXml(suites: readonly { attributes: Attributes; cases: readonly JUnitCase[] }[]): string {
  const elements = suites.map(({ attributes, cases }) => {
    const head = open('testsuite', { name: '', ...countsOf(cases), ...attributes });
    return `  ${head}>\n${cases.map(caseXml).join('\n')}\n  </testsuite>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${elements.join('\n')}\n</testsuites>\n`;
}

function countsOf(cases: readonly JUnitCase[]): Attributes {
  const count = (tag: string): number => cases.filter(({ outcome }) => outcome?.[0] === tag).length;
  return {
    tests: cases.length,
    failures: count('failure'),
    errors: count('error'),
    skipped: count('skipped'),
  };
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
