#include "app/litigation/import/import_outcome.h"

#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/draft/draft_forecast.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/state/debt_stop.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "litigation/loan/balance_cause.h"
#include "store/litigation/pre_suit_screening_queue.h"

static void add_sentence(struct import_item *item, struct import_sentences *list, const char *text)
{
    POOL_EACH(said, *list)
        if (strcmp(*said, text) == 0) return;
    const char *kept = pool_copy_string(&item->pool, bytes_str(text));
    POOL_APPEND(&item->pool, *list, &kept);
}

static struct import_sum known_sum(int64_t amount_fen)
{
    return (struct import_sum){true, money_of_fen(amount_fen)};
}

/* Faulty events are the deadline cache's to report, as they are for the lists. */
static enum gz_err set_first_deadline(const struct loan_history *h, struct import_item *item)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    if (deadline_rows_calculate(h, h->day, NULL, &rows) == GZ_MEMORY) return GZ_MEMORY;
    POOL_EACH(row, rows) {
        if (row->who != DEADLINE_OF_BANK || row->last.year == 0) continue;
        if (row->state == DEADLINE_SUSPENDED_BY_SUIT) continue;
        item->deadline_on = row->last;
        item->deadline_label = pool_copy_string(&item->pool, bytes_str(row->wording->label));
        break;
    }
    return GZ_OK;
}

/* --- a loan that is not sued ------------------------------------------------------------------ */

/* Notes whose balances are of different days each count on their own day. */
static void set_balance(const struct loan_calc_result *a, struct import_item *item)
{
    int64_t bank = 0, ours = 0;
    int32_t day = 0;
    bool    is_comparable = true;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        const struct bank_balance_comparison *b = &n->bank_balances;
        if (n->balances.n == 0) continue;
        const struct loan_entry *e = n->balances.all[n->balances.n - 1].source;
        bank += loan_entry_numeric_value(e, LOAN_BALANCE) +
                loan_entry_numeric_value(e, LOAN_BALANCE_INTEREST) +
                loan_entry_numeric_value(e, LOAN_BALANCE_PENALTY) +
                loan_entry_numeric_value(e, LOAN_BALANCE_COMPOUND);
        ours += b->our_principal + b->our_interest;
        is_comparable = is_comparable && b->statement == e &&
                        (b->has_interest || !loan_entry_has_field(e, LOAN_BALANCE_INTEREST));
        if (e->day > day) day = e->day;
    }
    if (day == 0) return;
    item->balance_on = date_of_days(day);
    item->bank_balance = known_sum(bank);
    if (is_comparable) item->debt_on_balance_day = known_sum(ours);
}

/* Asks for a missing field under the heading of its column, if the complaint has another name. */
static const char *name_gap(const struct screening_result *missing)
{
    static const struct {
        const char *place_begins, *place_ends, *sentence;
    } gaps[] = {{"/defendants/0/", "/type", "请补填：单位类型"},
                {"/defendants/0/", "/ownership", "请补填：所有制性质"},
                {"/defendants/0/", "0/address", "请补填：借款人住所"},
                {"/defendants/", "/guarantee", "请补填：保证方式"},
                {"/defendants/", "/guarantee/signed_on", "请补填：保证合同签订日"},
                {"/defendants/", "/guarantee/months", "请补填：保证期间（没有约定的填“未约定”）"},
                {"/collateral/", "/signed_on", "请补填：抵质押合同签订日"}};
    const struct bytes place = bytes_str(missing->place == NULL ? "" : missing->place);
    for (size_t i = 0; i < COUNT_OF(gaps); i++)
        if (bytes_starts(place, bytes_str(gaps[i].place_begins)) &&
            bytes_ends(place, bytes_str(gaps[i].place_ends)))
            return gaps[i].sentence;
    return missing->reason;
}

/* A title has no figures, so the preview can count it. Only the reason says what is missing. */
static void add_findings(const struct screening_results *findings, struct import_item *item)
{
    POOL_EACH(one, *findings) {
        const char *text = one->id == SCREENING_PAPER_MISSING ? name_gap(one) : one->title;
        if (one->level == SCREENING_STOP) add_sentence(item, &item->stops, text);
        if (one->level == SCREENING_NOTICE) add_sentence(item, &item->notices, text);
        if (one->id == SCREENING_LOAN_BOOKS)
            add_sentence(item, &item->notices, "欠款从账面余额起算");
        if (one->id == SCREENING_LOAN_TERMS_MISSING)
            add_sentence(item, &item->notices, one->reason);
        if (one->id == SCREENING_LOAN_NO_PLAN) add_sentence(item, &item->notices, one->remedy);
    }
}

