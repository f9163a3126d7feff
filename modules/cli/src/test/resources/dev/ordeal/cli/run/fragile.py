"""A store that exits when its disk is full, and has a segmentation fault if it starts as the node that its second argument names."""
import ctypes
import errno
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

port, crashing, node, data = sys.argv[1:]
if node == crashing:
    ctypes.string_at(0)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        status = 200
        try:
            with open(data + "/log", "ab", buffering=0) as log:
                log.write(b"x" * 10000)
        except OSError as error:
            if error.errno == errno.ENOSPC:
                print(error, flush=True)
                os._exit(1)
            status = 503
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *arguments):
        pass


HTTPServer(("", int(port)), Handler).serve_forever()
