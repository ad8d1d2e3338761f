import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { lessonsOf, recordLesson } from '../src/build/lessons.ts';
import { COURSE_LESSON, lessonIdOf, type Clip, type Lesson, type Scene } from '../src/lesson/lesson.ts';
import { find, holds, sceneElementsAt } from '../src/lesson/look.ts';
import { LABS } from './player.ts';

const LESSONS = lessonsOf(LABS);
const wordsIn = (text = ''): number => text.split(/\s+/).filter(Boolean).length;

/** The numbers that the course's two writers show. */
function countersAt(run: Clip['take'], atMs: number): Map<string, number> {
  const answers = find({ id: 'answer c[14]', text: '. = \\d+' }, sceneElementsAt(run, atMs));
  return new Map(answers.map((one) => [one.id, Number(String(Reflect.get(one, 'text')).slice(4))]));
}

test('the course and every lab have a lesson', () => {
  expect([...LESSONS.keys()].sort()).toEqual(
    [COURSE_LESSON, ...new Set(LABS.map(({ id }) => lessonIdOf(id)))].sort(),
  );
});

describe.each([...LESSONS])('the lesson of %s', (id, lesson) => {
  const { scenes } = lesson;

  test('no caption has more than thirty words, and each claims something', () => {
    expect(scenes.filter(({ caption, claims }) => wordsIn(caption) > 30 || claims.length === 0)).toEqual([]);
  });

  test('every move of the reader has a scene that plays it', () => {
    const isPlayed = ({ start, play }: Partial<Scene> = {}): boolean => (start ?? play) !== undefined;
    expect(scenes.filter(({ move }, i) => move !== undefined && !isPlayed(scenes[i + 1]))).toEqual([]);
    expect(scenes.filter(({ move, clicks }) => clicks !== undefined && move === undefined)).toEqual([]);
  });

  test('each picture shows what its caption claims, and what it points at', { tags: 'ci' }, async () => {
    const { clips } = await recordLesson(LABS, id, lesson);
    for (const [i, { take, targets }] of clips.entries()) {
      const { caption, claims, clicks, points = clicks } = scenes[i] as Scene;
      const elements = sceneElementsAt(take, take.endMs);
      expect(
        claims.filter((claim) => !holds(claim, elements)),
        caption,
      ).toEqual([]);
      expect(targets.length > 0, caption).toBe(points !== undefined);
    }
  });

  test(
    'a scene continues the time and the counters of the one before, or is marked as a new run',
    { tags: 'ci' },
    async () => {
      const { clips } = await recordLesson(LABS, id, lesson);
      expect(clips[0]?.isNewRun).toBe(false);
      for (const [i, { take, pace, isNewRun, caption }] of clips.entries()) {
        const before = clips[i - 1]?.take;
        if (before === undefined || isNewRun === true) continue;
        const fromMs = pace[0]?.[1] ?? 0;
        expect(fromMs, caption).toBeGreaterThanOrEqual(before.endMs);
        const earlier = countersAt(before, before.endMs);
        for (const [writer, count] of countersAt(take, fromMs))
          expect(count, caption).toBeGreaterThanOrEqual(earlier.get(writer) ?? 0);
      }
    },
  );

  test(
    'no term appears in a text or a picture before the caption that explains it',
    { tags: 'ci' },
    async () => {
      const { clips } = await recordLesson(LABS, id, lesson);
      let seen = '';
      for (const { heading, caption, move, take } of clips) {
        for (const [, term = ''] of caption.matchAll(/\*(.+?)s?\*/g))
          expect(seen).not.toMatch(new RegExp(`\\b${term}s?\\b`, 'i'));
        const pieces = take.film.frames.flatMap(({ parts }) => parts);
        const texts = pieces.flatMap((piece) =>
          ['text', 'title', 'caption', 'detail'].map((name) => Reflect.get(piece, name)),
        );
        // A token's title is only a tooltip.
        const drawn = texts.filter((_, i) => i % 4 !== 1 || pieces[i >> 2]?.kind !== 'token');
        seen += [heading, caption, move, ...drawn, ...Object.values(take.film.labels ?? {}), ''].join('\n');
      }
    },
  );

  test(
    'it takes less than five minutes at 200 words a minute, and has no message bodies',
    { tags: 'ci' },
    async () => {
      const { clips } = await recordLesson(LABS, id, lesson);
      const seconds = clips.map(
        ({ heading, caption, move, pace }) =>
          wordsIn(`${heading} ${caption} ${move ?? ''}`) * 0.3 + (pace.at(-1)?.[0] ?? 0) / 1000,
      );
      expect(seconds.reduce((a, b) => a + b)).toBeLessThan(300);
      expect(clips.flatMap(({ take }) => take.messages).filter(({ body }) => body !== '')).toEqual([]);
    },
  );
});

describe.each([...LESSONS].filter(([id]) => id !== COURSE_LESSON))('in the lesson of %s', (id, lesson) => {
  test('the client gets a wrong answer from the naive design, and only from it', { tags: 'ci' }, async () => {
    const { clips } = await recordLesson(LABS, id, lesson);
    const wrong = clips.filter(({ take }) =>
      holds({ kind: 'token', tone: 'bad' }, sceneElementsAt(take, take.endMs)),
    );
    expect(new Set(wrong.map(({ isNaive }) => isNaive))).toEqual(new Set([true]));
    expect(clips.at(-1)?.isNaive).toBe(false);
  });
});

test("Raft's client isn't deceived if the naive scenes run without their bug", { tags: 'ci' }, async () => {
  const lesson = LESSONS.get('raft') as Lesson;
  const scenes = lesson.scenes.map(({ start, ...scene }) => ({
    ...scene,
    ...(start && { start: { servers: 3 } }),
  }));
  await expect(recordLesson(LABS, 'raft', { ...lesson, scenes: scenes.slice(6) })).rejects.toThrow(
    /Scene 2 .*"saved".* never happens/,
  );
});

test('a faulty lesson is named with its field', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-lesson-'));
  mkdirSync(join(folder, 'picture'));
  writeFileSync(join(folder, 'picture/lesson.json'), '{ "title": "", "scenes": [{ "claims": [] }] }');
  expect(() => lessonsOf([{ id: 'new', folder }])).toThrow(/lesson\.json.*scenes\[0\]\.caption/s);
});
