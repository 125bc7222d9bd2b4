#include "app/litigation/import/imported_loan.h"

#include <string.h>

#include "app/litigation/import/equal_balances.h"
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"
#include "base/ascii.h"
#include "base/identity_document.h"
#include "base/words.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_value_parsers.h"
#include "litigation/lenient_text_compare.h"

#define FAULT(...)   import_sheet_fault(at.sheet, at.row, __VA_ARGS__)
#define TEXT(column) import_row_text(at.row, column)
#define HAS(column)  (TEXT(column)[0] != 0)

enum { RATE_PERCENT_MAX = 36, SURCHARGE_PERCENT_LIKELY = 10, LAST_DAY_OF_MONTH = 31 };

/* --- a row's days, sums and rates ------------------------------------------------------------- */

/* The year 0 and -1 stand for an empty cell. */
static struct date day_in(struct import_place at, size_t column)
{
    struct date day;
    return date_decode(bytes_str(TEXT(column)), &day) == GZ_OK ? day : (struct date){0};
}

static int64_t fen_in(struct import_place at, size_t column)
{
    struct money sum;
    return money_decode(bytes_str(TEXT(column)), &sum) == GZ_OK ? money_fen(sum) : -1;
}

static int64_t rate_in(struct import_place at, size_t column)
{
    int64_t rate;
    return input_rate_decode(bytes_str(TEXT(column)), &rate) ? rate : -1;
}

static bool is_before(struct date a, struct date b)
{
    return a.year != 0 && b.year != 0 && date_to_days(a) < date_to_days(b);
}

/* Returns the one number in a text such as 每月21日, 第3期 or 90.0, or -1. */
static int only_number_in(const char *cell)
{
    enum { DIGITS_MAX = 4 };
    struct bytes text = bytes_str(cell + strcspn(cell, "0123456789"));
    int          number;
    if (ascii_take_digits(&text, DIGITS_MAX, &number) == 0) return -1;
    const char *rest = (const char *)text.p;
    if (rest[0] == '.') rest += 1 + strspn(rest + 1, "0");
    return strpbrk(rest, "0123456789") == NULL ? number : -1;
}

struct note_row {
    struct import_place at;
    struct date         signed_on, lent_on, due_on, balance_on;
    int64_t             lent, principal;
    int64_t             rate, penalty_rate; /* in 10⁻¹² */
};

static int64_t read_penalty_rate(struct imported_loan *loan, struct import_place at, int64_t rate)
{
    const int64_t unit = RATE_PER_CENT / 1000000; /* a record's rate has six decimals */
    const int64_t stated = rate_in(at, LOANS_PENALTY_RATE),
                  surcharge = rate_in(at, LOANS_SURCHARGE);
    if (HAS(LOANS_SURCHARGE) && surcharge < 0)
        FAULT(LOANS_SURCHARGE, "须为 0 至 100 的百分数：按1.5倍计收的写 50%%");
    if (surcharge < 0 || rate < 0) return stated;
    if (surcharge > 0 && surcharge < SURCHARGE_PERCENT_LIKELY * RATE_PER_CENT)
        imported_entry_notice(loan->item,
                              "罚息上浮幅度不足10%：原表若是小数或倍数，请更正单位或数值");
    const int64_t raised =
        unit * (int64_t)divide_round_half_up((exact)rate * (RATE_WHOLE + surcharge),
                                             (exact)RATE_WHOLE * unit);
    const int64_t rounding = RATE_PER_CENT / 200;
    if (stated >= 0 && (stated < raised - rounding || stated > raised + rounding))
        FAULT(LOANS_SURCHARGE, "与“%s”不符：请核对，或只保留一列",
              import_sheet_heading(at.sheet, LOANS_PENALTY_RATE));
    return stated >= 0 ? stated : raised;
}

