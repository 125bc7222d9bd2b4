#include "app/litigation/report/suit_snapshot_for_reports.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/settle/unknown_cash.h"

void suit_report_snapshot_fini(struct suit_report_snapshot *s)
{
    pool_fini(&s->pool);
}

struct suit_snapshot_query_and_result {
    const struct suit_report_query *from;
    struct suit_report_snapshot    *to;
};

static const char *copy_text_into_report_pool(struct suit_report_snapshot *to, const char *text)
{
    return text == NULL || text[0] == 0 ? "" : pool_copy_string(&to->pool, bytes_str(text));
}

static struct report_group_key_and_name report_group_for_name(struct suit_report_snapshot *to,
                                                              const char                  *name)
{
    const char *copy = copy_text_into_report_pool(to, name);
    return (struct report_group_key_and_name){copy, copy};
}

/* Returns the report group of a loan's sub-branch. The group's key is the lender's name followed by
 * the sub-branch's. Loans without a sub-branch are grouped under their lender's name. */
static struct report_group_key_and_name report_group_for_sub_branch(struct suit_report_snapshot *to,
                                                                    const struct loan_branch    *b)
{
    char full[sizeof b->lender + sizeof b->sub_branch];
    (void)snprintf(full, sizeof full, "%s%s", b->lender, b->sub_branch);
    struct report_group_key_and_name group = report_group_for_name(to, full);
    if (b->sub_branch[0] != 0 && !to->pool.has_failed) group.name += strlen(b->lender);
    return group;
}

static void copy_spans_of_unknown_cash(const struct loan_history *h, struct memory_pool *pool,
                                       struct suit_report_entry *s)
{
    POOL_EACH(remark, h->remarks) {
        if (remark->kind != EVENT_PAID || !bytes_equal_c_string(remark->suit, s->reference))
            continue;
        if (s->figures.is_open || !bytes_equal_c_string(remark->code, UNKNOWN_CASH_AWAITED))
            POOL_APPEND(pool, s->untold, (&(struct report_period){remark->on, remark->until}));
    }
}

/* A balance falls by the cash that the ledger has counted since its previous total. That part of
 * the fall is 台账收回, and so no adjustment (核定调减). */
static void take_ledger_cash_out_of_falls(struct dated_sums rises, struct debt_adjustments list)
{
    for (size_t i = 1; i < rises.n; i++) {
        int64_t cash = rises.all[i].amount;
        for (size_t k = list.n; k-- > 0;) {
            struct debt_adjustment *fall = &list.all[k];
            if (fall->day <= rises.all[i - 1].day || fall->day > rises.all[i].day) continue;
            if (fall->amount >= 0) continue;
            const int64_t both = cash < -fall->amount ? cash : -fall->amount;
            fall->amount += both;
            cash -= both;
        }
    }
}

static void copy_receipts_and_fee_payments(const struct suit_report_figures_with_history *m,
                                           struct suit_report_snapshot                   *to,
                                           struct suit_report_entry                      *s)
{
    DEFER(pool_fini) struct memory_pool  scratch = {0};
    const struct suit_in_history        *from = m->suit;
    const struct suit_recovered_payments received = whole_payments_join_receipts(
        from, s->reference[0] == 0 ? m->history->unsued_receipts : from->receipts, &scratch);
    to->pool.has_failed |= scratch.has_failed;
    if (received.n > 0)
        s->receipts.all = pool_alloc(&to->pool, received.n * sizeof *s->receipts.all);
    for (; s->receipts.all != NULL && s->receipts.n < received.n; s->receipts.n++) {
        struct suit_recovered_payment *r = &s->receipts.all[s->receipts.n];
        const char **const             texts[] = {&r->way, &r->payer, &r->number, &r->record};
        *r = received.all[s->receipts.n];
        r->payment = r->note = r->part_names = NULL;
        for (size_t i = 0; i < COUNT_OF(texts); i++)
            *texts[i] = copy_text_into_report_pool(to, *texts[i]);
    }
    POOL_EACH(paid, from->fee_entered.payments) POOL_APPEND(&to->pool, s->fee_payments, paid);
    POOL_EACH(one, from->fee_entered.other_fees) {
        const struct dated_sum paid = {one->day, one->amount};
        POOL_APPEND(&to->pool, s->other_fees, &paid);
    }
    POOL_EACH(one, from->fee_entered.refunds) {
        const struct dated_sum refund = {one->day, one->amount};
        POOL_APPEND(&to->pool, s->refunds, &refund);
    }
    POOL_EACH(one, from->judged.adjustments) POOL_APPEND(&to->pool, s->adjustments, one);
    take_ledger_cash_out_of_falls(from->totals.ledger.rises, s->adjustments);
    POOL_EACH(one, from->totals.ledger.rises)
        if (one->amount > 0) POOL_APPEND(&to->pool, s->ledger.rises, one);
    POOL_EACH(one, from->totals.ledger.year_rests)
        POOL_APPEND(&to->pool, s->ledger.year_rests, one);
    const struct dated_sums falls =
        s->reference[0] == 0 ? m->history->unsued_falls : from->totals.book_falls;
    POOL_EACH(one, falls) POOL_APPEND(&to->pool, s->book_falls, one);
    s->ledger.unknown_until = from->totals.ledger.unknown_until;
    copy_spans_of_unknown_cash(m->history, &to->pool, s);
    s->written_off_on = from->totals.written_off_on;
}

