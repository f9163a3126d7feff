gone_after: 2
undecided_percent: 5
fail_on: unlisted
keep: {runs: 10, days: 10, size: 1, per_bug: 3}
known: {abcdef0123: {issue: "17", until: 2027-03-31}}
campaigns: {search: {explore: register, weight: 2, runs: 5}}
