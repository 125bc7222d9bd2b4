"""A Schemathesis hook (SCHEMATHESIS_HOOKS) that signs each request with SIGNING_KEY, for the base
URL in SIGNING_BASE."""
import os
from urllib.parse import urlsplit

import requests
import schemathesis

from support.court.court_client import SigningKey, signed_headers
from support.schemathesis_hooks import ndjson  # noqa: F401


class Signature(requests.auth.AuthBase):
    key = SigningKey(os.environ["SIGNING_KEY"], "ccb.sd")

    def __call__(self, request):
        parts = urlsplit(request.url)
        target = parts.path + ("?" + parts.query if parts.query else "")
        body = request.body or b""
        body = body.encode() if isinstance(body, str) else body
        kind = request.headers.get("Content-Type", "application/octet-stream")
        request.headers.update(signed_headers(self.key, request.method, target, body, kind,
                                              base=os.environ["SIGNING_BASE"]))
        return request


schemathesis.auth.set_from_requests(Signature())
