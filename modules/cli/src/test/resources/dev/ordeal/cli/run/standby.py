"""standby.py OTHER: one of two replicas, which copies the rows of the primary asynchronously. standby.py A B: the proxy in front of them."""
import json, os, socket, sys, threading, time

# The replica with the greater ticket begins as the primary.
state = {"ticket": os.urandom(8).hex(), "epoch": 0, "primary": False, "rows": {}}


def call(host, request):
    with socket.create_connection((host, 8000), timeout=1) as connection:
        connection.sendall(f"{request} HTTP/1.1\r\n\r\n".encode())
        return json.loads(connection.makefile().read().partition("\n\n")[2])


def replicate(other):
    heard, was_primary = time.monotonic(), False
    while True:
        try:
            theirs = call(other, "GET /state")
            if state["epoch"] == 0 and state["ticket"] > theirs["ticket"]:
                state.update(epoch=1, primary=True)
            elif theirs["primary"] and theirs["epoch"] >= state["epoch"]:
                state.update(epoch=theirs["epoch"], primary=False, rows=theirs["rows"])
            heard, was_primary = time.monotonic(), state["primary"]
        except (OSError, ValueError):
            silence = time.monotonic() - heard
            if was_primary and silence > 30:
                state["primary"] = False
            elif not was_primary and not state["primary"] and silence > 40:
                state.update(epoch=state["epoch"] + 1, primary=True)
        time.sleep(3)


def answer(method, path):
    if len(sys.argv) == 3:
        primaries = [host for host in sys.argv[1:] if call(host, "GET /state")["primary"]]
        return call(primaries[0], f"{method} {path}")
    if path == "/state":
        return state
    rows = state["rows"].setdefault(path.split("/")[2], [])
    if method == "POST":
        rows.append(path.split("/")[3])
    if path.startswith("/row/"):
        return [{"value": row} for row in rows if row == path.split("/")[3]]
    return rows


server = socket.create_server(("", 8000))
if len(sys.argv) == 2:
    print("replica starts", flush=True)
    print("waiting for the other one", flush=True)
    threading.Thread(target=replicate, args=sys.argv[1:], daemon=True).start()
while True:
    with server.accept()[0] as client:
        try:
            status, body = 200, json.dumps(answer(*client.recv(4096).decode().split()[:2]))
        except (OSError, ValueError, IndexError, TypeError):
            status, body = 503, ""
        client.sendall(f"HTTP/1.1 {status} X\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}".encode())
