/** The bandwidth of a link in bytes per ms. Copying a machine takes at least half a second. */
export const LINK_BYTES_PER_MS = 250;
