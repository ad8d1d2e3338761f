"""Grades a submission with Lockstep for Classroom 50. README.md explains where to put this file."""

import hashlib
import subprocess
import sys
import tempfile
import time
from pathlib import Path

LAB = "raft"
ASSIGNMENT = ""  # in a course with assignments, one of this lab's, such as "lab3a"
MINUTES = 13  # Classroom 50 ends a job after 15 minutes

deadline = time.monotonic() + MINUTES * 60
tests = ["--assignment", ASSIGNMENT] if ASSIGNMENT else ["--lab", LAB]
work = Path("work", LAB) if Path("work", LAB).is_dir() else Path(".")

# The full package has solutions, and is larger than Classroom 50 allows.
packages = list(Path(__file__).resolve().parent.glob("lockstep-students-*.tgz"))
if len(packages) != 1:
    sys.exit("The autograder's folder needs exactly one lockstep-students-*.tgz, from the course's folder \"lockstep\".")


def hash_of_code() -> str:
    """Students can read this folder, so it can't hold a secret. But nobody knows this hash before the code is final."""
    digest = hashlib.sha256()
    for path in sorted(work.rglob("*")):
        if path.suffix in (".ts", ".mts", ".go") and "node_modules" not in path.parts and path.is_file():
            digest.update(path.read_bytes())
    return digest.hexdigest()


# Install Lockstep outside the student's checkout, so that nothing there can affect the grading.
with tempfile.TemporaryDirectory() as folder:
    install = ["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", str(packages[0])]
    subprocess.run(install, cwd=folder, check=True)
    lockstep = f"{folder}/node_modules/.bin/lockstep"
    results = Path(folder, "results")
    secrets = results / ".lockstep-secrets"
    secrets.mkdir(parents=True)
    (secrets / "00000000").write_text(hash_of_code())
    graded = subprocess.Popen([lockstep, "grade", work, *tests, "--out", results])
    try:
        graded.wait(deadline - time.monotonic())
    except subprocess.TimeoutExpired:
        graded.terminate()
        graded.wait()
        sys.exit(f"Grading took over {MINUTES} minutes, so there is no score. Please tell the course staff.")
    # Classroom 50 records any status but 0 as an error without a score. The export refuses a held grade.
    if graded.returncode != 0:
        sys.exit(graded.returncode)
    sys.exit(subprocess.call([lockstep, "results", "export", "classroom50", "--from", results, "--to", "result.json"]))
