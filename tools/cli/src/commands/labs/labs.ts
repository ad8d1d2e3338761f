import { engine, ownLayersOf } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/text';
import * as z from 'zod';
import { plannedSteps } from '../../code/progress.ts';
import { findLabOrAssignment, usableLabs } from '../../labs/choose.ts';
import { isLabInGo } from '../../labs/go-course.ts';
import { isOnlyLayer } from '../../labs/offered-labs.ts';
import { EXIT } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { formatPoints, renderTable } from '../../terminal/table.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { showOverview, showSteps } from './progress.ts';
import { sentencesOf } from '../../labs/course-scoring.ts';
import { partTitle } from '../../code/progress-table.ts';

/** A narrower column would break most words. */
const NARROWEST = 12;

/** The format version of `lockstep labs --json`. */
export const LABS_VERSION = 'lockstep-labs/1';

/** The format of `lockstep labs --json`. */
export const labsSchema = z.strictObject({
  version: z.literal(LABS_VERSION),
  labs: z.array(
    z.strictObject({
      id: z.string(),
      title: z.string(),
      entry: z.string().describe('The entry file of a submission.'),
      contract: z.string(),
      layers: z.array(z.string()).describe('The labs that this one runs on, lowest layer first.'),
      parts: z.array(
        z.strictObject({
          id: z.string(),
          title: z.string(),
          tests: z.array(
            z.strictObject({
              id: z.string(),
              title: z.string(),
              about: z.string(),
              points: z.number(),
              servers: z.int(),
              course: z.array(z.string()).describe('The tests of the original course that this test covers.'),
            }),
          ),
        }),
      ),
    }),
  ),
});

/** Lists the labs, or one lab's steps, or their tests. */
export async function labs(
  io: Io,
  { json, tests }: { readonly json?: true; readonly tests?: true },
  only?: string,
): Promise<number> {
  const named = only === undefined ? undefined : findLabOrAssignment(await usableLabs(), only);
  const all =
    named === undefined ? (await engine.discoverLabs()).filter((lab) => !isOnlyLayer(lab)) : [named];
  if (json === true) io.out(JSON.stringify(describe(all), null, 2));
  else if (tests === true) for (const lab of all) showTests(io, lab);
  else if (named === undefined) showOverview(io, all);
  else if (hasSteps(named)) showSteps(io, named);
  else showTests(io, named);
  return EXIT.ok;
}

/** A course in Go follows MIT's handout. */
function hasSteps(lab: LabInfo): boolean {
  return plannedSteps(lab).length > 0 && !(lab.course !== undefined && isLabInGo(lab.id, [lab.course]));
}

function describe(all: readonly LabInfo[]): z.infer<typeof labsSchema> {
  return {
    version: LABS_VERSION,
    labs: all.map(({ id, title, entry, contract, layers, parts }) => ({
      id,
      title,
      entry,
      contract,
      layers: [...layers],
      parts: parts.map((part) => ({
        id: part.id,
        title: part.title,
        tests: part.tests.map((test) => ({
          id: test.id,
          title: test.title,
          about: test.about,
          points: test.points,
          servers: test.servers,
          course: [...test.course],
        })),
      })),
    })),
  };
}

function showTests(io: Io, lab: LabInfo): void {
  const tests = lab.parts.flatMap((part) => part.tests);
  const points = tests.reduce((total, test) => total + test.points, 0);
  const size = msg`${pluralize(tests.length, 'test')}, ${formatPoints(points)} points`;
  const head =
    lab.layers.length === 0
      ? msg`${lab.entry} (contract ${lab.contract}), ${size}`
      : msg`${lab.entry} (contract ${lab.contract}, on ${ownLayersOf(lab).join(', ')}), ${size}`;
  io.out(`${io.colors.bold(lab.id)}  ${localize(io, msg`${lab.title}: ${head}`)}`);
  for (const sentence of sentencesOf(lab.course, 'summary')) io.out(localize(io, sentence));
  const parts = [...(lab.firstSteps === undefined ? [] : [lab.firstSteps]), ...lab.parts];
  const idWidth = Math.max(...parts.flatMap((part) => part.tests.map(({ id }) => `  ${id}`.length)));
  const room = io.columns - idWidth - '  points  '.length;
  const fitted = (text: Text, width: number): string[] =>
    io.isTerminal === true ? wrap(localize(io, text), Math.max(width, NARROWEST)) : [localize(io, text)];
  const rows = parts.flatMap((part) => [
    ...fitted(partTitle(part), idWidth).map((line) => [io.colors.bold(line), '', '']),
    ...part.tests.map(({ id, title, points: worth }) => [
      `  ${id}`,
      formatPoints(worth),
      fitted(title, room).join('\n'),
    ]),
  ]);
  const columns = [
    { title: localize(io, 'test') },
    { title: localize(io, 'points'), align: 'right' as const },
    { title: localize(io, 'what') },
  ];
  io.out(renderTable(io, columns, rows));
  io.out('');
}
