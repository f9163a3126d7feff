name: old
campaigns:
  search: {explore: register, system: store/ordeal.yaml, faults: "partition:one", pace: "2s,100ms", nodes: 3, clients: 9, keys: 1, rate: 30, time: 3s, timeout: 400ms, shrink: 0s, runs: 4}
