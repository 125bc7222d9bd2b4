"""For callers.test.js: the signed port, its two administrators and the key of the bank's app."""
from support.callers import SignedPort
from support.consortium import free_ports


def prepare(world):
    calls = SignedPort(world.chain)
    calls.configure('calls_gateway_header: ""')
    world.staff = [("an", "security", "安志远", "云汀分行"),
                   ("wei", "operator", "魏海涛", "云汀分行")]
    world.environment |= {"CALLS": calls.url,
                          "APP_KEY": str(calls.make_caller("app.bank").key_file),
                          "APP_PORT": str(free_ports(1))}
