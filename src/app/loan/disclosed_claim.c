#include "app/loan/disclosed_claim.h"

#include "app/loan/loan_claim.h"

enum gz_err disclosed_claim_make(const struct voucher *records, struct date cutoff, json_t *costs,
                                 json_t **out)
{
    const struct loan_facts                  facts = {.rows = *records};
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(buf_fini) struct buf               why = {0};
    struct money                             drawn = {0};
    TRY(loan_claim_make(&facts, cutoff, costs, &claim, &why));
    for (size_t i = 0; i < claim.notes_n; i++) TRY(money_add(drawn, claim.notes[i].drawn, &drawn));
    if (json_object_set_new(claim.answer, "drawn", json_money(drawn)) != 0) return GZ_MEMORY;
    *out = json_incref(claim.answer);
    return GZ_OK;
}
