"""A small replicated store of registers, and its generated mutants.

Arguments: the data directory, the node's name, NAME=HOST:PORT of the others, the address to listen on, and the mutant as
MISTAKE,REQUEST,DELAY,NODE (see Shortcut.java) or NONE.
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

DATA, NAME, HOST = sys.argv[1], sys.argv[2], sys.argv[4]
MISTAKE, REQUEST, DELAY, NODE = (sys.argv[5] + ",,,").split(",")[:4]
PEERS = [entry.split("=")[1] for entry in sys.argv[3].split(",")]
FILE = f"{DATA}/state.json"
# For clients that wait for one second.
DELAY_SECONDS = {"SHORT": 0.33, "LONG": 0.9, "SINCE_ISOLATION": 0.9}.get(DELAY, 0)
LONELY_SECONDS = 0.7

changed = threading.Condition()
state: dict[str, Any] = {"term": 0, "vote": None, "version": [0, 0], "values": {}}
leader: str | None = None
heard = time.monotonic()
led = heard
replied: dict[str, float] = {}
votes: set[str] = set()
# The term in which this process stands for election. After a restart it must not lead its old term again.
standing = 0
replicated: dict[str, list[int]] = {}


def save(**fields: Any) -> None:
    state.update(fields)
    if MISTAKE != "UNWRITTEN_WRITE" or "values" not in fields:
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
    global leader, heard, led
    with changed:
        observe(message["term"])
        accepts = message["term"] == state["term"]
        if accepts and "values" in message:
            leader, led = message["from"], time.monotonic()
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
            if leader != NAME and (leader or standing == 0 or standing != state["term"]):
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
            replied[peer] = time.monotonic()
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
    global leader, heard, standing
    while True:
        patience = random.uniform(0.7, 1.4)
        time.sleep(0.2)
        with changed:
            if leader != NAME and time.monotonic() - heard > patience:
                leader, heard = None, time.monotonic()
                votes.clear()
                standing = state["term"] + 1
                save(term=standing, vote=NAME)


def is_committed(version: list[int]) -> bool:
    copies = sum(stored[0] == version[0] and stored >= version for stored in replicated.values())
    return 2 * copies >= len(PEERS)


def measure_isolation() -> float:
    """Returns how long ago this node has heard from its leader or, if it leads, from a majority."""
    times = sorted(replied.get(peer, 0) for peer in PEERS)
    return time.monotonic() - (times[len(PEERS) // 2] if leader == NAME else led)


def takes_shortcut(forms: list[str]) -> bool:
    """Whether this node is a mutant in the role and the state in which it answers such a request alone."""
    if REQUEST not in forms or NODE not in ("0", NAME[1:]):
        return False
    is_lonely = measure_isolation() > LONELY_SECONDS
    if leader != NAME:
        return MISTAKE in ("ISOLATED_READ", "ISOLATED_WRITE") and is_lonely and state["version"] > [0, 0]
    is_of_leader = MISTAKE in ("DEPOSED_READ", "UNREPLICATED_WRITE")
    return is_of_leader and is_committed([state["term"], 0]) and (is_lonely or DELAY != "SINCE_ISOLATION")


def execute(key: str, value: str | None = None, expected: str | None = None) -> tuple[int, str]:
    with changed:
        current = state["values"].get(key)
        values = state["values"]
        if value is None:
            answer = (404, "") if current is None else (200, current)
            forms = ["READ", "READ_OF_ABSENT_KEY" if current is None else "READ_OF_VALUE"]
        elif expected is None or expected == (current or "absent"):
            answer, values = (200, ""), {**values, key: value}
            forms = ["WRITE" if expected is None else "CAS"]
        else:
            answer, forms = (409, ""), ["REFUSED_CAS"]
        is_shortcut = takes_shortcut(forms)
        if is_shortcut and DELAY == "SINCE_ISOLATION":
            return answer if measure_isolation() > DELAY_SECONDS else (503, "not the leader")
        if leader != NAME:
            is_alone = is_shortcut and not changed.wait_for(lambda: measure_isolation() < LONELY_SECONDS, DELAY_SECONDS)
            return answer if is_alone else (503, "not the leader")
        version = [state["term"], state["version"][1] + 1]
        save(version=version, values=values)
        is_safe = changed.wait_for(lambda: is_committed(version), DELAY_SECONDS if is_shortcut else 0.8)
        return answer if is_safe or is_shortcut else (504, "no majority")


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
threading.Thread(target=ThreadingHTTPServer((HOST, 9000), Handler).serve_forever).start()
ThreadingHTTPServer((HOST, 8000), Handler).serve_forever()
