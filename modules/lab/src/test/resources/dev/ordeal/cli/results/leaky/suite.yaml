budget: 2m
campaigns:
  calm: {run: register, system: ordeal.yaml, faults: none, time: 1s, rate: 10, runs: 1}
  steps: {run: register, system: ordeal.yaml, faults: login, time: 2s, rate: 10, runs: 1}
  search: {explore: register, system: ordeal.yaml, faults: pause, runs: 1, shrink: 0s}
  trigger: {plans: trigger.json}
