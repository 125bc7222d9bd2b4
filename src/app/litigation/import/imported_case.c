#include "app/litigation/import/imported_case.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/form/court_hour.h"
#include "app/litigation/import/imported_case_parties.h"
#include "base/ascii.h"
#include "base/case_number.h"
#include "base/check_digit.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "litigation/suit_field_schema.h"

#define FAULT(...)          imported_case_fault(c, __VA_ARGS__)
#define HAS(value)          imported_case_has(c, value)
#define CONTAINS(text, ...) words_any_in(bytes_str(text), WORDS(__VA_ARGS__))

enum { CAUSE_SIZE = 512 };
static_assert(CASE_VALUES < 8 * sizeof(case_value_set));

struct imported_case imported_case_empty(struct memory_pool *pool, struct date today)
{
    struct imported_case c = {pool, today, .arbitration = ""};
    for (size_t i = 0; i < CASE_VALUES; i++) c.values[i] = "";
    return c;
}

void imported_case_fault(struct imported_case *c, size_t column, const char *format, ...)
{
    char    cause[CAUSE_SIZE];
    va_list arguments;
    if (column < CASE_COLUMNS) {
        if (c->wrong & CASE_VALUE(column)) return;
        c->wrong |= CASE_VALUE(column);
    }
    va_start(arguments, format);
    (void)vsnprintf(cause, sizeof cause, format, arguments);
    va_end(arguments);
    const struct imported_fault fault = {column, pool_copy_string(c->pool, bytes_str(cause)),
                                         c->row_in_hand};
    POOL_APPEND(c->pool, c->faults, &fault);
}

void imported_case_require_one_each(struct imported_case *c, const struct import_row *row,
                                    size_t list, size_t detail)
{
    const size_t n = row->cells[detail].n;
    if (n > 0 && n != row->cells[list].n && !(c->wrong & CASE_VALUE(list)))
        FAULT(detail, "有 %zu 项，而“%s”有 %zu 项：请按相同顺序逐项填写，用分号隔开，不详的写“无”",
              n, imported_case_label(list), row->cells[list].n);
}

/* --- what the values imply -------------------------------------------------------------------- */

bool imported_case_is_above_zero(const struct imported_case *c, size_t value)
{
    return strpbrk(c->values[value], "123456789") != NULL;
}

bool imported_case_is_settlement(const struct imported_case *c)
{
    return strcmp(c->values[COL_PAPER], "settlement") == 0;
}

bool imported_case_lacks_rule_of_delay(const struct imported_case *c)
{
    const bool is_agreed =
        imported_case_is_settlement(c) || strcmp(c->values[COL_APPEAL_RESULT], "调解") == 0;
    return is_agreed && !HAS(COL_DELAY);
}

bool imported_case_is_dropped(const struct imported_case *c)
{
    return spaced_list_contains_word(BYTES_LIT("withdrawn deemed_withdrawn dismissed"),
                                     bytes_str(c->values[COL_PAPER]));
}

bool imported_case_is_enforced(const struct imported_case *c)
{
    return HAS(COL_APPLIED) || HAS(COL_ENFORCED) || HAS(COL_END) || HAS(COL_ENFORCEMENT_NUMBERS);
}

bool imported_case_has_ended_enforcement(const struct imported_case *c)
{
    const char *end = c->values[COL_END];
    return end[0] != 0 && strcmp(end, END_RUNNING) != 0 && strcmp(end, END_AGREED) != 0;
}

bool imported_case_is_final(const struct imported_case *c)
{
    return imported_case_is_enforced(c) || HAS(COL_EFFECTIVE) || HAS(COL_PAY_BY);
}

bool imported_case_is_decided(const struct imported_case *c)
{
    if (imported_case_is_dropped(c)) return false;
    if (HAS(COL_APPEAL_RESULT) || HAS(COL_APPEAL_DECIDED)) return true;
    return imported_case_is_final(c) || HAS(COL_DECIDED) || HAS(COL_PAPER);
}

bool imported_case_is_firm(const struct imported_party *p, struct date today)
{
    const char *number = p->of[PARTY_NUMBER];
    return number[0] != 0 ? !check_digit_passes(id_number_check(bytes_str(number), today))
                          : CONTAINS(p->of[PARTY_NAME], "公司", "合作社", "合伙");
}

const char *imported_case_first_day(const struct imported_case *c)
{
    for (size_t day = COL_FILED; day <= COL_ENDED; day++)
        if (HAS(day)) return c->values[day];
    return c->values[COL_BALANCE_DAY];
}

/* --- values as people see them ---------------------------------------------------------------- */

