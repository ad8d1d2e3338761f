/* Likely mistakes that needn't make a run wrong. So they are warnings, and the option `intended` silences them. */
import type { Audit } from './audit.ts';
import { brief } from './brief.ts';

/** Warns of options that a call would ignore. */
export function checkCallOptions(audit: Audit, method: string, options: unknown, known: string[]): void {
  if (options === undefined || options === null) return;
  const unknown =
    typeof options === 'object' ? Object.keys(options).find((key) => !known.includes(key)) : options;
  if (unknown === undefined) return;
  const message = `${method}() ignores the option ${brief(unknown)}. It takes { ${known.join(', ')} }.`;
  audit.warn({ name: `unknown option in ${method}`, message });
}

/** Reports a `Buffer`. If we delivered one, code could pass here and fail on a real Host. */
export function checkBytes(audit: Audit, method: string, value: unknown, origin?: Error): void {
  try {
    if (!hasBuffer(value)) return;
  } catch {
    // The copy reports a cycle, or a getter that throws.
    return;
  }
  const message =
    `A Buffer in ${method}() arrives as a plain Uint8Array, as on a real Host. ` +
    'Send new Uint8Array(buffer), and read it with Buffer.from(bytes).';
  const problem = { name: `Buffer in ${method}`, message, node: audit.node, origin: origin ?? audit.here() };
  // A node that uses Node's globals probably also calls Buffer's methods on the bytes that it receives.
  if (audit.usesGlobals) audit.report(problem);
  else audit.warn(problem);
}

function hasBuffer(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (ArrayBuffer.isView(value)) return Buffer.isBuffer(value);
  if (Array.isArray(value)) return value.some(hasBuffer);
  for (const key in value) if (hasBuffer((value as Record<string, unknown>)[key])) return true;
  return false;
}
