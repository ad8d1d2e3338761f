import { runOfTicks } from '@lockstep/handouts/progress';
import { fingerprint, withOwnTests } from '@lockstep/handouts/files';
import { stopId, type LabContent } from '../formats.ts';
import type { Action } from '../workspaces/changes.ts';
import { isObject, writerOf, type ContentOf, type OldNotes, type OldRecord } from './old-record.ts';
import { ticksIn } from './results.ts';
import type { OldVersion } from './versions.ts';

/**
 * A stop may have had another step when its work was saved. That work moves to History, and the stop's tick stays.
 *
 * @param versions oldest first.
 */
export function movedStops(
  versions: readonly OldVersion[],
  notes: OldNotes,
  contentOf: ContentOf,
): OldRecord[] {
  const newest = new Map(versions.map((version) => [version.lab, version]));
  const stops = [...newest.values()].filter(({ lab }) => lab.startsWith(stopId('')));
  return stops.map((saved) => {
    const { lab: workspace } = saved;
    const at = saved.at + 1;
    const hasPassed =
      notes.get(`passed-before/${workspace}`) === true || Boolean(ticksIn(notes, workspace)?.parts.length);
    const actions = async (): Promise<Action[]> => {
      const content = await contentOf(workspace);
      const ticks = { tests: [], steps: [], parts: content?.parts.map(({ id }) => id) ?? [] };
      const tick: Action = { kind: 'runs', workspace, runs: hasPassed ? [runOfTicks(ticks, at)] : [] };
      if (content === undefined || !isForOtherStep(saved, notes, content)) return [tick];
      const files = withOwnTests(content.starter, saved.files);
      return [tick, { kind: 'edit', workspace, files, code: fingerprint(files), cause: 'ours' }];
    };
    return { writer: writerOf(`${saved.id}/stop`, [at, hasPassed]), at, actions };
  });
}

function isForOtherStep({ lab, files }: OldVersion, notes: OldNotes, { stop, pages }: LabContent): boolean {
  const place = notes.get(`place/${lab}`);
  if (isObject(place) && place['step'] === stop?.step) return false;
  const path = pages[0]?.step?.opensAt?.[0]?.path;
  return path !== undefined && !Object.hasOwn(files, path);
}
