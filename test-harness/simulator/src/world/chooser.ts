import { deriveKey } from './streams.ts';
import type { StreamKey } from './streams.ts';

/**
 * The kinds of choices that a run makes. A kind and up to three numbers identify a *site*. A site keeps its name when
 * other choices in the run change.
 */
export const SITE = {
  /** The order of events in the same microsecond: (source, time, -). */
  tie: 0,
  /** What happens to a message: (link, number on the link, purpose). */
  message: 1,
  /** Disk operations: (node and boot, operation, purpose). */
  disk: 2,
  /** A node's own random numbers: (node and boot, number of the draw, -). */
  random: 3,
  /** A draw for the test's plan: (-, number of the draw, -). */
  plan: 4,
  /** A draw by the running script: (-, number of the draw, -). */
  script: 5,
  /**
   * A draw for a device call. The site identifies the device and call, the caller's node and boot, and the number of
   * the draw.
   */
  device: 6,
  /** A cut in the script: (number of the step, -, purpose). Only overrides make cuts; see cuts.ts. */
  cut: 7,
  /**
   * A size, count or time that a search wants to try: (-, number of the draw, minimum value). Only overrides set
   * these. A value of 0 lets the seed decide, 1 selects the minimum, and so on.
   */
  aim: 8,
} as const;

const SITE_NAMES = ['tie', 'message', 'disk', 'random', 'plan', 'script', 'device', 'cut', 'aim'] as const;

/** See {@link SITE}. */
export type SiteKind = (typeof SITE)[keyof typeof SITE];

/**
 * Makes every nondeterministic choice in a run. The usual chooser derives them from a seed. Replay, shrinking and
 * exploration override some of them.
 */
export interface Chooser {
  /**
   * Returns an integer in [0, `domain`). The same site always gets the same value. Where outcomes differ in severity,
   * 0 is the mildest.
   */
  choose(kind: SiteKind, a: number, b: number, c: number, domain: number): number;
}

/** Returns the name of a site. Failure files use these names as the keys of their overrides. */
export function siteName(kind: SiteKind, a: number, b: number, c: number): string {
  return `${SITE_NAMES[kind]}:${a}:${b}:${c}`;
}

/** The murmur3 finalizer. Every input bit affects every output bit. */
function avalanche(h: number): number {
  h ^= h >>> 16;
  h = Math.imul(h, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** Returns 32 uniform bits. It has no state, so a choice doesn't depend on earlier choices. */
function mix(key: StreamKey, a: number, b: number, c: number): number {
  let h = avalanche(key[0] ^ Math.imul(a, 0x9e3779b1));
  h = avalanche(h ^ key[1] ^ Math.imul(b, 0x85ebca77) ^ (b / 0x1_0000_0000));
  h = avalanche(h ^ key[2] ^ Math.imul(c, 0xc2b2ae3d));
  return avalanche(h + key[3]) >>> 0;
}

/** Derives all of a run's choices from its seed. */
export class SeedChooser implements Chooser {
  readonly #seed: string;
  readonly #keys: readonly StreamKey[];
  readonly #ownKeys = new Map<number, StreamKey>();

  constructor(seed: string) {
    this.#seed = seed;
    this.#keys = SITE_NAMES.map((name) => deriveKey(seed, name));
  }

  choose(kind: SiteKind, a: number, b: number, c: number, domain: number): number {
    if (kind === SITE.cut || kind === SITE.aim) return 0;
    const key = kind === SITE.random ? this.#ownKey(a) : (this.#keys[kind] as StreamKey);
    return Math.floor((mix(key, a, b, c) / 0x1_0000_0000) * domain);
  }

  /** A node sees its own random numbers. Each node and boot gets a separate key, so it can't predict the others. */
  #ownKey(node: number): StreamKey {
    let key = this.#ownKeys.get(node);
    if (key === undefined) {
      key = deriveKey(this.#seed, 'random', node);
      this.#ownKeys.set(node, key);
    }
    return key;
  }
}

/** Returns a name that matches all sites of one kind with the same last number. */
export function familyName(kind: SiteKind, c: number): string {
  return `${SITE_NAMES[kind]}:*:*:${c}`;
}

/**
 * Replaces some choices of another chooser, to replay a shrunk or explored failure. An override names one site or a
 * family of sites: `message:*:*:2` covers all message losses. An override for a single site takes priority over one
 * for its family.
 */
export class OverridingChooser implements Chooser {
  readonly #base: Chooser;
  readonly #overrides: ReadonlyMap<string, number>;
  readonly #hasFamilies: boolean;

  constructor(base: Chooser, overrides: Readonly<Record<string, number>>) {
    this.#base = base;
    this.#overrides = new Map(Object.entries(overrides));
    this.#hasFamilies = Object.keys(overrides).some((site) => site.includes('*'));
  }

  choose(kind: SiteKind, a: number, b: number, c: number, domain: number): number {
    const own = this.#overrides.get(siteName(kind, a, b, c));
    const value = own ?? (this.#hasFamilies ? this.#overrides.get(familyName(kind, c)) : undefined);
    if (value === undefined) return this.#base.choose(kind, a, b, c, domain);
    // If the code has changed, an override may be out of range. Clamping it lets the replay continue.
    return Math.max(0, Math.min(domain - 1, Math.trunc(value)));
  }
}

/** A fork keeps the test's plan and script. It keeps the ties too, because events of one source must stay in order. */
const FORKED_KINDS: readonly SiteKind[] = [SITE.message, SITE.disk, SITE.random, SITE.device];

/**
 * Returns the chooser for a seed and its overrides. The override `fork:1250000` draws new delays, losses and random
 * numbers from that time (µs) on. Its value numbers the fork.
 */
export function chooserOf(
  seed: string,
  overrides: Readonly<Record<string, number>>,
  nowUs: () => number,
): Chooser {
  const names = Object.keys(overrides);
  const forks = names.filter((name) => name.startsWith('fork:'));
  const seeded = forks.reduce<Chooser>((before, name) => {
    const fromUs = Number(name.slice('fork:'.length));
    const after = new SeedChooser(`${seed}/${name}/${overrides[name]}`);
    return {
      choose: (kind, a, b, c, domain) =>
        (nowUs() >= fromUs && FORKED_KINDS.includes(kind) ? after : before).choose(kind, a, b, c, domain),
    };
  }, new SeedChooser(seed));
  return names.length === forks.length ? seeded : new OverridingChooser(seeded, overrides);
}

/** A recorded choice. */
export interface Choice {
  readonly site: string;
  readonly domain: number;
  readonly value: number;
}

/** Records the choices of another chooser. */
export class RecordingChooser implements Chooser {
  readonly choices: Choice[] = [];
  readonly #base: Chooser;

  constructor(base: Chooser) {
    this.#base = base;
  }

  choose(kind: SiteKind, a: number, b: number, c: number, domain: number): number {
    const value = this.#base.choose(kind, a, b, c, domain);
    this.choices.push({ site: siteName(kind, a, b, c), domain, value });
    return value;
  }
}
