/** A client with one request in flight at a time. */
export interface StoreClient {
  put(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<unknown>;
}

/** A key/value store that was started for a benchmark. */
export interface RunningStore {
  /** Creates clients. Whether they share connections depends on the store's usual Node library. */
  connect(count: number): Promise<readonly StoreClient[]>;
  stop(): Promise<void>;
}