static void copy_open_fee_notices(const struct noticed_fees *from, struct suit_report_snapshot *to,
                                  struct suit_report_entry *s)
{
    s->fee_noticed.other_code = copy_text_into_report_pool(to, from->other_code);
    POOL_EACH(fee, from->notices) {
        if (!noticed_fee_is_open(fee)) continue;
        struct noticed_fee copy = *fee;
        copy.payment_code = copy_text_into_report_pool(to, fee->payment_code);
        copy.record = NULL;
        POOL_APPEND(&to->pool, s->fee_noticed.notices, &copy);
    }
}

static void note_open_case(const struct suit_report_figures_with_history *m,
                           struct suit_report_snapshot *to, struct suit_report_entry *s)
{
    if (!s->figures.is_open) return;
    s->counts = (struct open_case_counts){true, s->figures.open_debt == FIGURE_ABSENT,
                                          s->figures.is_stopped};
    const char *first = copy_text_into_report_pool(to, m->suit->in_case.first);
    if (first[0] != 0) s->case_key = first;
}

static enum gz_err copy_suit_into_report(void                                          *ctx,
                                         const struct suit_report_figures_with_history *m)
{
    const struct suit_snapshot_query_and_result *x = ctx;
    struct suit_report_snapshot                 *to = x->to;
    struct suit_figures                          figures = *m->figures;
    if ((figures.unknown_days & UNKNOWN_FILING) && figures.filed_on.year == 0) to->undated_n++;
    const bool is_wanted = x->from->is_named != NULL
                               ? x->from->is_named(x->from->ctx, m->suit->reference)
                               : x->from->is_wanted(x->from->ctx, &figures);
    if (!is_wanted) return GZ_OK;
    struct suit_report_entry *s = pool_alloc(&to->pool, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    struct iso_date_text month = iso_date_text_of(figures.filed_on);
    month.text[strlen("2026-01")] = 0;
    *s = (struct suit_report_entry){
        .reference = copy_text_into_report_pool(to, m->suit->reference),
        .loan = copy_text_into_report_pool(to, m->history->id),
        .borrower = copy_text_into_report_pool(to, m->history->borrower),
        .contract_no = copy_text_into_report_pool(to, m->history->contract_no),
        .case_number = copy_text_into_report_pool(to, m->suit->case_number),
        .payment_code = copy_text_into_report_pool(to, m->suit->payment_code),
        .voucher = copy_text_into_report_pool(to, m->suit->fee_sent.voucher),
        .enforcement = copy_text_into_report_pool(to, m->enforcement_row_json),
        .is_manually_entered = m->suit->is_entered,
        .groups = {[REPORT_MONTH] = report_group_for_name(to, month.text),
                   [REPORT_BRANCH] = report_group_for_sub_branch(to, m->lent_by),
                   [REPORT_OFFICER] = {"", ""},
                   [REPORT_COURT] = report_group_for_name(to, m->suit->court)},
        .figures = figures,
        .is_further_loan = m->suit->in_case.is_further};
    copy_open_fee_notices(&m->suit->fee_noticed, to, s);
    if (x->from->with_payments) {
        copy_receipts_and_fee_payments(m, to, s);
        note_open_case(m, to, s);
    }
    POOL_APPEND(&to->pool, *to, &s);
    return pool_check_for_failed_allocation(&to->pool);
}

static int compare_reference_with_suit(const void *reference, const void *item)
{
    return strcmp(reference, (*(struct suit_report_entry *const *)item)->reference);
}

static int compare_suits_by_reference(const void *a, const void *b)
{
    return compare_reference_with_suit((*(struct suit_report_entry *const *)a)->reference, b);
}

static int compare_suits_by_case(const void *a, const void *b)
{
    const struct suit_report_entry *x = *(struct suit_report_entry *const *)a,
                                   *y = *(struct suit_report_entry *const *)b;
    const int order = strcmp(x->case_key, y->case_key);
    return order != 0 ? order : strcmp(x->reference, y->reference);
}

/* A case stays open as long as any of its loans that the user may see. */
static enum gz_err count_each_open_case_once(struct suit_report_snapshot *snapshot)
{
    struct {
        struct suit_report_entry **all;
        size_t                     n;
    } open = {0};
    struct open_case_counts counted = {0};
    for (size_t i = 0; i < snapshot->n; i++)
        if (snapshot->all[i]->case_key != NULL)
            POOL_APPEND(&snapshot->pool, open, &snapshot->all[i]);
    TRY(pool_check_for_failed_allocation(&snapshot->pool));
    if (open.n > 0) qsort((void *)open.all, open.n, sizeof(void *), compare_suits_by_case);
    for (size_t i = 0; i < open.n; i++) {
        struct suit_report_entry     *s = open.all[i];
        const struct open_case_counts own = s->counts;
        if (i == 0 || strcmp(s->case_key, open.all[i - 1]->case_key) != 0)
            counted = (struct open_case_counts){0};
        s->counts =
            (struct open_case_counts){!counted.is_open, own.is_uncounted && !counted.is_uncounted,
                                      own.is_stopped && !counted.is_stopped};
        counted = (struct open_case_counts){true, own.is_uncounted || counted.is_uncounted,
                                            own.is_stopped || counted.is_stopped};
    }
    return GZ_OK;
}

struct suit_report_entry *suit_report_snapshot_find(const struct suit_report_snapshot *s,
                                                    const char                        *reference)
{
    if (s->n == 0) return NULL;
    struct suit_report_entry **found =
        bsearch(reference, (void *)s->all, s->n, sizeof(void *), compare_reference_with_suit);
    return found == NULL ? NULL : *found;
}

static enum gz_err fill_report_entry_from_cached_suit(void *ctx, const struct cached_suit *cached)
{
    struct suit_report_snapshot *to = ctx;
    struct suit_report_entry    *s = suit_report_snapshot_find(to, cached->reference);
    if (s == NULL) return GZ_OK;
    char account[24];
    (void)snprintf(account, sizeof account, "%lld", (long long)cached->metadata.officer_id);
    s->id = cached->metadata.id;
    s->officer_id = cached->metadata.officer_id;
    s->groups[REPORT_OFFICER] = (struct report_group_key_and_name){
        copy_text_into_report_pool(to, account),
        copy_text_into_report_pool(to, cached_suit_officer(cached).name)};
    if (s->groups[REPORT_COURT].key[0] == 0)
        s->groups[REPORT_COURT] = report_group_for_name(to, json_string_value(cached->court));
    if (cached->claimed.is_known) suit_figures_set_claimed_amount(&s->figures, cached->claimed.sum);
    return pool_check_for_failed_allocation(&to->pool);
}

enum gz_err suit_report_snapshot_read(const struct suit_report_query *from,
                                      struct suit_report_snapshot    *out)
{
    TRY(deadline_cache_each_suit(from->deadlines, from->who, from->today, copy_suit_into_report,
                                 &(struct suit_snapshot_query_and_result){from, out}));
    if (from->with_payments)
        TRY(deadline_cache_each_unsued(from->deadlines, from->who, from->today,
                                       copy_suit_into_report,
                                       &(struct suit_snapshot_query_and_result){from, out}));
    if (out->n == 0) return GZ_OK;
    TRY(count_each_open_case_once(out));
    qsort((void *)out->all, out->n, sizeof(void *), compare_suits_by_reference);
    return suit_list_cache_for_each_suit(from->suit_cache, from->who,
                                         &(struct list_cache_cursor){0},
                                         fill_report_entry_from_cached_suit, out);
}
