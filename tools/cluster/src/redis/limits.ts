/** The maximum size of a key or value. Redis allows 512 MB, but here each write is an entry in a replicated log. */
export const MAX_STRING_BYTES = 1_048_576;

/** The maximum total size of a command or transaction. */
export const MAX_REQUEST_BYTES = 16 * 1_048_576;

/**
 * The maximum number of arguments of a command, or of all commands in a transaction. Atomic work pauses the servers,
 * so it must stay short.
 */
export const MAX_ARGUMENTS = 20_000;

/** The maximum length of an inline command or a length line, as in Redis. */
export const MAX_LINE_BYTES = 65_536;

/** The maximum total size of the values in one reply. */
export const MAX_REPLY_BYTES = 64 * 1_048_576;

/** The maximum number of clients of one node, as in Redis. */
export const MAX_CLIENTS = 10_000;
