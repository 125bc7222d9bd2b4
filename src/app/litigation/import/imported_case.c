#include "app/litigation/import/imported_case.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/ascii.h"
#include "base/check_digit.h"
#include "base/words.h"
#include "litigation/suit_field_schema.h"

#define FAULT(...)   IMPORTED_CASE_FAULT(c, __VA_ARGS__)
#define TEXT(column) import_row_text(c->row, column)
#define HAS(column)  (c->row->cells[column].n > 0)

enum { YEARS_AHEAD_MAX = 20, RATE_PERCENT_MAX = 36, RENEWED_EARLY_DAYS = 92 };

static void require_with(struct imported_case *c, enum case_column given, enum case_column needed)
{
    if (HAS(given) && !HAS(needed))
        FAULT(needed, "未填写：已填“%s”的，请一并填写", import_sheet_heading(c->sheet, given));
}

static void require_one_each(struct imported_case *c, enum case_column list,
                             enum case_column detail)
{
    if (HAS(detail) && c->row->cells[detail].n != c->row->cells[list].n &&
        !c->row->cells[list].is_wrong)
        FAULT(detail, "有 %zu 项，而“%s”有 %zu 项：请按相同顺序逐项填写，用分号隔开，不详的写“无”",
              c->row->cells[detail].n, import_sheet_heading(c->sheet, list), c->row->cells[list].n);
}

#define CONTAINS(text, ...) words_any_in(bytes_str(text), WORDS(__VA_ARGS__))

/* Four characters may also be two people, a farm, or the first line of a firm's name. */
static bool is_surely_one_person(const char *name)
{
    return strlen(name) <= strlen("张某某") || CONTAINS(name, "·") ||
           (strlen(name) == strlen("欧阳某某") &&
            CONTAINS(name, "欧阳", "司马", "上官", "诸葛", "皇甫", "司徒", "令狐"));
}

/* The end of a wrapped name, a remark, or a firm that runs into the next name. */
static bool is_no_whole_name(const char *name)
{
    const char *firm = strstr(name, "公司");
    if (firm != NULL && strcmp(firm, "公司") != 0 &&
        !CONTAINS(firm, "分公司", "分店", "分厂", "部", "处", "中心"))
        return true;
    return CONTAINS(name, "配偶", "其妻", "其夫", "妻子", "丈夫") ||
           spaced_list_contains_word(
               BYTES_LIT("司 公司 限公司 有限公司 责任公司 有限责任公司 股份有限公司 合作社 "
                         "专业合作社 抵押 质押 信用 保证 无担保"),
               bytes_str(name));
}

static void read_parties(struct imported_case *c, enum case_column names, enum case_column numbers,
                         struct date today)
{
    require_one_each(c, names, numbers);
    require_one_each(c, names, numbers + 1);
    for (size_t i = 0; i < c->row->cells[names].n; i++) {
        struct imported_party p = {import_row_value(c->row, names, i),
                                   import_row_value(c->row, numbers, i),
                                   .address = import_row_value(c->row, numbers + 1, i)};
        const bool            has_number = p.number[0] != 0;
        p.key = has_number ? p.number : p.name;
        p.is_firm = has_number ? !check_digit_passes(id_number_check(bytes_str(p.number), today))
                               : CONTAINS(p.name, "公司", "合作社", "合伙");
        if (names == COL_GUARANTORS) p.guarantee = import_row_value(c->row, COL_GUARANTEES, i);
        const bool is_short = strlen(p.name) <= strlen("欧阳某某") || CONTAINS(p.name, "·");
        if (has_number && p.is_firm && !check_digit_passes(credit_code_check(bytes_str(p.number))))
            FAULT(numbers, "第 %zu 项不是有效的身份证号码或统一社会信用代码：请核对", i + 1);
        if (!p.is_firm && !is_short && has_number &&
            CONTAINS(p.name, "公司", "社", "合伙", "厂", "店", "部", "场", "中心"))
            FAULT(numbers, "第 %zu 项是单位：请填写统一社会信用代码，不填负责人的身份证号码",
                  i + 1);
        if (p.name[0] == 0 || is_no_whole_name(p.name) ||
            CONTAINS(p.name, " ", "　", "/", "／", "夫妇", "夫妻", "公司及", "公司和", "公司等") ||
            (!p.is_firm && CONTAINS(p.name, "等", "(", "（")))
            FAULT(names, "无法确定有哪几人：请写出每人的全名，用顿号隔开，不加说明");
        else if (!p.is_firm && !has_number && !is_surely_one_person(p.name))
            FAULT(names, "无法确定第 %zu 项是个人还是单位：请填写证件号码，多人用顿号隔开", i + 1);
        POOL_EACH(other, c->parties)
            if (strcmp(other->key, p.key) == 0)
                FAULT(has_number ? numbers : names, "同一人出现两次：请核对");
        POOL_APPEND(c->sheet->pool, c->parties, &p);
    }
}

