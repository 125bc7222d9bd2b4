"""卷宗: the files that the platform hands over, kept below the state's folder `files`."""
import base64
import binascii
import hashlib
import re
import time
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .web import Refused

if TYPE_CHECKING:
    from .casesystem import CaseSystem

Record = dict[str, Any]
FILE_BYTES = 20 << 20


class CaseFiles:
    def __init__(self, system: "CaseSystem") -> None:
        self.system, self.state, self.field = system, system.state, system.field
        self.folder = self.state.folder / "files"
        self.numbers: dict[str, str] = {}  # case numbers by reference, to spare a search

    def case_number(self, ref: str) -> str:
        if not self.numbers.get(ref):
            cases = self.state.where("case", "ref", ref)
            self.numbers[ref] = cases[0]["number"] if cases else ""
        if not self.numbers[ref]:
            raise Refused(4005, "案件不存在或尚未立案")
        return self.numbers[ref]

    def get(self, ref: str, number: object) -> Record | None:
        return self.state.get("file", f"{ref}/{number!s:0>6}")

    def of_case(self, ref: str) -> list[Record]:
        return self.state.below("file", ref)

    def path(self, file: Record) -> Path:
        return self.folder / str(file["case"]) / str(file["name"])

    def read(self, given: Record) -> tuple[Record, bytes]:
        f, lay = self.field, self.system.lay
        name, number = given.get(f["file_name"]), given.get(f["file_number"])
        if not isinstance(number, int) or not 0 < number < 10**6:
            raise Refused(4002, f"{f['file_number']}：序号格式错误")
        if not isinstance(name, str) or not re.fullmatch(r"[^./\\\0][^/\\\0]*", name):
            raise Refused(4002, f"{f['file_name']}：文件名不合法")
        if str(given.get(f["file_slot"])) not in lay["slots"]:
            raise Refused(4002, f"{f['file_slot']}：材料类型不存在")
        try:
            content = base64.b64decode(str(given.get(f["file_content"])), validate=True)
        except binascii.Error:
            raise Refused(4002, f"{f['file_content']}：不是 Base64") from None
        if len(content) > FILE_BYTES:
            raise Refused(4013, "文件超过 20 MB")
        sm3 = hashlib.new("sm3", content).hexdigest()
        if (len(content), sm3) != (given.get(f["file_size"]), given.get(f["file_sm3"])):
            raise Refused(4006, "文件的大小或摘要不符")
        # Linux allows 255 bytes for a name, and 100 Chinese characters have more.
        stem, dot, ending = name.rpartition(".") if "." in name else (name, "", "")
        ref = str(given.get(f["ref"]))
        return {"ref": ref, "case": self.case_number(ref), "number": number, "title": name,
                "name": stem.encode()[:220].decode(errors="ignore") + dot + ending[:8],
                "code": given[f["file_slot"]],
                "slot": lay["slots"][given[f["file_slot"]]], "size": len(content), "sm3": sm3,
                "characters": len(given[f["file_content"]]),
                "restricted": all(given.get(k) == v for k, v in lay["restricted"].items())}, content

    def take(self, given: Record) -> Record:
        """`times` counts how often a number came, so that tests see a file that was sent twice."""
        file, content = self.read(given)
        where = f"file {file['title']}"
        if self.system.faults.strike("cases", where, "refuse"):
            raise Refused(4007, "文件未通过病毒检查")
        with self.system.lock:
            earlier = self.get(file["ref"], file["number"])
            file |= {"times": earlier["times"] + 1 if earlier else 1, "came": time.time()}
            self.path(file).parent.mkdir(parents=True, exist_ok=True)
            self.path(file).write_bytes(content)
            self.state.put("file", f"{file['ref']}/{file['number']:06d}", file)
        if hang := self.system.faults.strike("cases", where, "hang"):
            time.sleep(hang.get("seconds", 60))
        return self.brief(file)

    def brief(self, file: Record) -> Record:
        named = {self.field["ref"]: file.get("ref")} if self.system.habits.get("names_files") else {}
        return {self.field["file_number"]: file["number"], self.field["file_sm3"]: file["sm3"],
                self.field["file_slot"]: file.get("code", ""), **named}

    def find(self, ref: str | None, number: str | None) -> list[Record]:
        """Without a number, all files of the case. Without a reference, those of all cases."""
        if ref is None:
            return [self.brief(file) for file in self.state.all("file")
                    if not number or str(file["number"]) == number]
        if not self.numbers.get(ref) and not self.state.where("case", "ref", ref):
            return []
        if not number:
            return [self.brief(file) for file in self.of_case(ref)]
        if self.system.faults.strike("cases", f"file {number:0>3}_", "other"):
            return [self.brief({"number": int(number), "sm3": "0" * 64})]
        if self.system.faults.strike("cases", f"file {number:0>3}_", "vague"):
            return [{"total": 0}]
        if self.system.faults.strike("cases", f"file {number:0>3}_", "stray"):
            number = "1"
        file = self.get(ref, number)
        return [self.brief(file)] if file else []

    def truth(self) -> Record:
        files = self.state.all("file")
        return {"files": files, "files_doubled": [f["title"] for f in files if f["times"] > 1]}
