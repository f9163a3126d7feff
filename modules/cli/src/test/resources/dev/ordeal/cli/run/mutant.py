"""A small replicated store of registers, and three mutants of it.

Arguments: the data directory, the node's name, NAME=HOST:PORT of the others, and the mutant.
The leader sends its whole state with a version (term, number). A node votes only for one whose version is at least its own.
"""

import json
import os
import random
import sys
import threading
import time
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

DATA, NAME, MUTANT = sys.argv[1], sys.argv[2], sys.argv[4]
PEERS = [entry.split("=")[1] for entry in sys.argv[3].split(",")]
FILE = f"{DATA}/state.json"

changed = threading.Condition()
state: dict[str, Any] = {"term": 0, "vote": None, "version": [0, 0], "values": {}}
leader: str | None = None
heard = time.monotonic()
votes: set[str] = set()
replicated: dict[str, list[int]] = {}


def save(**fields: Any) -> None:
    state.update(fields)
    with open(FILE + ".new", "w") as file:
        json.dump(state, file)
    os.replace(FILE + ".new", FILE)
    changed.notify_all()


def observe(term: int) -> None:
    global leader
    if term > state["term"]:
        leader = None
        save(term=term, vote=None)


def receive(message: dict[str, Any]) -> dict[str, Any]:
    global leader, heard
    with changed:
        observe(message["term"])
        accepts = message["term"] == state["term"]
        if accepts and "values" in message:
            leader = message["from"]
            if message["version"] > state["version"]:
                save(version=message["version"], values=message["values"])
        elif accepts:
            accepts = state["vote"] in (None, message["from"]) and message["version"] >= state["version"]
            if accepts:
                save(vote=message["from"])
        if accepts:
            heard = time.monotonic()
        return {"term": state["term"], "accepts": accepts}


def talk_to(peer: str) -> None:
    global leader
    sent = None
    while True:
        with changed:
            changed.wait_for(lambda: leader == NAME and sent != state["version"], 0.1)
            if leader != NAME and (leader or state["vote"] != NAME):
                continue
            sent = state["version"]
            message = {"from": NAME, "term": state["term"], "version": sent}
            if leader:
                message["values"] = state["values"]
        try:
            with urllib.request.urlopen(f"http://{peer}/", json.dumps(message).encode(), 0.5) as response:
                reply = json.load(response)
        except (OSError, ValueError):
            continue
        with changed:
            observe(reply["term"])
            if not reply["accepts"] or message["term"] != state["term"]:
                continue
            if "values" in message:
                replicated[peer] = sent
                changed.notify_all()
            elif not leader:
                votes.add(peer)
                if 2 * len(votes) >= len(PEERS):
                    leader = NAME
                    save(version=[state["term"], 0])


def stand_for_election() -> None:
    global leader, heard
    while True:
        patience = random.uniform(0.7, 1.4)
        time.sleep(0.2)
        with changed:
            if leader != NAME and time.monotonic() - heard > patience:
                leader, heard = None, time.monotonic()
                votes.clear()
                save(term=state["term"] + 1, vote=NAME)


def is_committed(version: list[int]) -> bool:
    copies = sum(stored[0] == version[0] and stored >= version for stored in replicated.values())
    return 2 * copies >= len(PEERS)


def execute(key: str, value: str | None = None, expected: str | None = None) -> tuple[int, str]:
    with changed:
        if leader != NAME:
            return 503, "not the leader"
        current = state["values"].get(key)
        values = state["values"]
        if value is None:
            answer = (404, "") if current is None else (200, current)
            if MUTANT == "leader-reads-locally" and is_committed([state["term"], 0]):
                return answer
        elif expected is None or expected == (current or "absent") or MUTANT == "cas-never-compares":
            answer, values = (200, ""), {**values, key: value}
        else:
            answer = (409, "")
        version = [state["term"], state["version"][1] + 1]
        save(version=version, values=values)
        if value is not None and MUTANT == "leader-acknowledges-at-once":
            return answer
        return answer if changed.wait_for(lambda: is_committed(version), 0.8) else (504, "no majority")


class Handler(BaseHTTPRequestHandler):
    def respond(self, status: int, body: str) -> None:
        try:
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body.encode())
        except OSError:
            pass

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if body:
            self.respond(200, json.dumps(receive(json.loads(body))))

    def do_GET(self) -> None:
        if self.path == "/leader":
            self.respond(200, json.dumps({"leader": leader or "", "term": state["term"]}))
        else:
            self.respond(*execute(self.path[1:]))

    def do_PUT(self) -> None:
        self.respond(*execute(*self.path[1:].split("/")))

    def log_message(self, *arguments: Any) -> None:
        pass


if os.path.exists(FILE):
    with open(FILE) as stored_file:
        state = json.load(stored_file)
for address in PEERS:
    threading.Thread(target=talk_to, args=(address,)).start()
threading.Thread(target=stand_for_election).start()
ThreadingHTTPServer.request_queue_size = 64
threading.Thread(target=ThreadingHTTPServer(("", 9000), Handler).serve_forever).start()
ThreadingHTTPServer(("", 8000), Handler).serve_forever()
