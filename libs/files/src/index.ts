/**
 * Writes a file or a folder whole or not at all. The contents go to a new temporary name beside the target, and a
 * rename then puts them in place. So a reader, a crash or a full disk never meets half of them.
 *
 * @packageDocumentation
 */
export { firstError, messageOf } from './errors.ts';
export { appendText, copyWhole, writeStreamWhole, writeWhole } from './file.ts';
export { undoUnfinishedReplacements, writeFolder, writeFolderAsync, type FolderOptions } from './folder.ts';
export { openForReading } from './open.ts';
export { checkOutput, checkOutputFolder, RefusedOutput, type OutputRules } from './output.ts';
export { closeToOthers } from './permissions.ts';
export { isSameFile, isStream, placeOf } from './place.ts';
export { hasMark, SizeLimitError, readLimited, readStart, type SizeLimit } from './read.ts';
export { ignoreInGit, isTemporaryName, type WriteOptions } from './temporary.ts';
