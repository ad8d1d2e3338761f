// The program of the Raft lab.
package main

import (
	api "course/api"
	disk "course/disk"
	raft "course/raft"
	"lockstep/service"
)

func main() {}

func init() {
	service.Raft(func(boot service.Boot, applyCh chan api.ApplyMsg) service.Peer {
		made := raft.Make(boot.Ends, boot.Me, disk.LockstepDisk(boot.State, boot.Snapshot), applyCh)
		return service.Peer{Raft: made, Start: func(command string) (int, int, bool) { return made.Start(command) }}
	})
}
