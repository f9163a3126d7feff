name: shop
budget: 5m
campaigns:
  orders: {run: operations, system: ordeal.yaml, cluster: virtual, faults: "kill:db", time: 3s, rate: 5, runs: 1}
