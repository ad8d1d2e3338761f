/**
 * Builds and serves the course as a static site. This entry point runs on Node.
 *
 * @packageDocumentation
 */
export { assembleSite, ASSETS, GENERATOR, isAsset } from './build/assemble.ts';
export { renderHandout } from './build/handout.ts';
export { publishedCode } from './build/lower.ts';
export { renderDocument } from './build/markdown.ts';
export type { Setting } from './build/markdown.ts';
export { labProgram, SITE_PROGRAMS } from './build/programs.ts';
export { serveSite } from './build/serve.ts';
export { readStops, stopContent } from './build/short-course.ts';
export { playgroundOf, type Playground } from './build/playgrounds.ts';
export { recordedLessons } from './build/lessons.ts';
export { lessonAsset } from './lesson/lesson.ts';
export { playgroundAsset, textsOfGuide } from './playground/guide.ts';
