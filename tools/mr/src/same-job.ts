/** The relation between the job that is about to run and the job that last wrote the output folder. */
export type Relation =
  | 'same'
  | 'different'
  /** Only the code may differ, because Lockstep was upgraded. We have to compare the outputs. */
  | 'unverified';

interface Fingerprint {
  /**
   * `NAME:HASH`, unless the code is unknown. NAME is the name of a built-in application, or `file`. The hash ignores
   * comments and paths.
   */
  readonly app?: string;
  readonly code?: string;
}

/** Compares the fingerprints of two jobs. */
export function relate(stored: string, current: string): Relation {
  if (stored === current) return 'same';
  const { app: storedApp, code: storedCode, ...storedRest } = JSON.parse(stored) as Fingerprint;
  const { app = '', code, ...rest } = JSON.parse(current) as Fingerprint;
  if (JSON.stringify(storedRest) !== JSON.stringify(rest)) return 'different';
  if (storedApp === undefined) return 'unverified';
  const [name] = app.split(':');
  const isSameBuiltIn = name !== 'file' && storedApp.startsWith(`${name}:`);
  return isSameBuiltIn && storedCode === code ? 'unverified' : 'different';
}
