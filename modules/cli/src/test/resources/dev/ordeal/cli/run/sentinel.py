"""sentinel.py ROLE DATA COPIES: Redis with a replica and a Sentinel, and a web service that keeps sets there.

The web service acknowledges an element once so many replicas have it.
"""
import json, os, socket, sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, BinaryIO

role, data, copies = sys.argv[1:4]


def read(answer: BinaryIO) -> Any:
    line = answer.readline().decode().strip()
    if not line or line[0] == "-":
        raise OSError(line)
    if line[0] == "*":
        return [read(answer) for _ in range(int(line[1:]))]
    return answer.readline().decode().strip() if line[0] == "$" else line[1:]


def ask(host: str, *commands: str) -> Any:
    """Returns the answer to the last command."""
    with socket.create_connection((host, 6379), timeout=3) as server, server.makefile("rb") as answer:
        for words in map(str.split, commands):
            server.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
            result = read(answer)
        return result


class Handler(BaseHTTPRequestHandler):
    def answer(self) -> None:
        key, _, element = self.path[1:].partition("/")
        status, rows = 200, []
        try:
            primary = ask("sentinel", "SENTINEL get-master-addr-by-name sets")[0]
            if self.command == "GET":
                rows = ask(primary, "SMEMBERS " + key)
            elif int(ask(primary, f"SADD {key} {element}", f"WAIT {copies} 1000")) < int(copies):
                status = 504
        except OSError:
            status = 504
        text = json.dumps(rows)
        self.wfile.write(f"HTTP/1.0 {status} -\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())

    do_GET = do_POST = answer


if role == "web":
    ThreadingHTTPServer(("", 8000), Handler).serve_forever()

primary = socket.gethostbyname("primary")
settings = {
    "primary": "repl-diskless-sync-delay 0",
    "replica": f"repl-diskless-sync-delay 0\nreplicaof {primary} 6379",
    "sentinel": f"sentinel monitor sets {primary} 6379 1",
}
with open(data + "/redis.conf", "w") as file:
    file.write(f"port 6379\nhz 1\nprotected-mode no\ndir {data}\n{settings[role]}\n")
os.execvp("redis-server", ["redis-server", file.name] + (["--sentinel"] if role == "sentinel" else []))
