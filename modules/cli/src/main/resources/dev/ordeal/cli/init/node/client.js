// Connects Ordeal to your system. It reads operations from standard input and writes their results to standard output, one
// JSON object per line. One process serves all clients of a run. It may answer operations in any order.
//
//     {"id":7,"lane":3,"node":"127.0.0.1:20002","name":"n2","f":"write","key":"x","value":"5"}
//     {"id":7,"type":"ok"}
//
// The type of a result is "ok" if the operation succeeded, "fail" if it certainly had no effect and never will have one, and
// "info" if that is unknown, for example after a timeout.
// Never retry an operation: Ordeal would see one operation where there were two. Print logs to standard error.
const readline = require("node:readline");

// Sends a request to a node. Change this for your system. A refused connection means that the operation had no effect.
async function ask(node, request) {
  try {
    const answer = await fetch(`http://${node}/`, {
      method: "POST",
      body: JSON.stringify(request),
      signal: AbortSignal.timeout(2000),
    });
    return await answer.json();
  } catch (e) {
    const refused = e.cause?.code === "ECONNREFUSED";
    return { type: refused ? "fail" : "info", error: String(e.cause ?? e) };
  }
}

// Carries out one operation. The value of a cas is a pair: the expected value (null: the key is absent) and the new value.
async function carryOut({ node, f, key, value }) {
  switch (f) {
    case "setup": // comes first, and again until it succeeds: for example, create a table
    case "close": // the client of this lane has ended: close its connection, if it has one
      return { type: "ok" };
    case "read":
    case "write":
    case "cas": // if it finds another value than the expected one, answer {"type": "fail", "observed": true}
      return ask(node, { f, key, value });
    default:
      return { type: "fail", error: "this client has no " + f };
  }
}

readline.createInterface({ input: process.stdin }).on("line", async (line) => {
  const operation = JSON.parse(line);
  const outcome = await carryOut(operation).catch((e) => ({ type: "info", error: String(e) }));
  process.stdout.write(JSON.stringify({ id: operation.id, ...outcome }) + "\n");
});
