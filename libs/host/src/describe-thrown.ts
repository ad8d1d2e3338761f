/** Describes a thrown value in one line, even if converting it throws. */
export function describeThrown(error: unknown): string {
  try {
    if (error instanceof Error) return `${error.name}: ${error.message}`;
    return typeof error === 'object' && error !== null ? 'an object that is not an Error' : String(error);
  } catch {
    return 'a value that cannot be printed';
  }
}