/* Returns the number as courts print it, or NULL. `typed` is in half width. */
static const char *standard_number(struct memory_pool *pool, const char *typed)
{
    char   bare[256] = "", year[5], rest[200], whole[256];
    size_t n = 0;
    for (; *typed != 0 && n + 1 < sizeof bare; typed++) {
        /* 101/102 and 101-103 are several numbers. */
        if (n > 0 && ascii_is_digit((uint8_t)*typed) && ascii_is_digit((uint8_t)bare[n - 1]) &&
            typed[-1] != bare[n - 1])
            return NULL;
        if (strchr(" /()[]-~.+", *typed) == NULL) bare[n++] = *typed;
    }
    if (sscanf(bare, "%4[0-9]%199s", year, rest) != 2 || strlen(year) != 4 ||
        (uint8_t)rest[0] < 0x80)
        return NULL;
    n = strlen(rest) - (bytes_ends(bytes_str(rest), BYTES_LIT("号")) ? strlen("号") : 0);
    if (n == 0 || rest[n - 1] < '0' || rest[n - 1] > '9' ||
        CONTAINS(rest, "初") + CONTAINS(rest, "终") + CONTAINS(rest, "执", "财保") != 1 ||
        CONTAINS(rest, "执异", "执复", "刑", "至", "及", "—"))
        return NULL;
    (void)snprintf(whole, sizeof whole, "（%s）%.*s号", year, (int)n, rest);
    return pool_copy_string(pool, bytes_str(whole));
}

static long year_of_number(const char *number)
{
    return number[0] == 0 ? 0 : strtol(number + strlen("（"), NULL, 10);
}

/* Of several enforcement numbers the newest counts. A freeze's own number is only noted. */
static void read_numbers(struct imported_case *c, enum case_column column)
{
    POOL_EACH(value, c->row->cells[column]) {
        const char *number = standard_number(c->sheet->pool, *value);
        if (number == NULL) {
            FAULT(column, "不是一审、二审、执行或保全案号：请逐个写全，如（2023）鲁9902民初101号");
            continue;
        }
        *value = number;
        const bool   is_enforcement = CONTAINS(number, "执");
        const char **kept = is_enforcement           ? &c->enforcement_number
                            : CONTAINS(number, "终") ? &c->appeal_number
                                                     : &c->number;
        if (CONTAINS(number, "执保", "财保") || strcmp(*kept, number) == 0) continue;
        const long later = 2 * (year_of_number(number) - year_of_number(*kept)) +
                           CONTAINS(number, "恢") - CONTAINS(*kept, "恢");
        if ((*kept)[0] != 0 && (!is_enforcement || later == 0))
            FAULT(column, "同一程序有两个案号：请只保留现行的一个");
        if (later > 0) *kept = number;
    }
}

/* Days are written as 2023-05-06, so their texts compare as they do. */
static void require_order(struct imported_case *c, enum case_column earlier, enum case_column later)
{
    for (size_t i = 0; i < c->row->cells[later].n && !c->row->cells[earlier].is_wrong; i++) {
        const char *day = import_row_value(c->row, later, i);
        if (day[0] != 0 && strcmp(day, import_row_value(c->row, earlier, i)) < 0)
            FAULT(later, "早于“%s”：请核对这两个日期", import_sheet_heading(c->sheet, earlier));
    }
}

static void require_until(struct imported_case *c, enum case_column column, struct date last)
{
    char text[DATE_TEXT_SIZE];
    POOL_EACH(day, c->row->cells[column])
        if (strcmp(*day, date_encode(last, text)) > 0) FAULT(column, "晚于 %s：请核对", text);
}

