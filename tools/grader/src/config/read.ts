import { MIN_SECRET_LENGTH } from '@lockstep/runs';
import { dirname, resolve } from 'node:path';
import { parse } from 'yaml';
import type { $ZodIssue } from 'zod/v4/core';
import { gradingSchema, type GradingConfig } from './schema.ts';
import { BadGrading } from './bad-grading.ts';
import { readBytes, readText } from './tables.ts';

/** A parsed `grading.yaml`, and the folder that its paths are relative to. */
export interface ReadConfig {
  readonly config: GradingConfig;
  readonly folder: string;
}

/** Reads `grading.yaml`. Throws {@link BadGrading}. */
export function readGradingConfig(file: string): ReadConfig {
  let data: unknown;
  try {
    data = parse(plainYaml(readText(file)), { maxAliasCount: 100 });
  } catch (error) {
    if (error instanceof BadGrading) throw error;
    const [what = ''] = (error as Error).message.split('\n');
    throw new BadGrading(`${file} is not valid YAML: ${what.replace(/:$/, '')}.`);
  }
  const parsed = gradingSchema.safeParse(tolerated(data));
  if (parsed.success) return { config: parsed.data, folder: dirname(resolve(file)) };
  const [issue] = parsed.error.issues;
  const place = issue?.path.join('.') ?? '';
  const what = issue === undefined ? 'the format is invalid' : sentenceOn(issue);
  throw new BadGrading(`${file}: ${place === '' ? '' : `at "${place}": `}${what}.`);
}

/** Undoes what copying from a web page or a chat adds: no-break spaces, and a Markdown fence. */
function plainYaml(text: string): string {
  return text.replace(/^[ \t]*(?:```|~~~)\w*[ \t]*$/gm, '').replace(/[\u00a0\u2007\u202f]/g, ' ');
}

/** Rewrites the values that the schema would refuse only for their form: a quoted number, or a word in capitals. */
function tolerated(data: unknown): unknown {
  for (const issue of gradingSchema.safeParse(data).error?.issues ?? []) {
    const [key] = issue.path.slice(-1);
    const parent = issue.path.slice(0, -1).reduce<unknown>((all, one) => Reflect.get(Object(all), one), data);
    const value: unknown = key === undefined ? undefined : Reflect.get(Object(parent), key);
    if (key === undefined || typeof value !== 'string') continue;
    if (issue.code === 'invalid_value') Reflect.set(Object(parent), key, value.trim().toLowerCase());
    if (issue.code === 'invalid_type' && /^\s*\d+(?:\.\d+)?\s*$/.test(value))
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
};

function sentenceOn(issue: $ZodIssue): string {
  const kind = issue.code === 'invalid_type' ? KINDS[issue.expected] : undefined;
  if (kind !== undefined) return `expected ${kind}; docs/grading.md has an example`;
  if (issue.code === 'invalid_union') return 'this value has the wrong form; docs/grading.md has an example';
  if (
    issue.code === 'unrecognized_keys' &&
    issue.keys.some((key) => /^(?:drop|award|exclude|skip)/.test(key))
  )
    return `${issue.message}; "drop" and "award" go under a lab, as in \`raft: { drop: [raft/B/count] }\``;
  return issue.message;
}

/** Reads the course secret. Throws {@link BadGrading} if it is missing or too short. */
export function readSecret(
  secret: GradingConfig['secret'],
  folder: string,
  env: Readonly<Record<string, string | undefined>>,
): string | undefined {
  if (secret === undefined) return undefined;
  const isFile = 'file' in secret;
  const where = isFile ? resolve(folder, secret.file) : `the variable ${secret.env}`;
  // Don't detect the encoding here: a different decoding would change the seeds.
  const text = (
    isFile ? readBytes(resolve(folder, secret.file)).toString('utf8') : (env[secret.env] ?? '')
  ).trim();
  if (text === '') throw new BadGrading(`There is no course secret in ${where}.`);
  if (text.length >= MIN_SECRET_LENGTH) return text;
  throw new BadGrading(`The course secret in ${where} is shorter than ${MIN_SECRET_LENGTH} characters.`);
}
