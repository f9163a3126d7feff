"""The API of an issue tracker, with three bugs. The reference finds each of them.

FIXED=yes   changes an issue in one call, which fixes the lost update
MAIL=HOST   announces each new issue through this mail service, and sends a mail twice if its response is lost
VERSION=2   stores the title under another name, and loses the titles that version 1 has stored
"""
import os
from web import call, serve

FIXED, MAIL = os.getenv("FIXED") == "yes", os.getenv("MAIL")
TITLE = "summary" if os.getenv("VERSION") == "2" else "title"
TOKEN = "c2Vzc2lvbi1vZi1hbGljZQ"


def store(request, body=None):
    fields = {TITLE if name == "title" else name: value for name, value in (body or {}).items()}
    status, found = call("store", 7000, request, fields)
    if status != 200:
        return status, found
    return status, list(map(to_issue, found)) if isinstance(found, list) else to_issue(found)


def to_issue(document):
    return {"id": document["id"], "title": document.get(TITLE), "state": document["state"]}


def create(title):
    _, issue = store("POST /documents", {"title": title, "state": "open"})
    if MAIL:
        try:
            call(MAIL, 80, "POST /messages", {"issue": issue["id"]})
        except OSError:
            call(MAIL, 80, "POST /messages", {"issue": issue["id"]})
    return 201, issue


def change(number, fields):
    if FIXED:
        return store(f"PATCH /documents/{number}", fields)
    _, issue = store(f"GET /documents/{number}")
    return store(f"PUT /documents/{number}", {**issue, **fields})


def handle(method, words, body, headers):
    if words == ["login"]:
        return (200, {"token": TOKEN}) if body["password"] == "pw" else (401, {})
    if headers.get("authorization") != f"Bearer {TOKEN}":
        return 401, {}
    if words == ["issues"]:
        return create(body["title"]) if method == "POST" else store("GET /documents")
    return store(f"GET /documents/{words[1]}") if method == "GET" else change(words[1], body)


serve(8000, handle)
