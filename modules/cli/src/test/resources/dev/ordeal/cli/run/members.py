"""members.py ID DATA LEADER [ARGUMENTS…]: n1 keeps the registers and the list of members in files. The other nodes pass requests on to it."""
import os, socket, sys

me, data, leader = sys.argv[1], sys.argv[2], sys.argv[3].split(",")[0].split(":")
print("starts with", sys.argv[4:], "and", sorted(os.listdir(data)), flush=True)
if "--wrong" in sys.argv:
    sys.exit("unknown option --wrong")
open(f"{data}/identity", "w").close()


def answer(method, path):
    words = path.split("/")[1:]
    if words[0] == "leader":
        return 200, "n1"
    if me != "n1":
        with socket.create_connection((leader[0], int(leader[1])), timeout=0.3) as connection:
            connection.sendall(f"{method} {path} HTTP/1.1\r\n\r\n".encode())
            response = connection.makefile().read()
        return int(response.split()[1]), response.partition("\n\n")[2]
    file = f"{data}/{words[0]}-{words[1]}"
    if words[0] == "members":
        return 200, " ".join(node for node in ("n1", "n2", "n3") if not os.path.exists(f"{data}/removed-{node}"))
    if words[0] == "compact":
        for name in os.listdir(data):
            os.remove(f"{data}/{name}")
    elif method == "PUT":
        with open(file + ".new", "w") as new:
            new.write(words[-1])
        os.rename(file + ".new", file)
        print("stored", len(words[-1]), "bytes", flush=True)
    elif not os.path.exists(file):
        return 404, ""
    elif method == "DELETE":
        os.remove(file)
    else:
        return 200, open(file).read()
    return 200, ""


server = socket.create_server(("", 8000))
while True:
    with server.accept()[0] as client:
        try:
            status, body = answer(*client.recv(4096).decode().split()[:2])
        except (OSError, IndexError, TypeError) as error:
            print(error, flush=True)
            status, body = 503, ""
        try:
            client.sendall(f"HTTP/1.1 {status} X\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}".encode())
        except OSError:
            pass
