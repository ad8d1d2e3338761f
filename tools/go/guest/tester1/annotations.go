package tester

// The course's tests draw their own checks and faults with these. Our timeline already has ours, so they only print.

type (
	Annotation    struct{}
	CheckerBegin  struct{}
	Continuous    struct{}
	FrameworkInfo struct{}
)

// The colours and rows of the course's timeline.
const (
	COLOR_FAILURE string = "#FFCDD2"
	COLOR_FAULT   string = "#B3E5FC"
	COLOR_INFO    string = "#FAFAFA"
	COLOR_NEUTRAL string = "#FFECB3"
	COLOR_SUCCESS string = "#C8E6C9"
	COLOR_USER    string = "#FFF176"
	TAG_CHECKER   string = "$ Checker"
	TAG_INFO      string = "$ Test Info"
	TAG_PARTITION string = "$ Failure"
)

func AnnotateCheckerEnd(summary, details, _ string)            { Annotate("checker", summary, details) }
func AnnotateCheckerFailure(summary, details string)           { Annotate("checker", summary, details) }
func AnnotateCheckerFailureBeforeExit(summary, details string) { Annotate("checker", summary, details) }
func AnnotateCheckerNeutral(summary, details string)           { Annotate("checker", summary, details) }
func AnnotateCheckerSuccess(summary, details string)           { Annotate("checker", summary, details) }

func AnnotateCheckerBegin(string)             {}
func AnnotateClearFailure()                   {}
func AnnotateConnection([]bool)               {}
func AnnotateRestart([]int)                   {}
func AnnotateRestartAll()                     {}
func AnnotateShutdown([]int)                  {}
func AnnotateShutdownAll()                    {}
func AnnotateTest(string, int)                {}
func AnnotateTwoPartitions(_, _ []int)        {}
func FinalizeAnnotations(string) []Annotation { return nil }
func GetAnnotationFinalized() bool            { return false }
func SetAnnotationFinalized()                 {}
