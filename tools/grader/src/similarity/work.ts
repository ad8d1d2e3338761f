import { createHash } from 'node:crypto';
import { plainCode } from '../read/download/plain-code.ts';
import { allFingerprintsOf, fingerprintsOfFile } from './fingerprints.ts';
import SKELETON from './go-skeleton.json' with { type: 'json' };
import { MIN_FINGERPRINTS, type Fingerprints } from './matches.ts';
import type { Files } from './tokens.ts';

/** What the comparison keeps of a solution. */
export interface Work {
  /** The fingerprints, without those of given code. */
  readonly prints: Fingerprints;
  /** The number of fingerprints, with those of given code. */
  readonly size: number;
  readonly isGo: boolean;
  /** The parser gave up on a file. */
  readonly isPartial: boolean;
  /** A hash of the whole solution, without a path, and then one of each long file. Given code has none. */
  readonly digests: ReadonlyMap<string, string | undefined>;
}

/** The code that students were given. */
export class GivenCode {
  readonly prints: ReadonlySet<number>;
  /** Its lines, without their indentation. Comments have no fingerprints, so only these show them. */
  readonly lines: ReadonlySet<string>;
  readonly #digests: ReadonlySet<string>;

  constructor(given: readonly Files[]) {
    this.prints = new Set([...goSkeleton(), ...given.flatMap((files) => [...allFingerprintsOf(files)])]);
    const texts = given.flatMap((files) => [...files.values()]);
    this.lines = new Set(texts.flatMap((text) => text.split('\n').map((line) => line.trim())));
    this.#digests = new Set(['', ...texts].map(digestOf));
  }

  /** Returns the part of a solution that its author wrote. */
  subtractFrom(files: Files): Work {
    const own = (all: Iterable<number>): Fingerprints =>
      Uint32Array.from(all).filter((hash) => !this.prints.has(hash));
    const scanned = [...files].map(([path, text]) => ({
      path,
      ...fingerprintsOfFile(path, text),
      digest: digestOf(text),
    }));
    const all = new Set(scanned.flatMap((file) => [...file.all]));
    const [prints, isPartial] = [own(all), scanned.some(({ isUnread }) => isUnread)];
    const written = scanned.filter(({ digest }) => !this.#digests.has(digest));
    const isGiven = written.length === 0 || (all.size > 0 && prints.length === 0 && !isPartial);
    const long = written.filter((file) => file.isUnread || own(file.all).length >= MIN_FINGERPRINTS);
    const whole = digestOf(
      written
        .map(({ digest }) => digest)
        .sort()
        .join(),
    );
    return {
      prints,
      size: all.size,
      isGo: scanned.some(({ path }) => path.endsWith('.go')),
      isPartial,
      digests: new Map(
        isGiven ? [] : [[whole, undefined], ...long.map(({ digest, path }) => [digest, path] as const)],
      ),
    };
  }
}

function digestOf(text: string): string {
  return createHash('sha256').update(plainCode(text)).digest('hex');
}

/** The fingerprints of the code that MIT hands out, for all labs and years. They are stored as gaps in base 36. */
function goSkeleton(): number[] {
  let hash = 0;
  return SKELETON.flatMap((line) => line.split(' ')).map((gap) => (hash += Number.parseInt(gap, 36)));
}