static struct note_row decode_note_row(struct imported_loan *loan, struct import_place at)
{
    struct note_row n = {at,
                         day_in(at, LOANS_SIGNED),
                         day_in(at, LOANS_LENT),
                         day_in(at, LOANS_DUE),
                         day_in(at, LOANS_BALANCE_DAY),
                         fen_in(at, LOANS_AMOUNT),
                         fen_in(at, LOANS_PRINCIPAL),
                         .rate = rate_in(at, LOANS_RATE)};
    n.penalty_rate = read_penalty_rate(loan, at, n.rate);
    if (is_before(n.lent_on, n.signed_on)) FAULT(LOANS_SIGNED, "晚于放款日：请核对这两个日期");
    if (is_before(n.due_on, n.lent_on)) FAULT(LOANS_DUE, "早于放款日：请核对这两个日期");
    if (is_before(day_in(at, LOANS_TERM_END), n.lent_on))
        FAULT(LOANS_TERM_END, "早于放款日：请核对这两个日期；合同已展期的，填写展期后的到期日");
    if (is_before(n.balance_on, n.lent_on))
        FAULT(LOANS_BALANCE_DAY, "早于放款日：请核对这两个日期");
    if (is_before(loan->today, n.balance_on)) FAULT(LOANS_BALANCE_DAY, "晚于今日：请核对");
    if (n.principal >= 0 && fen_in(at, LOANS_OVERDUE) > n.principal)
        FAULT(LOANS_OVERDUE, "多于本金余额：请核对金额和单位");
    if (is_before(day_in(at, LOANS_OVERDUE_SINCE), n.lent_on))
        FAULT(LOANS_OVERDUE_SINCE, "早于放款日：请核对这两个日期");
    if (is_before(n.balance_on, day_in(at, LOANS_OVERDUE_SINCE)))
        FAULT(LOANS_OVERDUE_SINCE, "晚于余额基准日：请核对这两个日期");
    if (is_before(loan->today, day_in(at, LOANS_WRITTEN_OFF)))
        FAULT(LOANS_WRITTEN_OFF, "晚于今日：请核对");
    if (HAS(LOANS_LIMIT) && n.lent > fen_in(at, LOANS_LIMIT))
        FAULT(LOANS_LIMIT, "少于放款金额：请核对金额和单位");
    if (n.rate > RATE_PERCENT_MAX * RATE_PER_CENT)
        FAULT(LOANS_RATE, "高于%d%%：请核对利率和单位", RATE_PERCENT_MAX);
    if (n.penalty_rate >= 0 && n.penalty_rate < n.rate)
        imported_entry_notice(loan->item,
                              "罚息利率低于借款利率：该列若是上浮幅度，请改选“罚息上浮幅度”");
    return n;
}

/* --- rows of loans ---------------------------------------------------------------------------- */

static const struct imported_column contract_columns[] = {
    {LOANS_SIGNED, "occurred_on"},
    {LOANS_LIMIT, "amount"},
    {LOANS_TERM_START, "term.start"},
    {LOANS_TERM_END, "term.end"},
    {LOANS_SUB_BRANCH, "sub_branch"},
    {LOANS_TEMPLATE, "template_id"},
    {LOANS_ALLOCATION, "allocation"},
    {LOANS_COMPOUND_RULE, "compound_rule"},
    {LOANS_DAY_BASE, "day_base"},
    {LOANS_REST_DAYS, "rest_days"},
    {LOANS_TEMPLATE_VERSION, "template_version"},
    {LOANS_CURRENCY, "currency"},
    {LOANS_RATE_TYPE, "rate_type"},
    {0}};
static const struct imported_column note_columns[] = {{COLUMN_NOTE, "note_no"},
                                                      {LOANS_LENT, "occurred_on"},
                                                      {LOANS_AMOUNT, "amount"},
                                                      {LOANS_RATE, "rate"},
                                                      {LOANS_DUE, "term.end"},
                                                      {LOANS_METHOD, "repayment_method"},
                                                      {0}};
static const struct imported_column balance_columns[] = {
    {COLUMN_NOTE, "note_no"},
    {LOANS_BALANCE_DAY, "occurred_on"},
    {LOANS_PRINCIPAL, "balance"},
    {LOANS_INTEREST, "balance.interest"},
    {LOANS_PENALTY, "balance.penalty"},
    {LOANS_COMPOUND, "balance.compound"},
    {LOANS_OVERDUE, "balance.overdue"},
    {LOANS_OVERDUE_SINCE, "overdue_since"},
    {LOANS_INTEREST_COMPLETE, "interest_complete"},
    {0}};

static bool is_of_rows_note(const struct imported_entry *e, struct import_place at)
{
    return id_numbers_match(bytes_str(imported_entry_text(e, "note_no")),
                            bytes_str(TEXT(COLUMN_NOTE)));
}

