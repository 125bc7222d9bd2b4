#include "app/litigation/history/build/shared_case.h"

#include <stdlib.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/build/shared_case_money.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/history/settle/property_money.h"
#include "app/record/entered_source.h"
#include "litigation/import_source.h"

#define ON_ENFORCEMENT_COURSE (ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED))

/* --- the steps of the enforcement ------------------------------------------------------------- */

/* Returns the day of the application whose enforcement was running before the step, or 0. */
static int32_t running_application_day(const struct loan_history *h, const char *suit,
                                       const struct loan_event *step)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, h->events)
        if (e != step && loan_event_kind_is_in(e, ON_ENFORCEMENT_COURSE) &&
            bytes_equal_c_string(e->suit, suit) &&
            loan_event_days_since_1970(e) <= loan_event_days_since_1970(step) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return loan_event_kind_is_in(last, ON(ENFORCEMENT)) ? loan_event_days_since_1970(last) : 0;
}

static bool is_step_of_whole_case(const struct loan_event *e)
{
    if (e->kind == EVENT_MEASURE)
        return e->choice == MEASURE_STAY || e->choice == MEASURE_AGREEMENT;
    return e->kind == EVENT_ENFORCEMENT_NUMBERED || loan_event_kind_is_in(e, ON_ENFORCEMENT_COURSE);
}

/* A sheet's row speaks of its own loan, whenever it is imported. So its steps count as old. A step
 * that it merely adds to is as old as before. */
static int64_t time_of_entry_ms(const struct loan_facts *f, const struct loan_event *e)
{
    struct bytes id = bytes_str(e->record == NULL ? "" : e->record);
    for (size_t i = f->rows.records_n; id.n > 0 && i > 0; i--) {
        const struct voucher_record *r = &f->rows.records[i - 1];
        if (!bytes_eq(r->id, id)) continue;
        const struct bytes system = voucher_recorded(r, BYTES_LIT("source_system"));
        if (!bytes_equal_c_string(system, IMPORT_SOURCE_SYSTEM)) return r->received_ms;
        id = voucher_recorded(r, BYTES_LIT("about"));
    }
    return 0;
}

static void collect_steps(struct shared_case *c, const struct case_loan *loan,
                          const struct loan_facts *f, const struct loan_event_list *events,
                          struct memory_pool *pool)
{
    POOL_EACH(e, *events) {
        if (!is_step_of_whole_case(e) || !bytes_equal_c_string(e->suit, loan->reference)) continue;
        const struct case_step step = {*e, loan->reference, time_of_entry_ms(f, e),
                                       running_application_day(loan->alone, loan->reference, e)};
        POOL_APPEND(pool, c->steps, &step);
    }
}

static int compare_steps(const void *a, const void *b)
{
    const struct case_step *x = a, *y = b;
    const int32_t           days =
        loan_event_days_since_1970(&x->event) - loan_event_days_since_1970(&y->event);
    return days != 0 ? days : (x->entered_ms > y->entered_ms) - (x->entered_ms < y->entered_ms);
}

static bool has_own_step(const struct loan_event_list *events, const char *suit,
                         const struct loan_event *step)
{
    POOL_EACH(e, *events)
        if (e->kind == step->kind && bytes_equal_c_string(e->suit, suit) &&
            (e->kind != EVENT_MEASURE || e->choice == step->choice) &&
            loan_event_days_since_1970(e) == loan_event_days_since_1970(step))
            return true;
    return false;
}

static bool was_overdue_on(const struct case_loan *loan, struct date day)
{
    return loan->pay_by.year != 0 && date_to_days(loan->pay_by) < days_since_1970_or_zero(day);
}

/* A step from before the loans were one case may have been about one loan alone, and the other's
 * period for enforcement must then run on. Nor does an application cover what may not be due. */
static bool does_step_cover_loan(const struct case_step *step, const struct case_loan *source,
                                 const struct case_loan *loan, const struct loan_history *h)
{
    const struct loan_event *e = &step->event;
    const int32_t            running = running_application_day(h, loan->reference, e);
    if (source == loan || !loan->suit->is_judged) return false;
    if (!shared_case_has_common_party(source, loan)) return false;
    if (step->entered_ms <= source->since_ms || step->entered_ms <= loan->since_ms) return false;
    if (has_own_step(&h->events, loan->reference, e) ||
        has_own_step(&h->enforcement_steps, loan->reference, e))
        return false;
    if (e->kind == EVENT_ENFORCEMENT)
        return running == 0 && was_overdue_on(loan, e->on) &&
               shared_case_has_same_decision(source, loan);
    if (e->kind == EVENT_MEASURE) return true;
    return running != 0 && (step->applied_on == 0 || step->applied_on == running);
}

