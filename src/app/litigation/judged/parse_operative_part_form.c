#include "app/litigation/judged/parse_operative_part_form.h"

#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_progress.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Rejects an entered judgment that awards more principal than the bank claimed, unless staff give a
 * reason, or whose interest ends before the loan was paid out. The form cannot check this itself,
 * because it has no access to the loan or the suit. */
static enum gz_err check_award_against_claim(const struct decided_suit_context *s,
                                             const struct operative_part *p, const json_t *answers,
                                             struct buf *why)
{
    const struct court_operative_part *court_part = court_operative_part_to_prefill(s->debt->suit);
    const bool                         matches_court_data =
        court_part != NULL && court_part->part.sums.principal == p->sums.principal;
    bool is_lent = suit_last_event_of_kinds(s->history, "", ON(LENT)) == NULL;
    POOL_EACH(e, s->history->events)
        is_lent |= e->kind == EVENT_LENT && loan_event_days_since_1970(e) <= p->counted_until;
    if (p->sums.principal > s->debt->claim.sums.principal && !matches_court_data &&
        !s->debt->claim.lacks_complaint && json_member_is(answers, "grounds", ""))
        return refuse(why, GZ_MALFORMED,
                      "“本金”多于请求金额：请核对；文书确实如此的，请写明裁判理由");
    POOL_EACH(one, p->priorities)
        if (!one->is_granted && strstr(p->other, s->debt->claim.collateral_claim) != NULL)
            return refuse(why, GZ_MALFORMED, "“其他判项”仍列有未获支持的优先受偿权：请删除");
    return is_lent ? GZ_OK
                   : refuse(why, GZ_MALFORMED, "“计息截止日”早于放款日：请对照文书核对日期");
}

/* Returns a new array with the principal balance before each repayment that the judgment has
 * already deducted. Each balance is the awarded principal plus the repayments that followed, capped
 * at the principal claimed. */
static json_t *principal_balances_before_repayments(const struct judgment_debt_summary *d,
                                                    const struct operative_part        *p)
{
    const int64_t asked = d->claim.sums.principal;
    int64_t       base = p->sums.principal;
    int32_t       earliest = 0;
    json_t       *bases = json_array();
    for (size_t i = d->received.n; i-- > 0 && base < asked;) {
        const struct received_payment *m = &d->received.all[i];
        const int32_t                  eve = days_since_1970_or_zero(m->on) - 1;
        if (eve >= p->deducted_until || eve <= p->counted_until || m->principal == 0) continue;
        base += m->principal;
        if (eve == earliest) json_array_remove(bases, 0);
        earliest = eve;
        json_array_insert_new(bases, 0,
                              json_pack("{s:o, s:o}", "on", json_of_date(date_of_days(eve)),
                                        "amount",
                                        json_of_money(money_of_fen(base < asked ? base : asked))));
    }
    return bases;
}

static enum gz_err add_principal_balances_bearing_interest(const struct judgment_debt_summary *d,
                                                           const struct operative_part        *p,
                                                           json_t *entry, struct buf *why)
{
    DEFER(json_unref) json_t *bases = principal_balances_before_repayments(d, p);
    if (json_array_size(bases) > OWED_BASES_MAX)
        return refuse(why, GZ_MALFORMED, "“分段计息”段数过多：请对照文书填写");
    return json_array_size(bases) == 0 ? GZ_OK : json_put(entry, "bases", json_incref(bases));
}

enum gz_err parse_operative_part_form(const struct decided_suit_context *s,
                                      enum decision_document_kind        document_kind,
                                      const json_t *submitted, json_t *entry, struct buf *why)
{
    const struct filed_claim           *asked = &s->debt->claim;
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(form_fini) struct form        form = {.body = submitted, .today = s->today};
    const struct operative_part         p =
        judgment_form_read_operative_part(&form, s, document_kind, &pool);
    TRY(form_finish_and_report_errors(&form, why));
    TRY(check_award_against_claim(s, &p, form.values, why));
    if (json_object_update(entry, form.values) != 0) return GZ_MEMORY;
    TRY(operative_part_record_encode(&p, entry));
    json_member_set(entry, "not_due_asked", BYTES_LIT("有"));
    /* The form has no field for the judge's 另有判项, so that an officer cannot drop it. */
    const struct operative_part *sent = court_operative_part_if_ready(s->debt->suit);
    if (sent != NULL) json_member_set(entry, "further_orders", bytes_str(sent->further_orders));
    /* If the judgment refers to the contract's interest rates, store their values with it, so that
     * redrafting the suit later cannot change the judgment debt. */
    const enum continuing_interest_rate_kind runs = p.interest_rule;
    if (s->debt->claim.lacks_complaint &&
        (runs == CONTINUING_AT_CONTRACT_RATE || runs == CONTINUING_AT_PENALTY_RATE))
        return refuse(why, GZ_MALFORMED, "本案没有起诉时的合同利率：请在“后续利息”中写明利率");
    if (runs == CONTINUING_AT_CONTRACT_RATE)
        json_member_set(entry, "compound_rate", bytes_str(asked->compound_rate));
    if (runs == CONTINUING_AT_CONTRACT_RATE || runs == CONTINUING_AT_PENALTY_RATE)
        json_member_set(entry, "rate", bytes_str(asked->penalty_rate));
    return runs == CONTINUING_NONE || p.bases.n > 0
               ? GZ_OK
               : add_principal_balances_bearing_interest(s->debt, &p, entry, why);
}
