#include "app/litigation/draft/remainder_suit.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/loan_debt.h"

enum gz_err remainder_suit_narrow_facts(const struct litigation_context *l, const char *suit,
                                        struct date today, struct loan_facts *f)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    if (loan_newest_record_of_kind(f, JUDGMENT_KIND, 0) == NULL) return GZ_OK;
    bool is_named = false;
    for (size_t i = 0; i < f->rows.records_n; i++)
        is_named |= voucher_recorded(&f->rows.records[i], BYTES_LIT("not_due")).n > 0;
    if (!is_named) return GZ_OK;
    TRY(loan_history_build_from_records(l, f, today, &h));
    if (judgment_remainder_exists(loan_history_suit_by_reference(h, suit))) return GZ_OK;
    return loan_facts_set_remainder(f, judgment_remainder_terms(h));
}

enum gz_err remainder_suit_get_current(struct db *db, const struct loan_history *h, int64_t loan_id,
                                       struct suit *out)
{
    TRY(suit_get_newest_of_loan(db, loan_id, out));
    if (h == NULL || !judgment_remainder_exists(loan_history_suit_by_reference(h, out->reference)))
        return GZ_OK;
    suit_fini(out);
    *out = (struct suit){0};
    return GZ_MISSING;
}

bool remainder_suit_is_due(const struct litigation_context *l, const struct suit *s,
                           struct date today)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    return s->state == SUIT_APPROVED && loan_history_read(l, s->matter_id, today, &h) == GZ_OK &&
           loan_history_suit_by_reference(h, s->reference)->remainder.overdue_since.year != 0;
}

/* LAW 民诉解释#247, 民诉解释#248 */
const char *remainder_suit_obstacle(const struct loan_history *h)
{
    const struct suit_in_history *suit = judgment_remainder_newest_suit(h);
    struct loan_debt              debt;
    if (suit == NULL) return NULL;
    if (suit->remainder.terms == NULL)
        return "前案判决未处理的本金无法计算：请核对前案判项；登记无误的，请自行起草诉状";
    if (loan_debt_on_day(h, (struct debt_suit_and_party_filter){.suit = suit->reference}, h->day,
                         &debt) != GZ_OK ||
        debt.basis == DEBT_UNKNOWN)
        return "前案欠款待核定，无法确定还款的归属：请先在前案中核定";
    return debt.is_in_force ? NULL : "前案判决尚未生效：生效后方可就其余本金另行起诉";
}
