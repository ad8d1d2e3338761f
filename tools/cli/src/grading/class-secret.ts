/*
 * Settings without a `secret` get a generated one, because students can compute the public seeds. Each secret is a
 * file named by its fingerprint. So two graders who each generated one can copy theirs to the other, and lose none.
 */
import { msg, textOfError } from '@lockstep/sentences';
import { closeToOthers, writeWhole } from '@lockstep/files';
import {
  GradingError,
  readSecret,
  resultsIn,
  type ReadConfig,
  type Results,
  type ResultsFolder,
} from '@lockstep/grader';
import { secretCheck } from '@lockstep/runs';
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { shortPath } from '../terminal/shell.ts';
import { readLock, writeLock } from './lock-file.ts';

/** The folder of generated secrets. It's beside the settings, or in the results folder if there are no settings. */
export const SECRETS = '.lockstep-secrets';

const FINGERPRINT = /^[0-9a-f]{8}$/;

/** What decides the secret of a grading. */
export interface SecretQuestion {
  readonly read: ReadConfig;
  /** The path of the settings, if there are any. */
  readonly config: string | undefined;
  readonly folder: ResultsFolder;
  /** The results that this grading repeats, extends or is compared with. */
  readonly earlier: Results | undefined;
  /** The folder of the results that it's compared with. */
  readonly comparedIn?: string | undefined;
  /** A trial is one submission on its own. Examples have expected scores, which hold for the public seeds. */
  readonly kind: 'class' | 'trial' | 'examples';
  readonly isFresh: boolean;
}

/** The secret of a grading. Without one, it uses the public seeds. */
export interface ClassSecret {
  readonly text: string | undefined;
  /** Stores the secret privately. Call this once the grading is sure to start. */
  readonly keep: () => void;
}

const PUBLIC_SEEDS: ClassSecret = { text: undefined, keep: () => undefined };

/** Chooses a grading's secret. Throws `GradingError` if the class has a secret that this grader lacks. */
export function chooseSecret(question: SecretQuestion): ClassSecret {
  const { read, config, earlier, kind } = question;
  if (read.config.secret !== undefined) return namedSecret(question);
  if (earlier === undefined ? kind === 'examples' : !earlier.hasSecretSeeds) return PUBLIC_SEEDS;
  const home = join(config === undefined ? question.folder.path : read.folder, SECRETS);
  const elsewhere = [question.folder.path, question.comparedIn ?? []].flat().map((one) => join(one, SECRETS));
  const stored = new Map([home, ...elsewhere].flatMap(secretsIn));
  const wanted = earlier === undefined ? fingerprintOfTerm(read, config) : (earlier.secretCheck ?? '');
  const found = wanted === undefined ? [...stored.values()][0] : stored.get(wanted);
  if (found === undefined && earlier === undefined && kind === 'trial') return PUBLIC_SEEDS;
  if (found === undefined && wanted !== undefined) throw missingSecret(home);
  const text = found ?? newSecret();
  const keep = (): void => {
    store(home, text);
    if (kind === 'class' && config !== undefined) recordInLock(config, text);
  };
  return { text, keep };
}

/** Returns the file of the term's generated secret, and creates it if the term has none. Throws `GradingError`. */
export function termSecretFile(config: string, read?: ReadConfig): string {
  const home = join(dirname(resolve(config)), SECRETS);
  const stored = new Map(secretsIn(home));
  const wanted = fingerprintOfTerm(read, config);
  const text = wanted === undefined ? ([...stored.values()][0] ?? newSecret()) : stored.get(wanted);
  if (text === undefined) throw missingSecret(home);
  const file = store(home, text);
  recordInLock(config, text);
  return file;
}

function namedSecret({
  read: { config, folder },
  folder: out,
  earlier,
  isFresh,
}: SecretQuestion): ClassSecret {
  const { secret } = config;
  const text = readSecret(secret, folder, process.env);
  const graded = earlier === out.results ? earlier?.secretCheck : undefined;
  if (graded !== undefined && graded !== (text && secretCheck(text)) && !isFresh)
    throw new GradingError(
      msg`The results in ${shortPath(out.path)} were graded with another course secret. Get that secret from
          whoever graded them. To give the whole class new seeds, which can change points, add --fresh.`,
    );
  const keep = (): void => {
    if (typeof secret === 'object' && 'file' in secret) closeToOthers(resolve(folder, secret.file));
  };
  return { text, keep };
}

function missingSecret(home: string): GradingError {
  return new GradingError(
    msg`This class was graded with a secret that isn't in ${shortPath(home)}. Copy that folder from whoever
        graded first, or use their settings if those name a "secret". If the secret is lost, name a new one in
        the settings and add --fresh, which can change points.`,
  );
}

/** A second grader may have only the lock file, or only the results of other assignments. */
function fingerprintOfTerm(read: ReadConfig | undefined, config: string | undefined): string | undefined {
  const locked = config === undefined ? undefined : readLock(config)?.secretCheck;
  const graded = (read?.assignments ?? []).map(({ results }) => results);
  return locked ?? graded.map((folder) => resultsIn(folder)?.secretCheck).find((one) => one !== undefined);
}

function secretsIn(folder: string): [fingerprint: string, secret: string][] {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => FINGERPRINT.test(name)) : [];
  return names.sort().map((file) => {
    const text = readSecret({ file }, folder, {}) ?? '';
    return [secretCheck(text), text];
  });
}

function newSecret(): string {
  return randomBytes(16).toString('hex');
}

function store(home: string, text: string): string {
  const file = join(home, secretCheck(text));
  try {
    if (!existsSync(join(home, '.gitignore')))
      writeWhole(join(home, '.gitignore'), '*\n', { isPrivate: true });
    if (!existsSync(file)) writeWhole(file, `${text}\n`, { isPrivate: true });
    closeToOthers(home);
  } catch (error) {
    throw new GradingError(
      msg`The class's secret can't be kept in ${shortPath(home)}. Make its folder writable, or name a
          "secret" in the settings. The error was: ${textOfError(error)}`,
    );
  }
  return file;
}

function recordInLock(config: string, text: string): void {
  const lock = readLock(config);
  if (lock !== undefined && lock.secretCheck === undefined)
    writeLock(config, { ...lock, secretCheck: secretCheck(text) });
}
