import { posix } from 'node:path';
import { filesIn, isTesters, type Files, type Solution } from './solution.ts';

/** Adds the `kvraft` next to a Raft to its solution. Returns a sentence if there is none, or more than one. */
export function withStore(files: Files, raft: Solution): Solution | string {
  const folders = [...files]
    .filter(([, text]) => /^package (?:kvraft|raftkv)\b/m.test(text) && /^func StartKVServer\(/m.test(text))
    .map(([path]) => posix.dirname(path));
  const name = raft.edition === '2025' ? 'kvraft1' : 'kvraft';
  const usual = posix.join(posix.dirname(raft.folder), name);
  const [store, ...others] = new Set(folders.includes(usual) ? [usual] : folders);
  if (store === undefined)
    return 'There is a Raft in Go, but no package kvraft with a function StartKVServer.';
  if (others.length > 0)
    return `There is more than one kvraft: ${[store, ...others].join(', ')}. Keep only the right one.`;
  return { ...raft, store };
}

/** Returns a file for the store's package, up to 2024. It does what the tester of those years does from inside. */
export function insideStore(files: Files, store: string): string {
  const own = filesIn(files, store).flatMap(([path, text]) => (isTesters(path, text) ? [] : [text]));
  const name = /^package (\w+)/m.exec(own.join('\n'))?.[1];
  // Some solutions make their ids with this function of the tester's.
  const hasOwn = own.some((text) => /^(?:func|var) randstring\b/m.test(text));
  return `package ${name}

import lockstepTester "lockstep/tester1"

var ${hasOwn ? '_' : 'randstring'} = lockstepTester.Randstring

func LockstepRaft(kv *KVServer) interface{} { return kv.rf }
`;
}

/** Returns the main package. `raft` and `store` are import paths. */
export function storeMain({ edition }: Solution, raft: string, store: string): string {
  const [server, clerk] = edition === '2025' ? FROM_2025 : UP_TO_2024;
  return `package main

import (
	disk "${edition === '2025' ? 'lockstep/tester1' : raft}"
	kv "${store}"
	"lockstep/labrpc"
	"lockstep/service"
)

func main() {}

func init() {
	service.Store(func(boot service.Boot, maxRaftState int) (services []any) {
		persister := disk.LockstepDisk(boot.State, boot.Snapshot)${server}
	}, func(ends []*labrpc.ClientEnd) service.Clerk {${clerk}
	})
}
`;
}

const FROM_2025 = [
  `
		for _, one := range kv.StartKVServer(boot.Ends, disk.GRP0, boot.Me, persister, maxRaftState) {
			services = append(services, one)
		}
		return services`,
  `
		clerk := kv.MakeClerk(disk.LockstepClient(ends))
		return service.Versioned(clerk.Get, clerk.Put)`,
];

const UP_TO_2024 = [
  `
		server := kv.StartKVServer(boot.Ends, boot.Me, persister, maxRaftState)
		return []any{server, kv.LockstepRaft(server)}`,
  `
		clerk := kv.MakeClerk(service.Shuffled(ends))
		return func(method, key, value string, _ int) (string, int, string) {
			switch method {
			case "Put":
				clerk.Put(key, value)
			case "Append":
				clerk.Append(key, value)
			default:
				return clerk.Get(key), 0, "OK"
			}
			return "", 0, "OK"
		}`,
];