/* The terms of a stay or an agreement are entered for each loan, so the others wait for theirs. */
static void stop_for_measure(const struct case_step *step, const struct case_loan *source,
                             struct suit_in_history *suit, struct loan_history *h)
{
    DEFER(buf_fini) struct buf detail = {0};
    h->pool.has_failed |= buf_add_all(&detail, "同案合同 ", source->contract_no, " 已登记",
                                      enforcement_measure_label(&step->event),
                                      "：也涉及本笔贷款的，请按同一日期登记。") != GZ_OK;
    debt_stop_add(h, suit,
                  (struct debt_stop){STOP_CASE_SHARE, step->event.on, step->event.record,
                                     .detail = pool_copy_string(&h->pool, buf_bytes(&detail))});
}

static void add_steps(const struct shared_case *c, const struct case_loan *loan,
                      struct suit_in_history *suit, struct loan_history *h)
{
    POOL_EACH(step, c->steps) {
        struct loan_event       e = step->event;
        const struct case_loan *source = shared_case_find_loan(c, step->reference);
        if (!does_step_cover_loan(step, source, loan, h)) continue;
        e.suit = bytes_str(loan->reference);
        if (e.kind == EVENT_MEASURE) stop_for_measure(step, source, suit, h);
        else if (e.kind == EVENT_ENFORCEMENT_NUMBERED)
            loan_event_list_add(&h->enforcement_steps, e);
        else loan_event_list_add(&h->events, e);
    }
}

/* --- reading a case --------------------------------------------------------------------------- */

struct case_reading {
    const struct litigation_context *l;
    struct date                      day;
    struct case_identity             identity;
    struct shared_case              *into;
    struct memory_pool              *pool;
    struct {
        struct hash *all; /* those of the loans that have been found so far */
        size_t       n;
    } numbers;
};

static void note_numbers(struct case_reading *x, const struct case_identity *id)
{
    POOL_EACH(number, id->numbers) {
        bool is_new = true;
        POOL_EACH(noted, x->numbers) is_new &= !bytes_eq(BYTES_OF(noted->b), BYTES_OF(number->b));
        if (is_new) POOL_APPEND(x->pool, x->numbers, number);
    }
}

/* A guarantor whom the decision has freed secures nothing. */
static enum gz_err count_securities(const struct litigation_context *l, const struct loan_facts *f,
                                    struct case_loan *loan)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    if (loan->suit->part == NULL) return GZ_OK;
    TRY(liable_parties_read(l, f, NULL, &o));
    POOL_EACH(s, o.securities)
        loan->securities += s->state != SECURITY_REPLACED && s->state != SECURITY_MISTAKEN;
    POOL_EACH(p, loan->suit->part->liable)
        loan->securities += p->liability == LIABLE_JOINT || p->liability == LIABLE_GENERAL;
    return GZ_OK;
}

static void collect_typed_records(struct case_reading *x, const struct loan_facts *f)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!bytes_equal_c_string(r->source, ENTERED_SOURCE)) continue;
        const struct typed_record typed = {
            pool_copy_string(x->pool, r->id),
            pool_copy_string(x->pool, voucher_recorded(r, BYTES_LIT("collected_by")))};
        POOL_APPEND(x->pool, x->into->typed_records, &typed);
    }
}

