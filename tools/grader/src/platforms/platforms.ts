import { blackboard } from './blackboard/platform.ts';
import { brightspace } from './brightspace/platform.ts';
import { canvas } from './canvas/platform.ts';
import { classroom50 } from './classroom50/platform.ts';
import { git } from './git/platform.ts';
import { gradescope } from './gradescope/platform.ts';
import { moodle } from './moodle/platform.ts';
import type {
  LineClaims,
  ListLine,
  ListReader,
  MetadataEntry,
  Platform,
  PlatformDownload,
  PlatformList,
} from './platform.ts';

/** The order matters: platforms whose names a student can't imitate with a file name come first. */
export const PLATFORMS: readonly Platform[] = [
  brightspace,
  moodle,
  blackboard,
  canvas,
  gradescope,
  classroom50,
  git,
];

/** Returns the facts about a platform's download. Without a platform, there are none. */
export function downloadOf(platform: string | undefined): PlatformDownload {
  return PLATFORMS.find(({ name }) => name === platform)?.download ?? {};
}

/** Returns the facts about a platform's list. Without a platform, there are none. */
export function listOf(platform: string | undefined): PlatformList {
  return PLATFORMS.find(({ name }) => name === platform)?.list ?? {};
}

/** Collects what the platforms find in a list's line. If two claim the same thing, the first wins. */
export function claimsInLine(line: ListLine): LineClaims {
  return PLATFORMS.reduce<LineClaims>((found, { list }) => ({ ...list?.claimsIn?.(line), ...found }), {});
}

/** Returns the reader for a list that isn't a table. */
export function readerOfList(file: string): ListReader | undefined {
  return PLATFORMS.find(({ list }) => list?.file?.accepts(file))?.list?.file;
}

/** Returns the name of the platform whose metadata has this file name. */
export function platformOfMetadata(file: string): string | undefined {
  return PLATFORMS.find(({ download }) => download?.metadata?.file === file)?.name;
}

const METADATA = PLATFORMS.flatMap(({ download }) => download?.metadata ?? []);

/** The names of all platforms' files of metadata. */
export const METADATA_FILES: readonly string[] = METADATA.map(({ file }) => file);

/** Reads the metadata in a class's folder, keyed by the submissions' folders. Throws `GradingError`. */
export function readMetadata(folder: string): ReadonlyMap<string, MetadataEntry> {
  return new Map(METADATA.flatMap(({ read }) => [...read(folder)]));
}

/** Reads what an autograder has put next to a submission, if anything. */
export function readMetadataBeside(submission: string): MetadataEntry | undefined {
  return METADATA.map(({ readBeside }) => readBeside(submission)).find((entry) => entry !== undefined);
}