/* A join repeats a note's row for each of its guarantors. */
static struct imported_entry *find_or_add_for_note(struct imported_entries *list,
                                                   struct imported_entry    e)
{
    POOL_EACH(known, *list)
        if (is_of_rows_note(*known, e.place)) return *known;
    return imported_entry_add(list, e);
}

static void read_interest_day(struct imported_entry *note, struct import_place at)
{
    const char *cell = TEXT(LOANS_INTEREST_DAY);
    int         day = only_number_in(cell);
    if (cell[0] == 0) return;
    if (!words_any_in(bytes_str(TEXT(LOANS_METHOD)), WORDS("按月付息", "按季付息"))) return;
    if (day < 0 && words_any_in(bytes_str(cell), WORDS("月末", "月底", "季末", "最后一")))
        day = LAST_DAY_OF_MONTH;
    if (day < 1 || day > LAST_DAY_OF_MONTH)
        FAULT(LOANS_INTEREST_DAY, "无法识别：请只写每月的几号，如 21");
    else
        imported_entry_set(note, (struct imported_value){
                                     "interest_day", imported_entry_format(note->item, "%d", day),
                                     at, LOANS_INTEREST_DAY, VALUE_STATED});
}

/* Such a row still has a balance's entry, because notes and balances share their index. */
static void set_aside_incomplete_balance(struct import_place at)
{
    if (HAS(LOANS_BALANCE_DAY) && HAS(LOANS_PRINCIPAL)) return;
    const char *cause = HAS(LOANS_PRINCIPAL) ? "余额基准日不详" : "本金余额不详";
    for (size_t column = LOANS_PRINCIPAL; column <= LOANS_OVERDUE_DAYS; column++)
        at.row->cells[column].set_aside = cause;
    at.row->cells[LOANS_INTEREST_OVERDUE_DAYS].set_aside = cause;
}

/* Returns a cell's count of days, or -1. None is in -30, 3个月 or 90天以上. */
static int days_in(struct import_place at, size_t column)
{
    const char *cell = TEXT(column), *rest = cell;
    for (const char *const *word = WORDS("已", "逾期", " "); *word != NULL; word++)
        if (bytes_starts(bytes_str(rest), bytes_str(*word))) rest += strlen(*word);
    rest += strspn(rest, "0123456789. ");
    return rest[0] == 0 || strcmp(rest, "天") == 0 || strcmp(rest, "日") == 0 ? only_number_in(cell)
                                                                              : -1;
}

/* Returns why a filled cell is no count of this note's overdue days, or NULL. */
static const char *find_fault_of_count(struct import_place at, size_t column)
{
    const struct date lent_on = day_in(at, LOANS_LENT), balance_on = day_in(at, LOANS_BALANCE_DAY);
    const int         days = days_in(at, column);
    if (!HAS(column)) return NULL;
    if (days < 0) return "无法识别：请只写天数，如 90";
    if (!date_is_known(lent_on) || !date_is_known(balance_on)) return NULL;
    return days > date_to_days(balance_on) - date_to_days(lent_on) + 1
               ? "推算的逾期起日早于放款日：请核对"
               : NULL;
}

/* Releases kept the interest's count as a memo, so a wrong one refuses no row. */
static void check_overdue_days(struct import_place at)
{
    const char *fault = find_fault_of_count(at, LOANS_OVERDUE_DAYS);
    if (fault != NULL) FAULT(LOANS_OVERDUE_DAYS, "%s", fault);
    fault = find_fault_of_count(at, LOANS_INTEREST_OVERDUE_DAYS);
    if (fault != NULL) import_sheet_set_aside(at.sheet, at.row, LOANS_INTEREST_OVERDUE_DAYS, fault);
}

/* The larger count applies. The interest's zero says nothing about the principal. */
static size_t column_of_overdue_days(struct import_place at)
{
    const int of_interest = days_in(at, LOANS_INTEREST_OVERDUE_DAYS);
    return of_interest > 0 && of_interest > days_in(at, LOANS_OVERDUE_DAYS)
               ? LOANS_INTEREST_OVERDUE_DAYS
               : LOANS_OVERDUE_DAYS;
}

/* 逾期天数 may count only the principal's days. */
static bool may_owe_overdue_interest(struct import_place at)
{
    if (days_in(at, LOANS_INTEREST_OVERDUE_DAYS) == 0) return false;
    return fen_in(at, LOANS_INTEREST) > 0 || fen_in(at, LOANS_PENALTY) > 0 ||
           fen_in(at, LOANS_COMPOUND) > 0;
}

