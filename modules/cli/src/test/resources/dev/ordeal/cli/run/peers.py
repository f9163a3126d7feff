"""A store whose founder leads for ever. It exits if it is started or called in a way that a Raft store would not survive.

Usage: peers.py [--new | --join LEADER] ADDRESS DATA
"""
import json, os, socket, sys, time

*options, address, data = sys.argv[1:]
os.chdir(data)
values, last_request = {}, {}


def follow(leader):
    assert not os.path.exists("leader"), "a member already"
    with open("leader", "w") as file:
        file.write(leader)


def answer(method, path, body):
    if path == "/missing":
        return "404 Not Found", {}
    if path == "/init":
        assert json.loads(body) == {"id": 1, "address": address}, body
        follow(address)
        return "200 OK", {}
    if path.startswith("/members"):
        print("members", body, flush=True)
        return "200 OK", {}
    leader = open("leader").read() if os.path.exists("leader") else None
    if leader is None:
        return "503 No leader", {}
    if leader != address:
        return f"302 Found\r\nLocation: http://{leader}{path}", {}
    _, key, client, request = path.split("/")
    assert int(request) > last_request.get(client, 0), path
    last_request[client] = int(request)
    if method == "POST":
        values[key] = body
    return "200 OK", {key: values.get(key, "")}


host, port = address.split(":")
listener = socket.create_server((host, int(port)))
if options:
    follow(address if options == ["--new"] else options[1])
if options == ["--new"]:
    time.sleep(1)
    print("elected", flush=True)
while True:
    with listener.accept()[0] as connection, connection.makefile(newline="\r\n") as lines:
        head = []
        while line := lines.readline().strip():
            head.append(line)
        if head:
            length = sum(int(line.split(":")[1]) for line in head if line.lower().startswith("content-length"))
            status, content = answer(*head[0].split()[:2], lines.read(length))
            text = json.dumps(content)
            connection.sendall(f"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())
