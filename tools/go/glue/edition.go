package main

import (
	"lockstep/bridge"
	"lockstep/service"
)

// workspace.ts fills in the values from editions.ts.
func init() {
	bridge.UsesLabgob = edition.usesLabgob
	bridge.ConvertsArguments = edition.convertsArguments
	service.AsksToInstall = edition.asksToInstall
}
