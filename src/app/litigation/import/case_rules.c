#include "app/litigation/import/case_rules.h"

#include "app/litigation/history/acts/manual_event_forms.h"
#include <stdlib.h>
#include <string.h>

#include "base/check_digit.h"
#include "base/words.h"
#include "litigation/suit_field_schema.h"

#define FAULT(...)          imported_case_fault(c, __VA_ARGS__)
#define TEXT(value)         c->values[value]
#define HAS(value)          imported_case_has(c, value)
#define ABOVE_ZERO(value)   imported_case_is_above_zero(c, value)
#define CONTAINS(text, ...) words_any_in(bytes_str(text), WORDS(__VA_ARGS__))

enum { YEARS_AHEAD_MAX = 20, RATE_PERCENT_MAX = 36, RENEWED_EARLY_DAYS = 92 };

/* --- parties and freezes ---------------------------------------------------------------------- */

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

void case_rules_check_party(struct imported_case *c, const struct imported_party *p)
{
    const char  *name = p->of[PARTY_NAME], *number = p->of[PARTY_NUMBER];
    const size_t names = imported_case_party_cell(p, PARTY_NAME),
                 numbers = imported_case_party_cell(p, PARTY_NUMBER);
    const bool   has_number = number[0] != 0, is_firm = imported_case_is_firm(p, c->today);
    const bool   is_short = strlen(name) <= strlen("欧阳某某") || CONTAINS(name, "·");
    c->row_in_hand = p->row;
    if (has_number && is_firm && !check_digit_passes(credit_code_check(bytes_str(number))))
        FAULT(numbers, "第 %zu 项不是有效的身份证号码或统一社会信用代码：请核对", p->place);
    if (!is_firm && !is_short && has_number &&
        CONTAINS(name, "公司", "社", "合伙", "厂", "店", "部", "场", "中心"))
        FAULT(numbers, "第 %zu 项是单位：请填写统一社会信用代码，不填负责人的身份证号码", p->place);
    if (name[0] == 0 || is_no_whole_name(name) ||
        CONTAINS(name, " ", "　", "、", "，", "；", "\n", "/", "／", "夫妇", "夫妻", "公司及",
                 "公司和", "公司等") ||
        (!is_firm && CONTAINS(name, "等", "(", "（")))
        FAULT(names, "无法确定有哪几人：请写出每人的全名，用顿号隔开，不加说明");
    else if (!is_firm && !has_number && !is_surely_one_person(name))
        FAULT(names, "无法确定第 %zu 项是个人还是单位：请填写证件号码，多人用顿号隔开", p->place);
    POOL_EACH(other, c->parties)
        if (other != p && strcmp(other->key, p->key) == 0 && p->ground >= other->ground)
            FAULT(has_number ? numbers : names, "同一人出现两次：请核对");
    c->row_in_hand = NULL;
}

void case_rules_check_freeze(struct imported_case *c, const struct imported_freeze *f)
{
    const char *kind = f->of[FREEZE_KIND], *on = f->of[FREEZE_ON], *until = f->of[FREEZE_UNTIL];
    char        text[DATE_TEXT_SIZE];
    if (strcmp(on, date_encode(c->today, text)) > 0) FAULT(COL_FROZEN, "晚于 %s：请核对", text);
    else if (until[0] != 0 && strcmp(until, on) < 0)
        FAULT(COL_FROZEN_UNTIL, "早于“%s”：请核对这两个日期", imported_case_label(COL_FROZEN));
    /* An end that even a fresh renewal cannot reach would let the freeze lapse unannounced. */
    const int         years = strcmp(kind, "存款") == 0 ? 1 : strcmp(kind, "动产") == 0 ? 2 : 3;
    const struct date last =
        date_of_days(date_to_days(c->today) + 365 * years + RENEWED_EARLY_DAYS);
    if (strcmp(until, date_encode(last, text)) > 0)
        FAULT(COL_FROZEN_UNTIL, "第 %zu 项超过 %d 年的最长期限：请核对日期和顺序", f->place, years);
}

/* --- the steps -------------------------------------------------------------------------------- */

static void require_order(struct imported_case *c, size_t earlier, size_t later)
{
    if (HAS(later) && !(c->wrong & CASE_VALUE(earlier)) && strcmp(TEXT(later), TEXT(earlier)) < 0)
        FAULT(later, "早于“%s”：请核对这两个日期", imported_case_label(earlier));
}

static void require_until(struct imported_case *c, size_t day, struct date last)
{
    char text[DATE_TEXT_SIZE];
    if (strcmp(TEXT(day), date_encode(last, text)) > 0) FAULT(day, "晚于 %s：请核对", text);
}

