#include "app/litigation/history/debt/claim_beside_paper.h"

#include "litigation/json_value_parsers.h"

void claim_beside_paper_init(struct claim_beside_paper *c, const struct filed_claim *asked,
                             enum decision_document_kind kind, struct memory_pool *pool)
{
    const bool is_known = !asked->lacks_complaint && !asked->has_unread_amendment;
    *c = (struct claim_beside_paper){.asked = asked, .pool = pool};
    c->definition =
        (struct operative_part_form){kind,
                                     .day_base = asked->days_per_year,
                                     .has_contract_rates = asked->has_rates,
                                     .fee_fields = fee_fields_of_bank,
                                     .other_hint = "将原文写入执行申请书，不参与欠款的计算。",
                                     .collateral = asked->collateral};
    POOL_EACH(sued, asked->liable) {
        const struct operative_part_form_defendant d = {(int)c->definition.defendants.n + 1,
                                                        sued->name, sued->key, sued->liability};
        POOL_APPEND(pool, c->definition.defendants, &d);
    }
    c->claim =
        (struct paper_claim){asked->sums,          days_since_1970_or_zero(asked->interest_until),
                             asked->days_per_year, asked->has_rates ? asked->penalty_rate : -1,
                             asked->compound_rate, .highest_rate = asked->penalty_rates.highest};
    POOL_EACH(sued, asked->liable) {
        struct money max = {0};
        if (sued->max_liability != NULL)
            (void)input_money_decode(bytes_str(sued->max_liability), &max);
        const struct liable_party party = {sued->key, sued->liability, money_fen(max),
                                           .party_number = (int)c->claim.liable.n + 1};
        POOL_APPEND(pool, c->claim.liable, &party);
    }
    c->form = (struct paper_form){&c->definition, .claim = is_known ? &c->claim : NULL};
}

enum gz_err claim_beside_paper_read(struct claim_beside_paper   *c,
                                    const struct decision_paper *paper)
{
    const size_t               people = c->definition.defendants.n;
    const size_t               things = c->definition.collateral.n;
    const char               **names = pool_alloc(c->pool, (people + 1) * sizeof *names);
    struct reading_collateral *collateral = pool_alloc(c->pool, (things + 1) * sizeof *collateral);
    TRY(pool_check_for_failed_allocation(c->pool));
    for (size_t i = 0; i < people; i++) names[i] = c->definition.defendants.all[i].name;
    for (size_t i = 0; i < things; i++)
        collateral[i] = (struct reading_collateral){.name = c->definition.collateral.all[i]};
    const struct reading_case suit = {.plaintiffs = &c->asked->plaintiff,
                                      .plaintiffs_n = c->asked->plaintiff[0] != 0,
                                      .defendants = names,
                                      .defendants_n = people,
                                      .collateral = collateral,
                                      .collateral_n = things};
    c->form.has_paper = true;
    c->form.is_recognised = paper->is_recognised || c->further.is_recognised;
    c->form.standing = &c->standing;
    c->form.reading = &c->standing.reading;
    struct standing_papers all = c->further;
    *(all.is_changed ? &all.appeal : &all.first) = buf_bytes(&paper->text);
    return standing_orders_read(&all, &suit, c->pool, &c->standing);
}

struct collateral_priorities claim_beside_paper_priorities(const struct claim_beside_paper *c,
                                                           const struct operative_part     *p)
{
    struct collateral_priorities all = {0};
    if (p->priorities.n > 0 || filed_claim_loses_priority(c->asked, p)) return p->priorities;
    for (size_t i = 0; i < c->asked->collateral.n; i++) {
        const struct collateral_priority granted = {(int)i + 1, true};
        POOL_APPEND(c->pool, all, &granted);
    }
    return all;
}
