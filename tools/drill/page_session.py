"""A member of staff who is signed in to the pages of the drill's bank."""
import contextlib
import http.client
import json
from typing import Any

from demo_stage import DemoStage
from load import ANSWER_S, ask_port
from stage import START_S, StepError, wait_until


class PageSession:
    def __init__(self, stage: DemoStage, user: str) -> None:
        self.port = stage.ports["pages"]
        self.headers = {"Content-Type": "application/json"}
        wait_until(lambda: ask_port(self.port, "/api/session")[0] != 0, START_S)
        session = self.call("session", {"user": user, "password": stage.password})
        self.headers["X-Csrf-Token"] = session["csrf"]

    def call(self, path: str, body: Any = None) -> Any:
        """GET, or POST with a body."""
        link = http.client.HTTPConnection("127.0.0.1", self.port, ANSWER_S)
        try:
            with contextlib.closing(link):
                link.request("POST" if body else "GET", f"/api/{path}",
                             json.dumps(body) if body else None, self.headers)
                answer = link.getresponse()
                content = answer.read().decode()
        except (OSError, http.client.HTTPException) as error:
            raise StepError(f"/api/{path} 无响应：{error!r}") from error
        if answer.status != 200:
            raise StepError(f"/api/{path} 返回 {answer.status}：{content}")
        if cookie := answer.getheader("Set-Cookie"):
            self.headers["Cookie"] = cookie.split(";")[0]
        return json.loads(content)
