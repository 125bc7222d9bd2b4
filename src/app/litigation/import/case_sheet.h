/* A bank's spreadsheet of existing cases (台账), read cell by cell with the reader of batch files.
 * docs/user/case-import.md explains the columns. */
#pragma once
#include "app/evidence/batch_reading.h"
#include "intake/mapping_file.h"
#include "litigation/memory_pool.h"

enum { CASE_SHEET_MAX = 10 * 1024 * 1024, CASE_SHEET_ROWS_MAX = 20000 };
#define CASE_SHEET_TOO_LARGE "台账超过 10 MB 或 20,000 行：请拆分后分别导入"

/* X(constant, header, type, how the cell is divided, the template's example). The days from FILED
 * to ENDED stand in the order in which they happen. */
#define CASE_COLUMN_TABLE(X)                                                                       \
    X(CONTRACT, "合同编号", TEXT, NAMES, "（示例）HT-2021-001")                                    \
    X(BORROWERS, "借款人", TEXT, NAMES, "张三")                                                    \
    X(SUB_BRANCH, "经办支行", TEXT, WHOLE, "某某支行")                                             \
    X(OFFICER, "经办人", TEXT, WHOLE, "姓名或登录名")                                              \
    X(COURT, "法院", TEXT, WHOLE, "某某县人民法院")                                                \
    X(NUMBERS, "案号", TEXT, NAMES, "（2023）鲁9902民初101号")                                     \
    X(ENFORCEMENT_NUMBERS, "执行案号", TEXT, NAMES, "（2023）鲁9902执55号")                        \
    X(BORROWER_IDS, "借款人证件号码", TEXT, NAMES, "")                                             \
    X(BORROWER_HOMES, "借款人住所", TEXT, LINES, "")                                               \
    X(GUARANTORS, "保证人", TEXT, NAMES, "李四、王五")                                             \
    X(GUARANTOR_IDS, "保证人证件号码", TEXT, NAMES, "")                                            \
    X(GUARANTOR_HOMES, "保证人住所", TEXT, LINES, "")                                              \
    X(GUARANTEES, "保证方式", TEXT, NAMES, "连带")                                                 \
    X(FILED, "起诉日", DATE, WHOLE, "2023-03-01")                                                  \
    X(ACCEPTED, "立案日", DATE, WHOLE, "2023-03-06")                                               \
    X(DECIDED, "裁判日", DATE, WHOLE, "2023-05-06")                                                \
    X(APPEAL_DECIDED, "二审裁判日", DATE, WHOLE, "")                                               \
    X(EFFECTIVE, "生效日", DATE, WHOLE, "2023-05-26")                                              \
    X(APPLIED, "申请执行日", DATE, WHOLE, "2023-07-03")                                            \
    X(ENFORCED, "执行立案日", DATE, WHOLE, "2023-07-05")                                           \
    X(ENDED, "执行结束日", DATE, WHOLE, "2023-12-20")                                              \
    X(PAY_BY, "履行期限届满日", DATE, WHOLE, "2023-06-05")                                         \
    X(PAPER, "结案方式", TEXT, WHOLE, "判决")                                                      \
    X(APPEAL_RESULT, "二审结果", TEXT, WHOLE, "")                                                  \
    X(END, "执行结果", TEXT, WHOLE, "终本")                                                        \
    X(ASSETS, "查封财产", TEXT, LINES, "某路1号房产；尾号0001账户")                                \
    X(ASSET_KINDS, "财产种类", TEXT, NAMES, "不动产；存款")                                        \
    X(FROZEN, "查封日", DATE, NAMES, "2026-03-02")                                                 \
    X(FROZEN_UNTIL, "查封到期日", DATE, NAMES, "2029-03-01；2027-03-01")                           \
    X(BALANCE_DAY, "余额基准日", DATE, WHOLE, "2026-09-30")                                        \
    X(PRINCIPAL, "本金", MONEY, WHOLE, "100000.00")                                                \
    X(INTEREST, "利息", MONEY, WHOLE, "310.00")                                                    \
    X(PENALTY, "罚息复利", MONEY, WHOLE, "4423.67")                                                \
    X(DELAY_INTEREST, "加倍利息", MONEY, WHOLE, "")                                                \
    X(FEE, "诉讼费", MONEY, WHOLE, "1197.00")                                                      \
    X(COSTS, "其他费用", MONEY, WHOLE, "")                                                         \
    X(RATE, "年利率", RATE, WHOLE, "6.525%")                                                       \
    X(COMPOUND_RATE, "复利年利率", RATE, WHOLE, "6.525%")                                          \
    X(DELAY, "此后的加倍利息", TEXT, WHOLE, "照计")                                                \
    X(CLAIMED, "起诉金额", MONEY, WHOLE, "128000.00")                                              \
    X(RECOVERED, "此前已收回", MONEY, WHOLE, "30000.00")                                           \
    X(WRITTEN_OFF, "核销日", DATE, WHOLE, "")                                                      \
    X(MEMO, "备注", TEXT, WHOLE, "")

enum case_column {
#define CASE_COLUMN_ENUM(constant, ...) COL_##constant,
    CASE_COLUMN_TABLE(CASE_COLUMN_ENUM)
#undef CASE_COLUMN_ENUM
        CASE_COLUMNS
};

/* A cell's values as records write them. "" holds the place of a value that is not known. */
struct case_cell {
    const char **all;
    size_t       n;
    bool         is_wrong;
};
struct case_row {
    unsigned         line;
    bool             is_wrong;
    struct case_cell cells[CASE_COLUMNS];
};
struct case_sheet {
    struct memory_pool   pool;
    struct mapping_file  own_mapping;
    struct batch_text    text;
    struct batch_reading reading;
    struct {
        struct case_row *all;
        size_t           n;
    } rows;
    struct {
        struct case_total *all;
        size_t             n;
    } totals;
    json_t *faults, *passed_lines; /* for the preview */
};
/* `mapping` is the text of a mapping file, or empty for the template's headers. */
struct case_sheet_file {
    struct bytes content, mapping;
};

/* GZ_MALFORMED or GZ_LIMIT, with *why: the whole file is unreadable. A wrong cell is no error. The
 * sheet borrows the file. */
enum gz_err case_sheet_read(struct case_sheet_file file, struct time now, struct case_sheet *out,
                            struct buf *why);
void        case_sheet_fini(struct case_sheet *s);
/* Notes the first fault of a cell, or with CASE_COLUMNS a fault of the whole row. */
__attribute__((format(printf, 4, 5))) void case_sheet_fault(struct case_sheet *s,
                                                            struct case_row   *row,
                                                            enum case_column   column,
                                                            const char        *format, ...);
const char                                *case_sheet_header(enum case_column column);
enum gz_err                                case_sheet_write_template(struct buf *xlsx);

/* Returns the cell's value for the i-th person or asset, or "". A lone value holds for all. */
static inline const char *case_sheet_value(const struct case_row *row, enum case_column column,
                                           size_t i)
{
    const struct case_cell *cell = &row->cells[column];
    return cell->n == 1 ? cell->all[0] : i < cell->n ? cell->all[i] : "";
}
static inline const char *case_sheet_text(const struct case_row *row, enum case_column column)
{
    return case_sheet_value(row, column, 0);
}
