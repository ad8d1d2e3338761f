import { createHash, timingSafeEqual } from 'node:crypto';
import { OK, RedisError, Status } from './reply.ts';
import type { Protocol, Reply } from './reply.ts';
import type { Request } from './request-reader.ts';
import type { StoreCommand } from './store.ts';

/** The Redis version whose commands, replies and errors we follow. */
export const REDIS_VERSION = '7.0.15';

/** The parts that all connections share. */
export interface ConnectionParts {
  /** The reply to INFO. */
  readonly info: (sections: readonly string[]) => Promise<string>;
  /** The password that clients must send first. Without it, anyone who can connect may use the store. */
  readonly password?: string;
  /** The commands that other modules handle. The reply to COMMAND lists them too. */
  readonly others: Readonly<Record<string, StoreCommand | Arity>>;
}

/** The number of words in a command, including its name. A negative number is a minimum. */
interface Arity {
  readonly arity: number;
}

/** A command that doesn't involve the store. A subcommand's arity includes the parent command's name. */
export interface OwnCommand extends Arity {
  /** @param args the words after the command or subcommand. */
  readonly run: (args: Request) => Reply | Promise<Reply>;
}

const NO_PASSWORD =
  'ERR AUTH <password> called without any password configured for the default user. ' +
  'Are you sure your configuration is correct?';
const HELLO_FIRST =
  'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO AUTH <user> <pass> ' +
  'option can be used to authenticate the client and select the RESP protocol version at the same time';

/** The subcommands of CLUSTER, by arity. Outside cluster mode, Redis recognizes them and rejects each one. */
const CLUSTER: readonly (readonly [arity: number, names: string])[] = [
  [2, 'bumpepoch flushslots help info links myid nodes saveconfig shards slots'],
  [3, 'count-failure-reports countkeysinslot forget keyslot replicas replicate set-config-epoch slaves'],
  [4, 'getkeysinslot'],
  [-2, 'failover reset'],
  [-3, 'addslots delslots'],
  [-4, 'addslotsrange delslotsrange meet setslot'],
];

