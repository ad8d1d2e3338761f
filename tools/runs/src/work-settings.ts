/*
 * Reads a work folder's lab and lower layers from its vitest.config.mjs, so that all runners test the same code.
 * It never runs that file, which may be broken, or a student's on a teacher's machine.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** A lower layer that the learner has chosen, as in `raft=../raft`. */
export interface Layer {
  readonly id: string;
  /** An absolute path, or a name such as `reference` or `paxos`. */
  readonly choice: string;
}

/** What a work folder is tested as. */
export interface WorkSettings {
  readonly lab: string | undefined;
  /** `undefined` if the file chooses them in a way that we can't read. */
  readonly layers: readonly Layer[] | undefined;
}

/** The file in a work folder that names its lab and layers. Without it, vitest would use one from further up. */
export const SETTINGS_FILE = 'vitest.config.mjs';

const STRING = /'[^'\\\n]*'|"[^"\\\n]*"/g;
const STRING_OR_COMMENT = /('(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*")|\/\/.*|\/\*[^]*?\*\/|\s+/g;

const ONE = `(?:${STRING.source})`;
const LIST = `\\[(?:${ONE},?)*\\]`;
/** Matches `labTests('kv',{with:['raft=../raft']})`, and its shorter forms. */
const CALL = new RegExp(`labTests\\((?<lab>${ONE})(?:,\\{(?:with:(?<layers>${ONE}|${LIST}),?)?\\})?,?\\)`);

/** Reads the settings of a work folder, given by its absolute path. It never throws. */
export function readWorkSettings(folder: string): WorkSettings {
  const code = withoutSpacesAndComments(textOf(join(folder, SETTINGS_FILE)));
  const calls = code.split('labTests(').length - 1;
  const call = calls === 1 ? CALL.exec(code)?.groups : undefined;
  if (call === undefined) return { lab: undefined, layers: calls === 0 ? [] : undefined };
  const [lab] = stringsIn(call['lab']);
  return { lab, layers: stringsIn(call['layers']).map((text) => layerOf(folder, text)) };
}

/** Returns a file's text, which is empty if the file can't be read. */
export function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

function withoutSpacesAndComments(code: string): string {
  return code.replace(STRING_OR_COMMENT, (_, string: string | undefined) => string ?? '');
}

function stringsIn(code = ''): string[] {
  return (code.match(STRING) ?? []).map((literal) => literal.slice(1, -1));
}

function layerOf(folder: string, text: string): Layer {
  const [id = '', choice = ''] = text.split(/=(.*)/s);
  // As in `lockstep test`, a folder takes precedence over a lab with the same name.
  const isName = choice === '' || (/^[\w-]+$/.test(choice) && !existsSync(join(folder, choice)));
  return { id, choice: isName ? choice : resolve(folder, choice) };
}
