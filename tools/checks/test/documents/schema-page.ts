import {
  EXPECTED_VERSION,
  expectedSchema,
  GRADING_VERSION,
  RESULTS_VERSION,
  resultsSchema,
  TIMES_VERSION,
  timesSchema,
} from '@lockstep/grader';
import { gradingFileSchema } from '@lockstep/grader/formats/schema';
import { EXPLAINED_VERSION, explainedSchema } from '@lockstep/mutants';
import { FAILURE_VERSION, failureSchema } from '@lockstep/test-harness/trace';
import { SHARED_RUN_VERSION, sharedRunSchema } from '../../../site/src/shared-run.ts';
import { z } from 'zod';
import { BUGS_VERSION, bugsSchema } from '../../../cli/src/commands/bugs/report.ts';
import { CHECK_VERSION } from '../../../cli/src/histories/check.ts';
import { checkSchema } from '../../../cli/src/commands/check/report.ts';
import { COMPARISON_VERSION, comparisonSchema } from '../../../cli/src/commands/compare/figures.ts';
import { LABS_VERSION, labsSchema } from '../../../cli/src/commands/labs/labs.ts';
import { MUTANTS_VERSION, mutantsSchema } from '../../../cli/src/commands/mutants/mutants.ts';
import { suiteReportSchema, TEST_VERSION } from '../../../cli/src/testing/report/suite-report.ts';

interface Format {
  readonly version: string;
  readonly what: string;
  readonly schema: z.ZodType;
}

const FORMATS: readonly Format[] = [
  {
    version: RESULTS_VERSION,
    what:
      'The `results.json` file that `lockstep grade` writes. `--json` prints the same data. The same ' +
      'inputs always produce an identical file.',
    schema: resultsSchema,
  },
  {
    version: GRADING_VERSION,
    what:
      'The `grading.yaml` file that `lockstep grade --config` reads. See [grading.md](grading.md) for ' +
      'details.',
    schema: gradingFileSchema,
  },
  {
    version: TIMES_VERSION,
    what: 'The `times.json` file that `lockstep grade` writes.',
    schema: timesSchema,
  },
  {
    version: EXPECTED_VERSION,
    what: 'A file of expected scores, which `lockstep grade --expect` reads.',
    schema: expectedSchema,
  },
  {
    version: FAILURE_VERSION,
    what: 'A failure file. `lockstep test` and `lockstep grade` write it, and `lockstep replay` reads it.',
    schema: failureSchema,
  },
  {
    version: SHARED_RUN_VERSION,
    what: 'A run shared from the site. A link contains the same JSON after `#/run/`, as deflated base64url.',
    schema: sharedRunSchema,
  },
  { version: TEST_VERSION, what: 'The output of `lockstep test --json`.', schema: suiteReportSchema },
  { version: LABS_VERSION, what: 'The output of `lockstep labs --json`.', schema: labsSchema },
  { version: BUGS_VERSION, what: 'The output of `lockstep bugs --json`.', schema: bugsSchema },
  {
    version: COMPARISON_VERSION,
    what: 'The output of `lockstep compare --json`.',
    schema: comparisonSchema,
  },
  { version: CHECK_VERSION, what: 'The output of `lockstep check --json`.', schema: checkSchema },
  { version: MUTANTS_VERSION, what: 'The output of `lockstep mutants --json`.', schema: mutantsSchema },
  {
    version: EXPLAINED_VERSION,
    what: '`labs/<lab>/mutants.json`: the mutants that the suite does not have to catch, with the reasons.',
    schema: explainedSchema,
  },
];

const HEAD =
  '# Files that Lockstep writes and reads\n\n<!-- Generated from the schemas in the code: UPDATE_DOCS=1 ' +
  'npx vitest run --project checks docs -->\n\nAll files are JSON except `grading.yaml`. The `version` ' +
  'field of each file identifies its format. The version number changes when an old\nreader would ' +
  'misread the new format, but not when fields are added. Virtual time is time in the simulation.\nA ' +
  'map is a JSON object with arbitrary keys.\n';

