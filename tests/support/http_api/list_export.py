"""Sends a list to be saved for Excel, as web/src/common/list-export.ts does."""
import json
from typing import Any

from support.page_client import Answer, PageClient


def list_body(types: list[str], rows: list[Any], **changed: Any) -> bytes:
    head = {"name": "测试清单", "title": "=标题", "count": len(rows),
            "columns": [{"name": kind, "type": kind} for kind in types], **changed}
    return "".join(json.dumps(line, ensure_ascii=False) + "\n" for line in (head, *rows)).encode()


def save_list(who: PageClient, body: bytes) -> Answer:
    return who.exchange("POST", "lists/file", body, "application/x-ndjson")
