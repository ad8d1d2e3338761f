import { DYNAMO_CONTRACT, NotImplemented } from '@lockstep/api';
import type { Dynamo, DynamoOptions, DynamoVersions, Host, NodeId, Value } from '@lockstep/api';

/** The contract version that this file implements. */
export const contract = DYNAMO_CONTRACT;

/**
 * Creates the store on one server. It's called at every boot, so start by reading `host.disk`. See `Dynamo` in
 * @lockstep/api for the guarantees, and the handout (labs/dynamo/README.md) for the rest.
 */
export default async function createDynamo(
  host: Host,
  peers: readonly NodeId[],
  options: DynamoOptions,
): Promise<Dynamo> {
  const store = new Store(host, peers, options);
  const service: StoreRpc = { tell: (news) => store.tell(news) };
  host.serve(service);
  return store;
}

/**
 * The RPCs between your servers. This is only a starting point; change it as you like. Messages must be plain data.
 */
interface StoreRpc {
  tell(news: News): Promise<void>;
}

/** One server's state for a key. Part A: add something that shows which versions have been replaced. */
interface News {
  readonly key: string;
  readonly values: readonly string[];
}

/** Parts C and D add more methods; see `Dynamo`. */
class Store implements Dynamo {
  readonly host: Host;
  readonly peers: readonly NodeId[];
  /** For part C. */
  readonly options: DynamoOptions;

  constructor(host: Host, peers: readonly NodeId[], options: DynamoOptions) {
    this.host = host;
    this.peers = peers;
    this.options = options;
  }

  /** Returns all versions that haven't been replaced, and the context for a later write. */
  async get(key: string): Promise<DynamoVersions> {
    void key;
    throw new NotImplemented('Dynamo part A: get()');
  }

  /** Writes a version that replaces the versions in `context`. */
  async put(key: string, value: string, context?: Value): Promise<void> {
    void [key, value, context];
    throw new NotImplemented('Dynamo part A: put()');
  }

  /** Removes the versions in `context`. */
  async remove(key: string, context: Value): Promise<void> {
    void [key, context];
    throw new NotImplemented('Dynamo part A: remove()');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ keys: this.keys }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** Handles another server's state for a key. */
  async tell(news: News): Promise<void> {
    void news;
    throw new NotImplemented('Dynamo part A: tell()');
  }
}
