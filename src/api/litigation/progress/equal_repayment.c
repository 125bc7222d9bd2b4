#include "api/litigation/progress/equal_repayment.h"

#include <string.h>

#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/record/entered_source.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/lenient_text_compare.h"

static const struct suit_in_history *suit_of(const struct receipt_entry_context *c)
{
    return loan_history_suit_by_reference(c->loan->history, c->reference);
}

static bool is_set_apart(const struct suit_in_history *suit, const char *record)
{
    POOL_EACH(m, suit->received_payments)
        if (strcmp(m->record, record) == 0 && m->not_duplicate_record[0] != 0) return true;
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_NOT_DUPLICATE) && e->transfer_record[0] == 0 &&
            strcmp(e->related_record, record) == 0)
            return true;
    return false;
}

static const struct voucher_record *record_of(const struct receipt_entry_context  *c,
                                              const struct suit_recovered_payment *m)
{
    return loan_record_by_evidence_number(&c->loan->facts, bytes_str(m->record));
}

static bool may_be_courts_money(const struct receipt_entry_context  *c,
                                const struct suit_recovered_payment *m)
{
    const struct voucher_record *r = record_of(c, m);
    return r != NULL && bytes_eq(r->kind, BYTES_LIT("loan.repayment")) &&
           !duplicate_payment_is_direct_channel(m->way) && !is_set_apart(suit_of(c), m->record);
}

static bool is_typed(const struct voucher_record *r)
{
    return bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE));
}

bool equal_repayment_may_exist(const struct receipt_entry_context *c)
{
    POOL_EACH(known, suit_of(c)->receipts)
        if (may_be_courts_money(c, known) && is_typed(record_of(c, known))) return true;
    return false;
}

enum gz_err equal_repayment_find(const struct receipt_entry_context *c,
                                 struct reported_payment transfer, struct equal_repayments *out,
                                 struct buf *why)
{
    DEFER(pool_fini) struct memory_pool  pool = {0};
    const struct suit_recovered_payments known = suit_of(c)->receipts;
    if (known.n == 0) return GZ_OK;
    const struct reported_payments p = {
        &transfer, pool_alloc(&pool, known.n * sizeof *p.repayments), 1, known.n,
        .pairs = pool_alloc(&pool, known.n * sizeof *p.pairs)};
    TRY(pool_check_for_failed_allocation(&pool));
    POOL_EACH(m, known) {
        const bool has_number = transfer.transaction_no.n > 0 &&
                                id_numbers_match(transfer.transaction_no, bytes_str(m->number));
        if (has_number && is_set_apart(suit_of(c), m->record))
            return refuse(why, GZ_CONFLICT, "该流水号已登记为当事人的还款：请核对流水号和付款方");
        p.repayments[m - known.all] = (struct reported_payment){
            days_since_1970_or_zero(m->on), payment_breakdown_total(m->parts), bytes_str(m->number),
            bytes_str(m->payer), .is_marked_separate = !may_be_courts_money(c, m)};
        if (has_number) return GZ_OK; /* The number says that it is the same money. */
    }
    duplicate_payments_find(&p);
    POOL_EACH(m, known) {
        if (p.repayments[m - known.all].duplicate_amount == 0) continue;
        if (is_typed(record_of(c, m))) TRY(json_append(out->typed, json_string(m->record)));
        else out->has_reported = true;
    }
    return GZ_OK;
}

enum gz_err equal_repayment_set_apart(struct judgment_entry_request x, const char *record)
{
    DEFER(json_unref) json_t *entry = JSON_OBJECT_OF(PUT("about", json_string(record)));
    return store_judgment_record(&x, entry,
                                 (struct judgment_record_and_audit_labels){
                                     "apart", "还款不是执行款", "repayment_set_apart", &x});
}
