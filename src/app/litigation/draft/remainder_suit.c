#include "app/litigation/draft/remainder_suit.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "base/wiped_buf.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/loan_claim_calculation.h"

enum gz_err remainder_suit_narrow_facts(const struct litigation_context *l,
                                        struct loaded_suit *opened, const char *suit,
                                        struct date today, struct loan_facts *f)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    TRY(due_by_complaint_load(l, opened, today, f));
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

static enum gz_err add_refusal(struct buf *list, const char *party, const char *refusal)
{
    return buf_add_all(list, list->n == 0 ? "" : "；", party, refusal);
}

static enum gz_err list_refused_security(const struct loan_history   *h,
                                         const struct operative_part *part, struct buf *list)
{
    POOL_EACH(liable, part->liable) {
        const struct party_in_history *party = loan_history_party_by_key(h, liable->key);
        if (liable->liability == LIABLE_NONE) TRY(add_refusal(list, party->label, "不承担责任"));
        else if (liable->limit > 0) TRY(add_refusal(list, party->label, "的责任有限额"));
        else if (party->is_guarantor &&
                 liable->liability <
                     (party->mode == GUARANTEE_MODE_JOINT ? LIABLE_JOINT : LIABLE_GENERAL))
            TRY(add_refusal(list, party->label, "的责任轻于合同约定"));
    }
    if (part->is_collateral_first) TRY(add_refusal(list, "", "须先以借款人的担保物清偿"));
    POOL_EACH(priority, part->priorities)
        if (!priority->is_granted) return add_refusal(list, "", "有担保物不能优先受偿");
    return GZ_OK;
}

static enum gz_err list_refused_interest(const struct loan_note       *n,
                                         const struct suit_in_history *suit, struct buf *list)
{
    const struct judgment_debt_terms *t = &suit->judged.terms;
    const int64_t              rate = value_timeline_value_on_day(&n->rates, t->counted_until);
    const int32_t              day = t->counted_until;
    const struct judgment_rate on_principal =
        interest_stages_lowest_rate_on(t->on_principal, t->awarded[OWED_PRINCIPAL], OWED_NEVER);
    const struct judgment_rate on_interest =
        interest_stages_lowest_rate_on(t->on_interest, t->awarded[OWED_INTEREST], OWED_NEVER);
    exact penalty = judgment_rate_sum_of_daily_values(&on_principal, day, day + 1);
    exact compound = judgment_rate_sum_of_daily_values(&on_interest, day, day + 1);
    if (t->contract != NULL) {
        penalty = continued_claim_penalty_rates(t->contract, day).highest;
        compound = t->contract->has_compound ? penalty : 0;
    }
    if (penalty < claim_penalty_rate(&n->claim_input, rate) ||
        suit->part->interest_end != UNTIL_PAID)
        TRY(add_refusal(list, "", "未按合同支持罚息"));
    if (n->claim_input.compound_mode != COMPOUND_NONE && t->awarded[OWED_INTEREST] > 0 &&
        compound < rate)
        TRY(add_refusal(list, "", "未按合同支持复利"));
    return GZ_OK;
}

enum gz_err remainder_suit_screen(const struct loan_history *h, const struct loan_calc_result *a,
                                  struct screening_results *f)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    const struct suit_in_history    *suit = judgment_remainder_newest_suit(h);
    const char                      *obstacle = remainder_suit_obstacle(h);
    if (suit == NULL) return GZ_OK;
    if (obstacle != NULL)
        return screening_results_add_with_reason(f, SCREENING_SCREEN_RECORDS, bytes_str(obstacle),
                                                 "");
    TRY(list_refused_security(h, suit->part, &list));
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->remainder != NULL && n->is_sued) TRY(list_refused_interest(n, suit, &list));
    const struct bytes refused = buf_bytes(&list);
    if (refused.n > 0) TRY(screening_results_add(f, SCREENING_SCREEN_EARLIER_REFUSAL, &refused));
    return screening_results_add(f, SCREENING_SCREEN_EARLIER_JUDGMENT, NULL);
}
