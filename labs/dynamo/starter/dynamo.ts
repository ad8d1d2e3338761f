import { DYNAMO_CONTRACT, NotImplemented } from '@lockstep/api';
import type { Dynamo, DynamoOptions, DynamoVersions, Host, NodeId, Value } from '@lockstep/api';

/** The version of the contract that this file is written for. */
export const contract = DYNAMO_CONTRACT;

/**
 * Makes the store on one server. Called at each boot, so begin with what `host.disk` has. See `Dynamo` in @lockstep/api
 * for what is promised, and the handout (labs/dynamo/README.md) for the rest.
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

/** What your servers say to each other: a beginning that is yours to change. Everything must be plain data. */
interface StoreRpc {
  tell(news: News): Promise<void>;
}

/** What one server knows of a key. Part A: add what tells which versions have been replaced. */
interface News {
  readonly key: string;
  readonly values: readonly string[];
}

/** Parts C and D add methods, which `Dynamo` names. */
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

  /** All versions that nothing has replaced, and what a later write has to hand back. */
  async get(key: string): Promise<DynamoVersions> {
    void key;
    throw new NotImplemented('Dynamo part A: get()');
  }

  /** Writes a version in the place of those that `context` tells of. */
  async put(key: string, value: string, context?: Value): Promise<void> {
    void [key, value, context];
    throw new NotImplemented('Dynamo part A: put()');
  }

  /** Removes the versions that `context` tells of. */
  async remove(key: string, context: Value): Promise<void> {
    void [key, context];
    throw new NotImplemented('Dynamo part A: remove()');
  }

  /** Returns the fields that the page of a failed run shows for this node, such as `{ keys: this.keys }`. */
  inspect(): Record<string, unknown> {
    return {};
  }

  /** Another server tells what it knows. */
  async tell(news: News): Promise<void> {
    void news;
    throw new NotImplemented('Dynamo part A: tell()');
  }
}
