/* The part of cell_defect.h that is about a batch file as a whole, or about a row of it that is
 * none: X(name, code, sentence). */
#pragma once

#define FILE_DEFECT_TABLE(X)                                                                       \
    /* of the file */                                                                              \
    X(FILE_SIZE, "size", "批量文件超过 256 MiB，请分成几个文件提交")                               \
    X(BATCH_EMPTY, "empty", "文件是空的，请检查导出是否完成")                                      \
    X(BATCH_BINARY, "format", "这不是文本，而是工作簿、压缩包之类：请导出为映射规定的文本格式")    \
    X(WORKBOOK, "format", "工作簿打不开，或不是 .xlsx：请用 Excel 或 WPS 另存为 .xlsx，再交一次")  \
    X(WORKBOOK_OLD, "format",                                                                      \
      "这是旧式 .xls 工作簿，或加了密码：请用 Excel 或 WPS 另存为 .xlsx，不加密码，再交一次")      \
    X(WORKBOOK_SIZE, "size",                                                                       \
      "工作簿过大（展开后超过 256 MiB，文字超过 64 MiB，或列数超过 1024）："                       \
      "请只留要交的表，或分成几个文件")                                                            \
    X(WORKBOOK_SHEETS, "format",                                                                   \
      "不止一张工作表在列名行下有内容：请每张另存为一个文件，不是要交的请删去或隐藏")              \
    X(WORKBOOK_MERGED, "format",                                                                   \
      "工作表中有跨行合并的单元格，只有第一行有内容：请取消合并，每行都填上，再交一次")            \
    X(HEADER_CHARSET, "charset", "文件的字符编码与映射不符，请按映射规定的编码重新导出")           \
    X(JSON_LAYOUT, "json",                                                                         \
      "JSON 写成了一个数组，或一笔分成多行，整个文件未读：须每行一笔（JSON Lines），请重新导出")   \
    X(XML_CHARSET, "charset",                                                                      \
      "XML 声明的编码（encoding）与映射规定的不符：请按映射的编码重新导出")                        \
    X(HEADER_SIZE, "header", "首行过长，请检查文件是否为批量文件")                                 \
    X(HEADER_FIRST, "header", "首行第一列须为事件编号列，请检查列名")                              \
    X(HEADER_MISSING, "header", "首行缺少此列，请补上后重新导出")                                  \
    X(HEADER_NONE, "header", "前 20 行中都没有这一列，找不到列名行：请检查列名")                   \
    X(HEADER_OTHER, "header", "映射中没有这一列，请删去后重新导出")                                \
    X(HEADER_TWICE, "header", "这一列重复，请只留一列")                                            \
    X(HEADER_UNWANTED, "header",                                                                   \
      "映射规定文件没有列名行，首行却是列名，请删去或改用有列名行的映射")                          \
    X(UNIT, "unit", "金额的单位不清楚：请在列名行上方写明“单位：元”或“单位：万元”")                \
    /* of a row */                                                                                 \
    X(ROW_SIZE, "size", "本行超过 64 KiB，请检查是否缺少换行")                                     \
    X(CHARSET, "charset", "本行的文字不是映射所定的编码，请按这个编码重新导出")                    \
    X(COLUMNS, "columns", "列数与列名行不符，请检查是否多出或缺少分隔符、换行")                    \
    X(COMMA, "columns",                                                                            \
      "列数多于列名行，多半是单元格中有逗号（如 1,000.00）：请去掉逗号，或给整个单元格加引号")     \
    X(NO_HEADER, "columns", "没有列名的列中有内容，可能错了位：请补上列名，或删去")                \
    X(LONE, "columns", "本行只有一格有内容，像是标题或备注，不是业务数据：请删去")                 \
    X(TOTAL, "columns", "本行像是合计行，不是业务数据：请删去")                                    \
    X(SIGNATURE, "columns", "本行像是落款（制表人、复核人、日期）或备注，不是业务数据：请删去")    \
    X(HEADER_AGAIN, "header", "本行又是列名，文件多半是拼起来的，不是业务数据：请删去")            \
    X(HEADER_CHANGED, "header", "上面又有一行列名，各列与文件开头的不同：请把两张表分成两个文件")  \
    X(UNIT_CHANGED, "unit", "上面另写了金额的单位，与文件开头的不同：请把两张表分成两个文件")      \
    X(UNIT_OTHER, "unit", "本行写明的币种或单位与表格的不同：请换算后改正，外币的请删去")          \
    X(UNIT_PLACES, "money", "按表格写明的单位换算成元后不足一分，或过大：请核对金额和单位")        \
    X(POSITIONS, "columns", "列数与映射所列的不符，请检查是否多出或缺少列、分隔符或换行")          \
    X(CUT_PERHAPS, "cut",                                                                          \
      "文件在这一格结束，没有换行，这一格可能没有传完或存完：请与原文件核对它的末尾")              \
    X(EMPTY_ROW, "columns", "空行，请删去")                                                        \
    X(EVENT_NUMBER, "event_number", "事件编号须为 1 至 64 个可见的半角字符，首尾无空格")           \
    X(CSV_QUOTE, "quote",                                                                          \
      "引号不成对，或引号不在单元格首尾：含逗号、引号的单元格整个加引号，内部的引号写成两个")