/** The state of one connection, and the commands that affect only that state. */
export class Connection {
  protocol: Protocol = 2;
  /** True if the client has quit, or must not get any more replies. */
  isOver = false;
  /** True if the client is allowed to use the store. */
  isTrusted: boolean;
  /** The name of the client's library, if it has sent that. */
  library = '';
  readonly #id: number;
  readonly #parts: ConnectionParts;
  #name = '';
  /** Subcommands are keyed as `command|subcommand`. */
  readonly #commands: Readonly<Record<string, OwnCommand>> = {
    ping: { arity: -1, run: ping },
    echo: { arity: 2, run: ([text = '']) => text },
    info: { arity: -1, run: (sections) => this.#parts.info(sections) },
    select: { arity: 2, run: ([index = '']) => select(index) },
    hello: { arity: -1, run: (args) => this.#hello(args) },
    auth: { arity: -2, run: (args) => this.#auth(args) },
    quit: { arity: -1, run: () => this.#quit() },
    client: { arity: -2, run: () => null },
    'client|id': { arity: 2, run: () => this.#id },
    'client|getname': { arity: 2, run: () => (this.#name === '' ? null : this.#name) },
    'client|setname': { arity: 3, run: ([name = '']) => this.#setName(name) },
    'client|setinfo': { arity: 4, run: ([field = '', value = '']) => this.#setInfo(field, value) },
    command: { arity: -1, run: () => this.#describe(this.#allNames()) },
    'command|count': { arity: 2, run: () => this.#allNames().length },
    'command|info': {
      arity: -2,
      run: (names) => this.#describe(names.length === 0 ? this.#allNames() : names),
    },
    cluster: { arity: -2, run: () => null },
    ...Object.fromEntries(
      CLUSTER.flatMap(([arity, names]) =>
        names.split(' ').map((name) => [`cluster|${name}`, { arity, run: refuseCluster }]),
      ),
    ),
  };

  /** @param id the connection's number within its front end. */
  constructor(id: number, parts: ConnectionParts) {
    this.#id = id;
    this.#parts = parts;
    this.isTrusted = parts.password === undefined;
  }

  /**
   * Looks up a connection command. Returns undefined for any other command.
   *
   * @param name in lowercase.
   * @throws `RedisError` if the subcommand or the number of arguments is wrong.
   */
  find(name: string, args: Request): (() => Reply | Promise<Reply>) | undefined {
    const [word] = args;
    const command = this.#known(name);
    if (command === undefined) return undefined;
    const hasOthers = Object.keys(this.#commands).some((other) => other.startsWith(`${name}|`));
    if (word === undefined || !hasOthers) {
      checkArity(name, command, args);
      return () => command.run(args);
    }
    const full = `${name}|${word.toLowerCase()}`;
    const subcommand = this.#known(full);
    if (subcommand === undefined)
      throw new RedisError(`ERR unknown subcommand '${word.slice(0, 128)}'. Try ${name.toUpperCase()} HELP.`);
    checkArity(full, subcommand, args);
    return () => subcommand.run(args.slice(1));
  }

  #known(name: string): OwnCommand | undefined {
    return Object.hasOwn(this.#commands, name) ? this.#commands[name] : undefined;
  }

  /** Takes a password, optionally after the user name `default`. */
  #auth(args: Request): Reply {
    if (args.length > 2) throw new RedisError('ERR syntax error');
    const { password } = this.#parts;
    const [user, given = ''] = args.length === 1 ? ['default', args[0]] : args;
    if (password === undefined && args.length === 1) throw new RedisError(NO_PASSWORD);
    if (user !== 'default' || (password !== undefined && !isSame(given, password)))
      throw new RedisError('WRONGPASS invalid username-password pair or user is disabled.');
    this.isTrusted = true;
    return OK;
  }

  #quit(): Reply {
    this.isOver = true;
    return OK;
  }

  #hello([version, ...options]: Request): Reply {
    if (version !== undefined && !/^\d+$/.test(version))
      throw new RedisError('ERR Protocol version is not an integer or out of range');
    const asked = version === undefined ? this.protocol : Number(version);
    if (asked !== 2 && asked !== 3) throw new RedisError('NOPROTO unsupported protocol version');
    let name = this.#name;
    while (options.length > 0) {
      const option = options.shift() ?? '';
      if (option.toLowerCase() === 'auth' && options.length >= 2) {
        this.#auth(options.splice(0, 2));
        continue;
      }
      const value = option.toLowerCase() === 'setname' ? options.shift() : undefined;
      if (value === undefined) throw new RedisError(`ERR Syntax error in HELLO option '${option}'`);
      name = checkClientName(value);
    }
    if (!this.isTrusted) throw new RedisError(HELLO_FIRST);
    this.protocol = asked;
    this.#name = name;
    return new Map<string, Reply>([
      ['server', 'redis'],
      ['version', REDIS_VERSION],
      ['proto', asked],
      ['id', this.#id],
      ['mode', 'standalone'],
      ['role', 'master'],
      ['modules', []],
    ]);
  }

  #setName(name: string): Reply {
    this.#name = checkClientName(name);
    return OK;
  }

  #setInfo(field: string, value: string): Reply {
    if (field.toLowerCase() === 'lib-name') this.library = value;
    return OK;
  }

  #allNames(): string[] {
    return Object.keys({ ...this.#parts.others, ...this.#commands }).filter((name) => !name.includes('|'));
  }

  /** `redis-cli` falls back to its built-in help if the server has none. */
  #describe(names: readonly string[]): Reply {
    const { others } = this.#parts;
    return names.map((given) => {
      const name = given.toLowerCase();
      return describeCommand(name, Object.hasOwn(others, name) ? others[name] : this.#known(name));
    });
  }
}

/** True if a command has a valid number of arguments. */
export function hasArity({ arity }: Arity, args: Request): boolean {
  const words = args.length + 1;
  return arity >= 0 ? words === arity : words >= -arity;
}

/** Rejects a command with the wrong number of arguments. */
export function checkArity(name: string, command: Arity, args: Request): void {
  if (!hasArity(command, args)) throw wrongNumber(name);
}

function wrongNumber(name: string): RedisError {
  return new RedisError(`ERR wrong number of arguments for '${name}' command`);
}

function ping(args: Request): Reply {
  if (args.length > 1) throw wrongNumber('ping');
  return args[0] ?? new Status('PONG');
}

function select(index: string): Reply {
  if (!/^-?\d+$/.test(index)) throw new RedisError('ERR value is not an integer or out of range');
  if (Number(index) !== 0) throw new RedisError('ERR DB index is out of range');
  return OK;
}

function refuseCluster(): never {
  throw new RedisError('ERR This instance has cluster support disabled');
}

function checkClientName(name: string): string {
  if (/^[!-~]*$/.test(name)) return name;
  throw new RedisError('ERR Client names cannot contain spaces, newlines or special characters.');
}

/** Compares in constant time. */
function isSame(given: string, password: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text, 'latin1').digest();
  return timingSafeEqual(digest(given), digest(password));
}

/** Returns the name, arity, flags, first key, last key and key step. */
function describeCommand(name: string, command: Arity | StoreCommand | undefined): Reply {
  if (command === undefined) return null;
  const flags = (...texts: string[]): Reply => new Set(texts.map((text) => new Status(text)));
  if (!('keyStep' in command)) return [name, command.arity, flags('fast'), 0, 0, 0];
  const { arity, isWrite, keyStep } = command;
  return [name, arity, flags(isWrite ? 'write' : 'readonly'), 1, keyStep === 0 ? 1 : -1, keyStep || 1];
}
