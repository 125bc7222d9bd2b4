"""Validates the responses that tests receive against the OpenAPI documents in data/api.

A mismatch raises `SchemaViolation`. With GUZHENG_ANSWERS_LOG=FILE it is instead appended to that
file as one line of JSON, so that one run lists all mismatches. web/tests/schemas.js applies the
same rules to the page API in the browser tests."""
import functools
import json
import os
import re
import sys
import threading
import uuid
from datetime import date, datetime
from pathlib import Path
from typing import Any

DOCUMENTS = Path(__file__).resolve().parents[2] / "data/api"
ANNOTATIONS = {"description", "example", "contentEncoding", "default"}
SHOWN_FAULTS = 10
FORMATS = {
    "binary": lambda text: True,
    "date": lambda text: str(date.fromisoformat(text)) == text,
    "date-time": lambda text: datetime.fromisoformat(text).tzinfo is not None,
    "uuid": lambda text: str(uuid.UUID(text)) == text,
}


class SchemaViolation(BaseException):
    """A response does not match its OpenAPI schema. This class is not an Exception, so that no test
    mistakes it for a failed request and retries."""


@functools.cache
def strict_validator_class() -> Any:
    """Imports jsonschema on first use. Unlike its default, this validator rejects 1.0 as
    integer."""
    import jsonschema  # noqa: PLC0415

    standard = jsonschema.Draft202012Validator
    types = standard.TYPE_CHECKER.redefine("integer", lambda _, value: type(value) is int)
    formats = jsonschema.FormatChecker([])
    for name, is_valid in FORMATS.items():
        formats.checks(name, raises=ValueError)(
            lambda value, is_valid=is_valid: not isinstance(value, str) or is_valid(value))
    extended = jsonschema.validators.extend(standard, type_checker=types)
    return functools.partial(extended, format_checker=formats)


class Api:
    """One API, as described by an OpenAPI document."""
    is_checking = True  # a benchmark turns it off, so that it does not measure the validator

    def __init__(self, name: str, document: Any) -> None:
        self.name, self.document = name, document
        # A literal path matches before one with a parameter in the same place.
        templates = sorted(document["paths"], key=lambda template: template.count("{"))
        self.routes = [(re.compile(re.sub(r"\{\w+\}", "[^/]+", template)),
                        document["paths"][template]) for template in templates]
        self.prepared: dict[int, tuple[Any, Any]] = {}
        # The lock keeps other threads from using a schema that is only partly resolved.
        self.preparing = threading.Lock()

    def resolve(self, node: Any) -> Any:
        while "$ref" in node:
            node = functools.reduce(dict.__getitem__, node["$ref"][2:].split("/"), self.document)
        return node

    def add_strict_rules(self, schema: Any) -> Any:
        """A hook for adding this API's stricter rules to a schema."""
        return schema

    def resolve_schema(self, schema: Any) -> Any:
        """Returns a copy of the schema with references resolved. An unknown keyword is an error."""
        schema = self.resolve(schema)
        if id(schema) in self.prepared:
            return self.prepared[id(schema)][1]
        copy = dict(self.add_strict_rules(schema))
        self.prepared[id(schema)] = schema, copy
        unknown = set(copy) - ANNOTATIONS - set(strict_validator_class().func.VALIDATORS)
        assert not unknown and copy.get("format", "binary") in FORMATS, schema
        for word in ("items", "additionalProperties"):
            if isinstance(copy.get(word), dict):
                copy[word] = self.resolve_schema(copy[word])
        if "oneOf" in copy:
            copy["oneOf"] = [self.resolve_schema(one) for one in copy["oneOf"]]
        if "properties" in copy:
            copy["properties"] = {name: self.resolve_schema(member)
                                  for name, member in copy["properties"].items()}
        return copy

    def value_faults(self, schema: Any, value: Any) -> list[str]:
        with self.preparing:
            prepared = self.resolve_schema(schema)
        return [f"/{'/'.join(map(str, error.absolute_path))} {error.message[-300:]}"
                for error in strict_validator_class()(prepared).iter_errors(value)]

    def operation(self, method: str, path: str) -> Any:
        method = "get" if method == "HEAD" else method.lower()
        return next((methods[method] for pattern, methods in self.routes
                     if method in methods and pattern.fullmatch(path)), None)

    def unknown_route_responses(self) -> Any:
        """Returns the allowed responses, by status, for a route that does not exist."""
        known = self.document["components"]["responses"]
        return {"404": known.get("NotFound", known.get("Problem")),
                "405": known.get("MethodNotAllowed", known.get("Problem"))}

    def header_violations(self, response: Any, headers: Any) -> list[str]:
        faults = []
        for name, header in response.get("headers", {}).items():
            schema, value = self.resolve(header)["schema"], headers.get(name)
            if value is not None:
                value = int(value) if schema.get("type") == "integer" else value
                faults += [f"header {name}: {fault}" for fault in self.value_faults(schema, value)]
            elif name != "Retry-After":
                faults.append(f"the header {name} is missing")
        return faults

    def body_violations(self, response: Any, media_type: str, content: bytes) -> list[str]:
        if "content" not in response:
            return ["a body is not declared"] if content else []
        if media_type not in response["content"]:
            return [f"the media type {media_type} is not declared"]
        schema, texts = response["content"][media_type].get("schema", {}), [content]
        if media_type == "application/x-ndjson":
            schema = self.document["components"]["schemas"]["LineResult"]
            texts = content.splitlines()
        elif not media_type.endswith("json") or schema.get("format") == "binary":
            return []
        return [fault for text in texts for fault in self.value_faults(schema, json.loads(text))]

    def response_violations(self, method: str, target: str, status: int, headers: Any,
                            content: bytes, may_be_unknown: bool = True) -> list[str]:
        """Returns the ways in which a response differs from the document, if any."""
        operation = self.operation(method, target.partition("?")[0])
        if operation is None and not may_be_unknown:
            return ["the route is not described"]
        if operation and re.search("[?&]view=(facts|page|text|download)(&|$)", target):
            operation = file_view_operation()
        responses = operation["responses"] if operation else self.unknown_route_responses()
        response = responses.get(str(status), responses.get("default") if status >= 400 else None)
        if response is None:
            return ["the status is not declared"]
        response = self.resolve(response)
        return (self.header_violations(response, headers)
                + self.body_violations(response, media_type_of(headers), content))

    def check(self, method: str, target: str, status: int, headers: Any, content: bytes,
              may_be_unknown: bool = True) -> None:
        if not self.is_checking:
            return
        faults = self.response_violations(method, target, status, headers, content, may_be_unknown)
        if not faults:
            return
        if "GUZHENG_ANSWERS_LOG" not in os.environ:
            raise SchemaViolation(f"{self.name} {method} {target} {status} differs from data/api: "
                                  + "; ".join(faults[:SHOWN_FAULTS]))
        media_type = media_type_of(headers)
        line = {"test": sys.argv[0], "faults": faults, "side": self.name, "method": method,
                "path": target, "status": status, "type": media_type,
                "body": content.decode(errors="replace") if "json" in media_type else None}
        with open(os.environ["GUZHENG_ANSWERS_LOG"], "ab", buffering=0) as log:
            log.write(json.dumps(line, ensure_ascii=False).encode() + b"\n")


