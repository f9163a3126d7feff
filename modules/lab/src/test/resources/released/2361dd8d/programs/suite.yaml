name: likes
budget: 20m
campaigns:
  search: {explore: operations, system: ordeal.yaml, shrink: 0s, runs: 4}
  raft: {run: register, cluster: sim, bug: follower-read, nodes: 3, keys: 1, rate: 20, time: 1s, runs: 1}
