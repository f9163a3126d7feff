"""Reads and writes registers through MongoDB's own driver, which finds the primary by itself. Its argument is the URI of the replica set."""
import json
import sys
import threading
from typing import Any

from pymongo import MongoClient, errors

Message = dict[str, Any]

# Less than the second that Ordeal waits, so that an operation without a primary is known to have failed.
SELECTION_TIMEOUT_MS = 700
TIMEOUT_MS = 2000
ALREADY_INITIALIZED = 23

driver = MongoClient(sys.argv[1], serverSelectionTimeoutMS=SELECTION_TIMEOUT_MS, socketTimeoutMS=TIMEOUT_MS, heartbeatFrequencyMS=500)
registers = driver.ordeal.registers
printing = threading.Lock()


def initiate(nodes: list[Message]) -> None:
    """Forms the replica set. Its members advertise the addresses at which they reach each other, as in production."""
    members = [{"_id": number, "host": node["addresses"]["client"]} for number, node in enumerate(nodes)]
    settings = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500}
    with MongoClient(nodes[0]["node"], directConnection=True, serverSelectionTimeoutMS=TIMEOUT_MS) as first:
        try:
            first.admin.command("replSetInitiate", {"_id": "ordeal", "members": members, "settings": settings})
        except errors.OperationFailure as error:
            if error.code != ALREADY_INITIALIZED:
                raise


def invoke(operation: Message) -> Message:
    match operation["f"]:
        case "setup":  # Ordeal repeats it until there is a primary that takes this write.
            initiate(operation["nodes"])
            registers.replace_one({"_id": "setup"}, {}, upsert=True)
        case "write":
            registers.replace_one({"_id": operation["key"]}, {"value": operation["value"]}, upsert=True)
        case "read":
            found = registers.find_one({"_id": operation["key"]}, max_time_ms=TIMEOUT_MS)
            return {"type": "ok", "value": found and found["value"]}
    return {"type": "ok"}


def respond(operation: Message) -> None:
    try:
        outcome = invoke(operation)
    except errors.PyMongoError as error:
        # A write that has reached a server may take effect, whatever the error says.
        was_sent = operation["f"] == "write" and not isinstance(error, errors.ServerSelectionTimeoutError)
        outcome = {"type": "info" if was_sent else "fail", "error": f"{type(error).__name__}: {error}"[:200]}
    with printing:
        print(json.dumps({"id": operation["id"], **outcome}), flush=True)


for line in sys.stdin:
    threading.Thread(target=respond, args=(json.loads(line),), daemon=True).start()
