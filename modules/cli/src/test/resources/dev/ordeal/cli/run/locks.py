"""locks.py PORT SECONDS STATUS KEY...: the tenth request for one of these keys leaves it locked for so long. Until then it answers STATUS,
and /gone/KEY answers 404."""
import collections, json, socket, sys, time

port, seconds, locked_status = map(int, sys.argv[1:4])
requests, locked_until, done = collections.Counter(), {}, []
server = socket.create_server(("", port))
while True:
    with server.accept()[0] as client:
        words = client.recv(4096).decode().split()
        if not words:
            continue
        status, answer = 200, done
        if words[1].startswith("/gone/"):
            status = 404 if locked_until.get(words[1].split("/")[-1]) else 200
        elif words[0] == "POST":
            key = words[1].split("/")[-1]
            requests[key] += 1
            if key in sys.argv[4:] and requests[key] == 10:
                locked_until[key] = time.monotonic() + seconds
            if time.monotonic() < locked_until.get(key, 0):
                status = locked_status
            else:
                done.append(key)
        body = json.dumps(len(answer))
        client.sendall(f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
