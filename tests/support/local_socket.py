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


def ask_socket(path, route, request=None):
    """Returns what a command would print with --json, or None after a refusal or without an answer.
    Starting the program for each poll would take most of a test's processor time."""
    with contextlib.closing(UnixHttpConnection(path)) as connection:
        try:
            if request is None:
                connection.request("GET", route)
            else:
                connection.request("POST", route, json.dumps(request),
                                   {"Content-Type": "application/json"})
            answer = connection.getresponse()
            return json.loads(answer.read()) if answer.status == 200 else None
        except (OSError, http.client.HTTPException):
            return None


def read_status(path):
    """Returns the output of `guzheng status --json`, or None if the bank does not answer."""
    return ask_socket(path, "/control/status")
