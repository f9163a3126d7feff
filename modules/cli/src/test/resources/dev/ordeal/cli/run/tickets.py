"""Appends to lists in a store, under a lock with a lease of five minutes. Unless the store is fenced, it takes the write of a holder
whose lease has expired."""
import json, socket, sys, threading, time

LEASE_SECONDS = 300
lists, locks = {}, {}
one_at_a_time = threading.Lock()


def store(method, words):
    verb, key, token, *values = words
    holder, expiry = locks.get(key, ("", 0))
    if verb == "lock":
        if time.time() < expiry:
            return 423, []
        locks[key] = token, time.time() + LEASE_SECONDS
    elif verb == "write":
        if sys.argv[2] == "fenced" and holder != token:
            return 423, []
        lists[key] = values
    elif verb == "unlock" and holder == token:
        del locks[key]
    return 200, lists.get(key, [])


def call(method, *words):
    with socket.create_connection(("store", 7000)) as connection:
        connection.sendall(f"{method} /{'/'.join(words)} HTTP/1.1\r\nHost: store\r\n\r\n".encode())
        head, body = connection.makefile().read().split("\n\n")
        return int(head.split()[1]), json.loads(body)


def web(method, words):
    if method == "GET":
        return call("GET", "read", words[0], "-")
    key, value = words
    status, values = call("POST", "lock", key, value)
    if status == 200:
        status, values = call("PUT", "write", key, value, *values, value)
        call("DELETE", "unlock", key, value)
    return status, values


def answer(client):
    with client:
        try:
            method, path = client.recv(65536).decode().split()[:2]
            with one_at_a_time:
                status, values = serve(method, path.split("/")[1:])
            body = json.dumps(values)
            client.sendall(f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        except (OSError, ValueError):
            pass


serve, port = {"store": (store, 7000), "web": (web, 8000)}[sys.argv[1]]
server = socket.create_server(("", port))
while True:
    threading.Thread(target=answer, args=[server.accept()[0]]).start()
