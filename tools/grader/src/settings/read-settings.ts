import { msg, type Text } from '@lockstep/sentences';
import { MIN_SECRET_LENGTH } from '@lockstep/runs';
import { dirname, resolve } from 'node:path';
import { LineCounter, parse, YAMLError } from 'yaml';
import type { ZodType } from 'zod';
import type { $ZodIssue } from 'zod/v4/core';
import { latePolicy } from '../time/late.ts';
import { assignmentsOf, type Assignment } from './assignments.ts';
import { atSetting, locator, type SettingLocator } from './places.ts';
import { gradingFileSchema, gradingSchema, type GradingConfig } from '../formats/schema.ts';
import { GradingError } from '../formats/grading-error.ts';
import { readBytes, readText } from '../formats/tables.ts';
import { checkYamlDepth } from '../formats/yaml-depth.ts';

/** A parsed `grading.yaml`, and the folder that its paths are relative to. */
export interface ReadConfig {
  readonly config: GradingConfig;
  readonly folder: string;
  readonly locate?: SettingLocator;
  /** The term's assignments, if the file has any. */
  readonly assignments?: readonly Assignment[];
  /** The one that `config` is for. Without it, a term's `config` has only the shared settings. */
  readonly assignment?: Assignment;
  /** Plans the assignment as if it were the term's first, without reading any results. */
  readonly ignoresResults?: true;
}

/** Reads `grading.yaml`. Throws {@link GradingError}. */
export function readGradingConfig(file: string): ReadConfig {
  const text = plainYaml(readText(file));
  checkYamlDepth(file, text);
  const lineCounter = new LineCounter();
  let data: unknown;
  try {
    data = parse(text, { maxAliasCount: 100, lineCounter, prettyErrors: false });
  } catch (error) {
    const [what = ''] = (error as Error).message.split('\n');
    if (!(error instanceof YAMLError)) throw new GradingError(msg`${file} is not valid YAML: ${what}.`);
    const { line, col } = lineCounter.linePos(error.pos[0]);
    throw new GradingError(msg`${file} is not valid YAML: ${what} at line ${line}, column ${col}.`);
  }
  const [folder, locate] = [dirname(resolve(file)), locator(file, text)];
  const whole = validated(gradingFileSchema, tolerated(data), locate);
  const { assignments, late, ...config } = whole;
  if (config.termLateDays && config.termLateHours)
    throw new GradingError(locate(['termLateHours'], 'Set either "termLateDays" or "termLateHours".'));
  if (assignments === undefined) return { config: validated(gradingSchema, whole, locate), folder, locate };
  // A mistake in the shared policy would otherwise get the line of the first assignment.
  atSetting(locate, ['late'], () => latePolicy({ ...late, due: '2000-01-01T00:00:00Z' }));
  return { config, folder, locate, assignments: assignmentsOf(whole, folder, locate) };
}

function validated<T>(schema: ZodType<T>, data: unknown, locate: SettingLocator): T {
  const parsed = schema.safeParse(data, { reportInput: true });
  if (parsed.success) return parsed.data;
  const { issues } = parsed.error;
  // A misspelled key also causes a missing one.
  const issue = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0];
  const path = issue?.path ?? [];
  const problem = issue === undefined ? 'the format is invalid.' : sentenceOn(issue);
  const message = path.length === 0 ? problem : msg`at "${path.join('.')}": ${problem}`;
  throw new GradingError(locate(path, message, issue?.code === 'unrecognized_keys' ? issue.keys : []));
}

/** Undoes what copying from a web page or a chat adds: no-break spaces, and a Markdown fence. */
export function plainYaml(text: string): string {
  return text.replace(/^[ \t]*(?:```|~~~)\w*[ \t]*$/gm, '').replace(/[\u00a0\u2007\u202f]/g, ' ');
}

/** Rewrites the values that the schema would refuse only for their form: a quoted number, or a word in capitals. */
function tolerated(data: unknown): unknown {
  for (const issue of gradingFileSchema.safeParse(data).error?.issues ?? []) {
    const [key] = issue.path.slice(-1);
    const parent = issue.path.slice(0, -1).reduce<unknown>((all, one) => Reflect.get(Object(all), one), data);
    const value: unknown = key === undefined ? undefined : Reflect.get(Object(parent), key);
    if (key === undefined || typeof value !== 'string') continue;
    if (issue.code === 'invalid_value') Reflect.set(Object(parent), key, value.trim().toLowerCase());
    if (['invalid_type', 'invalid_union'].includes(issue.code) && /^\s*\d+(?:\.\d+)?\s*$/.test(value))
      Reflect.set(Object(parent), key, Number(value));
  }
  return data;
}

/** Describes zod's type names in terms of YAML. */
const KINDS: Readonly<Record<string, string>> = {
  object: 'settings, each as `name: value`',
  record: 'settings, each as `name: value`',
  array: 'a list, such as `[one, two]`',
  string: 'text',
  number: 'a number, without a unit',
  int: 'a whole number',
  boolean: '`true` or `false`',
};

function sentenceOn(issue: $ZodIssue): Text {
  if (issue.code === 'invalid_type' && issue.input === undefined) return 'this setting is missing.';
  const kind = issue.code === 'invalid_type' ? KINDS[issue.expected] : undefined;
  if (kind !== undefined) return msg`expected ${kind}; docs/grading.md has an example.`;
  if (issue.code === 'invalid_union') return 'this value has the wrong form; docs/grading.md has an example.';
  if (issue.code === 'invalid_value') {
    const values = issue.values.map((value) => JSON.stringify(value)).join('|');
    return issue.values.length === 1
      ? msg`Invalid input: expected ${values}.`
      : msg`Invalid option: expected one of ${values}.`;
  }
  if (issue.code !== 'unrecognized_keys') return `${issue.message}.`;
  const keys = issue.keys.map((key) => `"${key}"`).join(', ');
  const problem = issue.keys.length > 1 ? msg`Unrecognized keys: ${keys}` : msg`Unrecognized key: ${keys}`;
  return issue.keys.some((key) => /^(?:drop|award|exclude|skip)/.test(key))
    ? msg`${problem}; "drop" and "award" go under a lab, as in \`raft: { drop: [raft/B/count] }\`.`
    : msg`${problem}.`;
}

/** Reads the course secret. Throws {@link GradingError} if it is missing or too short. */
export function readSecret(
  secret: GradingConfig['secret'],
  folder: string,
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  if (secret === undefined || secret === 'none') return undefined;
  const isFile = 'file' in secret;
  const where = isFile ? resolve(folder, secret.file) : msg`the variable ${secret.env}`;
  // A secret is key material, so any bytes will do. Decoding it as a text file would change some courses' seeds.
  const text = (
    isFile ? readBytes(resolve(folder, secret.file)).toString('utf8') : (env[secret.env] ?? '')
  ).trim();
  if (text === '') throw new GradingError(msg`There is no course secret in ${where}.`);
  if (text.length >= MIN_SECRET_LENGTH) return text;
  throw new GradingError(msg`The course secret in ${where} is shorter than ${MIN_SECRET_LENGTH} characters.`);
}
