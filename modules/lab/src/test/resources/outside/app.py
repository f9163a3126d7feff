"""Charges each order at a payment provider, and tries again after any failure. POST /call/NAME calls the provider with another client."""
import json, os, ssl, subprocess, time, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

URL = "https://api.payments.example/charges"
HERE = os.path.dirname(os.path.abspath(__file__))
TLS = ssl.create_default_context()
TLS.verify_flags |= ssl.VERIFY_X509_STRICT
CLIENTS = {
    "curl": 'curl -fsS -d order=curl "$0"',
    "tls12": 'curl -fsS --tls-max 1.2 -H "Connection: close" -d order=tls12 "$0" "$0"',
    "plain": "curl -fsS -d order=plain http://api.payments.example/charges",
    "copied": 'cp /etc/ssl/certs/ca-certificates.crt /tmp/copy && curl -fsS --cacert /tmp/copy -d order=copied "$0"',
    "requests": """/usr/bin/python3 -c 'import requests, sys; requests.post(sys.argv[1], {"order": "requests"}).raise_for_status()' "$0" """,
    "bundled": 'curl -fsS --cacert vendored/cacert.pem --capath /nowhere -d order=bundled "$0"',
    "node": """node -e 'fetch(process.argv[1], {method: "POST", body: JSON.stringify({order: "node"})}).then(r => r.json())' "$0" """,
    "go": './charge "$0"',
    "java": 'java -XX:TieredStopAtLevel=1 -cp . Charge "$0"',
}


def charge(order):
    headers = {"Idempotency-Key": order} if os.environ.get("KEY") == "sent" else {}
    request = urllib.request.Request(URL, json.dumps({"order": order}).encode(), headers)
    while True:
        try:
            with urllib.request.urlopen(request, timeout=1, context=TLS) as response:
                # Bytes of the handshake, so that the history differs if TLS does not repeat.
                return response.fp.raw._sock.get_channel_binding().hex() + " " + json.load(response)["id"]
        except OSError as error:
            print(order, error, flush=True)
            time.sleep(0.5)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        _, action, name = self.path.split("/")
        answer = charge(name) if action == "orders" else str(subprocess.call(["sh", "-c", CLIENTS[name], URL], cwd=HERE))
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer.encode())


ThreadingHTTPServer(("0.0.0.0", 8000), Handler).serve_forever()