/* Some books keep the day of arrears that have been paid, or give only the principal's. A day that
 * rest days have moved is no contradiction. */
static void set_aside_contradicted_overdue_day(struct import_place at)
{
    enum { HOLIDAY_DAYS = 10 };
    const int         days = days_in(at, column_of_overdue_days(at));
    const struct date since = day_in(at, LOANS_OVERDUE_SINCE), on = day_in(at, LOANS_BALANCE_DAY);
    if (!date_is_known(since) || !date_is_known(on)) return;
    if (days == 0 && date_is_before(since, on) && !may_owe_overdue_interest(at))
        import_sheet_set_aside(at.sheet, at.row, LOANS_OVERDUE_SINCE, "逾期天数为 0");
    if (days > date_to_days(on) - date_to_days(since) + 1 + HOLIDAY_DAYS)
        import_sheet_set_aside(at.sheet, at.row, LOANS_OVERDUE_SINCE, "按逾期天数推算的日期更早");
}

static void read_overdue_days(struct imported_entry *balance, struct import_place at)
{
    const size_t column = column_of_overdue_days(at);
    const int    days = days_in(at, column);
    if (days < 0) return;
    const char *count = imported_entry_format(balance->item, "%d", days);
    imported_entry_set(balance,
                       (struct imported_value){"overdue_days", count, at, column, VALUE_STATED});
}

static void read_write_off(struct imported_loan *loan, struct import_place at)
{
    static const struct imported_column columns[] = {
        {COLUMN_NOTE, "note_no"}, {LOANS_WRITTEN_OFF, "occurred_on"}, {0}};
    if (!HAS(LOANS_WRITTEN_OFF)) return;
    const char *title = imported_entry_format(loan->item, "借据%s的核销", TEXT(COLUMN_NOTE));
    struct imported_entry *e = find_or_add_for_note(
        &loan->write_offs, (struct imported_entry){"loan.status", title, loan->item, .place = at});
    if (e == NULL) return;
    imported_entry_copy_cells(e, at, columns, 0);
    imported_entry_set(
        e, (struct imported_value){"status", "核销", at, LOANS_WRITTEN_OFF, VALUE_STATED});
}

/* Such a row only adds a party. One with an amount of its own may be another note. */
static bool continues_note(struct import_place at)
{
    if (!at.row->shares_amounts) return false;
    for (size_t column = LOANS_PRINCIPAL; column <= LOANS_OVERDUE; column++)
        if (fen_in(at, column) > 0) return false;
    return !HAS(LOANS_AMOUNT);
}

static void read_note(struct imported_loan *loan, struct import_place at)
{
    struct import_item *item = loan->item;
    const char         *title = imported_entry_format(item, "借据%s", TEXT(COLUMN_NOTE));
    const bool          is_continued = continues_note(at);
    if (loan->notes.n > 0 && !is_continued &&
        (!HAS(COLUMN_NOTE) || imported_entry_find(loan->notes.all[0], "note_no") == NULL)) {
        FAULT(COLUMN_NOTE, "同一合同有多行：请每行都填写借据编号");
        return;
    }
    struct imported_entry *note = find_or_add_for_note(
        &loan->notes, (struct imported_entry){"loan.drawdown", title, item, .place = at});
    title = imported_entry_format(item, "%s %s 的余额", title, TEXT(LOANS_BALANCE_DAY));
    struct imported_entry *balance = find_or_add_for_note(
        &loan->balances, (struct imported_entry){BALANCE_KIND, title, item, .place = at});
    if (note == NULL || balance == NULL) return;
    imported_entry_copy_cells(note, at, note_columns, 0);
    check_overdue_days(at);
    set_aside_contradicted_overdue_day(at);
    imported_entry_copy_cells(balance, at, balance_columns, 0);
    if (!is_continued) set_aside_incomplete_balance(at);
    read_interest_day(note, at);
    read_overdue_days(balance, at);
    read_write_off(loan, at);
}

/* --- the contract ----------------------------------------------------------------------------- */

static void take_from_note(struct imported_loan *loan, const char *field, struct import_place at,
                           size_t column)
{
    if (imported_entry_find(loan->contract, field) != NULL) return;
    imported_entry_set(loan->contract,
                       (struct imported_value){field, TEXT(column), at, column, VALUE_FROM_NOTE});
}

