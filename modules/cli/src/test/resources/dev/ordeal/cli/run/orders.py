"""orders.py PORT BUG: orders that are created, and then paid through a provider."""
import json, socket, sys

bug, orders = sys.argv[2], []


def charge(ref):
    body = json.dumps({"ref": ref})
    with socket.create_connection((b"pay.example", 80)) as provider:
        provider.sendall(f"POST /charges HTTP/1.1\r\nHost: pay.example\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        provider.recv(4096)


def answer(method, ref, action=""):
    if method == "GET":
        found = [{"ref": ref}] if ref in orders else []
        return 200, {"results": found}
    if bug == "raises":
        print("KeyError: 'price'", flush=True)
        return 500, {}
    if bug == "nests" and action == "pay":
        return 200, "[" * 1000 + "]" * 1000
    if action == "pay":
        if ref not in orders:
            return 404, {}
        for copy in range(2 if bug == "charges-twice" else 1):
            charge(ref)
    elif bug != "loses-all" and (bug != "loses-some" or int(ref) % 3):
        orders.append(ref)
    return 201, {}


server = socket.create_server(("", int(sys.argv[1])))
while True:
    with server.accept()[0] as client:
        words = client.recv(4096).decode().split()
        if words:
            status, result = answer(words[0], *words[1].split("/")[2:])
            body = result if isinstance(result, str) else json.dumps(result)
            client.sendall(f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
