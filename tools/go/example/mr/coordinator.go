// Package mr is a small MapReduce with MIT's interface of 2025.
package mr

import (
	"net"
	"net/http"
	"net/rpc"
	"os"
	"strconv"
	"sync"
	"time"
)

const lease = 10 * time.Second

// MIT's script replaces a crashed worker only while this file exists.
var socket = "/var/tmp/5840-mr-" + strconv.Itoa(os.Getuid())

// Task is a map or a reduce. Its Kind can also be "wait" or "exit".
type Task struct {
	Kind, Input           string
	Number, Maps, Reduces int
}

type progress struct {
	leasedUntil time.Time
	isFinished  bool
}

// Coordinator hands out the tasks of one phase at a time.
type Coordinator struct {
	mu            sync.Mutex
	inputs        []string
	reduces, left int
	phase         string
	tasks         []progress
}

// MakeCoordinator starts a job.
func MakeCoordinator(inputs []string, reduces int) *Coordinator {
	c := &Coordinator{inputs: inputs, reduces: reduces}
	c.begin("map", len(inputs))
	check(rpc.Register(c))
	rpc.HandleHTTP()
	os.Remove(socket)
	go http.Serve(must(net.Listen("unix", socket)), nil)
	return c
}

func (c *Coordinator) begin(phase string, count int) {
	c.phase, c.left, c.tasks = phase, count, make([]progress, count)
}

// Assign leases a task to the worker with this process id.
func (c *Coordinator) Assign(_ int, task *Task) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, t := range c.tasks {
		if !t.isFinished && time.Now().After(t.leasedUntil) {
			c.tasks[i].leasedUntil = time.Now().Add(lease)
			*task = Task{Kind: c.phase, Number: i, Maps: len(c.inputs), Reduces: c.reduces}
			if c.phase == "map" {
				task.Input = c.inputs[i]
			}
			return nil
		}
	}
	if task.Kind = "wait"; c.phase == "exit" {
		task.Kind = "exit"
	}
	return nil
}

// Finish records that a task's files are in place. The report may be late, or the second one.
func (c *Coordinator) Finish(task Task, _ *struct{}) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if task.Kind != c.phase || c.tasks[task.Number].isFinished {
		return nil
	}
	c.tasks[task.Number].isFinished = true
	if c.left--; c.left == 0 && c.phase == "map" {
		c.begin("reduce", c.reduces)
	} else if c.left == 0 {
		c.begin("exit", 0)
	}
	return nil
}

// Done reports whether the output is complete.
func (c *Coordinator) Done() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.phase == "exit"
}
