#include "app/litigation/history/settle/unknown_cash.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/debt/case_balances.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "document/imported_record.h"
#include "litigation/suit_draft_state.h"

#define UNTOLD "unknown_cash"
#define NO_END INT32_MAX

struct day_span {
    int32_t first, last;
};

/* Its code matches no deadline. */
static void add_span(struct loan_history *h, const char *suit, const char *code,
                     struct day_span days)
{
    if (days.last < days.first) return;
    struct loan_event remark = {.kind = EVENT_PAID,
                                .on = date_of_days(days.first),
                                .suit = bytes_str(suit),
                                .code = bytes_str(code)};
    if (days.last != NO_END) remark.until = date_of_days(days.last);
    loan_event_list_add(&h->remarks, remark);
}

static int32_t later_of(int32_t a, int32_t b)
{
    return a > b ? a : b;
}

/* Returns the part before the day from which the bank enters its payments here, which may be
 * NO_END. From that day on no payment means no cash, unless the books fall without one. */
static struct day_span part_before(int32_t entered_since, struct day_span days)
{
    if (entered_since != NO_END && days.last >= entered_since) days.last = entered_since - 1;
    return days;
}

static int32_t day_of_import(const struct voucher_record *r)
{
    return days_since_1970_or_zero(date_in_beijing((struct time){.s = r->received_ms / 1000}));
}

static int32_t day_in(const struct loan_facts *f, const struct voucher_record *r, const char *field)
{
    struct date day;
    return date_decode(loan_field_value(f, r, field), &day) == GZ_OK ? days_since_1970_or_zero(day)
                                                                     : 0;
}

/* --- before a suit ---------------------------------------------------------------------------- */

/* Returns the day of the first such event, or 0. */
static int32_t first_day_of(const struct loan_history *h, loan_event_set kinds)
{
    int32_t first = 0;
    POOL_EACH(e, h->events) {
        const int32_t day = loan_event_days_since_1970(e);
        if (loan_event_kind_is_in(e, kinds) && (first == 0 || day < first)) first = day;
    }
    return first;
}

static int32_t day_of_first_imported_note(const struct loan_facts *f)
{
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (voucher_is_imported(r) && record_is_current_and_of_kind(f, r, "loan.drawdown"))
            return day_of_import(r);
    return 0;
}

/* Only a balance that the repayments explain shows that none is missing. */
static int32_t last_day_of_whole_history(const struct loan_note *n)
{
    return n->books == NULL && n->balance != NULL && n->payments_n > 0 ? n->balance->day : 0;
}

static bool has_reported_repayment(const struct loan_note *n)
{
    for (size_t i = 0; i < n->payments_n; i++)
        if (!n->payments[i]->record->is_typed) return true;
    return false;
}

static bool shows_nothing_owed(const struct loan_entry *balance)
{
    return balance != NULL && loan_entry_numeric_value(balance, LOAN_BALANCE) == 0 &&
           loan_entry_numeric_value(balance, LOAN_BALANCE_INTEREST) == 0;
}

/* Nobody types an unsued loan's repayments, so they stay unknown until the next sheet. */
static struct day_span untold_days_of_note(const struct loan_note *n, int32_t imported_on,
                                           int32_t filed_on)
{
    const int32_t   balanced_on = n->balance == NULL ? 0 : n->balance->day;
    struct day_span days = {last_day_of_whole_history(n) + 1, NO_END};
    if (shows_nothing_owed(n->balance)) days.last = balanced_on;
    else if (has_reported_repayment(n)) days.last = later_of(balanced_on, imported_on - 1);
    else if (n->is_sold) days.last = n->sold_on;
    else if (filed_on != 0) days.last = later_of(balanced_on, filed_on - 1);
    return days;
}

/* A source system reports its repayments, so only a fall without one leaves cash untold. */
static void add_spans_of_falls(const struct loan_note *n, int32_t default_on,
                               struct loan_history *h)
{
    POOL_EACH(b, n->balances)
        if (balance_verdict_unexplained(b) > 0)
            add_span(h, "", UNTOLD,
                     (struct day_span){later_of(b->last->day + 1, default_on), b->day});
}

/* An imported suit tells of its loan's cash. */
static void add_unsued_spans(const struct loan_facts *f, const struct loan_calc_result *a,
                             int32_t entered_since, struct loan_history *h)
{
    const int32_t default_on = first_day_of(h, ON(MISSED));
    POOL_EACH(suit, h->suits)
        if (suit_reference_is_imported(suit->reference)) return;
    if (default_on == 0) return;
    const int32_t imported_on = day_of_first_imported_note(f);
    for (size_t i = 0; i < a->notes_n; i++) {
        add_spans_of_falls(&a->notes[i], default_on, h);
        if (imported_on == 0) continue;
        struct day_span days =
            untold_days_of_note(&a->notes[i], imported_on, first_day_of(h, ON(FILED)));
        days.first = later_of(days.first, default_on);
        const struct balance_series *balances = &a->notes[i].balances;
        const int32_t known_since = balances->n > 0 ? balances->all->day + 1 : imported_on;
        add_span(h, "", UNTOLD, part_before(later_of(entered_since, known_since), days));
    }
}

/* --- an imported suit ------------------------------------------------------------------------- */

struct sheets_of_suit {
    int32_t         imported_on, last_imported_on; /* the first sheet, and the latest one */
    struct day_span days;                          /* to which the sheets count */
    struct day_span in_all, in_year;               /* to which their 累计收回 and 本年收回 count */
    int32_t         typed_total_on;
};

static void widen_span(struct day_span *span, int32_t day)
{
    if (span->first == 0) span->first = day;
    span->last = later_of(span->last, day);
}

