#include "app/loan/disclosed_claim.h"

#include "app/loan/loan_claim.h"
#include "host/json_ref.h"
#include "host/json_value.h"

/* Those of the lender's settings by which the newest calculation says that it has counted. */
static json_t *disclosed_terms(const struct voucher *v)
{
    json_t      *terms = json_object();
    struct bytes text = {0};
    for (size_t i = 0; i < v->records_n; i++)
        if (bytes_eq(v->records[i].kind, BYTES_LIT("case.exhibit")) &&
            bytes_eq(voucher_value(v, &v->records[i], "title").text, BYTES_LIT(CALCULATION_TITLE)))
            text = voucher_value(v, &v->records[i], "terms").text;
    while (text.n > 0) {
        const size_t end = bytes_find(text, ' '), sign = bytes_find(text, '=');
        if (sign < end)
            json_object_setn_new(terms, (const char *)text.p, sign,
                                 json_stringn((const char *)text.p + sign + 1, end - sign - 1));
        text = bytes_slice(text, end + (end < text.n), text.n);
    }
    return terms;
}

enum gz_err disclosed_claim_make(const struct voucher *records, struct date cutoff, json_t *costs,
                                 json_t **out)
{
    const struct loan_facts                  facts = {.rows = *records};
    DEFER(json_unref) json_t                *terms = disclosed_terms(records);
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(buf_fini) struct buf               why = {0};
    int64_t                                  drawn = 0;
    TRY(loan_claim_make(&facts, terms, cutoff, costs, &claim, &why));
    if (claim.answer == NULL) return GZ_MISSING;
    if (loan_answer_find(&claim.counted, FINDING_LOAN_RECORD) != NULL) return GZ_MALFORMED;
    for (size_t i = 0; i < claim.counted.notes_n; i++)
        if (claim.counted.notes[i].is_sued) drawn += claim.counted.notes[i].drawn;
    if (json_object_set_new(claim.answer, "drawn", json_of_money(money_of_fen(drawn))) != 0 ||
        json_object_set(claim.answer, "question", claim.question) != 0)
        return GZ_MEMORY;
    *out = json_incref(claim.answer);
    return GZ_OK;
}
