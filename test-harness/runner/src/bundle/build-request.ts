import type { Text } from '@lockstep/sentences';
import type { BuildFailureCode } from '../submission/sources.ts';

/** A request to a build child, sent as one line of JSON on its standard input. */
export interface BuildRequest {
  /** The file URL of esbuild. The child's script may be in a cache folder, from which esbuild can't be resolved. */
  readonly bundler: string;
  /** Contents by path. */
  readonly files: readonly (readonly [path: string, content: string])[];
  /** Files that exist but can't be imported, each with the reason. */
  readonly unread: readonly (readonly [path: string, reason: string])[];
  /** Libraries that can be imported by name, each with its entry file. */
  readonly libraries: readonly (readonly [name: string, path: string])[];
  /** The files of the importable modules; see `moduleSources`. */
  readonly modules: Readonly<Record<string, string>>;
  readonly entry: string;
  /** Keeps unused code in the bundle. */
  readonly isWhole: boolean;
  /** Names of the values that `@lockstep/api` exports. */
  readonly apiNames: readonly string[];
}

/** A build child's reply. */
export type BuildReply =
  | {
      readonly ok: true;
      readonly js: string;
      /** The source map as JSON. Its sources are the paths in the request. */
      readonly map: string;
      /** The entry file and the submission's files that it imports, directly or indirectly. */
      readonly reached: readonly string[];
    }
  | { readonly ok: false; readonly code: BuildFailureCode; readonly message: Text };

/** Reports whether the submission crashed the bundler. That child can't be reused. */
export function hasCrashed(reply: BuildReply): boolean {
  return !reply.ok && reply.code === 'build-crashed';
}

/** The variable that holds the exports of a bundle's entry file. */
export const EXPORTS_NAME = '__lockstepExports';

/**
 * The global through which a bundle gets `@lockstep/api`. It shares the harness's classes, so `instanceof RpcError`
 * works.
 */
export const API_GLOBAL = '__lockstepApi';

/** The maximum size of a bundle, in characters. */
export const MAX_BUNDLE_CHARS = 4 << 20;

/** An implementation bundled into one script, ready for a run child. */
export interface Bundle {
  /** For reports: the folder's name, `reference`, or `reference + <patch>`. */
  readonly name: string;
  /** The SHA-256 of the sources' names and contents, in hex. Failure files identify the implementation by it. */
  readonly hash: string;
  readonly js: string;
  /** The source map of `js` as JSON. Sources are relative to the submission's folder, or file URLs when debugging. */
  readonly map: string;
  /** Set for an unmodified reference, whose modules are known to keep no state. */
  readonly isReference?: true | undefined;
}

/** The result of bundling. A failure is the submission's fault, and its message gives the file and line if known. */
export type BuildOutcome =
  | { readonly ok: true; readonly bundle: Bundle }
  | { readonly ok: false; readonly code: BuildFailureCode; readonly message: Text };
