version: lockstep-grading/1
credit: share
safetyCeiling: 60 # code that violates a safety property earns at most 60 % of the lab
labs:
  raft:
    tests: [raft/A/*, raft/B/*]
    weight: 100
late: { due: 2026-10-01T23:59:00+02:00, penaltyPerDay: 10 }
