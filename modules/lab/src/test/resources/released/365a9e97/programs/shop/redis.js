// A small Redis client, so that the example needs no packages. It reads only replies in ASCII.
const net = require("node:net");

let socket = null;
let waiting = [];

// The first reply in a text, and the rest of the text; undefined if the reply is not complete.
function parse(text) {
  const end = text.indexOf("\r\n");
  if (end < 0) return undefined;
  const head = text.slice(1, end), size = Number(head);
  let rest = text.slice(end + 2);
  if (text[0] === "+") return [head, rest];
  if (text[0] === "-") return [new Error(head), rest];
  if (text[0] === ":") return [size, rest];
  if (size < 0) return [null, rest];
  if (text[0] === "$") return rest.length < size + 2 ? undefined : [rest.slice(0, size), rest.slice(size + 2)];
  const list = [];
  while (list.length < size) {
    const element = parse(rest);
    if (!element) return undefined;
    list.push(element[0]);
    rest = element[1];
  }
  return [list, rest];
}

function connect() {
  let unread = "";
  socket = net.connect({ host: "redis", port: 6379, noDelay: true });
  socket.on("data", (data) => {
    unread += data;
    for (let reply; (reply = parse(unread)); unread = reply[1]) waiting.shift()(reply[0]);
  });
  socket.on("error", (error) => console.log("redis:", error.message));
  socket.on("close", () => {
    socket = null;
    for (const answer of waiting.splice(0)) answer(new Error("the connection to Redis broke"));
  });
}

module.exports = (...words) => new Promise((resolve, reject) => {
  if (!socket) connect();
  waiting.push((reply) => (reply instanceof Error ? reject(reply) : resolve(reply)));
  socket.write(`*${words.length}\r\n` + words.map((word) => `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`).join(""));
});
