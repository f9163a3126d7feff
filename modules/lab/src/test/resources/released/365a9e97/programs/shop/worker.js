// Collects the payment of each order. An order leaves the queue only afterwards, so that a crash loses none.
const { setTimeout: delay } = require("node:timers/promises");
const redis = require("./redis");

// The second bug: after a crash or a broken connection, the same order is paid again.
const DEDUPE = process.env.FIXES.includes("dedupe") ? "if redis.call('LPOS', KEYS[1], ARGV[1]) then return nil end" : "";
const PAY = `${DEDUPE} return redis.call('RPUSH', KEYS[1], ARGV[1])`;

async function collect() {
  const unpaid = await redis("LINDEX", "unpaid", 0);
  if (!unpaid) return delay(50);
  const [product, order] = unpaid.split("/");
  if (await redis("EVAL", PAY, 1, `payments:${product}`, order)) console.log(`order ${order} is paid`);
  await delay(5); // An invoice would take as long.
  await redis("LREM", "unpaid", 1, unpaid);
}

async function main() {
  while (true) await collect().catch(() => delay(100));
}

main();
