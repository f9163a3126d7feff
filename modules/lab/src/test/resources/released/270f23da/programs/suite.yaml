name: both
budget: 30m
campaigns:
  likes: {explore: operations, system: ordeal.yaml, shrink: 0s, runs: 4}
  store: {explore: register, system: store/ordeal.yaml, faults: "partition:one", clients: 9, keys: 1, rate: 30, time: 3s, timeout: 400ms, shrink: 0s, runs: 7}
  counter: {run: counter, cluster: sim, faults: "partition,kill", nodes: 3, rate: 10, time: 8s, runs: 1}
