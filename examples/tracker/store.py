"""The tracker's database: JSON documents over HTTP. Each change is synced to a log before it is acknowledged."""
import json, os, sys, threading
from web import serve

lock = threading.Lock()
path = os.path.join(sys.argv[1], "changes.jsonl")
log = open(path, "a+")
os.fsync(os.open(sys.argv[1], os.O_RDONLY))  # so that the new file survives a power failure
log.seek(0)
documents = {}
for line in log:
    try:
        documents.update(json.loads(line))
    except ValueError:
        pass  # a crash has torn this change, so it was never acknowledged


def handle(method, words, body, headers):
    with lock:
        if method == "GET" and len(words) == 1:
            return 200, list(documents.values())
        name = str(1001 + len(documents)) if method == "POST" else words[1]
        if method != "POST" and name not in documents:
            return 404, {}
        if method != "GET":
            kept = documents[name] if method == "PATCH" else {}
            documents[name] = {**kept, **body, "id": int(name)}
            log.write("\n" + json.dumps({name: documents[name]}))
            log.flush()
            os.fsync(log.fileno())
        return 200, documents[name]


serve(7000, handle)
