"""Starts page API requests and leaves them unfinished."""
import io
import json
import select
import socket

from PIL import Image
from support.page_client import BOUNDARY, PREFIXES

MIB = 1024 * 1024


def photo(size, mark=0):
    """A real picture, followed by as many bytes as make up the size."""
    file = io.BytesIO()
    Image.new("L", (8, 8), mark).save(file, "JPEG")
    return file.getvalue().ljust(size, b"\0")


def send_request_headers(client, method, path, *fields):
    """Sends a request's headers in the client's session, and returns the open socket."""
    connection = socket.socket()
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    connection.settimeout(120)
    connection.connect(("127.0.0.1", client.port))
    lines = [f"{method} {PREFIXES[client.side]}{path} HTTP/1.1", "Host: 127.0.0.1",
             *(f"{name}: {value}" for name, value in client.headers.items()), *fields]
    connection.sendall("\r\n".join([*lines, "", ""]).encode())
    return connection


def begin_upload(client, path, size=20 * MIB):
    """Returns (socket, refusal). The refusal is None if the server has asked for the body."""
    connection = send_request_headers(
        client, "POST", f"with-files/{path}", f"Content-Length: {size}",
        f"Content-Type: multipart/form-data; boundary={BOUNDARY}", "Expect: 100-continue")
    answer = connection.recv(4096)
    if answer.startswith(b"HTTP/1.1 100"):
        return connection, None
    connection.close()
    return connection, json.loads(answer.partition(b"\r\n\r\n")[2])


def begin_download(client, path):
    """Returns (socket, status), leaving the body unread."""
    connection = send_request_headers(client, "GET", path)
    select.select([connection], [], [], 120)
    return connection, int(connection.recv(12, socket.MSG_PEEK).split()[1])
