/* The import errors that reject a whole batch file or a whole row, as X(name, code, message). */
#pragma once

/* clang-format off */
#define FILE_DEFECT_TABLE(X)                                                                       \
    /* Errors that reject the whole file. */                                                       \
    X(FILE_SIZE, "size", "批量文件超过 256 MiB，请拆分为多个文件提交")                             \
    X(BATCH_EMPTY, "empty", "文件为空，请检查导出是否完成")                                        \
    X(BATCH_BINARY, "format", "该文件不是文本，而是工作簿、压缩包等：请导出为映射规定的文本格式")  \
    X(WORKBOOK, "format",                                                                          \
      "工作簿无法打开，或不是 .xlsx：请用 Excel 或 WPS 另存为 .xlsx，再重新提交")                  \
    X(WORKBOOK_OLD, "format",                                                                      \
      "该文件是旧式 .xls 工作簿，或已加密：请用 Excel 或 WPS 另存为 .xlsx，不设密码，再重新提交")  \
    X(WORKBOOK_SIZE, "size",                                                                       \
      "工作簿过大（展开后超过 256 MiB，文字超过 64 MiB，或列数超过 1024）："                       \
      "请只保留待提交的工作表，或拆分为多个文件")                                                  \
    X(WORKBOOK_SHEETS, "format",                                                                   \
      "多张工作表在列名行下有内容：请将每张另存为一个文件，无需提交的请删去")                      \
    X(WORKBOOK_MERGED, "format",                                                                   \
      "工作表中有跨行合并的单元格，只有第一行有内容：请取消合并，逐行填写，再重新提交")            \
    X(HEADER_CHARSET, "charset", "文件的字符编码与映射不符，请按映射规定的编码重新导出")           \
    X(JSON_LAYOUT, "json",                                                                         \
      "JSON 写成了一个数组，或一笔分成多行，整个文件未读：须每行一笔（JSON Lines），请重新导出")   \
    X(XML_CHARSET, "charset",                                                                      \
      "XML 声明的编码（encoding）与映射规定的不符：请按映射的编码重新导出")                        \
    X(HEADER_SIZE, "header", "首行过长，请检查文件是否为批量文件")                                 \
    X(HEADER_FIRST, "header", "首行第一列须为事件编号列，请检查列名")                              \
    X(HEADER_MISSING, "header", "首行缺少此列，请补上后重新导出")                                  \
    X(HEADER_NONE, "header", "前 20 行中均无此列，未找到列名行：请检查列名")                       \
    X(HEADER_OTHER, "header", "映射中无此列，请删去后重新导出")                                    \
    X(HEADER_TWICE, "header", "该列重复，请只保留一列")                                            \
    X(HEADER_UNWANTED, "header",                                                                   \
      "映射规定文件没有列名行，但首行为列名，请删去或改用有列名行的映射")                          \
    X(UNIT, "unit", "金额的单位不明确：请在列名行上方写明“单位：元”或“单位：万元”")                \
    /* Errors that reject one row. */                                                              \
    X(ROW_SIZE, "size", "本行超过 64 KiB，请检查是否缺少换行")                                     \
    X(CHARSET, "charset", "本行的文字不是映射所定的编码，请按该编码重新导出")                      \
    X(COLUMNS, "columns", "列数与列名行不符，请检查是否多出或缺少分隔符、换行")                    \
    X(COMMA, "columns",                                                                            \
      "列数多于列名行，很可能是单元格中有逗号（如 1,000.00）：请去掉逗号，或给整个单元格加引号")   \
    X(NO_HEADER, "columns", "无列名的列中有内容，可能已错位：请补上列名，或删去")                  \
    X(LONE, "columns", "本行只有一格有内容，疑似标题或备注，不是业务数据：请删去")                 \
    X(TOTAL, "columns", "本行疑似合计行，不是业务数据：请删去")                                    \
    X(SIGNATURE, "columns", "本行疑似落款（制表人、复核人、日期）或备注，不是业务数据：请删去")    \
    X(HEADER_AGAIN, "header",                                                                      \
      "本行是重复的列名，文件很可能由多个文件拼接而成，不是业务数据：请删去")                      \
    X(HEADER_CHANGED, "header",                                                                    \
      "上方另有一行列名，各列与文件开头的不同：请将两张表拆分为两个文件")                          \
    X(UNIT_CHANGED, "unit", "上方另有金额单位，与文件开头的不同：请将两张表拆分为两个文件")        \
    X(UNIT_OTHER, "unit", "本行写明的币种或单位与表格的不同：请换算后改正，外币的请删去")          \
    X(UNIT_PLACES, "money", "按表格写明的单位换算成元后不足一分，或过大：请核对金额和单位")        \
    X(POSITIONS, "columns", "列数与映射所列的不符，请检查是否多出或缺少列、分隔符或换行")          \
    X(CUT_PERHAPS, "cut",                                                                          \
      "文件在该单元格处结束且无换行，该单元格可能未传完或未保存完整：请与原文件核对其末尾")        \
    X(EMPTY_ROW, "columns", "空行，请删去")                                                        \
    X(EVENT_NUMBER, "event_number", "事件编号须为 1 至 64 个可见的半角字符，首尾无空格")           \
    X(KEY_PART, "event_number", "本列是事件编号的组成部分，不能为空")                              \
    X(CSV_QUOTE, "quote",                                                                          \
      "引号不成对，或引号不在单元格首尾：含逗号、引号的单元格整个加引号，内部的引号写成两个")
/* clang-format on */