size_t imported_case_party_column(const struct imported_party *p, enum party_field field)
{
    static const size_t columns[GROUNDS + 1][PARTY_FIELDS] = {
        {COL_BORROWERS, COL_BORROWER_IDS, COL_BORROWER_HOMES, COL_GUARANTEES, COL_BORROWER_PHONES,
         COL_GUARANTEE_MAX},
        {COL_GUARANTORS, COL_GUARANTOR_IDS, COL_GUARANTOR_HOMES, COL_GUARANTEES,
         COL_GUARANTOR_PHONES, COL_GUARANTEE_MAX},
        {COL_MORTGAGORS, COL_MORTGAGOR_IDS, COL_MORTGAGOR_HOMES, COL_GUARANTEES, COL_PARTY_PHONE,
         COL_GUARANTEE_MAX},
        {COL_PLEDGORS, COL_PLEDGOR_IDS, COL_PLEDGOR_HOMES, COL_GUARANTEES, COL_PARTY_PHONE,
         COL_GUARANTEE_MAX}};
    return columns[p->ground + (p->ground == GROUND_PROVIDER && p->is_pledgor)][field];
}

size_t imported_case_party_cell(const struct imported_party *p, enum party_field field)
{
    static const size_t own[PARTY_FIELDS] = {COL_PARTY,      COL_PARTY_ID,    COL_PARTY_HOME,
                                             COL_GUARANTEES, COL_PARTY_PHONE, COL_GUARANTEE_MAX};
    return p->is_in_party_columns ? own[field] : imported_case_party_column(p, field);
}

const char *imported_case_label(size_t value)
{
    return value == CASE_APPEAL_NUMBER ? "二审案号" : case_sheet_kind.columns[value].heading;
}

const char *imported_case_word(struct memory_pool *pool, size_t value, const char *stored)
{
    if (value == CASE_APPEAL_NUMBER || stored[0] == 0) return stored;
    const struct sheet_word *words = case_sheet_kind.columns[value].words;
    for (const struct sheet_word *w = words; w != NULL && w->stored != NULL; w++)
        if (strcmp(w->stored, stored) == 0)
            return pool_copy_string(pool,
                                    bytes_slice(bytes_str(w->typed), 0, strcspn(w->typed, " ")));
    return words == NULL ? stored : NULL;
}

/* --- decoding a row --------------------------------------------------------------------------- */

/* A row that adds a party or a security may repeat the case's other cells. */
static bool is_repeated_beside_party(const struct imported_case *c, const struct import_row *row,
                                     const struct imported_freeze *f, size_t earlier_n)
{
    static const size_t added[] = {COL_GUARANTORS, COL_PARTY, COL_MORTGAGED, COL_PLEDGED};
    size_t              added_n = 0;
    for (size_t i = 0; i < COUNT_OF(added); i++) added_n += row->cells[added[i]].n;
    if (added_n == 0) return false;
    for (size_t i = 0; i < earlier_n; i++) {
        size_t field = 0;
        while (field < FREEZE_FIELDS && strcmp(c->freezes.all[i].of[field], f->of[field]) == 0)
            field++;
        if (field == FREEZE_FIELDS) return true;
    }
    return false;
}

static void decode_freezes(struct imported_case *c, const struct import_row *row)
{
    const size_t earlier_n = c->freezes.n;
    if (row->cells[COL_ASSETS].n == 0) return;
    imported_case_require_one_each(c, row, COL_ASSETS, COL_ASSET_KINDS);
    imported_case_require_one_each(c, row, COL_ASSETS, COL_FROZEN_UNTIL);
    if (row->cells[COL_FROZEN].n > 1)
        imported_case_require_one_each(c, row, COL_ASSETS, COL_FROZEN);
    for (size_t i = 0; i < row->cells[COL_ASSETS].n; i++) {
        struct imported_freeze f = {
            .replaced_record = "", .thing_id = "", .freeze_id = "", .place = c->freezes.n + 1};
        for (size_t field = 0; field < FREEZE_FIELDS; field++)
            f.of[field] = import_row_value(row, COL_ASSETS + field, i);
        if (f.of[FREEZE_ASSET][0] == 0) FAULT(COL_ASSETS, "名称空缺：请写明各项财产");
        if (!is_repeated_beside_party(c, row, &f, earlier_n)) POOL_APPEND(c->pool, c->freezes, &f);
    }
}

