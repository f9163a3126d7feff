// Sells the numbered pieces of limited products. A lock in Redis lets one instance at a time take the next number.
const { createServer } = require("node:http");
const { json } = require("node:stream/consumers");
const { setTimeout: delay } = require("node:timers/promises");
const redis = require("./redis");

// The first bug: the lock expires, and an instance that was stalled for longer sells all the same.
const FENCE = process.env.FIXES.includes("fence") ? "if redis.call('GET', 'lock:' .. ARGV[1]) ~= ARGV[2] then return nil end" : "";
const SELL = `${FENCE}
  redis.call('SET', 'last:' .. ARGV[1], ARGV[3])
  redis.call('DEL', 'lock:' .. ARGV[1])
  return redis.call('RPUSH', 'unpaid', ARGV[1] .. '/' .. ARGV[2])`;

async function sell(product, order) {
  const locked = await redis("SET", `lock:${product}`, order, "NX", "PX", 250);
  if (!locked) return { status: 409, body: "somebody else is buying" };
  const piece = 1 + Number(await redis("GET", `last:${product}`));
  await delay(15); // A fraud check would take as long.
  const sold = await redis("EVAL", SELL, 0, product, order, piece);
  if (!sold) return { status: 409, body: "the lock has expired" };
  console.log(`sold piece ${piece} of ${product} to order ${order}`);
  return { status: 201, body: { order, piece } };
}

async function answer(request) {
  const [, product, resource] = request.url.match(/^\/products\/(\w+)\/(\w+)$/) ?? [];
  switch (`${request.method} ${resource}`) {
    case "POST orders": return sell(product, (await json(request)).order);
    case "GET payments": return { status: 200, body: await redis("LRANGE", `payments:${product}`, 0, -1) };
    default: return { status: 404, body: "no such resource" };
  }
}

createServer(async (request, response) => {
  const { status, body } = await answer(request).catch((error) => ({ status: 500, body: error.message }));
  response.statusCode = status;
  response.end(JSON.stringify(body));
}).listen(8000);