/* A contract has one penalty rate, and each note bears the same surcharge on its own rate. */
static bool has_same_surcharge(const struct note_row *a, const struct note_row *b)
{
    const exact gap = (exact)a->penalty_rate * b->rate - (exact)b->penalty_rate * a->rate;
    return (gap < 0 ? -gap : gap) <= (exact)RATE_PER_CENT / 50 * a->rate;
}

static void set_penalty_rate(struct imported_loan *loan, const struct note_row *first)
{
    const struct import_place at = first->at;
    char                      text[RATE_TEXT_SIZE];
    if (first->penalty_rate < 0) return;
    const char *rate = rate_format_as_percent(first->penalty_rate, text);
    imported_entry_set(loan->contract,
                       (struct imported_value){
                           "penalty_rate", pool_copy_string(&loan->item->pool, bytes_str(rate)), at,
                           HAS(LOANS_PENALTY_RATE) ? LOANS_PENALTY_RATE : LOANS_SURCHARGE,
                           VALUE_STATED});
}

static void copy_borrower_to_contract(struct imported_loan *loan)
{
    static const char *const fields[][2] = {{"name", "borrower.name"},
                                            {"role", "borrower.kind"},
                                            {"id_number", "borrower.id_number"},
                                            {"credit_code", "borrower.credit_code"},
                                            {"phone", "borrower.phone"}};
    for (size_t i = 0; i < COUNT_OF(fields); i++) {
        const struct imported_value *own = imported_entry_find(loan->parties.all[0], fields[i][0]);
        if (own == NULL) continue;
        struct imported_value value = *own;
        value.field = fields[i][1];
        imported_entry_set(loan->contract, value);
        if (strcmp(own->field, "id_number") != 0) continue;
        const enum identity_document d = identity_document_of(bytes_str(own->text), loan->today);
        if (d != DOCUMENTS)
            imported_entry_set(loan->contract, (struct imported_value){
                                                   "borrower.id_type", identity_document_name(d),
                                                   own->place, own->column, VALUE_AT_FIRST});
    }
}

struct note_rows {
    struct note_row *all;
    size_t           n;
};

/* Each note counts once, however many rows it has. */
static void take_sum_of_notes(struct imported_loan *loan, struct note_rows rows)
{
    int64_t lent = 0;
    char    text[MONEY_TEXT_SIZE];
    if (imported_entry_find(loan->contract, "amount") != NULL) return;
    POOL_EACH(note, loan->notes) {
        if (fen_in((*note)->place, LOANS_AMOUNT) < 0) return;
        lent += fen_in((*note)->place, LOANS_AMOUNT);
    }
    const char *sum =
        imported_entry_format(loan->item, "%s", money_encode(money_of_fen(lent), text));
    imported_entry_set(loan->contract, (struct imported_value){"amount", sum, rows.all->at,
                                                               LOANS_AMOUNT, VALUE_FROM_NOTE});
}

static void complete_contract(struct imported_loan *loan, struct note_rows rows)
{
    const struct note_row *first = rows.all, *last = rows.all;
    POOL_EACH(n, rows) {
        if (is_before(n->lent_on, first->lent_on)) first = n;
        if (is_before(last->due_on, n->due_on)) last = n;
    }
    const struct import_place at = first->at;
    if (loan->notes.n > 1) take_sum_of_notes(loan, rows);
    take_from_note(loan, "amount", at, LOANS_AMOUNT);
    take_from_note(loan, "term.start", at, LOANS_LENT);
    take_from_note(loan, "term.end", last->at, LOANS_DUE);
    take_from_note(loan, "rate", at, LOANS_RATE);
    take_from_note(loan, "repayment_method", at, LOANS_METHOD);
    set_penalty_rate(loan, first);
    POOL_EACH(n, rows)
        if (n->penalty_rate >= 0 && (first->penalty_rate < 0 || !has_same_surcharge(first, n)))
            imported_entry_notice(
                loan->item,
                "各借据的罚息上浮幅度不同，系统只记录最早一笔借据的幅度：请对照合同核对罚息");
    copy_borrower_to_contract(loan);
}

/* --- plans and repayments --------------------------------------------------------------------- */

static const struct imported_column instalment_columns[] = {
    {COLUMN_NOTE, "note_no"},     {PLANS_DUE, "due_date"},     {PLANS_PRINCIPAL, "principal"},
    {PLANS_INTEREST, "interest"}, {PLANS_MADE, "occurred_on"}, {0}};
