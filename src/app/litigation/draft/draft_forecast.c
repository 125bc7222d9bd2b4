#include "app/litigation/draft/draft_forecast.h"

#include "app/litigation/draft/screen_contract_signature.h"
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/loan_paper.h"
#include "base/beijing.h"
#include "document/signature/pdf_signature.h"
#include "host/json_ref.h"

/* An unsigned contract, usually a large scan, is not read. Nor must an unreachable store of
 * originals (GZ_BUSY) stop the screening. */
static enum gz_err reverify_signed_contract(const struct litigation_context *l, struct time now,
                                            struct screened_loan *s)
{
    const struct bytes recorded =
        loan_field_value(&s->facts, loan_paper_of_contract(&s->facts), "signature.result");
    if (bytes_eq(recorded, bytes_str(pdf_signature_word(PDF_SIGNATURE_NONE)))) return GZ_OK;
    const enum gz_err e = contract_signature_reverify(l->bank, l->db, &s->facts, now, &s->findings);
    return e == GZ_BUSY ? GZ_OK : e;
}

/* GZ_LIMIT: the suit would have more evidence than a draft can hold. */
static enum gz_err validate_with_evidence(const struct litigation_context *l, struct date today,
                                          struct screened_loan *s)
{
    DEFER(suit_evidence_list_free) struct suit_evidence_list *selected = NULL;
    DEFER(json_unref) json_t                                 *items = NULL;
    DEFER(json_unref) json_t                                 *suit = json_copy(s->suit);
    struct litigation_context                                 without_rendering = *l;
    without_rendering.fonts = NULL;
    TRY(evidence_select_for_suit(&without_rendering, &s->facts, &s->claim, s->suit, &selected));
    TRY(evidence_list_forecast_json(l, &s->facts, selected, today, &items));
    TRY(suit_evidence_store_items(suit, items));
    return suit_validate_documents(suit, false, &s->findings);
}

enum gz_err draft_forecast_add(const struct litigation_context *l, struct time now,
                               struct screened_loan *s)
{
    if (s->suit == NULL) return GZ_OK;
    TRY(reverify_signed_contract(l, now, s));
    /* A record that awaits cosigning may be the missing paper. */
    if (s->facts.rows.unpublished > 0) return suit_validate_documents(s->suit, true, &s->findings);
    const enum gz_err e = validate_with_evidence(l, date_in_beijing(now), s);
    if (e != GZ_LIMIT) return e;
    return screening_results_add_with_reason(&s->findings, SCREENING_SCREEN_TOO_LARGE,
                                             BYTES_LIT("证据项数超过自动起草的上限"), NULL);
}