static bool precedes_year_of_number(const struct imported_case *c, size_t day, size_t number)
{
    const char *digits = strpbrk(TEXT(number), "0123456789");
    return HAS(day) && digits != NULL && strtol(TEXT(day), NULL, 10) < strtol(digits, NULL, 10);
}

static void check_days(struct imported_case *c)
{
    require_until(c, COL_BALANCE_DAY, c->today);
    require_until(c, COL_PAY_BY, (struct date){c->today.year + YEARS_AHEAD_MAX, 12, 31});
    for (size_t day = COL_FILED; day <= COL_ENDED; day++) {
        require_until(c, day, c->today);
        for (size_t earlier = day; earlier-- > COL_FILED;) require_order(c, earlier, day);
        if ((day == COL_DECIDED || day == COL_EFFECTIVE) &&
            precedes_year_of_number(c, day, COL_NUMBERS))
            FAULT(day, "早于一审案号的年份：请核对，发回重审的按重审填写");
        if (day >= COL_ENFORCED && precedes_year_of_number(c, day, COL_ENFORCEMENT_NUMBERS))
            FAULT(day, "早于最新执行案号的年份：执行的日期和结果，请按最近一次执行填写");
    }
    for (size_t day = COL_EFFECTIVE; day >= COL_FILED; day--) require_order(c, day, COL_PAY_BY);
}

static void check_results(struct imported_case *c)
{
    if (HAS(COL_ENDED) && HAS(COL_END) && !imported_case_has_ended_enforcement(c))
        FAULT(COL_ENDED, "执行尚未结束：请留空；因和解而终结执行的，“执行结果”请填“终结执行”");
    if (imported_case_is_dropped(c) && (imported_case_is_final(c) || HAS(COL_APPEAL_RESULT)))
        FAULT(COL_PAPER, "已撤诉或驳回起诉，但填有生效、二审或执行的内容：请核对");
    if (imported_case_is_settlement(c) && HAS(COL_APPEAL_RESULT))
        FAULT(COL_PAPER, "调解书不能上诉：此列请填一审的结案方式");
}

/* --- the balance ------------------------------------------------------------------------------ */

static void check_rates(struct imported_case *c)
{
    for (size_t rate = COL_RATE; rate <= COL_COMPOUND_RATE; rate++) {
        const long percent = strtol(TEXT(rate), NULL, 10);
        if (ABOVE_ZERO(rate) && (percent == 0 || percent > RATE_PERCENT_MAX))
            FAULT(rate, "不在 1%% 至 36%% 之间：请按“6.525%%”填写年利率，不再计息的填 0");
    }
    if (ABOVE_ZERO(COL_COMPOUND_RATE) && HAS(COL_RATE) && !ABOVE_ZERO(COL_RATE))
        FAULT(COL_COMPOUND_RATE, "年利率为 0，复利年利率却不为 0：请核对");
}

static void check_balance(struct imported_case *c)
{
    for (size_t sum = COL_PRINCIPAL; sum <= COL_COSTS; sum++)
        if (strcmp(TEXT(COL_END), "执行完毕") == 0 && ABOVE_ZERO(sum))
            FAULT(COL_END, "已执行完毕，但仍有余额：请核对");
    if (!HAS(COL_PRINCIPAL) || imported_case_is_dropped(c)) return;
    require_order(c, HAS(COL_DECIDED) ? COL_DECIDED : COL_EFFECTIVE, COL_BALANCE_DAY);
    require_order(c, COL_APPEAL_DECIDED, COL_BALANCE_DAY);
}

void case_rules_check_values(struct imported_case *c)
{
    const bool names_one_court = bytes_ends(bytes_str(TEXT(COL_COURT)), BYTES_LIT("法院")) &&
                                 !CONTAINS(TEXT(COL_COURT), "、", "，", "；", "/", " ");
    if (HAS(COL_COURT) && !names_one_court)
        FAULT(COL_COURT,
              "不是一家法院的名称：请填写一审法院的全称，它将印在申请书上；仲裁案件填执行法院");
    check_days(c);
    check_results(c);
    check_rates(c);
    check_balance(c);
}

/* The entry of the filing names all defendants, and would be unreadable with more. */
void case_rules_check_party_count(struct imported_case *c, size_t n)
{
    if (n > ENTERED_LIST_MAX)
        FAULT(COL_CONTRACT, "有 %zu 名当事人，每案至多 %d 名：请核对各行的合同编号", n,
              ENTERED_LIST_MAX);
}

void case_rules_check_new(struct imported_case *c)
{
    case_rules_check_party_count(c, c->parties.n);
    if (!HAS(COL_BORROWERS)) FAULT(COL_BORROWERS, "未填写：请补填，每件案件占一行");
    POOL_EACH(p, c->parties) case_rules_check_party(c, p);
    case_rules_check_values(c);
    POOL_EACH(f, c->freezes) case_rules_check_freeze(c, f);
}
