import * as z from 'zod';
import { MAX_CAPTION } from '../picture/film.ts';
import { TONES, type Film } from '../picture/parts.ts';

const text = z.string().max(2 * MAX_CAPTION);
const tone = z.enum(TONES).optional();
const flag = z.boolean().optional();
const point = { x: z.number(), y: z.number() };
const chip = {
  text,
  sub: text.optional(),
  title: text.optional(),
  tone,
  look: z.enum(['solid', 'dashed', 'empty', 'bare']).optional(),
};

const part = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('machine'),
    id: text,
    ...point,
    radius: z.number(),
    detail: text.optional(),
    caption: text.optional(),
    isCaptionAbove: flag,
    tone,
    isSolid: flag,
    isClient: flag,
    dots: z.array(z.boolean()).optional(),
    hasTimer: flag,
    outage: z.enum(['down', 'paused', 'cut off']).optional(),
  }),
  z.strictObject({ kind: z.literal('wire'), id: text, ends: z.tuple([text, text]), isCut: flag }),
  z.strictObject({
    kind: z.literal('box'),
    id: text,
    ...point,
    width: z.number(),
    height: z.number(),
    title: text.optional(),
    tone,
    isRound: flag,
  }),
  z.strictObject({
    kind: z.literal('token'),
    id: text,
    ...point,
    ...chip,
    width: z.number(),
    isLocked: flag,
  }),
  z.strictObject({ kind: z.literal('arrow'), id: text, from: z.object(point), to: z.object(point), tone }),
  z.strictObject({
    kind: z.literal('row'),
    id: text,
    title: text,
    note: text.optional(),
    tone,
    chips: z.array(z.strictObject(chip)),
    columns: z.int().optional(),
    isInPicture: flag,
    place: z.int().optional(),
  }),
]);

/** Validates the pictures of a run. */
export const filmSchema: z.ZodType<Film> = z.strictObject({
  width: z.number(),
  height: z.number(),
  frames: z
    .array(
      z.strictObject({
        atUs: z.number().describe('Virtual time in µs.'),
        parts: z.array(part).describe('The shapes and table rows that are new or have changed.'),
        gone: z.array(text).describe('The ids of the parts that are gone.'),
      }),
    )
    .describe('How each picture differs from the one before it.'),
  isSampled: z.boolean().describe('True if some pictures were left out.'),
});
