"""Invented papers of a court's delivery, as PDFs with a text layer. They follow published texts."""
import io
import subprocess
import tempfile
import textwrap
import zipfile
from pathlib import Path

from PIL import Image

from support.court.judgment_files import make_court_pdf

COURT, BANK = "云汀市青棠区人民法院", "云汀农村商业银行股份有限公司"
CONTACTS = ["承办人：钟衡", "联系电话：0599-12368", "[电子签章]"]


def notice(title, number, text, court=COURT):
    """A box of contacts precedes the title, which is spaced out."""
    return make_court_pdf([*CONTACTS, court, " ".join(title), number, f"{BANK}：",
                           *textwrap.wrap(text, 40)])


def cause(defendants):
    return f"你单位与{'、'.join(defendants)}金融借款合同纠纷一案"


def acceptance_notice(number, defendants):
    return notice("受理案件通知书", number,
                  f"{cause(defendants)}，本院已立案受理。请按交纳诉讼费用通知书交费。")


def fee_notice(number, defendants, title="交纳诉讼费用通知书"):
    return notice(title, number, f"{cause(defendants)}，应于收到本通知次日起七日内预交案件受理费。")


def summons(number):
    return make_court_pdf([COURT, "传 票", f"案号 {number}", "案由 金融借款合同纠纷",
                           f"被传唤人 {BANK}", "传唤事由 开庭"])


def enforcement_notice(number, defendants, trial_number=""):
    return notice("受理案件通知书", number,
                  f"{cause(defendants)}，本院作出的{trial_number}民事判决已经发生法律效力。"
                  "你单位申请执行，本院决定立案执行。")


def freeze_ruling(number, defendants):
    """`number` is the suit's, the enforcement's, or the freeze's own (执保)."""
    return notice("民事裁定书", number, f"{cause(defendants)}，裁定查封、冻结被申请人的财产。")


def certificate_of_effect(number):
    return notice("法律文书生效证明", number, "本院作出的民事判决已经发生法律效力。")


def leaflets():
    """They mention the notices, and have no number."""
    text = ["当事人收到受理案件通知书后，应按交纳诉讼费用通知书交费，", "并按传票载明的时间到庭。"]
    titles = ("诉讼须知", "诉讼风险提示书", "权利义务告知书", "廉政监督卡", "举证通知书")
    return {f"{title}.pdf": make_court_pdf([COURT, title, *text]) for title in titles}


def scan():
    """A page without a text layer."""
    file = io.BytesIO()
    Image.new("L", (600, 850), 230).save(file, "PDF")
    return file.getvalue()


def merged(*papers):
    with tempfile.TemporaryDirectory() as folder:
        paths = [Path(folder) / f"{n}.pdf" for n in range(len(papers) + 1)]
        for path, paper in zip(paths[:-1], papers, strict=True):
            path.write_bytes(paper)
        subprocess.run(["pdfunite", *paths], check=True)
        return paths[-1].read_bytes()


def first_delivery(number, defendants):
    return {"受理案件通知书.pdf": acceptance_notice(number, defendants),
            "交纳诉讼费用通知书.pdf": fee_notice(number, defendants), **leaflets()}


class GbkName(zipfile.ZipInfo):
    def _encodeFilenameFlags(self):  # noqa: N802 (zipfile's own name)
        return self.filename.encode("gbk"), self.flag_bits & ~(1 << 11)  # not marked as UTF-8


def gbk_zip(files):
    """Packs {name: content} as Chinese Windows does."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, content in files.items():
            archive.writestr(GbkName(name), content, zipfile.ZIP_DEFLATED)
    return packed.getvalue()
