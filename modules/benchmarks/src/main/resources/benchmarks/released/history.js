// What the checks share: the history, and the way to report a verdict.
const fs = require('fs');

const history = fs.readFileSync(process.argv[2], 'utf8').trim().split('\n').map(line => JSON.parse(line));

exports.events = (type, f) => history.filter(event => event.type === type && event.f === f);

exports.violated = violation => {
  console.log(JSON.stringify(violation));
  process.exit(1);
};

// Undecided if there was nothing to check.
exports.valid = (count, what) => {
  console.log(`${count} ${what}`);
  process.exit(count ? 0 : 2);
};
