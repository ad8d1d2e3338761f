// The program of an rsm without a store. rsm-counter.go adds the state machine.
package main

import "lockstep/service"

func main() {}

func init() { service.OnBoot(func(service.Boot) {}) }
