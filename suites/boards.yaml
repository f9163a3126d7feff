# Which planted bugs and which real bugs Ordeal finds: ./ordeal nightly suites/boards.yaml (docs/nightly.md)
name: boards
budget: 5h
keep: {runs: 200, days: 30, size: 2}
campaigns:
  needless work:         # builds that revision, and warns if the same seeds now need more elections or messages
    sim: [register, append, sus]
    against: HEAD~10
    runs: 300
  planted bugs, simulated:
    scoreboard: sim
    budget: 2m
  planted bugs, on processes:
    scoreboard: process
    budget: 2m
  real bugs:
    board: all
    budget: 3m
    quiet: 3m
