"""Asks the server to export a list as an Excel file, as web/src/common/list-export.ts does."""
import json
from typing import Any

from support.page_client import HttpResponse, PageClient


def list_export_body(column_types: list[str], rows: list[Any], **changed: Any) -> bytes:
    head = {"name": "测试清单", "title": "=标题", "count": len(rows),
            "columns": [{"name": kind, "type": kind} for kind in column_types], **changed}
    return "".join(json.dumps(line, ensure_ascii=False) + "\n" for line in (head, *rows)).encode()


def export_list_to_excel(client: PageClient, body: bytes) -> HttpResponse:
    return client.send_request("POST", "lists/file", body, "application/x-ndjson")
