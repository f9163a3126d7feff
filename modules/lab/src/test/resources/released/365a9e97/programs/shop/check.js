// Ordeal calls this with the history of a run. A piece has one buyer, and an order one payment.
const lines = require("node:fs").readFileSync(process.argv[2], "utf8").split("\n").filter(Boolean).map((line) => JSON.parse(line));
const events = (type, f) => lines.filter((event) => event.type === type && event.f === f);

function violation(kind, sentence, ...evidence) {
  console.log(JSON.stringify({ kind, sentence, operations: evidence.map((event) => event.index) }));
  process.exitCode = 1;
}

const sales = {};
for (const sale of events("ok", "order")) {
  const piece = `piece ${sale.value.piece} of ${sale.key}`;
  const first = (sales[piece] ??= sale);
  if (first !== sale) violation("sold twice", `the orders ${first.value.order} and ${sale.value.order} both got ${piece}`, first, sale);
}

for (const payments of events("ok", "payments")) {
  for (const order of events("invoke", "order")) {
    const times = payments.value.filter((paid) => paid === order.value).length;
    if (times > 1) violation("paid twice", `order ${order.value} was paid ${times} times`, order, payments);
  }
}

if (!process.exitCode) console.log(`${Object.keys(sales).length} pieces have one buyer each, and nobody paid twice`);