static enum gz_err set_outcome_of_loan(const struct litigation_context *l, struct time now,
                                       struct screened_loan *s, struct import_item *item)
{
    DEFER(wiped_buf_fini) struct buf    why = {0};
    const struct loan_screening_request asked = {.today = date_in_beijing(now)};
    const struct loan_calc_result      *a = &s->claim.calculation;
    enum balance_cause                  cause;
    TRY(loan_screen_facts(l, &asked, s, &why));
    TRY(draft_forecast_add(l, now, s));
    add_findings(&s->findings, item);
    if (a->day.year == 0) return GZ_OK;
    set_balance(a, item);
    TRY(balance_cause_find(&s->claim.input, a, &cause));
    if (cause != BALANCE_AGREES) add_sentence(item, &item->notices, balance_cause_advice(cause));
    if (s->history == NULL)
        TRY(loan_history_build_from_records(l, &s->facts, asked.today, &s->history));
    if (s->claim.notes_n > 0 && s->history->is_counted)
        item->debt_today = known_sum(loan_sums_total(a->claimed));
    return set_first_deadline(s->history, item);
}

/* --- a case ----------------------------------------------------------------------------------- */

static enum gz_err calculate_case_debt(const struct loan_history *h, struct date day,
                                       struct loan_debt *debt, struct import_sum *out)
{
    const enum gz_err e = loan_debt_on_day(h, (struct debt_suit_and_party_filter){0}, day, debt);
    if (e == GZ_CORRUPT) *debt = (struct loan_debt){.basis = DEBT_UNKNOWN};
    else TRY(e);
    if (debt->basis != DEBT_UNKNOWN) *out = known_sum(debt->sums.total);
    return GZ_OK;
}

static enum gz_err set_outcome_of_case(const struct litigation_context *l, struct time now,
                                       struct screened_loan *s, struct import_item *item)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct loan_debt                 debt;
    TRY(loan_history_build_from_records(l, &s->facts, date_in_beijing(now), &s->history));
    const struct loan_history *h = s->history;
    if (item->balance_on.year != 0) {
        TRY(calculate_case_debt(h, item->balance_on, &debt, &item->debt_on_balance_day));
        /* The history knows a contract's debt only for its own day. */
        if (debt.basis == DEBT_CONTRACT || debt.basis == DEBT_MIXED)
            item->debt_on_balance_day = (struct import_sum){0};
    }
    TRY(calculate_case_debt(h, h->day, &debt, &item->debt_today));
    if (debt.stop != NULL) {
        TRY(buf_add_all(&text, "欠款待核定：", debt_stop_wordings[debt.stop->cause].label));
        TRY(buf_add_byte(&text, 0));
        add_sentence(item, &item->stops, (const char *)text.p);
    } else if (debt.basis == DEBT_UNKNOWN) {
        add_sentence(item, &item->stops, "欠款不详：请填写余额，或在导入后登记判项");
    }
    if (debt.has_unreliable_records) add_sentence(item, &item->stops, h->doubt);
    return set_first_deadline(h, item);
}

/* --- either ----------------------------------------------------------------------------------- */

static enum gz_err find_whether_sued(struct db *db, const struct loan_facts *f, bool *out)
{
    struct loan_facts_for_pre_suit_screening stored = {0};
    if (f->matter_id != LOAN_NOT_STORED)
        TRY(get_loan_facts_for_pre_suit_screening(db, f->matter_id, &stored));
    *out = stored.is_sued;
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        *out |=
            r->is_planned && bytes_equal_c_string(voucher_recorded(r, BYTES_LIT("event")), "filed");
    return GZ_OK;
}

static bool is_fault_of_loan(enum gz_err e)
{
    return e != GZ_OK && e != GZ_MEMORY && e != GZ_IO && e != GZ_BUSY;
}

static enum gz_err set_outcome(const struct litigation_context *l,
                               const struct import_records *records, struct import_item *item,
                               const char **why)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    bool                                           is_sued = false;
    TRY(import_records_read_facts(records, l->db, &s.facts, why));
    *why = "";
    if (s.facts.rows.records_n == 0) return GZ_OK;
    TRY(find_whether_sued(l->db, &s.facts, &is_sued));
    TRY(is_sued ? set_outcome_of_case(l, records->now, &s, item)
                : set_outcome_of_loan(l, records->now, &s, item));
    if (s.history != NULL) import_balances_list(&s.facts, s.history, item);
    return GZ_OK;
}

/* One loan that cannot be calculated must not end the preview of the others. */
enum gz_err import_outcome_calculate(const struct litigation_context *l,
                                     const struct import_records *records, struct import_item *item)
{
    const char       *why = "";
    const enum gz_err e = set_outcome(l, records, item, &why);
    if (!is_fault_of_loan(e)) TRY(e);
    else
        add_sentence(item, &item->stops,
                     why[0] != 0 ? why : "无法计算欠款和期限：请核对各项日期和金额");
    return pool_check_for_failed_allocation(&item->pool);
}