static void check_days(struct imported_case *c, struct date today)
{
    const struct date far = {today.year + YEARS_AHEAD_MAX, 12, 31};
    require_until(c, COL_BALANCE_DAY, today);
    require_until(c, COL_FROZEN, today);
    require_until(c, COL_PAY_BY, far);
    for (enum case_column day = COL_FILED; day <= COL_ENDED; day++) {
        require_until(c, day, today);
        for (enum case_column earlier = day; earlier-- > COL_FILED;) require_order(c, earlier, day);
        if (c->first_day[0] == 0) c->first_day = TEXT(day);
        if ((day == COL_DECIDED || day == COL_EFFECTIVE) && HAS(day) &&
            strtol(TEXT(day), NULL, 10) < year_of_number(c->number))
            FAULT(day, "早于一审案号的年份：请核对，发回重审的按重审填写");
        if (day >= COL_ENFORCED && HAS(day) &&
            strtol(TEXT(day), NULL, 10) < year_of_number(c->enforcement_number))
            FAULT(day, "早于最新执行案号的年份：执行的日期和结果，请按最近一次执行填写");
    }
    if (c->first_day[0] == 0) c->first_day = TEXT(COL_BALANCE_DAY);
    if (c->first_day[0] == 0)
        FAULT(COL_FILED, "本案没有任何日期：请至少填写一个诉讼日期或余额基准日");
    for (enum case_column day = COL_EFFECTIVE; day >= COL_FILED; day--)
        require_order(c, day, COL_PAY_BY);
    require_order(c, COL_FROZEN, COL_FROZEN_UNTIL);
    require_with(c, COL_ENDED, COL_END);
    require_with(c, COL_APPEAL_DECIDED, COL_APPEAL_RESULT);
    require_with(c, COL_APPEAL_RESULT, COL_APPEAL_DECIDED);
    require_with(c, COL_APPEAL_RESULT, COL_DECIDED);
    if (c->is_settlement && HAS(COL_APPEAL_RESULT))
        FAULT(COL_PAPER, "调解书不能上诉：此列请填一审的结案方式");
    c->is_enforced =
        HAS(COL_APPLIED) || HAS(COL_ENFORCED) || HAS(COL_END) || c->enforcement_number[0] != 0;
    const bool is_final = c->is_enforced || HAS(COL_EFFECTIVE) || HAS(COL_PAY_BY);
    c->is_decided = is_final || HAS(COL_DECIDED) || HAS(COL_PAPER);
    if (c->appeal_number[0] != 0 && is_final && !HAS(COL_APPEAL_RESULT))
        FAULT(COL_APPEAL_RESULT, "未填写：有二审案号的请填写，撤回上诉的请删去二审案号");
}

static void check_freezes(struct imported_case *c, struct date today)
{
    require_with(c, COL_ASSETS, COL_ASSET_KINDS);
    require_with(c, COL_FROZEN, COL_ASSETS);
    require_one_each(c, COL_ASSETS, COL_ASSET_KINDS);
    require_one_each(c, COL_ASSETS, COL_FROZEN_UNTIL);
    if (c->row->cells[COL_FROZEN].n > 1) require_one_each(c, COL_ASSETS, COL_FROZEN);
    /* An end that even a fresh renewal cannot reach would let the freeze lapse unannounced. */
    for (size_t i = 0; i < c->row->cells[COL_FROZEN_UNTIL].n; i++) {
        const char *kind = import_row_value(c->row, COL_ASSET_KINDS, i);
        const int   years = strcmp(kind, "存款") == 0 ? 1 : strcmp(kind, "动产") == 0 ? 2 : 3;
        const struct date last =
            date_of_days(date_to_days(today) + 365 * years + RENEWED_EARLY_DAYS);
        char text[DATE_TEXT_SIZE];
        if (strcmp(import_row_value(c->row, COL_FROZEN_UNTIL, i), date_encode(last, text)) > 0)
            FAULT(COL_FROZEN_UNTIL, "第 %zu 项超过 %d 年的最长期限：请核对日期和顺序", i + 1,
                  years);
    }
    POOL_EACH(asset, c->row->cells[COL_ASSETS])
        POOL_EACH(other, c->row->cells[COL_ASSETS])
            if ((*asset)[0] == 0 || (other < asset && strcmp(*other, *asset) == 0))
                FAULT(COL_ASSETS, "名称重复或空缺：请写明各项财产的区别");
}

static bool is_above_zero(const struct imported_case *c, enum case_column column)
{
    return strpbrk(TEXT(column), "123456789") != NULL;
}

