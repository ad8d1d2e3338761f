import { MessageError, msg } from '@lockstep/sentences';
import { SOURCE_PATH } from '@lockstep/handouts/files';
import { excessInRun, FIRST_ISSUE_ONLY } from '@lockstep/simulator/failure';
import { deflateSync, Inflate, strToU8 } from 'fflate';
import * as z from 'zod';

/** The format of a run that is shared as a file or a link. */
export const SHARED_RUN_VERSION = 'lockstep-run/1';

/** The part of a link that comes before the run. */
const LINK = '#/run/';
/** The size limits for a link and its content. They are far above what any lab's solution needs. */
export const LINK_LIMITS = { mib: 1, unpackedMib: 16 } as const;
/** A piece unpacks to at most a thousand times this size. */
const PIECE_BYTES = 4096;

const name = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/);

const files = z.record(z.string().regex(SOURCE_PATH), z.string());

/** The schema of a shared run. */
export const sharedRunSchema = z.strictObject({
  version: z.literal(SHARED_RUN_VERSION),
  lab: name,
  test: z.string().max(200),
  seed: z.string().max(200),
  overrides: z
    .record(z.string(), z.number())
    .optional()
    .describe('The "what if" changes, keyed by the random choice that each one overrides.'),
  plan: z.unknown().optional().describe('A fault schedule and workload to use instead of the random ones.'),
  files: files
    .optional()
    .describe("The implementation's sources, keyed by path. If absent, the lab's reference is used."),
  bug: name.optional().describe('The id of a bug from the catalogue to apply to the reference.'),
  layers: z
    .record(name, files)
    .optional()
    .describe("The source files of any lower layers that use the student's own code, keyed by lab."),
  traceHash: z.string().max(16).optional().describe("The run's trace hash at the time it was shared."),
});

const anyVersion = z.object({ version: z.string().startsWith('lockstep-run/') });

/** A run with all the code that it needs, whether it passes or fails. */
export type SharedRun = z.infer<typeof sharedRunSchema>;

/** Thrown for a damaged link or file. */
export class NotASharedRun extends MessageError {
  override readonly name = 'NotASharedRun';
}

/**
 * Returns a link to the site at `address` that contains the run. The run is in the URL's fragment, which browsers
 * never send to the server.
 */
export function linkTo(address: string, run: SharedRun): string {
  const packed = deflateSync(strToU8(JSON.stringify(run)), { level: 9 });
  return `${address.replace(/#.*/s, '')}${LINK}${packed.toBase64({ alphabet: 'base64url', omitPadding: true })}`;
}

/**
 * Reads the run from a text with a link. Returns `undefined` if the text has no link to a run.
 *
 * @param name what messages call the link.
 * @throws {@link NotASharedRun}
 */
export function parseLink(link: string, name = 'The link'): SharedRun | undefined {
  const data = dataIn(link);
  if (data === undefined) return undefined;
  if (data.length > LINK_LIMITS.mib << 20)
    throw new NotASharedRun(msg`${name} is longer than ${LINK_LIMITS.mib} MiB; share the run as a file.`);
  let json: unknown;
  try {
    json = parseJson(unpack(Uint8Array.fromBase64(data, { alphabet: 'base64url' }), name), name);
  } catch (error) {
    if (error instanceof NotASharedRun) throw error;
    throw new NotASharedRun(
      msg`${name} is incomplete; some chat programs cut long links, so ask for the run as a file.`,
    );
  }
  return checked(json, name);
}

/** Unpacks piece by piece, and stops at the limit. */
function unpack(packed: Uint8Array, name: string): string {
  const decoder = new TextDecoder();
  let [text, bytes] = ['', 0];
  const inflate = new Inflate((piece, isLast) => {
    bytes += piece.length;
    if (bytes > LINK_LIMITS.unpackedMib << 20)
      throw new NotASharedRun(
        msg`${name} unpacks to more than ${LINK_LIMITS.unpackedMib} MiB; share the run as a file.`,
      );
    text += decoder.decode(piece, { stream: !isLast });
  });
  for (let at = 0; at < packed.length; at += PIECE_BYTES)
    inflate.push(packed.subarray(at, at + PIECE_BYTES), at + PIECE_BYTES >= packed.length);
  return text;
}

function parseJson(text: string, name: string): unknown {
  const excess = excessInRun(text, name);
  if (excess !== undefined) throw new NotASharedRun(excess);
  return JSON.parse(text);
}

/**
 * Reads a run file, or a text that contains a link. Returns `undefined` if the text is something else.
 *
 * @param name what messages call the file.
 * @throws {@link NotASharedRun}
 */
export function parseSharedRun(text: string, name = 'The file'): SharedRun | undefined {
  let json: unknown;
  try {
    json = parseJson(text.replace(/^\ufeff/, ''), name);
  } catch (error) {
    if (error instanceof NotASharedRun) throw error;
    return parseLink(text, name);
  }
  if (typeof json === 'string') return parseLink(json, name);
  return anyVersion.safeParse(json).success ? checked(json, name) : undefined;
}

/** Finds a link's data in a message or a shortcut file, even if a mail program has wrapped or quoted its lines. */
function dataIn(text: string): string | undefined {
  const at = text.indexOf(LINK);
  if (at < 0) return undefined;
  const [data = ''] = /^[\w-]*/.exec(text.slice(at + LINK.length).replace(/[\r\n][\s>]*| /g, '')) ?? [];
  // Words after the link do no harm, because compressed data marks its own end. Only the length must suit Base64.
  return data.length % 4 === 1 ? data.slice(0, -1) : data;
}

function checked(json: unknown, name: string): SharedRun {
  const { data, error } = sharedRunSchema.safeParse(json, FIRST_ISSUE_ONLY);
  if (data !== undefined) return data;
  const path = error.issues[0]?.path.join('.') ?? '';
  if (path === 'version')
    throw new NotASharedRun(msg`${name} needs a newer Lockstep; this one reads ${SHARED_RUN_VERSION}.`);
  throw new NotASharedRun(msg`${name} is damaged at ${JSON.stringify(path.slice(0, 100))}.`);
}
