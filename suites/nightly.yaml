# What our own service goes through every night (docs/nightly.md):
#   ./ordeal nightly suites/nightly.yaml
# It needs Docker. short.yaml is a night of five minutes.
name: ordeal-raft
budget: 3h
keep: {runs: 500, days: 30, size: 2, per_bug: 3}
campaigns:
  containers:
    run: [register, append]
    cluster: docker
    faults: "partition,kill,pause,clock"
    time: 40s
    weight: 4
  processes:
    run: [register, append]
    cluster: process
    faults: ["partition,kill,pause,clock", "membership,kill:leader", "network,pause"]
    nodes: [3, 5]
    time: 40s
    weight: 3
  fixed bugs:            # the smallest runs that showed planted bugs, without the bugs
    plans: suites/plans
  upgrade:               # from 0.3.0, which needs a clone with its history
    run: [register, append]
    cluster: docker
    upgrade-from: "2361dd8d3990ea5187fd90dc965a759dc7daa7e7"
    faults: "partition,kill"
    time: 40s
  seeds:                 # last, because its short runs fill whatever time is left
    sim: [register, append, sus]
    weight: 2
