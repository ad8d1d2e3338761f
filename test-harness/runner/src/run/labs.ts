import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { childOptions } from './child-options.ts';
import { readCourseTerms, withCourseTerms } from './course-terms.ts';
import { bundleOf } from '../bundle/program-cache.ts';
import { writeCachedJson, readCachedJson } from '../cache.ts';
import { ChildKeeper } from '../process/child-keeper.ts';
import { labDescriptionSchema, type LabDescription, type LabInfo } from '../lab-info.ts';
import { labProgram } from '../bundle/programs.ts';
import { IS_CHECKOUT, REPO_ROOT } from '../repo.ts';
import { firstIssue, parseChildLine } from '../protocol/row-schema.ts';

const DESCRIBE_WALL_MS = 20_000;

/**
 * Finds all labs, in the order of the course. Every folder `labs/<id>` with a `lab.ts` is a lab; there is no list. A
 * student edition may include parts of other labs that its suites need. Those labs have no handout, so they are
 * skipped.
 *
 * @param wanted finds only this lab and its lower layers, or nothing if there is no such lab.
 * @param onBroken receives each lab that can't be loaded, or whose lower layer can't. Default: throws.
 */
export async function discoverLabs(
  wanted?: string,
  onBroken?: (id: string, error: Error) => void,
): Promise<LabInfo[]> {
  const folder = join(REPO_ROOT, 'labs');
  const signs = IS_CHECKOUT ? ['lab.ts'] : ['lab.ts', 'README.md'];
  const ids = readdirSync(folder)
    .filter((name) => signs.every((file) => existsSync(join(folder, name, file))))
    .sort();
  const loading = new Map<string, Promise<LabInfo>>();
  const withLayers = async (id: string): Promise<LabInfo[]> => {
    const lab = await loading.getOrInsertComputed(id, () => labIn(join(folder, id)));
    const below = [...lab.layers, ...Object.values(lab.standIns ?? {})].filter(
      (layer) => ids.includes(layer) || (wanted !== undefined && lab.standIns?.[layer] === undefined),
    );
    return [lab, ...(await Promise.all(below.map(withLayers))).flat()];
  };
  const found = ids
    .filter((id) => id === (wanted ?? id))
    .map((id) =>
      withLayers(id).catch((error: unknown) => {
        if (onBroken === undefined) throw error;
        onBroken(id, error as Error);
        return [];
      }),
    );
  const labs = [...new Set((await Promise.all(found)).flat())];
  return labs.sort((a, b) => placeOf(a) - placeOf(b) || ids.indexOf(a.id) - ids.indexOf(b.id));
}

function placeOf({ place = Number.MAX_SAFE_INTEGER }: LabInfo): number {
  return place;
}

/**
 * Adds extra suite files to a lab, such as hidden tests or a student's scenario.
 *
 * @param suites absolute paths. Each file's default export is a part or an array of parts.
 * @throws if a file isn't a valid suite.
 */
export async function withSuites(lab: LabInfo, suites: readonly string[]): Promise<LabInfo> {
  if (suites.length === 0) return lab;
  const whole = { ...(await labIn(lab.folder, suites)), ...(lab.standIns && { standIns: lab.standIns }) };
  return lab.course?.assignment === undefined
    ? whole
    : withCourseTerms(whole, lab.course, await labIn(lab.folder));
}

/** Loads the lab whose `lab.ts` is in `folder`. The folder's name must be the lab's id. */
export async function labIn(folder: string, suites: readonly string[] = []): Promise<LabInfo> {
  const lab = await stockLabIn(folder, suites);
  const terms = readCourseTerms(folder);
  if (terms === undefined) return lab;
  return withCourseTerms(lab, terms, suites.length === 0 ? lab : await stockLabIn(folder, []));
}

async function stockLabIn(folder: string, suites: readonly string[]): Promise<LabInfo> {
  const id = basename(folder);
  const script = await bundleOf(labProgram(id, folder, suites));
  const description =
    readCachedJson(noteOf(script), (data) => data as LabDescription) ?? (await ask(script, id, suites));
  if (description.id !== id) {
    throw new Error(
      `the lab.ts in the folder ${id} has the id "${description.id}", but the id must match the folder's ` +
        'name',
    );
  }
  const libraries = Object.entries(description.libraries).map(([name, path]) => [
    name,
    resolve(folder, path),
  ]);
  return {
    ...description,
    folder,
    reference: resolve(folder, description.reference),
    libraries: Object.fromEntries(libraries),
  };
}

/** The bundle's name includes a content hash, so its cached description never goes stale. */
function noteOf(script: string): string {
  return script.replace(/\.cjs$/, '.lab');
}

async function ask(script: string, id: string, suites: readonly string[]): Promise<LabDescription> {
  const token = randomBytes(16).toString('hex');
  let lab: unknown;
  const keeper = new ChildKeeper();
  const end = await keeper.ask(childOptions(script), {
    input: () => JSON.stringify({ kind: 'describe', token }),
    onLine: (line) => {
      const message = parseChildLine(line, token);
      if (message === undefined || !('kind' in message)) return false;
      if (message.kind === 'lab') lab = message.lab;
      return message.kind === 'end';
    },
    wallMs: DESCRIBE_WALL_MS,
  });
  await keeper.close();
  const parsed = labDescriptionSchema.safeParse(lab);
  if (!parsed.success) {
    const why = lab === undefined ? end.errorText.slice(0, 2000) : firstIssue(parsed.error);
    throw new Error(suites.length > 0 ? why : `the lab.ts of ${id} isn't a valid lab: ${why}`);
  }
  writeCachedJson(noteOf(script), parsed.data);
  return parsed.data;
}
