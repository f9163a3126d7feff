"""Asks store.py, with a connection for each operation."""
import json, os, socket, sys, threading


def ask(request):
    answer = {"type": "ok"}
    if len(json.dumps(request)) > 4096:
        answer = {"type": "fail", "error": "the store reads only 4096 bytes"}
    elif request["f"] in ("read", "write"):
        host, port = request["node"].split(":")
        try:
            with socket.socket() as connection:
                connection.connect((host, int(port)))
                connection.sendall(json.dumps(request).encode())
                value = json.loads(connection.recv(4096)[len("value"):])
            if request["f"] == "read":
                answer["value"] = value
        except ConnectionRefusedError:
            answer = {"type": "fail"}
        except (OSError, ValueError):
            answer = {"type": "info"}
    os.write(1, (json.dumps({"id": request["id"], **answer}) + "\n").encode())


for line in sys.stdin:
    threading.Thread(target=ask, args=[json.loads(line)], daemon=True).start()
