/** The scope of the solution's messages, on groups, clerks and controllers. */
export const STORE_SCOPE = 'reshard';

/** The scope of the store for configurations. It is also the id of the lab that provides it. */
export const KV_SCOPE = 'kv';
