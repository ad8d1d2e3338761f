import { createHash, randomBytes } from 'node:crypto';
import type { Random } from '@lockstep/api';

const TWO_32 = 0x1_0000_0000;
const TWO_53 = 0x20_0000_0000_0000;

/** Uniform 32-bit words. */
type Words = () => number;

/** Returns the system's randomness, or a repeatable sequence if there is a seed. */
export function makeRandom(seed?: string): Random {
  const words = seed === undefined ? systemWords() : seededWords(seed);
  /** A uniform integer of 53 bits. */
  const draw = (): number => (words() >>> 11) * TWO_32 + words();
  return {
    uniform: () => draw() / TWO_53,
    integer: (lo, hi) => {
      const count = hi - lo + 1;
      if (!Number.isSafeInteger(lo) || !Number.isSafeInteger(hi) || !(count >= 1 && count <= TWO_53)) {
        throw new RangeError(
          `integer(lo, hi) needs two safe integers with lo <= hi, less than 2^53 apart; got ${String(lo)}, ` +
            `${String(hi)}`,
        );
      }
      // Reject draws beyond the last multiple of `count`, which would favor small results.
      const limit = TWO_53 - (TWO_53 % count);
      for (;;) {
        const n = draw();
        if (n < limit) return lo + (n % count);
      }
    },
  };
}

function systemWords(): Words {
  let pool = Buffer.alloc(0);
  let position = 0;
  return () => {
    if (position === pool.length) {
      pool = randomBytes(1024);
      position = 0;
    }
    const word = pool.readUInt32LE(position);
    position += 4;
    return word;
  };
}

/** Hashes the seed with a counter, eight words at a time. This is slow but simple. */
function seededWords(seed: string): Words {
  let block = Buffer.alloc(0);
  let position = 0;
  let counter = 0;
  return () => {
    if (position === block.length) {
      block = createHash('sha256').update(`${counter++}:${seed}`).digest();
      position = 0;
    }
    const word = block.readUInt32LE(position);
    position += 4;
    return word;
  };
}
