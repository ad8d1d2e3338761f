"""Grades a submission with Lockstep for Classroom 50. README.md explains where to put this file."""

import gzip
import hashlib
import lzma
import subprocess
import sys
import tempfile
import time
from pathlib import Path

LAB = "raft"
ASSIGNMENT = ""  # in a course with assignments, one of this lab's, such as "lab3a"
MINUTES = 13  # Classroom 50 ends a job after 15 minutes
MOST_BYTES = 10 * 1024 * 1024 - 100_000  # its limit for this folder, less some room for the script
PACKAGE = Path(__file__).resolve().with_name("lockstep-students.tar.xz")

deadline = time.monotonic() + MINUTES * 60
tests = ["--assignment", ASSIGNMENT] if ASSIGNMENT else ["--lab", LAB]
work = Path("work", LAB) if Path("work", LAB).is_dir() else Path(".")


def copy_package(course: Path) -> None:
    """Copies the students' package, which has no solutions. With gzip, that of a large course exceeds the limit."""
    found = list(course.glob("lockstep/lockstep-students-*.tgz"))
    if len(found) != 1:
        sys.exit(f'{course} isn\'t a course created by "lockstep course".')
    packed = lzma.compress(gzip.decompress(found[0].read_bytes()))
    if len(packed) > MOST_BYTES:
        sys.exit("The course's package is too large for Classroom 50. Use a course with fewer labs.")
    PACKAGE.write_bytes(packed)
    print(f"Wrote {PACKAGE}")


def hash_of_code() -> str:
    """Students can read this folder, so it can't hold a secret. But nobody knows this hash before the code is final."""
    digest = hashlib.sha256()
    for path in sorted(work.rglob("*")):
        if path.suffix in (".ts", ".mts", ".go") and "node_modules" not in path.parts and path.is_file():
            digest.update(path.read_bytes())
    return digest.hexdigest()


if len(sys.argv) > 1:
    copy_package(Path(sys.argv[1]))
    sys.exit()
if not PACKAGE.exists():
    sys.exit(f"{PACKAGE.name} is missing. To create it, run this script with the course's folder as its argument.")

# Install Lockstep outside the student's checkout, so that nothing there can affect the grading.
with tempfile.TemporaryDirectory() as folder:
    package = Path(folder, "lockstep.tar")
    package.write_bytes(lzma.decompress(PACKAGE.read_bytes()))
    install = ["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", package]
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
