"""Records the first connection of a real client to a server on this machine, for CapturedTrafficTest.

    python3 capture.py psql.traffic 5432 psql -h 127.0.0.1 -p PORT -c 'select 1'

PORT in the command becomes that of a proxy. Each line of the file is one write, percent-encoded: ">" of the client, "<" of the server.
"""
import select, socket, subprocess, sys, urllib.parse

file, port, *command = sys.argv[1:]
with socket.create_server(("127.0.0.1", 0)) as proxy, open(file, "w") as out:
    proxy.settimeout(60)
    program = subprocess.Popen([word.replace("PORT", str(proxy.getsockname()[1])) for word in command])
    with proxy.accept()[0] as client, socket.create_connection(("127.0.0.1", int(port))) as server:
        while (ready := select.select([client, server], [], [], 60)[0]) and (data := ready[0].recv(65536)):
            sign, receiver = (">", server) if ready[0] is client else ("<", client)
            print(sign, urllib.parse.quote_plus(data, safe="$*/:=,()'\"?{}"), file=out)
            receiver.sendall(data)
program.wait()
