import { mapText, msg, type Text } from '@lockstep/sentences';
import type * as Bundler from 'esbuild';
import type { BuildFailure, BuildOptions, Location, Message, PartialMessage, Plugin } from 'esbuild';
import nodePath from 'node:path';
import {
  API_GLOBAL,
  EXPORTS_NAME,
  MAX_BUNDLE_CHARS,
  type BuildReply,
  type BuildRequest,
} from './build-request.ts';
import { withClassNames } from './class-names.ts';
import { findForbiddenCall } from './forbidden-calls.ts';
import { BUNDLER_ERRORS } from './words.ts';
import { hasOldDecorators, SETTINGS, type BuildFailureCode } from '../submission/sources.ts';
import { MODULE_NAMESPACE } from './module-code.ts';
import { withoutSourceMap } from './own-map.ts';
import { resolveImport } from './resolve-import.ts';
import { MODULES, MODULES_FOLDER } from '../solution/modules/names.ts';
import { SOLUTION_SYNTAX } from './syntax.ts';

const SUBMISSION = 'submission';
const API = 'lockstep-api';

/** Bundles the request's entry file and its imports in this process. Call it from a child for untrusted sources. */
export async function bundleRequest(request: BuildRequest): Promise<BuildReply> {
  // esbuild is large and rarely needed, so load it on demand.
  const esbuild = (await import(request.bundler)) as typeof Bundler;
  try {
    const result = await esbuild.build(optionsFor(request));
    const text = (ending: string): string => {
      return result.outputFiles.find((file) => file.path.endsWith(ending))?.text ?? '';
    };
    const sources = request.files.map(([, source]) => source);
    const js = escapeForSes(withClassNames(text('.js'), sources));
    if (js.length > MAX_BUNDLE_CHARS) {
      const message = `${request.entry} and its imports are longer than ${MAX_BUNDLE_CHARS} characters when bundled.`;
      return { ok: false, code: 'refused-file', message };
    }
    const prefix = `${SUBMISSION}:`;
    const map = JSON.parse(text('.map')) as { sources: string[] };
    map.sources = map.sources.map((source) =>
      withoutPrefix(withoutPrefix(source, `${MODULE_NAMESPACE}:`), prefix),
    );
    const inputs = Object.keys(result.metafile.inputs).filter((input) => input.startsWith(prefix));
    const reached = inputs.map((input) => withoutPrefix(input, prefix));
    if (hasOldDecorators(new Map(request.files))) reached.push(SETTINGS);
    return { ok: true, js, map: JSON.stringify(map), reached };
  } catch (error) {
    return describeFailure(error, new Map(request.files));
  }
}

/** esbuild requires absolute folders even though it never touches them. On Windows, `/` isn't absolute. */
export function bundlerFolders(
  paths: typeof nodePath.posix = nodePath,
  absolute: string = process.execPath,
): { absWorkingDir: string; outdir: string } {
  const { root } = paths.parse(absolute);
  return { absWorkingDir: root, outdir: paths.join(root, 'out') };
}

function optionsFor(request: BuildRequest): BuildOptions & { write: false; metafile: true } {
  return {
    // The plugin supplies the real name, because esbuild would treat a `*` in it as a wildcard.
    entryPoints: ['entry'],
    bundle: true,
    write: false,
    metafile: true,
    ...bundlerFolders(),
    format: 'iife',
    globalName: EXPORTS_NAME,
    ...SOLUTION_SYNTAX,
    platform: 'neutral',
    charset: 'ascii',
    sourcemap: 'external',
    sourcesContent: false,
    legalComments: 'none',
    treeShaking: !request.isWhole,
    logLevel: 'silent',
    plugins: [memoryPlugin(request)],
    // Ignore every tsconfig.json, except that the submission may choose the kind of decorators.
    tsconfigRaw: {
      compilerOptions: {
        useDefineForClassFields: true,
        experimentalDecorators: hasOldDecorators(new Map(request.files)),
      },
    },
    // Calls with a computed argument never reach the plugin, so make them errors here.
    logOverride: {
      'unsupported-dynamic-import': 'error',
      'unsupported-require-call': 'error',
      'indirect-require': 'error',
    },
  };
}

