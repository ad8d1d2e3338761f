/** The cost limits. Each entry lists the names that one limit has in different tests. See `Lab.costs`. */
export const costBounds = [
  ['bytes sent to sync ten keys', 'bytes sent to repair a difference'],
  ['bytes sent between synced replicas', 'bytes sent during an outage'],
  ['disk bytes per byte of data', 'bytes on all disks'],
  ['times the average disk usage'],
  ['bytes sent when a sixth server joins'],
  ['bytes on disk after 200 keys were removed', 'bytes on disk after keys were removed'],
  ['bytes on disk for one key', 'bytes on disk for a counter, a register and a set'],
  ['disk writes during reads', 'disk writes during an outage'],
  ['calls per second to each server while a request waits'],
];
