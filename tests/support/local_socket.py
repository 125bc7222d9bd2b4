"""HTTP over a process's local control socket."""
import contextlib
import http.client
import json
import socket

ANSWER_S = 240


class UnixHttpConnection(http.client.HTTPConnection):
    def __init__(self, path):
        super().__init__("localhost", timeout=ANSWER_S)
        self.path = str(path)

    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self.path)


def read_status(path):
    """Returns the output of `guzheng status --json`, or None if the bank does not answer. It uses
    the socket, because starting the program for each poll would take most of a test's processor
    time."""
    with contextlib.closing(UnixHttpConnection(path)) as connection:
        try:
            connection.request("GET", "/control/status")
            answer = connection.getresponse()
            return json.loads(answer.read()) if answer.status == 200 else None
        except (OSError, http.client.HTTPException):
            return None
