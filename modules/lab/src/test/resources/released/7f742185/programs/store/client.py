"""Connects Ordeal to your system. It reads operations from standard input and writes their results to standard output, one
JSON object per line. One process serves all clients of a run. It may answer operations in any order.

    {"id":7,"lane":3,"node":"127.0.0.1:20002","name":"n2","f":"write","key":"x","value":"5"}
    {"id":7,"type":"ok"}

The type of a result is "ok" if the operation succeeded, "fail" if it certainly had no effect and never will have one, and
"info" if that is unknown, for example after a time-out.
Never retry an operation: Ordeal would see one operation where there were two. Print logs to standard error."""
import json, sys, threading, urllib.error, urllib.request

printing = threading.Lock()


def ask(node, request):
    """Sends a request to a node. Change this for your system. A refused connection means that the operation had no effect."""
    try:
        body = json.dumps(request).encode()
        with urllib.request.urlopen(f"http://{node}/", body, timeout=2) as answer:
            return json.load(answer)
    except urllib.error.URLError as e:
        refused = isinstance(e.reason, ConnectionRefusedError)
        return {"type": "fail" if refused else "info", "error": str(e.reason)}


def carry_out(operation):
    """Carries out one operation. The value of a cas is a pair: the expected value (null: the key is absent) and the new value."""
    f, key, value = operation["f"], operation.get("key"), operation.get("value")
    if f == "setup":  # comes first, and again until it succeeds: for example, create a table
        return {"type": "ok"}
    if f == "close":  # the client of this lane has ended: close its connection, if it has one
        return {"type": "ok"}
    if f in ("read", "write", "cas"):
        # If a cas finds another value than the expected one, answer {"type": "fail", "observed": true}
        return ask(operation["node"], {"f": f, "key": key, "value": value})
    return {"type": "fail", "error": "this client has no " + f}


def answer(operation):
    try:
        outcome = carry_out(operation)
    except Exception as e:
        outcome = {"type": "info", "error": repr(e)}
    with printing:
        print(json.dumps({"id": operation["id"], **outcome}), flush=True)


for line in sys.stdin:
    threading.Thread(target=answer, args=(json.loads(line),), daemon=True).start()