static enum gz_err add_loan_to_case(struct case_reading *x, const struct case_number_row *row)
{
    DEFER(loan_facts_fini) struct loan_facts      f = {0};
    DEFER(loan_history_free) struct loan_history *h = NULL;
    struct case_loan loan = {.id = row->loan_id, .since_ms = row->since_ms};
    struct loan_debt debt;
    TRY(loan_history_read_records(x->l, row->loan_id, &f));
    TRY(loan_history_build_alone(x->l, &f, x->day, &h));
    TRY(case_identity_find_suit(x->l->bank, h, row, &loan.suit, &loan.identity));
    if (loan.suit == NULL || !case_identity_has_same_court(&loan.identity, &x->identity))
        return GZ_OK;
    loan.reference = loan.suit->reference;
    /* A merged duplicate keeps its row in the index. */
    if (shared_case_find_loan(x->into, loan.reference) != NULL) return GZ_OK;
    loan.contract_no = h->contract_no;
    loan.alone = h;
    TRY(count_securities(x->l, &f, &loan));
    if (stopped_debt_ignoring_stops(h, loan.reference, x->day, &debt) == GZ_OK)
        loan.pay_by = loan_debt_latest_pay_by(&debt);
    POOL_APPEND(x->pool, x->into->loans, &loan);
    TRY(pool_check_for_failed_allocation(x->pool));
    h = NULL;
    note_numbers(x, &loan.identity);
    collect_typed_records(x, &f);
    collect_steps(x->into, &loan, &f, &loan.alone->events, x->pool);
    collect_steps(x->into, &loan, &f, &loan.alone->enforcement_steps, x->pool);
    return GZ_OK;
}

/* The missing loan may have held the case's money, or taken a share of it. */
static void stop_for_missing_loan(struct case_loan *loan, struct memory_pool *pool)
{
    const struct debt_stop stop = {
        STOP_CASE_SHARE, suit_last_event_of_kinds(loan->alone, loan->reference, ON(FILED))->on,
        "missing", .detail = "同一案号下有贷款已销毁或无法读取，请核对本笔贷款的余额。"};
    POOL_APPEND(pool, loan->stops, &stop);
}

/* Whether the decision or any balance has ever given the loan this amount. */
static bool has_had_amount(const struct case_loan *loan, size_t component, int64_t amount)
{
    const struct judgment_debt_terms *terms = &loan->suit->judged.terms;
    POOL_EACH(restart, terms->restarts)
        if (restart->balances[component] == amount) return true;
    return terms->awarded[component] == amount;
}

/* A ledger often repeats the whole case's fee on each of its rows. */
static void stop_for_repeated_cost(const struct shared_case *c, struct case_loan *loan,
                                   size_t component, struct memory_pool *pool)
{
    const struct judged_debt_inputs *judged = &loan->suit->judged;
    const struct confirmed_balance  *b = judged->balance;
    const int64_t                    amount =
        b != NULL ? b->restart.balances[component] : judged->terms.awarded[component];
    const struct case_loan *earlier = c->loans.all;
    while (earlier < loan && !has_had_amount(earlier, component, amount)) earlier++;
    if (amount <= 0 || earlier == loan) return;
    DEFER(buf_fini) struct buf detail = {0};
    pool->has_failed |= buf_add_all(&detail, confirmed_balance_components[component].label,
                                    "与同案合同 ", earlier->contract_no,
                                    " 的相同。全案只有一笔的，请核定余额，从本笔中除去。") != GZ_OK;
    const struct debt_stop stop = {
        STOP_CASE_SHARE,
        b != NULL ? b->entry->on : suit_summarise_decision(loan->alone, loan->reference).latest_on,
        confirmed_balance_components[component].key,
        .detail = pool_copy_string(pool, buf_bytes(&detail))};
    POOL_APPEND(pool, loan->stops, &stop);
    debt_stop_add(loan->alone, loan->suit, stop); /* The others' shares may depend on it. */
}

/* A loan has been part of the case since it got its main number, whichever number found it. */
static enum gz_err add_row_to_case(struct case_reading *x, const struct case_number_row *row)
{
    POOL_EACH(loan, x->into->loans) {
        if (loan->id != row->loan_id || !case_identity_has_number(&loan->identity, row->number))
            continue;
        if (bytes_eq(BYTES_OF(loan->identity.number.b), BYTES_OF(row->number.b)))
            loan->since_ms = row->since_ms;
        return GZ_OK;
    }
    const enum gz_err e = add_loan_to_case(x, row);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    x->into->lacks_a_loan |= e != GZ_OK;
    return GZ_OK;
}

static enum gz_err add_loans_with_number(struct case_reading *x, struct hash number)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    TRY(case_number_index_find(x->l->db, number, &rows));
    if (case_number_rows_count_entered(&rows) > CASE_LOANS_MAX) return GZ_OK;
    POOL_EACH(row, rows)
        if (row->is_entered) TRY(add_row_to_case(x, row));
    return GZ_OK;
}

