"""Registers in one file, with a thread for each connection. With SAVE=in-place it has a bug: a crash in save() loses them all."""
import json, os, socket, sys, threading

host, port = sys.argv[1].split(":")
os.chdir(sys.argv[2])
lock = threading.Lock()


def save():
    name = "values" if os.environ["SAVE"] == "in-place" else "new"
    with open(name, "w") as file:
        file.write(json.dumps(values))
        file.flush()
        os.fsync(file.fileno())
    if name == "new":
        os.rename("new", "values")
    directory = os.open(".", os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)


def serve(connection):
    with connection:
        request = json.loads(connection.recv(4096) or "{}")
        if request:
            with lock:
                if request["f"] == "write":
                    values[request["key"]] = request["value"]
                    try:
                        save()
                    except OSError as error:
                        os.write(2, f"panic: {error}\n".encode())
                        os._exit(1)
                value = values.get(request["key"])
            try:
                connection.sendall(f"value {json.dumps(value):20}".encode())
            except OSError:
                pass


try:
    values = json.load(open("values"))
except (OSError, ValueError):
    values = {}
os.write(2, f"starts with {len(values)} keys\n".encode())
save()
listener = socket.create_server((host, int(port)))
while True:
    threading.Thread(target=serve, args=listener.accept()[:1]).start()
