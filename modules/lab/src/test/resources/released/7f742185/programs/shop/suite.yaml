name: shop
budget: 10m
campaigns:
  exception: {run: operations, system: exception.yaml, cluster: virtual, faults: none, time: 3s, rate: 5, runs: 1}
  signal: {run: operations, system: signal.yaml, cluster: virtual, faults: none, time: 3s, rate: 5, runs: 1}
  registers: {sim: register, bug: local-read, time: 2s, runs: 3}
  counter: {run: counter, cluster: sim, faults: "partition,kill", nodes: 3, rate: 10, time: 8s, runs: 1}
