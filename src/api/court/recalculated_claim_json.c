#include "api/court/recalculated_claim_json.h"

#include "document/court_document_pdf.h"
#include "host/json_object_builder.h"

static json_t *fen_as_yuan_json(fen amount)
{
    char text[FEN_TEXT_SIZE];
    return json_string(fen_format_as_yuan(amount, text));
}

static json_t *positive_fen_as_yuan_json(fen amount)
{
    return amount > 0 ? fen_as_yuan_json(amount) : NULL;
}

static json_t *claim_breakdown_json(struct claim_payment_split p)
{
    return json_pack("{s:o, s:o, s:o, s:o, s:o, s:o}", "principal", fen_as_yuan_json(p.principal),
                     "interest", fen_as_yuan_json(p.interest), "penalty",
                     fen_as_yuan_json(p.penalty), "compound", fen_as_yuan_json(p.compound), "costs",
                     fen_as_yuan_json(p.costs), "total",
                     fen_as_yuan_json(claim_payment_split_total(p)));
}

json_t *recalculated_claim_books_json(const struct recalculated_claim *claim)
{
    const int64_t *parts = claim->books.parts;
    const bool is_split = !claim->is_lump || parts[BALANCE_PENALTY] + parts[BALANCE_COMPOUND] > 0;
    return JSON_OBJECT_OF(
        PUT("on", claim->books.on), PUT("principal", money_of_fen(parts[BALANCE_PRINCIPAL])),
        PUT("interest", money_of_fen(parts[BALANCE_INTEREST])),
        PUT_IF(is_split, "penalty_interest", money_of_fen(parts[BALANCE_PENALTY])),
        PUT_IF(is_split, "compound_interest", money_of_fen(parts[BALANCE_COMPOUND])));
}

static json_t *recalculated_claim_json(const struct recalculated_claim *from_records,
                                       const struct recalculated_claim *from_findings)
{
    const bool is_deducted = from_findings->obstacle == OBSTACLE_NONE;
    return JSON_OBJECT_OF(
        PUT("from", from_findings->first_unpaid_day), PUT("until", from_findings->counted_until),
        PUT("claimed_until", from_findings->claimed_until),
        PUT("recorded",
            claim_breakdown_json(recalculated_claim_printed_parts(
                from_records, claim_result_amounts_by_component(&from_records->calculated)))),
        PUT("found", claim_breakdown_json(
                         recalculated_claim_printed_parts(from_findings, from_findings->awarded))),
        PUT_IF_ANY("below_claim",
                   positive_fen_as_yuan_json(from_findings->claimed.total - from_findings->total)),
        PUT_IF_ANY("above_claim",
                   positive_fen_as_yuan_json(claim_payment_split_total(from_findings->excess))),
        PUT_IF_ANY("not_due",
                   positive_fen_as_yuan_json(claim_payment_split_total(from_findings->not_due))),
        PUT_IF_ANY(is_deducted ? "deducted_later" : "repaid_later",
                   positive_fen_as_yuan_json(from_findings->repaid_later)),
        PUT_IF_ANY("overpaid", positive_fen_as_yuan_json(from_findings->calculated.overpaid)),
        PUT_IF_ANY("accelerated_on", json_of_date_unless_unset(from_findings->accelerated_on)),
        PUT_IF_ANY("books_on", json_of_date_unless_unset(from_findings->books_on)),
        PUT_IF(from_findings->found_balance.on.year != 0, "is_balance_found", json_true()),
        PUT_IF(from_findings->is_lump, "is_lump", json_true()),
        PUT("is_penalty_assumed", from_findings->is_penalty_assumed));
}

enum gz_err recalculated_claim_summary_json(const struct case_award_calculation *a, json_t **out)
{
    DEFER(recalculated_claim_fini) struct recalculated_claim recorded = {0};
    if (!a->has_claim)
        return json_assign_or_fail_if_null(out,
                                           json_pack("{s:s}", "obstacle", a->award.why_no_amount));
    TRY(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &a->claim.claimed,
                                        &(struct judge_findings_of_fact){0}, &recorded));
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("result", recalculated_claim_json(&recorded, &a->claim))));
}

static json_t *interest_accruals_json(const struct judgment_award *award)
{
    json_t *list = json_array();
    char    rate[RATE_TEXT_SIZE];
    for (size_t i = 0; i < award->accruals_n; i++) {
        const struct awarded_continuing_interest *one = &award->accruals[i];
        (void)json_array_append_new(
            list, json_pack("{s:s, s:o, s:s}", "on",
                            one->base_kind == ACCRUES_ON_PRINCIPAL ? "principal" : "interest",
                            "base", fen_as_yuan_json(one->base), "rate",
                            rate_format_as_percent(one->rate, rate)));
    }
    return list;
}

json_t *proposed_award_json(const struct case_award_calculation *a)
{
    const struct judgment_award *award = &a->award;
    const size_t                 open_n = a->undecided_issues_n + (a->open_repayments_n > 0);
    if (award->why_no_amount[0] != 0)
        return JSON_OBJECT_OF(PUT("open", open_n), PUT("no_sum", award->why_no_amount));
    json_t *fee = JSON_OBJECT_OF(PUT("total", fen_as_yuan_json(award->fee)),
                                 PUT("defendants", fen_as_yuan_json(award->defendants_fee)),
                                 PUT_IF(award->procedure != RESULT_ABSENT, "procedure_label",
                                        docket_outcome_label(award->procedure)));
    return JSON_OBJECT_OF(
        PUT("open", open_n),
        PUT("result",
            JSON_OBJECT_OF(PUT("parts", claim_breakdown_json(award->amounts_by_component)),
                           PUT("counted_until", award->counted_until),
                           PUT("day_base", json_integer(award->day_base)),
                           PUT("accrues", interest_accruals_json(award)),
                           PUT("accrues_from", award->accrues_from),
                           PUT("is_rate_frozen", award->is_rate_frozen), PUT("fee", fee),
                           PUT("is_less", award->is_less_than_claimed))));
}

enum gz_err reply_with_calculation_sheet(const struct case_dispute    *c,
                                         enum calculation_sheet_format format,
                                         struct page_call             *call)
{
    DEFER(case_award_fini) struct case_award_calculation               award = {0};
    DEFER(award_calculation_sheet_fini) struct award_calculation_sheet sheet = {0};
    DEFER(fonts_close) struct fonts                                   *fonts = NULL;
    TRY(case_award_calculate(c, &award));
    TRY(award_calculation_sheet_make(&award, &sheet, &call->why));
    if (format == SHEET_AS_PDF) {
        TRY(fonts_open(NULL, &fonts, NULL));
        TRY(court_document_render_pdf(fonts, &sheet.paper, &call->reply->body));
    } else {
        TRY(court_document_to_json(&sheet.paper, &call->reply->body));
    }
    call->reply->status = 200;
    call->reply->content_type = format == SHEET_AS_PDF ? "application/pdf" : "application/json";
    return GZ_OK;
}