static const struct imported_column repayment_columns[] = {{COLUMN_NOTE, "note_no"},
                                                           {REPAID_DAY, "occurred_on"},
                                                           {REPAID_PRINCIPAL, "principal"},
                                                           {REPAID_INTEREST, "interest"},
                                                           {REPAID_PENALTY, "penalty"},
                                                           {REPAID_COMPOUND, "compound"},
                                                           {REPAID_NUMBER, "transaction_no"},
                                                           {REPAID_REVERSES, "reverses"},
                                                           {0}};

static void read_instalment(struct imported_loan *loan, struct import_place at)
{
    const int              number = only_number_in(TEXT(PLANS_INSTALMENT));
    const char            *text = number < 0 ? "" : imported_entry_format(loan->item, "%d", number);
    struct imported_entry *e = NULL;
    if (HAS(PLANS_INSTALMENT) && number < 0)
        FAULT(PLANS_INSTALMENT, "无法识别：请只写第几期，如 3");
    const char *title = number < 0
                            ? imported_entry_format(loan->item, "还款计划 %s", TEXT(PLANS_DUE))
                            : imported_entry_format(loan->item, "还款计划第%d期", number);
    POOL_EACH(known, loan->instalments)
        if (strcmp((*known)->title, title) == 0 && is_of_rows_note(*known, at) &&
            strcmp(imported_entry_text(*known, "occurred_on"), TEXT(PLANS_MADE)) == 0)
            e = *known;
    if (e == NULL)
        e = imported_entry_add(
            &loan->instalments,
            (struct imported_entry){"loan.repayment_plan", title, loan->item, .place = at});
    if (e == NULL) return;
    imported_entry_copy_cells(e, at, instalment_columns, 0);
    imported_entry_set(
        e, (struct imported_value){"instalment", text, at, PLANS_INSTALMENT, VALUE_STATED});
}

static bool is_borrowers_name(const struct imported_loan *loan, const char *name)
{
    return loan->item->borrower != NULL && strcmp(loan->item->borrower, name) == 0;
}

static bool has_amount(const struct import_row *row, bool is_negative)
{
    for (size_t column = REPAID_TOTAL; column <= REPAID_COMPOUND; column++)
        if (row->cells[column].is_negative == is_negative &&
            strpbrk(import_row_text(row, column), "123456789") != NULL)
            return true;
    return false;
}

bool repayment_reversal_is_row(const struct import_row *row)
{
    return strcmp(import_row_text(row, REPAID_WAY), REPAID_REVERSAL) == 0 ||
           import_row_text(row, REPAID_REVERSES)[0] != 0 || has_amount(row, true);
}

/* Whether the row has both negative and positive amounts. */
static bool repayment_reversal_is_mixed(const struct import_row *row)
{
    return has_amount(row, true) && has_amount(row, false);
}

static void read_repayment(struct imported_loan *loan, struct import_place at)
{
    const bool is_reversal = strcmp(TEXT(REPAID_WAY), REPAID_REVERSAL) == 0;
    int64_t    parts = -1;
    for (size_t column = REPAID_PRINCIPAL; column <= REPAID_COMPOUND; column++)
        if (HAS(column)) parts = (parts < 0 ? 0 : parts) + fen_in(at, column);
    const int64_t total = HAS(REPAID_TOTAL) ? fen_in(at, REPAID_TOTAL) : parts;
    if (total < 0 && !at.row->is_wrong) FAULT(REPAID_TOTAL, "未填写：请填写总额，或本金和利息");
    if (total < parts) FAULT(REPAID_TOTAL, "少于该行各项之和：请核对");
    if (is_before(loan->today, day_in(at, REPAID_DAY))) FAULT(REPAID_DAY, "晚于今日：请核对");
    if (repayment_reversal_is_mixed(at.row))
        FAULT(REPAID_TOTAL, "金额有正有负：请把冲正和还款分两行填写");
    if (total <= 0) return;
    const char *title = imported_entry_format(loan->item, "%s 的%s", TEXT(REPAID_DAY),
                                              repayment_reversal_is_row(at.row) ? "冲正" : "还款");
    struct imported_entry *e =
        imported_entry_add(&loan->repayments, (struct imported_entry){"loan.repayment", title,
                                                                      loan->item, .place = at});
    if (e == NULL) return;
    const struct imported_column more[] = {{REPAID_TOTAL, REPAYMENT_TOTAL}, {0}},
                                 way[] = {{REPAID_WAY, "channel"}, {0}},
                                 payer[] = {{REPAID_PAYER, "party.name"}, {0}};
    imported_entry_copy_cells(e, at, repayment_columns, 0);
    imported_entry_copy_cells(e, at, more, 0);
    if (!is_reversal) imported_entry_copy_cells(e, at, way, 0);
    if (!is_borrowers_name(loan, TEXT(REPAID_PAYER))) imported_entry_copy_cells(e, at, payer, 0);
}

