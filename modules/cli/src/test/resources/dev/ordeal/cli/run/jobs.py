"""jobs.py PORT SECONDS...: books each job once after each of these delays. jobs.py HISTORY: checks that each was booked once."""
import json, os, socket, sys, time

if len(sys.argv) == 2:
    done = [event for event in map(json.loads, open(sys.argv[1])) if event["type"] == "ok"]
    (ledger,) = [event["value"] for event in done if event["f"] == "ledger"]
    for job in (event["value"] for event in done if event["f"] == "submit"):
        if ledger.count(job) != 1:
            print(f"job {job['job']} was booked {ledger.count(job)} times")
            sys.exit(1)
    sys.exit(0)

bookings = []
lifetime = float(os.environ.get("LIFETIME", "inf"))
server = socket.create_server(("", int(sys.argv[1])))
while True:
    with server.accept()[0] as client:
        words = client.recv(4096).decode().split()
        if not words:
            continue
        method, path = words[:2]
        job = {"job": path.split("/")[-1]}
        ledger = [booked for due, booked in bookings if 0 <= time.monotonic() - due < lifetime]
        status, answer = 200, job
        if path == "/ledger":
            answer = ledger
            if method == "DELETE":
                bookings.clear()
        elif method == "POST":
            bookings += [(time.monotonic() + int(delay), job) for delay in sys.argv[2:]]
        elif job not in ledger:
            status = 404
        body = json.dumps(answer)
        client.sendall(f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
