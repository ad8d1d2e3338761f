import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The numbers that each lab's tests demand, keyed as in `raft/IDLE_CALLS`. */
export type Limits = ReadonlyMap<string, number>;

const LIMITS_FILE = 'suite/shared/limits.ts';

/** A number and its marker, as in `5<!-- limit PROGRESS_MS / 1000 -->`. Outside its lab, the name is `raft/NAME`. */
const MARKER = /(\d[\d,]*(?:\.\d+)?)?<!-- limit (\S+)(?: ([*/]) ([\d_]+))? -->|<!--\s*limit\b/g;

/** Reads the numeric exports of each lab's `limits.ts`. */
export async function readLimits(root: string): Promise<Limits> {
  const limits = new Map<string, number>();
  for (const lab of readdirSync(join(root, 'labs'))) {
    const file = join(root, 'labs', lab, LIMITS_FILE);
    if (!existsSync(file)) continue;
    const exported = (await import(pathToFileURL(file).href)) as Record<string, unknown>;
    for (const [name, value] of Object.entries(exported))
      if (typeof value === 'number') limits.set(`${lab}/${name}`, value);
  }
  return limits;
}

/**
 * Lists the numbers in the documents that differ from their limits, and the limits that no document of their lab
 * states. A test may demand only what the student could read.
 */
export function checkLimits(root: string, documents: readonly string[], limits: Limits): string[] {
  const unstated = new Set(limits.keys());
  const wrong = documents.flatMap((path) => {
    const name = relative(root, path).split(sep).join('/');
    const lab = /^labs\/([^/]+)\//.exec(name)?.[1];
    return readFileSync(path, 'utf8')
      .split('\n')
      .flatMap((line, index) =>
        [...line.replace(/`[^`]*`/g, '').matchAll(MARKER)].flatMap(([, number, limit, operator, operand]) => {
          const place = `${name}:${index + 1}  `;
          if (number === undefined || limit === undefined)
            return [`${place}Write a limit as digits and a marker, such as 60<!-- limit IDLE_CALLS -->.`];
          const key = limit.includes('/') ? limit : `${lab}/${limit}`;
          const value = limits.get(key);
          if (value === undefined) return [`${place}There is no limit ${limit} in ${LIMITS_FILE}.`];
          if (lab !== undefined) unstated.delete(key);
          const demanded = scaled(value, operator, operand);
          return Number(number.replaceAll(',', '')) === demanded
            ? []
            : [`${place}The text says ${number}, but the tests use ${demanded} (${limit}).`];
        }),
      );
  });
  const missing = [...unstated].map((key) => {
    const [lab, name] = key.split('/');
    return `labs/${lab}/${LIMITS_FILE}:1  The lab's documents don't state ${name}.`;
  });
  return [...wrong, ...missing];
}

/** Converts a limit to the unit of the text. Rounding removes the binary error of, say, 0.07 * 100. */
function scaled(value: number, operator: string | undefined, operand = '1'): number {
  const factor = Number(operand.replaceAll('_', ''));
  return Number((operator === '/' ? value / factor : value * factor).toPrecision(12));
}
