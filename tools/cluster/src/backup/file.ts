import { msg } from '@lockstep/sentences';
import { createHash } from 'node:crypto';
import { open, stat, type FileHandle } from 'node:fs/promises';
import { readStart, writeStreamWhole } from '@lockstep/files';
import { ClusterRefused } from '../messages.ts';
import { withMembership } from '../migrations/backup-without-groups.ts';
import { splitEntries } from './entries.ts';
import { BACKUP_LIMITS, toHeader, type BackupHeader } from './header.ts';

/*
 * The first line of a backup file. It's followed by a line with the JSON header, and then by each group's data. The
 * last line is the SHA-256 of everything before it, in hex.
 */
const FIRST_LINE = 'lockstep-backup/1\n';
const SUM_BYTES = 65;
const CHUNK_BYTES = 1_048_576;

/** Writes a backup atomically and durably. Only its owner can read it. */
export function writeBackup(
  file: string,
  header: BackupHeader,
  content: AsyncIterable<Uint8Array>,
): Promise<void> {
  return writeStreamWhole(file, piecesOf(header, content), { isPrivate: true });
}

async function* piecesOf(
  header: BackupHeader,
  content: AsyncIterable<Uint8Array>,
): AsyncGenerator<string | Uint8Array> {
  // Never write what the reader would refuse.
  const head = `${FIRST_LINE}${JSON.stringify(toHeader(header))}\n`;
  const hash = createHash('sha256').update(head);
  yield head;
  for await (const bytes of content) {
    hash.update(bytes);
    yield bytes;
  }
  yield `${hash.digest('hex')}\n`;
}

/** A backup whose checksum matches. */
export interface CheckedBackup {
  readonly file: string;
  readonly header: BackupHeader;
}

/**
 * Reads a whole backup and verifies its checksum.
 *
 * @throws {@link ClusterRefused} if the file is damaged or isn't a backup.
 */
export async function checkBackup(file: string): Promise<CheckedBackup> {
  return { file, header: (await readVerified(file)).header };
}

/** True if a file starts like a backup. */
export function isBackup(file: string): boolean {
  return readStart(file, FIRST_LINE.length).toString('latin1') === FIRST_LINE;
}

/**
 * Reads only the header of a backup.
 *
 * @throws {@link ClusterRefused} if the header is damaged, or the file isn't a backup.
 */
export function peekAtBackup(file: string): Promise<BackupHeader> {
  return reading(file, async (input) => (await readHeader(input, file)).header);
}

/** Reads one group's entries from a backup, and verifies its checksum. */
export async function readGroup(file: string, group: string): Promise<Uint8Array[]> {
  const { data } = await readVerified(file, group);
  if (data === undefined) throw new ClusterRefused(msg`${file} has no data for ${group}.`);
  try {
    return splitEntries(data);
  } catch (error) {
    throw new ClusterRefused(msg`${file} is damaged: ${(error as Error).message}.`);
  }
}

/** Returns the same bytes that it has hashed, because a second read could differ. */
async function readVerified(
  file: string,
  group?: string,
): Promise<{ header: BackupHeader; data: Buffer | undefined }> {
  return reading(file, async (input, size) => {
    const { header, head } = await readHeader(input, file);
    const end = head.length + header.groups.reduce((sum, { bytes }) => sum + bytes, 0);
    if (size !== end + SUM_BYTES)
      throw new ClusterRefused(msg`${file} is damaged: it has ${size} bytes instead of ${end + SUM_BYTES}.`);
    const hash = createHash('sha256').update(head);
    let position = head.length;
    let data: Buffer | undefined;
    for (const part of header.groups) {
      if (part.group === group) hash.update((data = await readAt(input, position, part.bytes)));
      else
        for (let done = 0; done < part.bytes; done += CHUNK_BYTES)
          hash.update(await readAt(input, position + done, Math.min(CHUNK_BYTES, part.bytes - done)));
      position += part.bytes;
    }
    const sum = (await readAt(input, end, SUM_BYTES)).toString('latin1');
    if (sum !== `${hash.digest('hex')}\n`)
      throw new ClusterRefused(msg`${file} is damaged: its checksum does not match.`);
    return { header: withMembership(header), data };
  });
}

async function reading<T>(file: string, read: (input: FileHandle, size: number) => Promise<T>): Promise<T> {
  await using input = await openRegular(file);
  return await read(input, (await input.stat()).size);
}

async function openRegular(file: string): Promise<FileHandle> {
  try {
    // Opening a pipe would wait for its writer.
    if (!(await stat(file)).isFile()) throw new Error('it is not a regular file');
    return await open(file, 'r');
  } catch (error) {
    throw new ClusterRefused(msg`${file} can't be read: ${(error as Error).message}.`);
  }
}

async function readHeader(
  input: FileHandle,
  file: string,
): Promise<{ readonly header: BackupHeader; readonly head: Buffer }> {
  const { headerBytes } = BACKUP_LIMITS;
  const start = await readAt(input, 0, headerBytes);
  if (start.toString('latin1', 0, FIRST_LINE.length) !== FIRST_LINE)
    throw new ClusterRefused(msg`${file} is not a Lockstep backup.`);
  try {
    const end = start.indexOf('\n', FIRST_LINE.length);
    if (end === -1) throw new Error(`it doesn't end within ${headerBytes} bytes`);
    const header = toHeader(JSON.parse(start.toString('utf8', FIRST_LINE.length, end)));
    return { header, head: start.subarray(0, end + 1) };
  } catch (error) {
    const reason = error instanceof SyntaxError ? 'it is not JSON' : (error as Error).message;
    throw new ClusterRefused(msg`${file} is damaged: its header can't be read, because ${reason}.`);
  }
}

/** Returns fewer bytes only at the end of the file. */
async function readAt(input: FileHandle, position: number, size: number): Promise<Buffer> {
  const bytes = Buffer.alloc(size);
  let filled = 0;
  while (filled < size) {
    const { bytesRead } = await input.read(bytes, filled, size - filled, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return bytes.subarray(0, filled);
}
