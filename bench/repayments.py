"""Batch files of repayments without originals, for the benches."""
import json
import time
import zipfile

OF_A_LOAN = 24  # repayments of it, one behind the other
HEADER = ("事件编号|合同编号|借据编号|还款时间|还本金额|还息金额|罚息金额|余额|复利金额|还款渠道|"
          "付款账号|核心交易流水号")
SCHEMAS = "http://schemas.openxmlformats.org"


def lines(name, n, loans=None):
    """Names tell their loans apart. With a list of loans, each row is of the next of them."""
    day = time.strftime("%Y-%m-%d 00:00:00", time.localtime(time.time() - 2 * 86400))
    for i in range(n):
        loan = loans[i % len(loans)] if loans else f"{name}-{i // OF_A_LOAN}"
        yield (f"P{name}-{i}|L{loan}|J{loan}|{day}|{100 + i % 900}.00|12.34|0.00|90000.00|"
               f"0.00|手机银行|62170012345{i:08}|T{name}-{i}")


def write(folder, name, n, loans=None):
    """A new folder with one file of n rows."""
    folder.mkdir()
    with open(folder / f"repayment_{name}.txt", "w", encoding="gb18030") as out:
        out.write(HEADER + "\n")
        out.writelines(line + "\n" for line in lines(name, n, loans))
    return folder


def write_json_lines(folder, name, n):
    """The same for a mapping whose files begin with repayjson."""
    folder.mkdir()
    with open(folder / f"repayjson_{name}.jsonl", "w", encoding="utf-8") as out:
        for line in lines(name, n):
            row = dict(zip(HEADER.split("|"), line.split("|"), strict=True))
            out.write(json.dumps(row, ensure_ascii=False) + "\n")
    return folder


def relationship(kind, target):
    return (f'<Relationships xmlns="{SCHEMAS}/package/2006/relationships"><Relationship Id="a" '
            f'Type="{SCHEMAS}/officeDocument/2006/relationships/{kind}" Target="{target}"/>'
            '</Relationships>')


def write_workbook(folder, name, n):
    """The same with its texts in the cells, the longest way to write a sheet."""
    folder.mkdir()
    main = f'xmlns="{SCHEMAS}/spreadsheetml/2006/main"'
    with zipfile.ZipFile(folder / f"repayment_{name}.xlsx", "w", zipfile.ZIP_DEFLATED,
                         compresslevel=1) as book:
        book.writestr("_rels/.rels", relationship("officeDocument", "xl/workbook.xml"))
        book.writestr("xl/_rels/workbook.xml.rels", relationship("worksheet", "sheet.xml"))
        book.writestr("xl/workbook.xml",
                      f'<workbook {main} xmlns:r="{SCHEMAS}/officeDocument/2006/relationships">'
                      '<sheets><sheet name="还款" sheetId="1" r:id="a"/></sheets></workbook>')
        with book.open("xl/sheet.xml", "w") as sheet:
            sheet.write(f"<worksheet {main}><sheetData>".encode())
            for number, line in enumerate([HEADER, *lines(name, n)], 1):
                cells = "".join(f'<c r="{chr(ord("A") + i)}{number}" t="inlineStr"><is><t>{cell}'
                                '</t></is></c>' for i, cell in enumerate(line.split("|")))
                sheet.write(f'<row r="{number}">{cells}</row>'.encode())
            sheet.write(b"</sheetData></worksheet>")
    return folder