/** Resolves imports only among the request's files, and never reads the disk. */
function memoryPlugin(request: BuildRequest): Plugin {
  const files = new Map(request.files);
  const unread = new Map(request.unread);
  const libraries = new Map(request.libraries);
  const names = {
    has: (path: string) => files.has(path),
    reason: (path: string) => reasonOf(path, unread),
    library: (name: string) => libraries.get(name),
    paths: () => files.keys(),
  };
  return {
    name: 'memory',
    setup(build) {
      build.onResolve({ filter: /.*/ }, ({ kind, path, importer }) => {
        if (kind === 'entry-point') return { path: request.entry, namespace: SUBMISSION };
        if (kind === 'dynamic-import') return refusal(DYNAMIC_IMPORT);
        if (kind === 'require-call' || kind === 'require-resolve') return refusal(forbidden('require()'));
        const found = resolveImport(path, importer, names);
        if (found.to === 'file') return { path: found.path, namespace: SUBMISSION };
        if (found.to === 'module') return { path: found.path, namespace: MODULE_NAMESPACE };
        if (found.to === 'refusal') return refusal(found.why, found.code);
        return { path: found.to, namespace: API, sideEffects: false };
      });
      build.onLoad({ filter: /.*/, namespace: SUBMISSION }, async ({ path }) => {
        // A shebang line would be a syntax error inside the bundle's function.
        const contents = (files.get(path) ?? '').replace(/^#![^\r\n]*/, '');
        if (/\.json$/i.test(path)) return { contents, loader: 'json' };
        const seen = await findForbiddenCall(build.esbuild.transform, contents);
        if ('errors' in seen)
          return {
            errors: seen.errors.map(({ text, location }) => ({
              text,
              location: { ...location, file: path },
            })),
          };
        if (seen.call === undefined) return { contents: withoutSourceMap(contents), loader: 'ts' };
        const place = { file: path, line: seen.call.line, column: seen.call.column };
        return refusal(
          seen.call.name === 'import()' ? DYNAMIC_IMPORT : forbidden(seen.call.name),
          'refused-import',
          place,
        );
      });
      build.onLoad({ filter: /.*/, namespace: MODULE_NAMESPACE }, ({ path }) => ({
        contents: request.modules[path] ?? '',
        loader: path.endsWith('.ts') ? 'ts' : 'js',
      }));
      // Never read a file that esbuild found by expanding a pattern.
      build.onLoad({ filter: /.*/, namespace: 'file' }, () =>
        refusal(forbidden('import() or require() with a pattern')),
      );
      build.onLoad({ filter: /.*/, namespace: API }, ({ path }) => {
        const lines =
          path === 'api'
            ? request.apiNames.map((name) => `export const ${name} = ${API_GLOBAL}.${name};`)
            : [];
        return { contents: lines.join('\n'), loader: 'js' };
      });
    },
  };
}

/** Returns the reason why this file, or a folder above it, wasn't read. */
function reasonOf(path: string, unread: ReadonlyMap<string, string>): string | undefined {
  for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1)) {
    const reason = unread.get(path.slice(0, end));
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** Why the plugin rejects a file. esbuild hands it back unchanged, as the error's `detail`. */
interface Rejection {
  readonly code: BuildFailureCode;
  readonly why: Text;
}

function refusal(
  why: Text,
  code: BuildFailureCode = 'refused-import',
  location: Partial<Location> | null = null,
): { errors: PartialMessage[] } {
  return { errors: [{ text: String(why), detail: { code, why } satisfies Rejection, location }] };
}

function forbidden(call: string): Text {
  return msg`uses ${call}, which isn't allowed in a submission`;
}

const CRASHED = {
  ok: false,
  code: 'build-crashed',
  message: "The bundler crashed on this submission. Ordinary code doesn't cause that.",
} as const;

/** Describes the first error, with file and line. Errors about files outside the submission are never quoted. */
function describeFailure(error: unknown, files: ReadonlyMap<string, string>): BuildReply {
  const first: Message | undefined = (error as Partial<BuildFailure>).errors?.[0];
  const location = first?.location ?? undefined;
  if (first === undefined || location === undefined) return CRASHED;
  const path = withoutPrefix(location.file, `${SUBMISSION}:`);
  const text = files.get(path);
  if (text === undefined) return CRASHED;
  // `withoutSourceMap` added a line to the text.
  const line = Math.min(location.line, text.split('\n').length);
  const { code = codeOf(first), why = wordsFor(first) } = (first.detail ?? {}) as Partial<Rejection>;
  return { ok: false, code, message: mapText(msg`${path}:${line}: ${why}.`, printable) };
}

function codeOf(message: Message): 'refused-import' | 'syntax' {
  return /^(unsupported|indirect)-/.test(message.id) || message.text.startsWith('No matching export')
    ? 'refused-import'
    : 'syntax';
}

const DYNAMIC_IMPORT =
  "uses import(), which isn't allowed in a submission. Use an import statement at the top of the file";

const TOP_LEVEL_AWAIT =
  "uses await outside of a function, which isn't allowed in a submission because its files load " +
  'synchronously. Move it into an async function, and call that when the server starts';

function wordsFor(message: Message): Text {
  if (message.id === 'unsupported-dynamic-import') return DYNAMIC_IMPORT;
  if (/-require(-call)?$/.test(message.id)) return forbidden('require()');
  if (message.text.startsWith('Top-level await')) return TOP_LEVEL_AWAIT;
  const [, file, name = ''] = /^No matching export in "([^"]*)" for import "(.*)"$/.exec(message.text) ?? [];
  if (file === `${API}:api`) return msg`imports "${name}", which ${'@lockstep/api'} does not export`;
  for (const [module, { entry, lacks = {} }] of Object.entries(MODULES)) {
    if (file !== `${MODULE_NAMESPACE}:${MODULES_FOLDER}/${entry}`) continue;
    const remedy = Object.hasOwn(lacks, name) ? lacks[name] : undefined;
    return remedy === undefined
      ? msg`imports "${name}", which ${module} does not export`
      : msg`imports "${name}", which ${module} doesn't have here. ${remedy}`;
  }
  const error = message.text.replaceAll(`${SUBMISSION}:`, '').replace(/\.$/, '');
  return codeOf(message) === 'syntax' ? BUNDLER_ERRORS.say('syntax', { error }) : error;
}

function printable(text: string): string {
  const bounded = text.length > 500 ? `${text.slice(0, 500)}…` : text;
  return bounded.replace(/[\u0000-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g, ' ');
}

function withoutPrefix(text: string, prefix: string): string {
  return text.startsWith(prefix) ? text.slice(prefix.length) : text;
}

/**
 * SES rejects three character sequences anywhere in a source, even inside a string: the two HTML comment markers and
 * a use of `import`. So a harmless log line like `'n1 --> n2'` would fail the whole submission. This escapes one
 * character in each. The escape doesn't change the meaning of a string, template, regular expression or method name.
 * Anywhere else, it's a syntax error. esbuild never emits these sequences as code.
 */
function escapeForSes(js: string): string {
  return js
    .replace(/<!--/g, '<!-\\x2d')
    .replace(/-->/g, '--\\x3e')
    .replace(/(^|[^.]|\.\.\.)\bimport(?=\s*(?:[(.]|\/[/*]))/g, '$1\\u0069mport');
}