static int compare_loans(const void *a, const void *b)
{
    const struct case_loan *x = a, *y = b;
    return x->id != y->id ? (x->id > y->id) - (x->id < y->id) : strcmp(x->reference, y->reference);
}

/* A payment's source, or the ruling on it, may be entered on another loan. */
static void follow_sources(const struct shared_case *c, struct case_loan *loan,
                           struct memory_pool *pool)
{
    if (loan->alone->property == NULL || loan->alone->property->payments.n == 0) return;
    const struct property_list list = property_entries_of_case(c, loan, pool);
    property_money_follow_sources(&list, loan->alone, loan->suit);
}

static enum gz_err read_case(struct case_reading *x)
{
    struct shared_case *c = x->into;
    note_numbers(x, &x->identity);
    for (size_t i = 0; i < x->numbers.n; i++) {
        TRY(add_loans_with_number(x, x->numbers.all[i]));
        c->is_too_large = c->loans.n > CASE_LOANS_MAX;
        if (c->is_too_large) return GZ_OK;
    }
    if (c->loans.n > 0) qsort(c->loans.all, c->loans.n, sizeof *c->loans.all, compare_loans);
    if (c->steps.n > 0) qsort(c->steps.all, c->steps.n, sizeof *c->steps.all, compare_steps);
    POOL_EACH(loan, c->loans) {
        add_steps(c, loan, loan->suit, loan->alone);
        follow_sources(c, loan, x->pool);
        if (c->lacks_a_loan) stop_for_missing_loan(loan, x->pool);
        stop_for_repeated_cost(c, loan, OWED_COURT_FEE, x->pool);
        stop_for_repeated_cost(c, loan, OWED_COSTS, x->pool);
    }
    return shared_case_money_divide(c, x->pool);
}

static enum gz_err is_any_number_shared(const struct case_reading *x, int64_t loan_id, bool *out)
{
    POOL_EACH(number, x->identity.numbers) {
        DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
        TRY(case_number_index_find(x->l->db, *number, &rows));
        if (case_number_rows_count_entered(&rows) > CASE_LOANS_MAX) continue;
        POOL_EACH(row, rows) *out |= row->is_entered && row->loan_id != loan_id;
    }
    return GZ_OK;
}

enum gz_err shared_case_read_all(const struct litigation_context *l, int64_t loan_id,
                                 const struct loan_history *alone, struct shared_cases **out)
{
    POOL_EACH(suit, alone->suits) {
        struct case_reading x = {l, .day = alone->day};
        bool                is_shared = false;
        if (suit->is_entered) TRY(case_identity_of_suit(l->bank, alone, suit, &x.identity));
        TRY(is_any_number_shared(&x, loan_id, &is_shared));
        if (!is_shared) continue;
        if (*out == NULL) *out = calloc(1, sizeof **out);
        if (*out == NULL) return GZ_MEMORY;
        (*out)->holders = 1;
        x.pool = &(*out)->pool;
        POOL_APPEND(x.pool, **out, &(struct shared_case){0});
        TRY(pool_check_for_failed_allocation(x.pool));
        x.into = &(*out)->all[(*out)->n - 1];
        TRY(read_case(&x));
    }
    return GZ_OK;
}

/* --- building a history with its cases -------------------------------------------------------- */

/* A ledger often has the whole case's sums on one of its rows. Nobody can tell that from a loan's
 * own sums until every loan has them. */
static bool lacks_totals_of_a_loan(const struct shared_case *c)
{
    POOL_EACH(loan, c->loans)
        if (!loan->suit->totals.claimed.is_known || !loan->suit->totals.recovered.is_known)
            return true;
    return false;
}

void shared_case_add_to_history(struct shared_cases *cases, struct loan_history *h)
{
    if (cases == NULL) return;
    cases->holders++;
    h->built->shared_cases = cases;
    POOL_EACH(suit, h->suits) {
        const struct shared_case *c = shared_case_of_suit(h, suit->reference);
        if (c == NULL) continue;
        const struct case_loan *loan = shared_case_find_loan(c, suit->reference);
        suit->in_case =
            (struct place_in_case){pool_copy_string(&h->pool, bytes_str(c->loans.all[0].reference)),
                                   loan != c->loans.all, .lacks_totals = lacks_totals_of_a_loan(c)};
        if (loan->has_lost_mark) suit->upgrade = (struct upgrade_mark){0};
        add_steps(c, loan, suit, h);
    }
}
