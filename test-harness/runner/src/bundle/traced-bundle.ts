import { LineIndex, LINES_PER_FILE, type Statement } from '@lockstep/simulator/trace';
import { SourceMap, type SourceMapPayload } from 'node:module';
import type { CodeRequest } from '../protocol/wire.ts';
import type { Bundle } from './build-request.ts';
import { instrumentLines, type LineAt } from './line-calls.ts';
import { sourceFilesOf } from './source-files.ts';

/** Makes a bundle report its lines. A bundle without its sources, such as a reference, stays as it is. */
export function traceBundle({ js, map }: Bundle): Pick<CodeRequest, 'js' | 'lines'> {
  const files = sourceFilesOf(map);
  if (files.length === 0) return { js };
  const indexes = new Map(files.map(({ path }, index) => [path, index]));
  const positions = new SourceMap(JSON.parse(map) as SourceMapPayload);
  const lineAt: LineAt = ({ line, column }) => {
    const entry = positions.findEntry(line - 1, column);
    if (!('originalSource' in entry) || entry.generatedLine !== line - 1) return undefined;
    const index = indexes.get(entry.originalSource);
    return index === undefined ? undefined : index * LINES_PER_FILE + entry.originalLine + 1;
  };
  const statements: Statement[] = [];
  const traced = instrumentLines(js, lineAt, statements);
  const index = new LineIndex({ files, steps: [], events: [] });
  const named = statements.map((one) => withOwnName(one, index.textOf(one.line)));
  return { js: traced.js, lines: { enterName: traced.enterName, files, statements: named } };
}

/** The bundler numbers the variables that share a name, as in `log2`. */
function withOwnName(statement: Statement, source: string): Statement {
  const { change } = statement;
  if (change === undefined) return statement;
  const name = change.name.replace(/^(\w+?)\d+\b/, (whole, own: string) =>
    source.includes(whole) ? whole : own,
  );
  return { ...statement, change: { ...change, name } };
}
