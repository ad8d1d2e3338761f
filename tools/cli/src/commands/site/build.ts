import { engine, ownLayersOf, ReferenceCache } from '@lockstep/runs';
import {
  assembleSite,
  lessonAsset,
  playgroundAsset,
  playgroundOf,
  publishedCode,
  recordedLessons,
  type Playground,
} from '@lockstep/site';
import { referenceAsset, type Code } from '@lockstep/site/formats';
import { hasReference, type LabInfo } from '@lockstep/test-harness/runner';
import RAFT_GUIDE from '../../../../../labs/raft/picture/playground.json' with { type: 'json' };
import RAFT_RECORDINGS from '../../../../../labs/raft/picture/recordings.json' with { type: 'json' };
import { buildWithBug } from '../../code/load.ts';
import { bugFile } from '../../labs/catalogue.ts';
import { findLab } from '../../labs/choose.ts';
import { sitePrograms } from '../../labs/site-programs.ts';
import { LANGUAGES } from '../../language/language.ts';
import { wordsOf } from '../../language/page-language.ts';
import { lessonWords, localizerFor } from '../../language/translate.ts';
import { textsIn } from './content.ts';
import { helpFor } from './help.ts';
import { ShownRuns } from './shown-runs.ts';
import { testTypes } from './test-types.ts';

/**
 * Builds the site's files, keyed by path.
 *
 * @param ids the labs to include, along with their lower layers. If empty, all labs are included.
 * @param hasSolutions includes the references, bugs and worked steps that this edition has.
 */
export async function buildSite(ids: readonly string[], hasSolutions: boolean): Promise<Map<string, string>> {
  const all = await engine.discoverLabs();
  const named = ids.map((id) => findLab(all, id));
  const needed = named.flatMap((lab) => [lab.id, ...lab.layers, ...ownLayersOf(lab)]);
  const labs = all.filter(({ id }) => ids.length === 0 || needed.includes(id));
  const references = new ReferenceCache(engine, all);
  const shown = new ShownRuns(hasSolutions ? labs : []);
  const help = new Map(hasSolutions ? labs.flatMap(helpFor) : []);
  const data = new Map<string, unknown>([...help, ['test-types.json', testTypes(labs)]]);
  const playgrounds = playgroundsOf(labs);
  for (const { lab, guide, recordings } of playgrounds) {
    data.set(playgroundAsset(lab), guide);
    // `textsIn` translates the recordings' phrases.
    for (const [id, run] of Object.entries(recordings))
      data.set(playgroundAsset(lab, id), { ...run, phrases: [] });
    for (const { bug } of guide.challenges) if (bug !== undefined) shown.needBug(lab, bug);
  }
  for (const language of LANGUAGES)
    for (const [name, content] of textsIn(language, labs, shown, help, playgrounds, hasSolutions))
      data.set(`${language}/${name}`, content);
  for (const [name, content] of await lessonFiles(all, labs)) data.set(name, content);
  for (const { id } of hasSolutions ? labs.filter(hasReference) : [])
    data.set(referenceAsset(id), await publishedCode(await references.bundle(id)));
  for (const [lab, bug] of shown.bugs())
    data.set(referenceAsset(lab.id, bug), await faultyCode(all, lab, bug));
  return assembleSite(sitePrograms(labs), data);
}

/** Returns the recorded lessons. Each has its own file of translations, so that the front page stays small. */
async function lessonFiles(all: readonly LabInfo[], labs: readonly LabInfo[]): Promise<Map<string, object>> {
  const files = new Map<string, object>();
  for (const { texts, phrases, ...lesson } of await recordedLessons(all, labs)) {
    files.set(lessonAsset(lesson.id), lesson);
    for (const language of LANGUAGES.filter((tag) => tag !== 'en')) {
      const own = Object.entries(lessonWords(language)).filter(([text]) => texts.includes(text));
      files.set(lessonAsset(lesson.id, language), {
        ...wordsOf(localizerFor(language), phrases),
        ...Object.fromEntries(own),
      });
    }
  }
  return files;
}

/** Builds a reference with a bug applied. The bug may be in a lower layer. */
async function faultyCode(labs: readonly LabInfo[], lab: LabInfo, bug: string): Promise<object> {
  const built = await buildWithBug(labs, lab, bugFile(lab, bug), {});
  const layers: Record<string, Code> = {};
  for (const [id, { bundle }] of Object.entries(built.layers)) layers[id] = await publishedCode(bundle);
  return { implementation: await publishedCode(built.bundle), layers };
}

/** Returns the playgrounds of a site. The front page plays Raft's recordings, so every site has those. */
function playgroundsOf(labs: readonly LabInfo[]): Playground[] {
  const raft = { lab: 'raft', guide: RAFT_GUIDE, recordings: RAFT_RECORDINGS } as unknown as Playground;
  return [...labs.map(playgroundOf), ...(labs.some(({ id }) => id === raft.lab) ? [] : [raft])];
}
