import { writeWhole } from '@lockstep/files';
import {
  buildReference,
  bundleOf,
  cacheFolderHere,
  IS_CHECKOUT,
  REPO_ROOT,
  toNodeModule,
  type LabInfo,
  type Program,
} from '@lockstep/runner';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join, relative } from 'node:path';
import * as z from 'zod';
import { COURSE_LESSON, lessonAsset, lessonIdOf, textsOfLesson } from '../lesson/lesson.ts';
import type { Clip, Lesson, RecordedLesson } from '../lesson/lesson.ts';
import type { LessonInputs } from '../lesson/record.ts';
import { call, opening, playgroundOf, readJson } from './playgrounds.ts';

type Place = Pick<LabInfo, 'id' | 'folder'>;

/** The course's own lesson is laid out like a lab. */
const COURSE: Place = { id: COURSE_LESSON, folder: join(REPO_ROOT, 'tools/site/src/lesson/course') };

const texts = z.array(z.string()).optional();
const text = z.string().optional();
const look = z.record(z.string(), z.union([z.string(), z.boolean(), z.number()]));
const steps = z
  .array(z.union([z.string(), call, z.strictObject({ until: look }), z.strictObject({ drop: look })]))
  .optional();
const scene = z.strictObject({
  start: opening
    .pick({ servers: true, settings: true, moves: true })
    .partial()
    .extend({ code: text, bug: text, ignores: texts })
    .optional(),
  heading: text,
  skip: steps,
  play: steps,
  shows: texts,
  caption: z.string(),
  points: look.optional(),
  clicks: look.optional(),
  move: text,
  claims: z.array(look),
  lab: text,
});
const lessonSchema = z.strictObject({
  title: z.string(),
  longestMs: z.int().min(1).optional(),
  words: texts,
  scenes: z.array(scene).min(1),
});

/** Reads the lessons of the course and of these labs, by id. Throws an error that names a faulty file and field. */
export function lessonsOf(labs: readonly Place[]): Map<string, Lesson> {
  const lessons = new Map<string, Lesson>();
  for (const { id, folder } of [COURSE, ...labs]) {
    const path = join(folder, 'picture/lesson.json');
    if (!existsSync(path)) continue;
    const { data, error } = lessonSchema.safeParse(readJson(path));
    if (error !== undefined) throw new Error(`${path}: ${z.prettifyError(error)}`);
    lessons.set(id, data as Lesson);
  }
  return lessons;
}

/**
 * Returns the recorded lessons of the course and of `labs`. A checkout records them, and caches the result. A package
 * has them prebuilt, because a course's edition lacks the code that they run.
 */
export async function recordedLessons(all: readonly LabInfo[], labs = all): Promise<RecordedLesson[]> {
  const recorded: RecordedLesson[] = [];
  const ids = [...new Set([COURSE_LESSON, ...labs.map(({ id }) => lessonIdOf(id))])];
  if (!IS_CHECKOUT)
    return ids
      .map((id) => join(REPO_ROOT, 'dist/programs', lessonAsset(id)))
      .filter((path) => existsSync(path))
      .map((path) => readJson(path) as RecordedLesson);
  for (const [id, lesson] of lessonsOf(all.filter((lab) => ids.includes(lab.id))))
    recorded.push(await recordLesson(all, id, lesson));
  return recorded;
}

/** Plays a lesson on our references. */
export async function recordLesson(
  all: readonly LabInfo[],
  id: string,
  lesson: Lesson,
): Promise<RecordedLesson> {
  const codeOf = async (name: string, bug?: string): Promise<string> => {
    const lab = all.find((one) => one.id === name);
    if (lab === undefined) throw new Error(`The lesson "${lesson.title}" needs the lab ${name}.`);
    const built = await buildReference(lab, bug && join(lab.folder, 'bugs', `${bug}.json`));
    if (!built.ok) throw new Error(String(built.message));
    return toNodeModule(built.bundle);
  };
  const { folder, layers } = all.find((one) => one.id === id) ?? { ...COURSE, layers: ['raft'] };
  const { guide } = playgroundOf({ id, folder });
  const production = {
    lesson,
    guide,
    codes: [] as (string | undefined)[],
    layers: {} as Record<string, string>,
  };
  for (const [i, { start = i === 0 ? {} : undefined }] of lesson.scenes.entries())
    production.codes.push(start && (await codeOf(start.code ?? id, start.bug)));
  for (const layer of layers) production.layers[layer] = await codeOf(layer);
  const program = await bundleOf(recorderOf({ id, folder }));
  // The program's name has a hash of its content.
  const key = createHash('sha256')
    .update(JSON.stringify([basename(program), production]))
    .digest('hex');
  const cached = join(cacheFolderHere(), `recorded-${id}-${key.slice(0, 16)}.json`);
  if (!existsSync(cached)) {
    const recorder = createRequire(program)(program) as { play(given: LessonInputs): Promise<Clip[]> };
    writeWhole(cached, JSON.stringify(await recorder.play(production)), { isScratch: true });
  }
  const clips = readJson(cached) as Clip[];
  return {
    id,
    title: lesson.title,
    latencyMs: guide.latencyMs,
    clips: clips.map((clip) => ({ ...clip, take: { ...clip.take, phrases: [] } })),
    texts: textsOfLesson(lesson),
    phrases: clips.flatMap(({ take }) => take.phrases),
  };
}

function recorderOf({ id, folder }: Place): Program {
  const own = `./${relative(REPO_ROOT, folder).replaceAll('\\', '/')}`;
  const lines = [
    `import { record } from './tools/site/src/lesson/record.ts';`,
    existsSync(join(folder, 'picture/lesson.ts'))
      ? `import { taught as lab } from '${own}/picture/lesson.ts';`
      : `import lab from '${own}/lab.ts';`,
    'export const play = (production) => record(lab, production);',
  ];
  return { name: `recorder-${id}`, source: lines.join('\n') };
}