static void check_rates(struct imported_case *c)
{
    c->bears_interest = is_above_zero(c, COL_RATE);
    for (enum case_column rate = COL_RATE; rate <= COL_COMPOUND_RATE; rate++) {
        const long percent = strtol(TEXT(rate), NULL, 10);
        if (is_above_zero(c, rate) && (percent == 0 || percent > RATE_PERCENT_MAX))
            FAULT(rate, "不在 1%% 至 36%% 之间：请按“6.525%%”填写年利率，不再计息的填 0");
    }
    if (c->bears_interest && is_above_zero(c, COL_INTEREST) && !HAS(COL_COMPOUND_RATE))
        FAULT(COL_COMPOUND_RATE, "未填写：请按文书填写“利息”此后计收复利的年利率，不计复利的填 0");
    c->bears_compound = is_above_zero(c, COL_COMPOUND_RATE);
    if (!c->bears_compound) return;
    if (HAS(COL_RATE) && !c->bears_interest)
        FAULT(COL_COMPOUND_RATE, "本金已不再计息：请核对这两个利率");
    if (is_above_zero(c, COL_INTEREST) && !HAS(COL_PENALTY))
        FAULT(COL_PENALTY,
              "未填写：只有期内利息计收复利，请将罚息和复利从“利息”中分出，没有的填 0");
}

static void check_balance(struct imported_case *c)
{
    if (strcmp(TEXT(COL_END), "执行完毕") == 0 && !HAS(COL_PRINCIPAL))
        FAULT(COL_PRINCIPAL, "未填写：已执行完毕的，请填 0");
    for (enum case_column sum = COL_PRINCIPAL; sum <= COL_COSTS; sum++) {
        require_with(c, sum, COL_PRINCIPAL);
        if (strcmp(TEXT(COL_END), "执行完毕") == 0 && is_above_zero(c, sum))
            FAULT(COL_END, "已执行完毕，但仍有余额：请核对");
    }
    require_with(c, COL_BALANCE_DAY, COL_PRINCIPAL);
    require_with(c, COL_PRINCIPAL, COL_BALANCE_DAY);
    require_with(c, COL_PRINCIPAL, COL_RATE);
    if (c->is_settlement || strcmp(TEXT(COL_APPEAL_RESULT), "调解") == 0)
        require_with(c, COL_PRINCIPAL, COL_DELAY);
    require_order(c, HAS(COL_DECIDED) ? COL_DECIDED : COL_EFFECTIVE, COL_BALANCE_DAY);
    require_order(c, COL_APPEAL_DECIDED, COL_BALANCE_DAY);
}

static void check_earlier_totals(struct imported_case *c, struct date today)
{
    char text[DATE_TEXT_SIZE];
    if (HAS(COL_CLAIMED) && !is_above_zero(c, COL_CLAIMED))
        import_sheet_set_aside(c->sheet, c->row, COL_CLAIMED, "应大于 0");
    if (strcmp(TEXT(COL_WRITTEN_OFF), date_encode(today, text)) > 0)
        import_sheet_set_aside(c->sheet, c->row, COL_WRITTEN_OFF, "晚于今天");
}

struct imported_case imported_case_read(struct import_sheet *sheet, struct import_row *row,
                                        struct date today)
{
    struct imported_case read = {
        sheet, row, .number = "", .appeal_number = "", .enforcement_number = "", .first_day = ""};
    struct imported_case *c = &read;
    if (row->cells[COL_CONTRACT].n > 1)
        FAULT(COL_CONTRACT, "有多个合同：请每个合同写一行，分别填写余额");
    if (!bytes_ends(bytes_str(TEXT(COL_COURT)), BYTES_LIT("法院")) ||
        CONTAINS(TEXT(COL_COURT), "、", "，", "；", "/", " "))
        FAULT(COL_COURT, "请填写一审法院的全称，它将印在申请书上");
    c->is_settlement = strcmp(TEXT(COL_PAPER), "settlement") == 0;
    read_parties(c, COL_BORROWERS, COL_BORROWER_IDS, today);
    read_parties(c, COL_GUARANTORS, COL_GUARANTOR_IDS, today);
    require_with(c, COL_GUARANTORS, COL_GUARANTEES);
    if (row->cells[COL_GUARANTEES].n > 1) require_one_each(c, COL_GUARANTORS, COL_GUARANTEES);
    read_numbers(c, COL_NUMBERS);
    read_numbers(c, COL_ENFORCEMENT_NUMBERS);
    check_days(c, today);
    check_freezes(c, today);
    check_rates(c);
    check_balance(c);
    check_earlier_totals(c, today);
    return read;
}