/* Of several enforcement numbers the newest counts. A freeze's own number is only noted. */
static void decode_number(struct imported_case *c, size_t column, const char *typed)
{
    const struct case_number read = case_number_read(bytes_str(typed));
    if (read.type == CASE_TYPE_OTHER || read.is_several) {
        if (CONTAINS(typed, "仲")) c->arbitration = typed;
        else FAULT(column, "不是一审、二审、执行或保全案号：请逐个写全，如（2023）鲁9902民初101号");
        return;
    }
    const char *number = pool_copy_string(c->pool, bytes_str(read.printed));
    POOL_APPEND(c->pool, c->numbers, &number);
    const size_t value = read.type == CASE_TYPE_TRIAL    ? COL_NUMBERS
                         : read.type == CASE_TYPE_APPEAL ? CASE_APPEAL_NUMBER
                                                         : COL_ENFORCEMENT_NUMBERS;
    if (read.type == CASE_TYPE_FREEZE || case_number_is_same(c->values[value], number)) return;
    const struct case_number kept = case_number_read(bytes_str(c->values[value]));
    const int later = 2 * (read.year - kept.year) + (read.type == CASE_TYPE_RESUMPTION) -
                      (kept.type == CASE_TYPE_RESUMPTION);
    if (kept.is_known && (value != COL_ENFORCEMENT_NUMBERS || later == 0))
        FAULT(column, "同一程序有两个案号：请只保留现行的一个");
    if (later > 0) c->values[value] = number;
}

static void decode_numbers(struct imported_case *c, const struct import_row *row,
                           const struct imported_case *in_force)
{
    static const size_t numbers[] = {COL_NUMBERS, COL_ENFORCEMENT_NUMBERS, CASE_APPEAL_NUMBER};
    case_value_set      repeated = 0;
    c->values[COL_NUMBERS] = c->values[COL_ENFORCEMENT_NUMBERS] = "";
    for (size_t column = COL_NUMBERS; column <= COL_ENFORCEMENT_NUMBERS; column++) {
        const struct import_cell *cell = &row->cells[column];
        if (in_force != NULL && cell->written != NULL &&
            case_number_is_same(cell->written, in_force->values[column]))
            repeated |= CASE_VALUE(column);
        else
            POOL_EACH(typed, *cell) decode_number(c, column, *typed);
    }
    for (size_t i = 0; in_force != NULL && i < COUNT_OF(numbers); i++) {
        const char **own = &c->values[numbers[i]], *stored = in_force->values[numbers[i]];
        if (HAS(numbers[i]) ? case_number_is_same(*own, stored)
                            : (repeated & CASE_VALUE(numbers[i])) != 0)
            *own = stored;
    }
}

/* An award is no judgment and allows no appeal. It takes effect on the day on which it is made, so
 * the case has only that step. */
static void decode_arbitration(struct imported_case *c)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const bool                       has_paper = strcmp(c->values[COL_PAPER], "arbitration") == 0;
    if (!has_paper && (c->arbitration[0] == 0 || HAS(COL_NUMBERS))) return;
    c->pool->has_failed |=
        buf_add_all(&text, c->arbitration[0] == 0 ? "案号不详" : c->arbitration,
                    HAS(COL_DECIDED) ? "，裁决日 " : "", c->values[COL_DECIDED]) != GZ_OK;
    c->arbitration = pool_copy_string(c->pool, buf_bytes(&text));
    if (!HAS(COL_EFFECTIVE) && !imported_case_is_settlement(c))
        c->values[COL_EFFECTIVE] = c->values[COL_DECIDED];
    c->values[COL_DECIDED] = c->values[COL_PAPER] = "";
    if (!imported_case_is_final(c))
        FAULT(COL_EFFECTIVE, "未填写：仲裁案件请在裁决或调解书生效后导入");
}

/* The day on which a ruling took effect matters to nothing. */
static void decode_ruling(struct imported_case *c)
{
    if (!imported_case_is_dropped(c)) return;
    if (!HAS(COL_DECIDED)) c->values[COL_DECIDED] = c->values[COL_EFFECTIVE];
    c->values[COL_EFFECTIVE] = "";
}

/* Returns the first time of day in a text such as 9:00 or 下午2点半 as 09:00 or 14:30, or "". A
 * spreadsheet writes midnight for a day without a time. */
static const char *find_hour(struct memory_pool *pool, const char *text)
{
    enum { HOURS = 24, MINUTES = 60 };
    static const char *const marks[] = {":", "：", "点", "时"};
    char                     hour[sizeof "09:00"];
    for (struct bytes rest = bytes_str(text); rest.n > 0;) {
        int h, m = 0;
        if (ascii_take_digits(&rest, 4, &h) == 0) {
            rest = bytes_slice(rest, 1, rest.n);
            continue;
        }
        for (size_t i = 0; i < COUNT_OF(marks); i++) {
            if (!bytes_starts(rest, bytes_str(marks[i]))) continue;
            rest = bytes_slice(rest, strlen(marks[i]), rest.n);
            if (ascii_take_digits(&rest, 2, &m) == 0)
                m = bytes_starts(rest, BYTES_LIT("半")) ? MINUTES / 2 : 0;
            h = court_hour_of_clock(h);
            if (h <= 0 || h >= HOURS || m < 0 || m >= MINUTES) return "";
            (void)snprintf(hour, sizeof hour, "%02d:%02d", h, m);
            return pool_copy_string(pool, bytes_str(hour));
        }
    }
    return "";
}