/* --- other columns ---------------------------------------------------------------------------- */

static void keep_cells_of_loan(struct imported_loan *loan, struct import_place at)
{
    POOL_EACH(text, at.row->texts)
        imported_memos_add(&loan->memos, loan->item, text->label, text->text);
    imported_memos_add(&loan->memos, loan->item, import_sheet_label(at.sheet, LOANS_WRITE_OFF_MARK),
                       TEXT(LOANS_WRITE_OFF_MARK));
    for (size_t column = 0; column < LOANS_COLUMNS; column++) {
        const struct import_cell *cell = &at.row->cells[column];
        if (cell->set_aside == NULL || cell->written == NULL) continue;
        const char *label = import_sheet_label(at.sheet, column);
        imported_memos_add(&loan->memos, loan->item, label, cell->written);
        imported_entry_notice(
            loan->item,
            imported_entry_format(loan->item, "“%s”只作为备注保留：%s", label, cell->set_aside));
    }
}

/* Each row is a line. The label has the first day, so a sheet of later rows replaces nothing. */
static void keep_cells_of_entries(struct imported_loan *loan, struct imported_entries list,
                                  const char *day_field)
{
    const char *since = NULL;
    POOL_EACH(e, list) {
        const char *day = imported_entry_text(*e, day_field);
        if (since == NULL || strcmp(day, since) < 0) since = day;
    }
    POOL_EACH(e, list)
        POOL_EACH(text, (*e)->place.row->texts)
            imported_memos_add(
                &loan->memos, loan->item,
                imported_entry_format(loan->item, "%s（%s 起）：%s", (*e)->place.sheet->kind->label,
                                      since, text->label),
                imported_entry_format(loan->item, "%s %s", imported_entry_text(*e, day_field),
                                      text->text));
}

static void read_row_of_loans(struct imported_loan *loan, struct import_place at,
                              struct note_rows *rows)
{
    struct imported_entries contracts = {0};
    if (loan->contract == NULL)
        loan->contract = imported_entry_add(
            &contracts, (struct imported_entry){"loan.contract", "合同", loan->item, .place = at});
    if (loan->contract == NULL) return;
    const struct note_row n = decode_note_row(loan, at);
    POOL_APPEND(&loan->item->pool, *rows, &n);
    imported_entry_copy_cells(loan->contract, at, contract_columns, 0);
    imported_loan_read_parties(loan, at);
    read_note(loan, at);
    keep_cells_of_loan(loan, at);
}

/* A view (row_view.h) says nothing of the contract and its parties. */
static void read_view(struct imported_loan *loan, struct import_place at)
{
    (void)decode_note_row(loan, at);
    read_note(loan, at);
    keep_cells_of_loan(loan, at);
}

enum gz_err imported_loan_read(struct imported_loan *loan)
{
    struct note_rows rows = {0};
    bool             has_wrong_row = false;
    POOL_EACH(at, loan->item->rows) {
        if (at->row->origin != NULL) read_view(loan, *at);
        else if (at->sheet->kind == &loans_sheet_kind) read_row_of_loans(loan, *at, &rows);
        else if (at->sheet->kind == &plans_sheet_kind) read_instalment(loan, *at);
        else read_repayment(loan, *at);
        has_wrong_row |= at->row->is_wrong;
    }
    equal_balances_refuse_unconfirmed(loan->item);
    TRY(pool_check_for_failed_allocation(&loan->item->pool));
    if (has_wrong_row) return GZ_OK;
    if (rows.n > 0 && loan->parties.n > 0) complete_contract(loan, rows);
    keep_cells_of_entries(loan, loan->instalments, "due_date");
    keep_cells_of_entries(loan, loan->repayments, "occurred_on");
    return pool_check_for_failed_allocation(&loan->item->pool);
}
