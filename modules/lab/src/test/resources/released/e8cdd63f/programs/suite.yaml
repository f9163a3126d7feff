name: likes
budget: 20m
campaigns:
  search: {explore: operations, system: ordeal.yaml, shrink: 0s, runs: 4}
  counter: {run: counter, cluster: sim, faults: "partition,kill", nodes: 3, rate: 20, time: 8s, runs: 1}
