/* The import errors and warnings about a single cell's value, as X(name, code, message). */
#pragma once

/* clang-format off */
#define VALUE_DEFECT_TABLE(X)                                                                      \
    /* errors that any cell can have */                                                            \
    X(REQUIRED, "required", "必填，不能为空")                                                      \
    X(REQUIRED_WHEN, "required", "按本条其他字段的取值，此项必填，不能为空")                       \
    X(BLANKS, "blanks", "首尾有空格，请删去")                                                      \
    X(FULL_WIDTH, "full_width", "含全角字符，请改用半角")                                          \
    X(SCIENTIFIC, "scientific", "数字被表格软件改成了科学计数法，请把该列设为文本后重新导出")      \
    X(SPREADSHEET, "spreadsheet",                                                                  \
      "含表格软件留下的标记（#N/A 之类、等号或单引号开头），请改正后重新导出")                     \
    X(SHEET_FORMAT, "spreadsheet",                                                                 \
      "单元格格式显示的文字与所存的数不一致：请将格式设为文本，写出完整的值，再重新提交")          \
    X(LOST_DIGITS, "lost_digits",                                                                  \
      "本列超过 15 位的数字大多从第 16 位起全为零，是表格软件丢失了尾数：请从原系统按文本"         \
      "重新导出；原本即以零结尾的，请管理员在映射中写明 keep_zeros")                               \
    X(DIGITS_LIKELY, "lost_digits",                                                                \
      "从第 16 位起全为零，可能是表格软件丢失了尾数：请与原系统核对")                              \
    X(CODE, "code", "不在映射的代码表之中，请核对代码，或在映射中补上")                            \
    X(DIGITS, "digits", "位数与映射规定的不符，且只能是数字：开头的 0 可能已被表格软件去掉")       \
    X(TEXT, "text",                                                                                \
      "含控制字符或不可见字符，很可能由复制带入：请清空该单元格后重新输入")                        \
    X(LINE_BREAK, "text", "单元格中有换行，可能是两个值：请改为一行，每个单元格只填写一个值")      \
    X(LINES_JOINED, "text", "单元格中有换行，已合并为一行登记，请核对")                            \
    X(NO_VALUE, "no_value",                                                                        \
      "“NULL”“-”“无”等表示空值：选填项请留空，必填项请补填真实的值")                               \
    X(ABOVE, "ditto", "该值依赖上一行的内容：请填写完整的内容")                                    \
    X(MASKED, "masked", "部分内容被星号、“某”等遮盖：请从原系统导出未脱敏的数据")                  \
    X(MADE_DAY, "made_day",                                                                        \
      "编号被表格软件当作日期改写了：请将该列的单元格格式设为文本，再按原件填写")                  \
    X(DAY_LIKELY, "made_day", "该编号形似日期，可能被表格软件改写：请与原件核对")                  \
    X(NAME_BLANKS, "name_blanks", "姓名中间有空格，已按原样登记，请与证件核对")                    \
    X(QUOTED, "quoted", "首尾带引号，已按原样登记，请核对")                                        \
    X(LOAN_NUMBER, "loan_number",                                                                  \
      "与已登记的编号只差全角、大小写或横线，已归入该笔贷款，请核对")                              \
    X(LOAN_ALIKE, "loan_alike",                                                                    \
      "与另一份合同的编号只差开头的 0 或分隔符，未归入该笔贷款，请核对")                           \
    X(LOST_CHARACTER, "lost_character",                                                            \
      "生僻字在导出时丢失，成了问号、方框或系统自造的字：请从原系统重新导出")                      \
    X(LOST_PERHAPS, "lost_character", "含连续的问号，可能是导出时丢失的字：请与原文核对")          \
    X(LENGTH, "length", "超过规定的字数，请缩短")                                                  \
    X(ENUM, "enum", "不在规定的取值之中，请按映射说明填写")                                        \
    /* errors in amounts, rates and identifying numbers */                                         \
    X(MONEY, "money", "金额以元为单位，写作数字和两位小数，如 120000.00，不带货币符号和单位")      \
    X(MONEY_COMMA, "money", "请去掉千分位的逗号，写作 120000.00")                                  \
    X(MONEY_MARK, "money", "请去掉货币符号，只写数字，如 120000.00")                               \
    X(MONEY_SIGN, "money", "金额不能为负，也不写正号")                                             \
    X(MONEY_LINE, "money", "“-”可能表示 0，也可能表示空值：为 0 请填写 0.00，无此值请留空")        \
    X(MONEY_PLACES, "money", "须恰有两位小数，如 120000.00")                                       \
    X(MONEY_ZEROS, "money", "请去掉开头多余的 0")                                                  \
    X(MONEY_LIMIT, "money", "超过十万亿元的上限，请核对")                                          \
    X(THOUSANDS, "money", "千分位逗号的位置有误，须每三位一个，如 1,234,567.00")                   \
    X(FEN, "money", "映射规定本列以分为单位，须为整数，不带小数点")                                \
    X(POSITIVE, "positive", "金额须大于零")                                                        \
    X(RATE, "rate", "利率写作年百分数，如 4.35，0 至 100，至多六位小数，开头没有多余的 0")         \
    X(RATE_SIGN, "rate", "请去掉百分号，写作 4.35；单元格格式不要改为常规，那会显示成 0.0435")     \
    X(RATE_FRACTION, "rate",                                                                       \
      "贷款年利率不会低于 0.5%：4.35% 的单元格改为常规格式后是 0.0435，请写作 4.35")               \
    X(RATE_HIGH, "rate", "年利率高于 36%，请核对小数点")                                           \
    X(PENALTY_LOW, "rate",                                                                         \
      "罚息年利率低于年利率，可能是上浮幅度、倍数或月利率：请核对，否则起诉前须更正或说明")        \
    X(PHONE, "phone", "手机号须为 11 位数字，以 13 至 19 开头，不带区号和分隔符")                  \
    X(ACCOUNT, "account", "账号须为 8 至 32 位数字，不带空格和分隔符")                             \
    X(ID_NUMBER, "id_number", "须为 18 位居民身份证号码：17 位数字加一位数字或大写 X")             \
    X(ID_BIRTH, "birth_date", "身份证号码中的出生日期不存在，请核对第 7 至 14 位")                 \
    X(ID_CHECK, "check_digit", "身份证号码的校验位不符，请核对各位数字")                           \
    X(ID_OTHER, "id_number", "不是 18 位证件号码，已按护照或通行证的号码登记，请核对")             \
    X(CREDIT_CODE, "credit_code",                                                                  \
      "须为 18 位统一社会信用代码：数字和大写字母，不含 I、O、S、V、Z，第 3 至 8 位为数字")        \
    X(CREDIT_CHECK, "check_digit", "统一社会信用代码的校验位不符，请核对各位字符")                 \
    X(CREDIT_OLD, "check_digit",                                                                   \
      "校验位不符，厦门 2016 年以前发的代码有这种情况：请与营业执照核对")                          \
    /* errors in dates and times */                                                                \
    X(DATE, "date", "日期写作 YYYY-MM-DD，如 2024-03-05，月和日补足两位")                          \
    X(DATE_FORM, "date", "日期的写法与映射规定的不同，请按映射规定的写法重新导出")                 \
    X(DATE_SERIAL, "date", "表格软件将日期转换成了天数：请将该列的单元格格式设为日期，再重新导出") \
    X(DATE_ORDER, "date", "无法区分月和日：请将年份写在最前，如 2024-03-05")                       \
    X(DATE_EARLY, "date", "日期过早，通常是无日期时系统填入的默认值：请留空，必填时补填真实日期")  \
    X(DATE_LATE, "date", "晚于 2099 年只表示没有期限，不是日期：请留空，必填时写合同所载的日期")   \
    X(DATE_UNREAL, "date", "该日期不存在，请核对年、月、日")                                       \
    X(DATE_ZERO, "date", "全零不是日期：没有日期时留空，必填时补上真实日期")                       \
    X(ORDER, "order", "早于规定不得早于的日期，请核对两个日期")                                    \
    X(TIME, "time",                                                                                \
      "时间写作 2024-03-05 09:30:00（北京时间，24 小时制）或 2024-03-05T09:30:00+08:00")           \
    X(TIME_UNREAL, "time", "该日期不存在，请核对年、月、日")                                       \
    X(TIME_ZERO, "time", "全零不是时间：没有时间时留空，必填时补上真实时间")                       \
    X(TIME_EARLY, "time",                                                                          \
      "早于 1990 年，多为没有时间时系统填的默认值：请留空，必填时补上真实时间")                    \
    X(TIME_LATE, "time", "晚于 2099 年，不是真实时间：请留空，必填时补上真实时间")                 \
    X(TIME_PART, "time",                                                                           \
      "表格软件隐去了部分时间：请把单元格格式设为 yyyy-mm-dd hh:mm:ss，再重新导出")                \
    X(TIME_MINUTE, "time",                                                                         \
      "缺少秒，已按整分登记：表格软件会隐去秒，单元格格式须为 yyyy-mm-dd hh:mm:ss")                \
    X(CLOCK, "time", "时刻须符合映射规定的写法，如 093015 或 09:30:15（24 小时制）")               \
    X(TIME_AND_DAY, "time", "同一事项的时间与日期只能提供一项：有时刻的，只提供时间")              \
    X(FUTURE_DAY, "future", "晚于今天，请核对日期和系统时钟")                                      \
    X(FUTURE, "future", "晚于现在 5 分钟以上，请核对时间和系统时钟")
/* clang-format on */