static struct sheets_of_suit read_sheets(const struct loan_facts *f, const char *suit)
{
    struct sheets_of_suit s = {0};
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!bytes_equal_c_string(loan_field_value(f, r, "suit"), suit)) continue;
        const bool    is_total = record_is_current_and_of_kind(f, r, TOTALS_KIND);
        const int32_t in_all_on = is_total ? day_in(f, r, "recovered_until") : 0;
        const int32_t in_year_on = is_total ? day_in(f, r, "in_year_until") : 0;
        if (!voucher_is_imported(r)) {
            s.typed_total_on = later_of(s.typed_total_on, in_all_on);
            continue;
        }
        const bool    is_balance = bytes_equal_c_string(loan_field_value(f, r, "event"), "balance");
        const int32_t day = is_balance ? day_in(f, r, "day") : later_of(in_all_on, in_year_on);
        if (s.imported_on == 0) s.imported_on = s.last_imported_on = day_of_import(r);
        if (day > s.days.last) s.last_imported_on = day_of_import(r);
        widen_span(&s.days, day);
        widen_span(&s.in_all, in_all_on);
        widen_span(&s.in_year, in_year_on);
    }
    return s;
}

/* Nothing shows that staff record each payment here, until they type a later total. A source system
 * does report them, unless a second sheet shows that the bank goes on with its ledger. */
static int32_t last_awaited_day(const struct sheets_of_suit *s, const struct loan_calc_result *a)
{
    if (s->typed_total_on > s->days.last) return s->typed_total_on;
    if (s->days.first < s->days.last) return NO_END;
    for (size_t i = 0; i < a->notes_n; i++)
        if (has_reported_repayment(&a->notes[i])) return s->last_imported_on - 1;
    return NO_END;
}

static void add_spans_of_suit(const struct sheets_of_suit *s, const struct loan_calc_result *a,
                              int32_t entered_since, struct loan_history *h, const char *suit)
{
    /* The rises come from 本年收回 only if no sheet has 累计收回 (suit_totals.h). */
    const struct day_span told = s->in_all.last != 0 ? s->in_all : s->in_year;
    const bool            has_total = told.last != 0;
    const struct day_span before = {s->imported_on, has_total ? told.first : s->days.last},
                          after = {told.last + 1, s->days.last},
                          awaited = {has_total ? s->days.last + 1 : s->imported_on,
                                     last_awaited_day(s, a)};
    if (told.first != s->days.first && s->days.first < s->days.last)
        add_span(h, suit, UNTOLD, part_before(entered_since, before));
    if (has_total) add_span(h, suit, UNTOLD, part_before(entered_since, after));
    add_span(h, suit, UNKNOWN_CASH_AWAITED, part_before(entered_since, awaited));
    const struct balance_series ledger =
        case_balances_of_ledger(h, loan_history_suit_by_reference(h, suit), &h->pool);
    /* Between two totals, their difference is the cash. */
    POOL_EACH(b, ledger)
        if (balance_verdict_unexplained(b) > 0 && (b->last->day < told.first || b->day > told.last))
            add_span(h, suit, UNTOLD, (struct day_span){b->last->day + 1, b->day});
}

/* The bank's statement says nothing about the time up to the suit's first balance. */
static void shorten_time_before_import(int32_t entered_since, struct suit_in_history *suit)
{
    struct date  *until = &suit->totals.ledger.unknown_until;
    const int32_t first = case_balances_first_day(suit), last = later_of(entered_since - 1, first);
    if (first != 0 && last < days_since_1970_or_zero(*until)) *until = date_of_days(last);
}

void unknown_cash_add_to_history(const struct loan_facts *f, const struct loan_calc_result *a,
                                 struct date payments_since, struct loan_history *h)
{
    const int32_t since =
        payments_since.year == 0 ? NO_END : days_since_1970_or_zero(payments_since);
    add_unsued_spans(f, a, since, h);
    POOL_EACH(suit, h->suits) {
        if (!suit->is_entered) continue;
        const struct sheets_of_suit sheets = read_sheets(f, suit->reference);
        if (sheets.imported_on != 0) add_spans_of_suit(&sheets, a, since, h, suit->reference);
        shorten_time_before_import(since, suit);
    }
}

bool unknown_cash_concerns_suit(const struct loan_history *h, const char *suit)
{
    POOL_EACH(remark, h->remarks)
        if (remark->kind == EVENT_PAID && bytes_equal_c_string(remark->suit, suit)) return true;
    return false;
}

bool unknown_cash_follows_total(const struct loan_history *h, const struct suit_in_history *suit)
{
    if (suit->totals.has_unknown_cash) return true;
    if (!suit->totals.recovered.is_known) return false;
    POOL_EACH(remark, h->remarks)
        if (remark->kind == EVENT_PAID && bytes_equal_c_string(remark->suit, suit->reference) &&
            bytes_equal_c_string(remark->code, UNTOLD) &&
            date_to_days(remark->until) > date_to_days(suit->totals.recovered_until))
            return true;
    return false;
}

enum gz_err unknown_cash_name_unentered(const struct loan_facts *f, const struct loan_history *h,
                                        const char *suit, struct date payments_since,
                                        struct buf *out)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    const int32_t                 since = days_since_1970_or_zero(payments_since),
                                  last = case_balances_last_day(own);
    if (since == 0 || since > date_to_days(h->day) || !suit_reference_is_imported(suit))
        return GZ_OK;
    if (last == 0 || own->part == NULL || date_is_known(own->paid_on)) return GZ_OK;
    if (last + 1 >= later_of(since, read_sheets(f, suit).imported_on)) return GZ_OK;
    return buf_add_all(out, date_in_chinese(date_of_days(last)).text, "之后的回款");
}
