/* The first releases didn't record which code a correction replaced. */

type CodeHashes = Readonly<Record<string, string>>;

/**
 * Returns the hashes of the code that a stored correction replaced. If they weren't recorded, we assume that the
 * student's submission hasn't changed since, so the correction keeps counting.
 *
 * @param submitted the hashes of that submission, by lab.
 */
export function replacedCode(
  { replaces, labs }: { readonly replaces?: CodeHashes; readonly labs: readonly string[] },
  submitted: CodeHashes,
): { readonly replaces: CodeHashes; readonly isAssumed: boolean } {
  if (replaces !== undefined) return { replaces, isAssumed: false };
  const corrected = Object.entries(submitted).filter(([lab]) => labs.includes(lab));
  return { replaces: Object.fromEntries(corrected), isAssumed: true };
}
