/* Exports three of the four functions. The clerk is missing. */
export const contract = 'shardkv/1';

export default {
  controller: () => undefined,
  administrator: () => ({}),
  server: () => undefined,
};
