/** The relation between the job that is about to run and the job that last wrote the output folder. */
export type Relation =
  | 'same'
  | 'different'
  /** Lockstep was upgraded, and the folder can't prove that the job is the same. We have to compare the outputs. */
  | 'unverified';

interface Fingerprint {
  /**
   * `NAME:HASH`, unless the code is unknown. NAME is the name of a built-in application, or `file`. The hash ignores
   * comments and paths.
   */
  readonly app?: string;
  readonly code?: string;
  readonly inputs?: readonly (readonly [name: string, ...facts: unknown[]])[];
  /** The digest of each input, unless they are unknown. */
  readonly contents?: readonly string[];
}

/** Compares the fingerprints of two jobs. */
export function compareJobFingerprints(stored: string, current: string): Relation {
  if (stored === current) return 'same';
  const {
    app: storedApp,
    code: storedCode,
    contents: storedContents,
    ...storedRest
  } = JSON.parse(stored) as Fingerprint;
  const { app = '', code, contents, ...rest } = JSON.parse(current) as Fingerprint;
  if (JSON.stringify(storedRest) !== JSON.stringify(rest)) return 'different';
  if (storedContents !== undefined && storedContents.join() !== contents?.join()) return 'different';
  if (storedApp === undefined) return 'unverified';
  const [name] = app.split(':');
  const isSameApp = name === 'file' ? storedApp === app : storedApp.startsWith(`${name}:`);
  return isSameApp && storedCode === code ? 'unverified' : 'different';
}

/** Returns the name of an input that only one of two jobs has, or that has changed between them. */
export function differingInput(stored: string, current: string): string | undefined {
  const before = JSON.parse(stored) as Fingerprint;
  const now = JSON.parse(current) as Fingerprint;
  const versionsIn = ({ inputs = [], contents }: Fingerprint): Map<string, string> =>
    new Map(inputs.map((input, n) => [input[0], JSON.stringify([input, before.contents && contents?.[n]])]));
  const [old, fresh] = [versionsIn(before), versionsIn(now)];
  return [...fresh.keys(), ...old.keys()].find((name) => old.get(name) !== fresh.get(name));
}