/* Whether only the columns of enforcement, which may be a freeze's, suggest a decision. */
static bool is_decision_presumed(const struct imported_case *c)
{
    struct imported_case rest = *c;
    rest.values[COL_APPLIED] = rest.values[COL_ENFORCED] = rest.values[COL_END] = "";
    return imported_case_is_decided(c) && !imported_case_is_decided(&rest);
}

/* A ledger keeps the day of a hearing that a decision has made needless. */
static void decode_hearing(struct imported_case *c, const struct import_row *row,
                           const struct imported_case *in_force)
{
    char        today[DATE_TEXT_SIZE];
    const bool  is_on_appeal = HAS(CASE_APPEAL_NUMBER) && !HAS(COL_APPEAL_RESULT);
    const bool  is_tried = imported_case_is_dropped(c) || imported_case_is_decided(c);
    const char *hour = find_hour(c->pool, c->values[COL_HEARING_HOUR]);
    if (is_decision_presumed(c) && (in_force == NULL || !imported_case_is_decided(in_force)) &&
        strcmp(c->values[COL_HEARING], date_encode(c->today, today)) >= 0)
        FAULT(COL_HEARING,
              "尚未开庭，却填有执行的内容：属于保全的，请填写保全案号；已裁判的，请填写裁判日");
    if (is_tried && !is_on_appeal) c->values[COL_HEARING] = "";
    if (HAS(COL_HEARING) && hour[0] == 0)
        hour = find_hour(c->pool, row->cells[COL_HEARING].written);
    c->values[COL_HEARING_HOUR] = HAS(COL_HEARING) ? hour : "";
    CASE_VALUE_EACH(column, CASE_HEARING_VALUES)
        if (!HAS(column)) c->unused |= CASE_VALUE(column);
}

static bool precedes_decision(const char *day, const struct imported_case *c)
{
    return c != NULL && strcmp(day, c->values[HAS(COL_DECIDED) ? COL_DECIDED : COL_EFFECTIVE]) < 0;
}

static void set_aside_for_freeze(struct imported_case *c, size_t column)
{
    c->values[column] = "";
    c->unused |= CASE_VALUE(column);
}

/* Ledgers put a freeze into the columns of enforcement. In a row with a freeze's number, a day is
 * the freeze's if the decision is later, or if nothing else tells of one. So is the result, unless
 * a number or a day of its own shows an enforcement. */
static void decode_columns_of_freeze(struct imported_case *c, const struct imported_case *in_force)
{
    static const size_t  days[] = {COL_APPLIED, COL_ENFORCED, COL_ENDED};
    struct imported_case rest = *c;
    bool                 has_freeze_number = false, is_enforced = HAS(COL_ENFORCEMENT_NUMBERS);
    POOL_EACH(number, c->numbers)
        has_freeze_number |= case_number_type(*number) == CASE_TYPE_FREEZE;
    if (!has_freeze_number) return;
    rest.values[COL_APPLIED] = rest.values[COL_ENFORCED] = rest.values[COL_END] = "";
    const bool is_decided =
        imported_case_is_decided(&rest) || (in_force != NULL && imported_case_is_decided(in_force));
    for (size_t i = 0; i < COUNT_OF(days); i++) {
        const char *day = c->values[days[i]];
        if (is_decided && !precedes_decision(day, c) && !precedes_decision(day, in_force))
            is_enforced |= day[0] != 0;
        else set_aside_for_freeze(c, days[i]);
    }
    if (!is_enforced && (in_force == NULL || !imported_case_is_enforced(in_force)))
        set_aside_for_freeze(c, COL_END);
}

void imported_case_decode(struct imported_case *c, const struct import_row *row,
                          const struct imported_case *in_force)
{
    for (size_t column = 0; column < CASE_COLUMNS; column++) {
        c->values[column] = import_row_text(row, column);
        if (row->cells[column].is_wrong) c->wrong |= CASE_VALUE(column);
    }
    if (row->cells[COL_CONTRACT].n > 1)
        FAULT(COL_CONTRACT, "有多个合同：请每个合同写一行，分别填写余额");
    imported_case_decode_parties(c, row);
    c->has_party_rows |= !HAS(COL_BORROWERS) && !HAS(COL_NUMBERS);
    decode_numbers(c, row, in_force);
    decode_arbitration(c);
    decode_columns_of_freeze(c, in_force);
    decode_ruling(c);
    decode_hearing(c, row, in_force);
    decode_freezes(c, row);
}

void imported_case_add_row(struct imported_case *c, const struct import_row *row)
{
    c->row_in_hand = row;
    imported_case_decode_parties(c, row);
    decode_freezes(c, row);
    c->row_in_hand = NULL;
}
