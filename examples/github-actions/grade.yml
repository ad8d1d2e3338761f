# Copy this to .github/workflows/grade.yml in the students' clone of Lockstep, where `lockstep new raft` creates work/raft.
# In a folder created by `lockstep course`, run `npm install` once and commit package-lock.json.
# Every push is graded, and gets a green tick only with full points. The run's page has the result and the report.
name: Grade
on: [push, workflow_dispatch]
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
env:
  LAB: raft
  ASSIGNMENT: '' # in a course with assignments, one of this lab's, such as lab3a
  SEEDS: 20
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --ignore-scripts
      - name: Grade
        # Naming bash turns on pipefail, so the step fails if any command in a pipeline does.
        shell: bash
        run: |
          if [ -n "$ASSIGNMENT" ]; then tests=(--assignment "$ASSIGNMENT"); else tests=(--lab "$LAB"); fi
          npx lockstep grade "work/$LAB" "${tests[@]}" --seeds "$SEEDS" --out results | tee table.txt
      - name: Show the result
        if: always()
        run: |
          { echo '```'; cat table.txt; echo '```'; } >> "$GITHUB_STEP_SUMMARY"
          npx lockstep results export junit --from results --to results/junit.xml
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: results
          path: results
          include-hidden-files: false
      # `grade` succeeds with any score, but students read a green tick as "all tests passed".
      - name: Check for full points
        run: |
          node -e '
            const { submissions } = require("./results/results.json");
            const isFull = ({ status, points, possible }) => status === "graded" && possible > 0 && points >= possible;
            process.exit(submissions.length > 0 && submissions.every(isFull) ? 0 : 1);'
