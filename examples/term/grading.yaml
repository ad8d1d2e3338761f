# A term in the shape of MIT's 6.5840, for students in TypeScript or Go. See "Assignments" in docs/grading.md.
# The dates, points and penalty are examples. Features that MIT doesn't have are left out: kv's reads without the log
# (part D) and shardkv's transactions (part E).
version: lockstep-grading/1
seeds: 20
credit: share
safetyCeiling: 60
# goEdition: 2026 # Set the year of your Go skeleton. Our example in Go is for 2025.
roster: { file: roster.csv }
late: { zone: America/New_York, penaltyPerHour: 1, maxPenalty: 50, deductedBy: lockstep }
termLateHours: { hours: 72 }
assignments:
  lab1: { lab: mapreduce, points: 100, due: 2027-02-12 23:59:59 }
  lab2: { lab: kv, parts: [A], points: 100, due: 2027-02-19 23:59:59 }
  lab3a: { lab: raft, parts: [A], points: 25, due: 2027-02-26 23:59:59 }
  lab3b: { lab: raft, parts: [B], points: 25, due: 2027-03-05 23:59:59 }
  lab3c: { lab: raft, parts: [C], points: 25, due: 2027-03-12 23:59:59 }
  # The last week of Raft counts the earlier parts again. Keep part E: it asks for no new feature, but a Raft that
  # grants a vote before storing it can pass A to D.
  lab3d: { lab: raft, parts: { A: 2, B: 2, C: 2, D: 10, E: 9 }, due: 2027-04-02 23:59:59 }
  # To release these, delete "released: false" and update the course.
  # Only Go has part R, so add lab4a only if the whole class writes Go.
  # lab4a: { lab: kv, parts: [R], drop: [kv/R/snapshot], points: 20, due: 2027-04-06 23:59:59 }
  lab4b: { lab: kv, parts: [B], points: 60, layers: own, due: 2027-04-09 23:59:59, released: false }
  lab4c: { lab: kv, parts: [C], points: 40, layers: own, due: 2027-04-16 23:59:59, released: false }
  # Part D asks for no new feature either. It checks that a handover survives faults. Go's suite checks that in A to C.
  lab5:
    { lab: shardkv, parts: [A, B, C, D], points: 100, layers: own, due: 2027-05-07 23:59:59, released: false }
