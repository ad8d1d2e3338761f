import { readFileSync } from 'node:fs';
import type { Files } from '@lockstep/handouts/files';
import { LIMITS_ANCHOR, type LabContent, type CourseStop } from '../formats.ts';
import { siteText, withRunnableCommands } from '@lockstep/handouts/site-text';
import { sectionsOf, WHEN_DONE } from '@lockstep/handouts/steps';
import { oneStepOf } from '../page/lab/one-step.ts';
import { renderText, type Setting } from './markdown.ts';

/** A stop as the document describes it. */
export interface ParsedStop extends CourseStop {
  readonly text: string;
  /** The first file and the first function that the text names. */
  readonly path: string;
  readonly name: string;
}

/** Reads the short course. Each section with a command `new LAB FOLDER --step N` is a stop. */
export function readStops(document: string): ParsedStop[] {
  return sectionsOf(readFileSync(document, 'utf8'), []).flatMap(({ title, text }) => {
    const [, lab, step = ''] = /lockstep new (\S+) \S+ --step ([\w.]+)/.exec(text) ?? [];
    const [path = '', name = ''] = [/`([\w-]+\.ts)`/, /`(\w+)`/].map((pattern) => pattern.exec(text)?.[1]);
    return lab === undefined ? [] : { lab, step, title, text: siteText(text), path, name };
  });
}

/** Returns the content of a stop, which begins with the code in `starter`. */
export function stopContent(
  { text, path, name, ...stop }: ParsedStop,
  whole: LabContent,
  starter: Files,
  setting: Setting,
): LabContent | undefined {
  const page = whole.pages.find(({ step }) => step?.id === stop.step);
  // A teacher may have edited the handout.
  if (page?.step === undefined) return undefined;
  const actions = [...page.actions];
  const [preface = '', whenDone] = withRunnableCommands(text, (one) => setting.actionOf(one) !== undefined)
    .split(WHEN_DONE)
    .map((one) => renderText(one, '', { ...setting, starter }, actions).html);
  const step = { ...page.step, preface, whenDone, opensAt: [{ path, name, nth: 0 }] };
  const alone = oneStepOf(whole, { ...page, actions, step }, stop.title, starter);
  const limits = whole.pages.filter(({ anchors }) => anchors.includes(LIMITS_ANCHOR));
  return { ...alone, stop, pages: [...alone.pages, ...limits] };
}