class PageApiValidator(Api):
    """One web application's page API. An object may have only the fields that its schema lists."""

    def __init__(self, side: str) -> None:
        # A fragment may refer to the filing API's schemas, which are merged in under "filing".
        parts = [json.loads(file.read_bytes().replace(b"../../court.openapi.json#/", b"#/filing/"))
                 for file in (DOCUMENTS / "pages" / side).iterdir()]
        filing = (DOCUMENTS / "court.openapi.json").read_bytes().replace(b'"#/', b'"#/filing/')
        paths = {path: methods for part in parts for path, methods in part["paths"].items()}
        schemas = {name: schema for part in parts
                   for name, schema in part.get("components", {}).get("schemas", {}).items()}
        super().__init__(side, {"paths": paths, "components": {"schemas": schemas},
                                "filing": json.loads(filing)})
        self.conforming: set[tuple[int, str, int]] = set()

    def add_strict_rules(self, schema: Any) -> Any:
        if "allOf" in schema:  # merge the parts, or each would reject the others' fields
            parts = [self.resolve(part) for part in schema["allOf"]]
            schema = {"type": "object",
                      "required": [name for part in parts for name in part.get("required", [])],
                      "properties": {name: member for part in parts
                                     for name, member in part["properties"].items()}}
        is_object = "properties" in schema or "object" in schema.get("type", "")
        return {"additionalProperties": False, **schema} if is_object else schema

    def operation(self, method: str, path: str) -> Any:
        return super().operation(method, path.replace("/api/with-files/", "/api/", 1))

    def unknown_route_responses(self) -> Any:
        return {"default": PROBLEM}

    def body_violations(self, response: Any, media_type: str, content: bytes) -> list[str]:
        """Validates each distinct body only once, because polling tests repeat the same body."""
        key = id(response), media_type, hash(content)
        if key in self.conforming:
            return []
        faults = super().body_violations(response, media_type, content)
        if not faults:
            self.conforming.add(key)
        return faults


PROBLEM = {"content": {"application/problem+json": {
    "schema": {"$ref": "#/components/schemas/Problem"}}}}


@functools.cache
def file_view_operation() -> Any:
    """Returns the OpenAPI operation that applies when a request for a file has `view=facts`,
    `view=page`, `view=text` or `view=download` in its query."""
    return json.loads((DOCUMENTS / "file-views.json").read_bytes())["paths"]["/{file}"]["get"]


def media_type_of(headers: Any) -> str:
    return str(headers.get("Content-Type", "")).split(";")[0]


@functools.cache
def api(name: str) -> Api:
    """Returns the Api for `push`, `filing`, `bank`, `court`, `open`, `party` or `phone`."""
    file = {"push": "openapi.json", "filing": "court.openapi.json"}.get(name)
    return Api(name,
               json.loads((DOCUMENTS / file).read_bytes())) if file else PageApiValidator(name)
