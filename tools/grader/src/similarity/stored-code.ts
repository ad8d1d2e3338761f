import { hasMark, writeWhole } from '@lockstep/files';
import { safeFolderName } from '@lockstep/runs';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { LabResult } from '../formats/results.ts';
import { firstLine } from '../formats/texts.ts';
import type { Files } from './tokens.ts';

const storedSchema = z.object({ hash: z.string(), files: z.array(z.tuple([z.string(), z.string()])) });
const ENDING = '.code.json';

/** Ties stored code to a result. Code that didn't build has no hash, so the reason stands in for it. */
export function keyOf({ hash, reason = '' }: LabResult): string {
  return hash ?? String(firstLine(reason));
}

/** True for a file that {@link StoredCode} has written. */
export function isStoredCode(path: string): boolean {
  return hasMark(path, /^\{"hash":"[^"]*","files":\[/);
}

/** Keeps the graded code in a results folder, so that a regrade of one student can compare them with the class. */
export class StoredCode {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** @param hash see {@link keyOf}. */
  keep(name: string, lab: string, hash: string, files: Files): void {
    writeWhole(this.#fileOf(name, lab), JSON.stringify({ hash, files: [...files] }), { isPrivate: true });
  }

  /** Returns nothing if the stored code isn't what this result is about. */
  read(name: string, lab: string, hash: string): Files | undefined {
    try {
      const stored = storedSchema.parse(JSON.parse(readFileSync(this.#fileOf(name, lab), 'utf8')));
      return stored.hash === hash ? new Map(stored.files) : undefined;
    } catch {
      return undefined;
    }
  }

  /** Deletes the code of students who are no longer in the results. */
  keepOnly(names: readonly string[]): void {
    const kept = new Set(names.map(safeFolderName));
    for (const file of existsSync(this.#folder) ? readdirSync(this.#folder) : []) {
      const path = join(this.#folder, file);
      if (!kept.has(file.split('.')[0] ?? '') && isStoredCode(path)) rmSync(path);
    }
  }

  #fileOf(name: string, lab: string): string {
    return join(this.#folder, `${safeFolderName(name)}.${lab}${ENDING}`);
  }
}
