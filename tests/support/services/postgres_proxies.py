"""Loopback stand-ins for a host in database_url: a proxy in front of a private PostgreSQL server, a
connection pooler, or another vendor's server. Clients connect without TLS."""
import contextlib
import socket
import socketserver
import struct
import threading

PLAIN = "sslmode=disable&gssencmode=disable"


def protocol_message(kind, body):
    return kind + struct.pack(">I", len(body) + 4) + body


HANGS_UP = b""
REFUSES_LOGIN = protocol_message(b"E", b"SFATAL\0C28000\0Mno pg_hba.conf entry for this host\0\0")
# The first reply of an openGauss server, which asks for a SHA-256 login.
OPEN_GAUSS = protocol_message(b"R", struct.pack(">II", 10, 2) + b"0" * 72)


def read_protocol_message(source, has_type_byte=True):
    head = source.recv(4 + has_type_byte, socket.MSG_WAITALL)
    if len(head) < 4 + has_type_byte:
        raise ConnectionError
    rest = int.from_bytes(head[-4:], "big") - 4
    return head + (source.recv(rest, socket.MSG_WAITALL) if rest else b"")


def read_messages_until(source, final_types):
    messages = [read_protocol_message(source)]
    while messages[-1][0] not in final_types:
        messages.append(read_protocol_message(source))
    return messages


class PostgresProxyBase(socketserver.ThreadingTCPServer):
    daemon_threads, request_queue_size = True, 64

    def __init__(self, server):
        super().__init__(("127.0.0.1", 0), None)
        self.port, self.clients = self.server_address[1], []
        self.host = f"127.0.0.1:{self.port}"
        self.upstream_path = f"\0{(server.folder / 'socket').read_text()}/.s.PGSQL.5432"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def connect_upstream(self):
        upstream = socket.socket(socket.AF_UNIX)
        upstream.connect(self.upstream_path)
        return upstream

    def finish_request(self, request, _address):
        request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.clients.append(request)
        with contextlib.suppress(OSError):
            self.serve(request)

    def serve(self, client):
        raise NotImplementedError


class FaultyPostgresProxy(PostgresProxyBase):
    """A PostgreSQL proxy that forwards all traffic, or replies to a client's first message with
    `answer` if that is set. The hook `meddle(client, sent)` returns the bytes to forward."""

    def __init__(self, server, answer=None):
        self.answer, self.meddle = answer, lambda _, sent: sent
        super().__init__(server)

    def cut_connections(self, later_reply):
        """Cuts all client connections, and replies to later ones with the bytes in
        `later_reply`."""
        self.answer = later_reply
        for client in self.clients.copy():  # A client that reconnects at once must not be cut.
            with contextlib.suppress(OSError):
                client.shutdown(socket.SHUT_RDWR)

    def serve(self, client):
        if self.answer is not None:
            read_protocol_message(client, has_type_byte=False)
            client.sendall(self.answer)
            return
        with self.connect_upstream() as upstream:
            threading.Thread(target=self.relay_to_client, args=(upstream, client),
                             daemon=True).start()
            try:
                while sent := client.recv(1 << 16):
                    upstream.sendall(self.meddle(client, sent))
            finally:
                upstream.shutdown(socket.SHUT_RDWR)

    @staticmethod
    def relay_to_client(upstream, client):
        with contextlib.suppress(OSError):
            while answer := upstream.recv(1 << 16):
                client.sendall(answer)
            client.shutdown(socket.SHUT_RDWR)


class TransactionPooler(PostgresProxyBase):
    """Shares one server session among clients, a transaction at a time, as PgBouncer can."""

    def __init__(self, server):
        self.session, self.greeting, self.session_lock = None, b"", threading.Lock()
        super().__init__(server)

    def serve(self, client):
        start = read_protocol_message(client, has_type_byte=False)
        with self.session_lock:
            if self.session is None:
                self.session = self.connect_upstream()
                self.session.sendall(start)
                self.greeting = b"".join(read_messages_until(self.session, b"Z"))
        client.sendall(self.greeting)
        while (messages := read_messages_until(client, b"QSX"))[-1][:1] != b"X":
            with self.session_lock:
                while self.relay_request(client, messages):
                    messages = read_messages_until(client, b"QS")

    def relay_request(self, client, messages):
        """Forwards one request and its response. Returns whether a transaction is still open."""
        self.session.sendall(b"".join(messages))
        answer = b"".join(read_messages_until(self.session, b"Z"))
        client.sendall(answer)
        return not answer.endswith(b"I")
