"""The HTTP server of these applications."""
import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Callable


def serve(handle: Callable[[str, str], object], unavailable: type[Exception]) -> None:
    """Calls handle with the method and the last part of the path."""

    class Handler(BaseHTTPRequestHandler):
        def answer(self) -> None:
            try:
                status, body = 200, handle(self.command, self.path.rsplit("/", 1)[1])
            except unavailable as error:
                status, body = 503, type(error).__name__
            content = json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_GET = do_POST = answer

        def log_message(self, *arguments: object) -> None:
            pass

    ThreadingHTTPServer(("", 8000), Handler).serve_forever()
