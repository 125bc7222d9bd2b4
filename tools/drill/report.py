"""The report of a drill: as JSON, and the same for people, on the terminal and as a PDF."""
import os
import platform
import sys
from datetime import datetime
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

from load import BEIJING
from play import Play

sys.path.append(str(Path(__file__).resolve().parents[1] / "demo"))
import pdf_pages

Report = dict[str, Any]


def report_of(play: Play, began: datetime, by: str) -> Report:
    is_met = all(row["is_met"] for row in play.expectations + play.checks)
    return {
        "type": "guzheng/drill/v1", "name": play.scenario.name,
        "title": play.scenario.title + ("（联盟链）" if play.stage.is_chain else ""),
        "passed": is_met and not play.broken, "broken": play.broken or None, "by": by,
        "began_at": began.isoformat(timespec="seconds"),
        "ended_at": datetime.now(BEIJING).isoformat(timespec="seconds"),
        "version": play.stage.ask("--version").stdout.split()[-1],
        "machine": {"name": platform.node(), "processors": os.cpu_count(),
                    "load": round(os.getloadavg()[0], 1)},
        "records": {"acknowledged": play.count_acknowledged(), "lost": play.lost,
                    "repeats": play.load.repeats},
        "expectations": play.expectations, "checks": play.checks, "course": play.course}


def say_met(row: dict[str, Any]) -> str:
    return "达到" if row["is_met"] else "未达到"


def say_took(row: dict[str, Any]) -> str:
    return "未出现" if row["took_s"] is None else f"{row['took_s']} 秒"


def say_verdict(report: Report) -> str:
    records = report["records"]
    lost = "是否丢失未核对" if records["lost"] is None else f"丢失 {records['lost']} 条（目标 0）"
    verdict = "通过" if report["passed"] else "未通过"
    return f"{verdict}。已确认的记录 {records['acknowledged']} 条，{lost}"


def list_mending(report: Report) -> list[str]:
    return [*(f"未达到“{row['what']}”：{say_took(row)}，目标 {row['target_s']:g} 秒"
              for row in report["expectations"] if not row["is_met"]),
            *(f"未达到“{row['what']}”：{row['found']}"
              for row in report["checks"] if not row["is_met"]),
            *([f"演练中断：{report['broken']}"] if report["broken"] else [])]


def report_text(report: Report) -> str:
    def lead_of(row: dict[str, Any]) -> str:
        return "  达到    " if row["is_met"] else "! 未达到  "
    return "\n".join([
        f"演练报告：{report['title']} ({report['name']})",
        *(f"{lead_of(row)}{row['what']}：{say_took(row)}，目标 {row['target_s']:g} 秒"
          f"（自{row['since']}起）" for row in report["expectations"]),
        *(f"{lead_of(row)}{row['what']}：{row['found']}" for row in report["checks"]),
        *([f"! 演练中断：{report['broken']}"] if report["broken"] else []),
        f"结论：{say_verdict(report)}"])


def make_table(rows: list[list[str]], widths: tuple[int, ...]) -> Any:
    return pdf_pages.table([[escape(cell) for cell in row] for row in rows], widths)


def make_heading(text: str) -> list[Any]:
    return [pdf_pages.gap(3), pdf_pages.paragraph(text, "head")]


def report_write_pdf(report: Report, heading: str, scope: str, path: Path) -> None:
    machine, title = report["machine"], f"{heading}：{report['title']}"
    began, ended = (report[name][:19].replace("T", " ") for name in ("began_at", "ended_at"))
    pdf_pages.write_pdf(path, title, "固证", [
        pdf_pages.paragraph(escape(title), "title"), pdf_pages.gap(4),
        make_table([
            ["结论", say_verdict(report)], ["时间", f"{began} 至 {ended}（北京时间）"],
            ["参加人", report["by"]], ["脚本与版本", f"{report['name']}；固证 {report['version']}"],
            ["机器", f"{machine['name']}，{machine['processors']} 个处理器，"
                   f"平均负载 {machine['load']}"]], (26, 144)),
        *make_heading("一、各项用时"),
        make_table([["预期", "计时起点", "用时", "目标", "结果"], *(
            [row["what"], row["since"], say_took(row), f"{row['target_s']:g} 秒", say_met(row)]
            for row in report["expectations"])], (70, 46, 20, 18, 16)),
        *make_heading("二、逐条核对"),
        make_table([["核对", "核对所见", "结果"], *(
            [row["what"], row["found"], say_met(row)] for row in report["checks"])], (70, 84, 16)),
        *make_heading("三、待改进事项"),
        *(pdf_pages.paragraph(escape(line)) for line in list_mending(report) or ["无。"]),
        *make_heading("四、演练过程"),
        *(pdf_pages.paragraph(f"第 {row['at_s']:.1f} 秒　{escape(row['what'])}", "small")
          for row in report["course"]),
        *make_heading("五、说明"), pdf_pages.paragraph(scope)])
