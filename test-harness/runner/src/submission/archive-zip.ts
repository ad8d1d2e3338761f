import { msg } from '@lockstep/sentences';
import type { Readable } from 'node:stream';
import { fromBuffer, getFileNameLowLevel } from 'yauzl';
import type { Entry, ZipFile } from 'yauzl';
import { admitEntry } from './archive-entry.ts';
import type { EntryKind } from './archive-entry.ts';
import { INGEST_LIMITS, Refusal, show } from './sources.ts';
import type { SourceCollector } from './sources.ts';

/** In an archive made on Unix, the upper half of the external attributes holds the file mode. */
const MODE_SHIFT = 16;
const KIND_MASK = 0o170000;
const REGULAR = 0o100000;
const FOLDER = 0o040000;
const LINK = 0o120000;
/** The general-purpose flag that marks names as UTF-8. */
const UTF8_NAMES = 1 << 11;
/** The numbers of the compression methods "stored" and Deflate. */
const READABLE_METHODS: readonly number[] = [0, 8];
/** The other methods that programs such as 7-Zip offer. */
const OTHER_METHODS: ReadonlyMap<number, string> = new Map([
  [9, 'Deflate64'],
  [12, 'bzip2'],
  [14, 'LZMA'],
  [93, 'Zstandard'],
  [95, 'XZ'],
  [98, 'PPMd'],
]);

/** Reads the source files of a zip archive. Rejects with a {@link Refusal} or the zip library's error. */
export async function readZip(bytes: Buffer, collector: SourceCollector): Promise<void> {
  const zip = await open(bytes);
  try {
    for (;;) {
      const entry = await nextEntry(zip);
      if (entry === undefined) return;
      const path = admitEntry(nameOf(entry), kindOf(entry), entry.uncompressedSize, collector);
      if (path === undefined) continue;
      if (!collector.wants(path)) {
        // The code may never open this file, so one that we can't unpack is only left out.
        const bytes = await contents(zip, entry).catch(() => undefined);
        if (bytes !== undefined) collector.take(path, bytes);
        continue;
      }
      if (entry.isEncrypted()) {
        throw new Refusal(
          'refused-file',
          msg`${show(path)} is encrypted; hand in an archive without a password.`,
        );
      }
      if (!READABLE_METHODS.includes(entry.compressionMethod)) {
        const method = OTHER_METHODS.get(entry.compressionMethod) ?? `method ${entry.compressionMethod}`;
        throw new Refusal(
          'refused-file',
          msg`${show(path)} is compressed with ${method}; hand in a zip archive that uses Deflate, the usual method.`,
        );
      }
      if (!collector.open(path, entry.uncompressedSize)) continue;
      collector.take(path, await contents(zip, entry));
    }
  } finally {
    zip.close();
  }
}

function open(bytes: Buffer): Promise<ZipFile> {
  return new Promise((resolve, reject) => {
    // We decode and check names ourselves. The library checks sizes while it unpacks.
    const options = { lazyEntries: true, decodeStrings: false, validateEntrySizes: true, autoClose: false };
    fromBuffer(bytes, options, (error, zip) => (error === null ? resolve(zip) : reject(error)));
  });
}

function nextEntry(zip: ZipFile): Promise<Entry | undefined> {
  return new Promise((resolve, reject) => {
    const settle = (act: () => void): void => {
      zip.removeAllListeners();
      act();
    };
    zip.once('entry', (entry: Entry) => settle(() => resolve(entry)));
    zip.once('end', () => settle(() => resolve(undefined)));
    zip.once('error', (error: Error) => settle(() => reject(error)));
    zip.readEntry();
  });
}

/** Some tools write UTF-8 without setting the flag. A name that is valid UTF-8 is almost never anything else. */
function nameOf(entry: Entry): string {
  // With `decodeStrings` off, the library returns the raw bytes.
  const raw = Buffer.from(entry.fileNameRaw);
  if ((entry.generalPurposeBitFlag & UTF8_NAMES) === 0) {
    try {
      return new TextDecoder('utf-8', { fatal: true }).decode(raw);
    } catch {
      // Fall back to the legacy code page.
    }
  }
  return getFileNameLowLevel(entry.generalPurposeBitFlag, raw, entry.extraFields, true);
}

function kindOf(entry: Entry): EntryKind {
  const isFolder = entry.fileNameRaw.at(-1) === 0x2f;
  const madeOnUnix = entry.versionMadeBy >> 8 === 3 || entry.versionMadeBy >> 8 === 19;
  const mode = madeOnUnix ? (entry.externalFileAttributes >>> MODE_SHIFT) & KIND_MASK : 0;
  if (mode === LINK) return 'link';
  if (isFolder || mode === FOLDER) return 'folder';
  return mode === 0 || mode === REGULAR ? 'file' : 'other';
}

async function contents(zip: ZipFile, entry: Entry): Promise<Uint8Array> {
  const stream = await new Promise<Readable>((resolve, reject) => {
    zip.openReadStream(entry, (error, opened) => (error === null ? resolve(opened) : reject(error)));
  });
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    size += chunk.length;
    // The header's size was within the limit, but the header may lie. The library checks this too.
    if (size > INGEST_LIMITS.fileBytes) throw new Error('a file is larger than its header says');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
