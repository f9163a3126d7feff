# A night of five minutes with our own service, which includes the first build of its image (docs/nightly.md):
#   ./ordeal nightly suites/short.yaml
# It needs Docker. nightly.yaml is the full night.
name: ordeal-raft-short
budget: 5m
campaigns:
  containers:
    run: register
    cluster: docker
    faults: "partition,kill,pause,clock"
    time: 30s
    weight: 4
  processes:
    run: append
    cluster: process
    faults: "partition,kill,pause"
    nodes: 3
    time: 20s
    weight: 2
  fixed bugs:            # the smallest runs that showed planted bugs, without the bugs
    plans: suites/plans
  seeds:                 # last, because its short runs fill whatever time is left
    sim: [register, append, sus]
