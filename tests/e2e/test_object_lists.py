#!/usr/bin/env python3
"""A platform on object stores that list in another way than Amazon's, or slowly. The store is a
mock, since none that can be installed has these traits."""
import http.server
import threading
import urllib.parse

from support.consortium import Checks, run
from support.court.court_client import PDF, CourtPlatform
from support.destruction import said
from support.object_stores import (
    BUCKET, KEY_ID, SECRET, S3ProxyHandler, s3_error_response, set_rows)
from support.services.adjustable_clock import AdjustableClock
from support.waiting import until

PAGE_KEYS = 3
check = Checks()


class Request(S3ProxyHandler):
    def forward_to_store(self):
        url, objects = urllib.parse.urlsplit(self.path), self.server.objects
        key = url.path.removeprefix(f"/{BUCKET}/")
        if url.query:
            return self.server.list_page(dict(urllib.parse.parse_qsl(url.query)))
        if self.command == "PUT":
            objects[key] = self.body
            return 200, b""
        if self.command == "DELETE":
            objects.pop(key, None)
            return 204, b""
        return (200, objects[key]) if key in objects else s3_error_response(404, "NoSuchKey")


class OlderStore(http.server.ThreadingHTTPServer):
    """Gives no continuation tokens, and says of every object that it is old."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Request)
        self.objects, self.requests, self.takes_marker = {}, [], True
        self.meddle = lambda _: None
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def list_page(self, query):
        marker = query.get("marker", "") if self.takes_marker and "list-type" not in query else ""
        keys = [k for k in sorted(self.objects) if k.startswith(query["prefix"]) and k > marker]
        page = keys[:int(query.get("max-keys", PAGE_KEYS))]
        contents = "".join(f"<Contents><Key>{key}</Key><LastModified>2020-01-01T00:00:00.000Z"
                           "</LastModified></Contents>" for key in page)
        return 200, (f"<ListBucketResult><IsTruncated>{str(page != keys).lower()}</IsTruncated>"
                     f"{contents}</ListBucketResult>").encode()

    def handle_error(self, request, client_address):
        """A process that is stopped hangs up."""


def is_list(request):
    return "prefix=" in request.path


def whole_log(chain):
    return (chain.folder / "court.log").read_text()


def open_and_sweep(chain):
    (chain.folder / "court.log").unlink(missing_ok=True)
    filer = chain.start_platform()
    until(lambda: "the sweep has ended" in whole_log(chain))
    return filer


def check_refusals(chain, store, config):
    for code in ("SecondLevelDomainForbidden", "PathStyleDomainForbidden"):
        store.meddle = lambda _, code=code: s3_error_response(403, code)
        done = run("check-config", config)
        check(f"{code} leads to the other form of address", "桶名.主机" in said(done), done)
    store.meddle, store.takes_marker = lambda _: None, False
    chain.start("court")
    until(lambda: chain.children["court"].poll() is not None or "running" in chain.log("court"))
    chain.kill("court")
    check("a store without a second page is refused at the first start",
          "分页" in chain.log("court"), chain.log("court"))
    done = run("check-config", config)
    check("and by check-config", done.returncode != 0 and "分页" in said(done), done)
    store.takes_marker = True


def check_sweep(chain, store):
    open_and_sweep(chain)
    chain.stop("court")
    held = set(store.objects)
    place = next(key for key in held if len(key.rpartition("/")[2]) == 32).rpartition("/")[0]
    store.objects |= {f"{place}/{i:x}{0:031x}": b"\1" for i in range(4 * PAGE_KEYS)}
    open_and_sweep(chain)
    check("the orphans of all pages are swept, and the filer's file stays",
          set(store.objects) == held and "object_store_away" not in whole_log(chain),
          whole_log(chain))
    chain.stop("court")


def check_slow_lists(chain, store):
    asked, released = threading.Event(), threading.Event()

    def hold(request):
        if is_list(request):
            asked.set()
            released.wait()

    def hang_up(request):
        if is_list(request):
            raise ConnectionError

    store.meddle = hold
    filer = chain.start_platform()
    until(asked.is_set)
    check("the platform serves while a list is under way", filer.put(PDF + b"1")[0] < 300)
    check("and stops without waiting for it", chain.stop("court") == 0
          and "object_store_away" not in whole_log(chain), whole_log(chain))
    released.set()
    store.meddle = hang_up
    filer = open_and_sweep(chain)
    check("a list that fails is an alarm, but leaves the vault open",
          filer.put(PDF + b"2")[0] < 300 and "object_store_away" in whole_log(chain)
          and "serves again" not in whole_log(chain), whole_log(chain))
    chain.stop("court")


def check_way_back(chain, store, config):
    clock, delays = AdjustableClock(chain.folder), iter([120])
    store.meddle = lambda r: is_list(r) and (s := next(delays, 0)) and clock.advance(s)
    done = clock.run("originals", "to-files", "--config", config, "--court")
    check("originals come back although a page takes two minutes",
          done.returncode == 0 and "3 个原件" in said(done) and clock.ahead_s > 0, done)


def main():
    store = OlderStore()
    with CourtPlatform() as chain:
        config, key_file = chain.place / "platform.yaml", chain.folder / "access-key"
        key_file.touch(0o600)
        key_file.write_text(f"{KEY_ID}\n{SECRET}\n")
        set_rows(config, object_store_key_file=key_file,
                 object_store_url=f"http://127.0.0.1:{store.server_port}/{BUCKET}")
        chain.start_all()
        check_refusals(chain, store, config)
        check_sweep(chain, store)
        check_slow_lists(chain, store)
        check_way_back(chain, store, config)
    check.finish()


if __name__ == "__main__":
    main()