/** Generates the page that describes every file format from the schemas. */
export function schemaPage(): string {
  const described: Described = new Map();
  return [HEAD, ...FORMATS.map((format) => describeFormat(format, described))].join('\n');
}

/** Maps the fields of an object to the place where the page lists them. */
type Described = Map<string, string>;

/** An object with more lines than this is described only once. */
const REPEATED_LINES = 4;

function describeFormat({ version, what, schema }: Format, described: Described): string {
  const lines = fieldsOf(toNode(z.toJSONSchema(schema)), 0);
  const path: string[] = [];
  for (const [i, line] of lines.entries()) {
    const indent = line.indexOf('-');
    path.splice(indent / 2, Infinity, line.split('`')[1] ?? '');
    const count = [...lines.slice(i + 1), '-'].findIndex((next) => next.indexOf('-') <= indent);
    if (count <= REPEATED_LINES) continue;
    const fields = lines
      .slice(i + 1, i + 1 + count)
      .map((one) => one.slice(indent))
      .join();
    const place = described.get(fields);
    if (place !== undefined) lines.splice(i + 1, count, `${' '.repeat(indent + 2)}- the fields of ${place}`);
    else described.set(fields, `\`${path.join('.')}\` in [${version}](#${version.replace('/', '')})`);
  }
  return `## ${version}\n\n${what}\n\n${lines.join('\n')}\n`;
}

/** The part of JSON Schema that our schemas use. */
interface Node {
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Node>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Node | boolean;
  readonly items?: Node;
  readonly anyOf?: readonly Node[];
}

function toNode(schema: unknown): Node {
  return schema as Node;
}

function fieldsOf(node: Node, depth: number): string[] {
  return Object.entries(node.properties ?? {}).flatMap(([name, field]) => {
    const optional = node.required?.includes(name) === true ? '' : ', optional';
    return describeField(`\`${name}\``, field, optional, depth);
  });
}

function describeField(name: string, field: Node, optional: string, depth: number): string[] {
  const description = field.description ?? itemsOf(field)?.description;
  const text = description === undefined ? '' : `: ${description}`;
  const line = `${'  '.repeat(depth)}- ${name} (${typeOf(field)}${optional})${text}`;
  return [line, ...childrenOf(field, depth + 1)];
}

/** The schema of an array's items, or of a record's values. */
function itemsOf(field: Node): Node | undefined {
  return (
    field.items ?? (typeof field.additionalProperties === 'object' ? field.additionalProperties : undefined)
  );
}

function childrenOf(field: Node, depth: number): string[] {
  const alternatives = field.anyOf?.filter(({ properties }) => properties !== undefined) ?? [];
  const inner = itemsOf(field);
  return [
    ...fieldsOf(field, depth),
    ...alternatives.flatMap((one) => fieldsOf(one, depth)),
    ...(inner === undefined ? [] : childrenOf(inner, depth)),
  ];
}

function typeOf(field: Node): string {
  if (field.const !== undefined) return `\`${JSON.stringify(field.const)}\``;
  if (field.enum !== undefined) return field.enum.map((value) => `\`${JSON.stringify(value)}\``).join(' or ');
  if (field.anyOf !== undefined) return [...new Set(field.anyOf.map(typeOf))].join(' or ');
  if (field.items !== undefined) return `list of ${pluralOf(field.items)}`;
  if (field.properties === undefined && typeof field.additionalProperties === 'object') {
    return `map of ${pluralOf(field.additionalProperties)}`;
  }
  return [field.type ?? 'anything'].flat().join(' or ');
}

function pluralOf(item: Node): string {
  return typeOf(item)
    .replace(/(^| or )(list|map|object|string|number|integer|boolean)\b/g, '$1$2s')
    .replaceAll('anything', 'any values');
}
