"""An id is the name of a node and its next number."""
import json, socket, sys


def generate(request):
    try:
        with socket.create_connection(tuple(request["node"].split(":")), timeout=0.2) as connection:
            connection.sendall(b"INCR id\r\n")
            reply = connection.makefile().readline().strip()
    except OSError as failure:
        reply = str(failure)
    return {"type": "ok", "value": request["name"] + reply} if reply.startswith(":") else {"type": "info", "error": reply}


for request in map(json.loads, sys.stdin):
    outcome = generate(request) if request["f"] == "generate" else {"type": "ok"}
    print(json.dumps({"id": request["id"], **outcome}), flush=True)
