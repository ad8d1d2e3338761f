"""Grades a submission with Lockstep for Classroom 50. README.md explains where to put this file."""

import subprocess
import sys
import tempfile
import time
from pathlib import Path

LAB = "raft"
ASSIGNMENT = ""  # one of this lab's in the grading.yaml next to this file, such as "lab3a"; also copy grading.lock.json
SEEDS = "20"  # for Go, use 5
MINUTES = 13  # Classroom 50 ends a job after 15 minutes

deadline = time.monotonic() + MINUTES * 60
here = Path(__file__).resolve().parent
tests = ["--config", str(here / "grading.yaml"), "--assignment", ASSIGNMENT] if ASSIGNMENT else ["--lab", LAB]

# Install Lockstep outside the student's checkout, so that nothing there can affect the grading.
with tempfile.TemporaryDirectory() as folder:
    (package,) = here.glob("lockstep-*.tgz")
    subprocess.run(["npm", "install", "--no-audit", "--no-fund", str(package)], cwd=folder, check=True)
    lockstep = f"{folder}/node_modules/.bin/lockstep"
    work = f"work/{LAB}" if Path(f"work/{LAB}").is_dir() else "."
    results = f"{folder}/results"
    graded = subprocess.Popen([lockstep, "grade", work, *tests, "--seeds", SEEDS, "--out", results])
    try:
        graded.wait(deadline - time.monotonic())
    except subprocess.TimeoutExpired:
        graded.terminate()
        graded.wait()
        sys.exit(f"Grading took over {MINUTES} minutes, so there is no score. Ask your teacher to lower SEEDS.")
    # A status of 2 or more means that grading produced no results, or failed through no fault of the student.
    if graded.returncode >= 2:
        sys.exit(graded.returncode)
    subprocess.run([lockstep, "results", "export", "classroom50", "--from", results, "--to", "result.json"], check=True)
