// Package tester has the parts of the tester that a solution uses, from 2025.
package tester

import (
	"fmt"
	"time"
)

// Annotate adds a line to the timeline. So do its variants below, which ignore colours and intervals.
func Annotate(tag, summary, details string) { fmt.Printf("%s: %s (%s)\n", tag, summary, details) }

func AnnotateContinuous(tag, summary, details string)               { Annotate(tag, summary, details) }
func AnnotateContinuousColor(tag, summary, details, _ string)       { Annotate(tag, summary, details) }
func AnnotateContinuousEnd(string)                                  {}
func AnnotateInfo(summary, details string)                          { Annotate("info", summary, details) }
func AnnotateInfoInterval(_ int64, summary, details string)         { Annotate("info", summary, details) }
func AnnotateInterval(tag string, _ int64, summary, details string) { Annotate(tag, summary, details) }
func AnnotateIntervalColor(tag string, _ int64, summary, details, _ string) {
	Annotate(tag, summary, details)
}
func AnnotatePointColor(tag, summary, details, _ string)         { Annotate(tag, summary, details) }
func AnnotatePoint(tag, summary, details string)                 { Annotate(tag, summary, details) }
func PostAnnotatorInfoInterval(_ int64, summary, details string) { Annotate("info", summary, details) }

// GetAnnotatorTimestamp is like GetAnnotateTimestamp.
func GetAnnotatorTimestamp() int64 { return GetAnnotateTimestamp() }

// GetAnnotateTimestamp returns the start of an interval.
func GetAnnotateTimestamp() int64 { return time.Now().UnixNano() }
