"""Records the connections of a real client to a server on this machine, for CapturedTrafficTest.

    python3 capture.py psql.traffic 5432 psql -h 127.0.0.1 -p PORT -c 'select 1'

PORT in the command becomes that of a proxy. For a server that advertises its address, as Kafka does, choose it with PROXY_PORT.
Each line of the file is one write, percent-encoded: ">" of the client, "<" of the server. From the second connection on, its number
follows that sign.
"""
import os, select, socket, subprocess, sys, urllib.parse

file, port, *command = sys.argv[1:]
routes: dict[socket.socket, tuple[str, socket.socket]] = {}
connections = 0
with socket.create_server(("127.0.0.1", int(os.environ.get("PROXY_PORT", 0)))) as proxy, open(file, "w") as out:
    program = subprocess.Popen([word.replace("PORT", str(proxy.getsockname()[1])) for word in command])
    while (ready := select.select([proxy, *routes], [], [], 0.5)[0]) or program.poll() is None:
        if proxy in ready:
            connections += 1
            number = str(connections) if connections > 1 else ""
            client, server = proxy.accept()[0], socket.create_connection(("127.0.0.1", int(port)))
            routes |= {client: (">" + number, server), server: ("<" + number, client)}
        elif ready:
            sign, receiver = routes[ready[0]]
            try:
                data = ready[0].recv(65536)
                receiver.sendall(data)
            except ConnectionError:
                data = b""
            if data:
                print(sign, urllib.parse.quote_plus(data, safe="$*/:=,()'\"?{}"), file=out)
            else:
                for end in ready[0], receiver:
                    del routes[end]
                    end.close()
sys.exit(program.returncode)
