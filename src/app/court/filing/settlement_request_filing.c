#include "app/court/filing/settlement_request_filing.h"

#include "app/requested_settlement_json.h"

void settlement_filing_fini(struct settlement_filing *s)
{
    filing_row_fini(&s->row);
    filing_content_fini(&s->content);
}

/* Returns the stage of the plaintiff's request for a mediation statement (调解书). The request
 * stays open if a judge granted it without issuing the statement, or if the statement was struck
 * from the docket. */
static enum settlement_stage settlement_stage_of_request(const struct court_case_progress *progress,
                                                         const struct filing_row          *request)
{
    if (settlement_why_reply_barred(progress, (struct date){0}) != NULL)
        return SETTLEMENT_STAGE_OVER;
    if (request->state == COURT_REFUSED)
        return progress->decision == NULL ? SETTLEMENT_STAGE_DECLINED : SETTLEMENT_STAGE_OVER;
    return progress->decision == NULL ? SETTLEMENT_STAGE_OPEN : SETTLEMENT_STAGE_ISSUED;
}

enum gz_err settlement_filing_find_newest(const struct decoded_suit *c,
                                          struct settlement_filing  *out)
{
    const struct docket_entry *entry = settlement_find_request_entry(&c->status.progress.docket);
    if (entry == NULL) return GZ_OK;
    const enum gz_err e = filing_row_get_by_reference(c->desk->db, c->suit->filer_id,
                                                      bytes_str(entry->text), &out->row);
    if (e == GZ_OK) out->stage = settlement_stage_of_request(&c->status.progress, &out->row);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err settlement_filing_load_newest_with_content(const struct decoded_suit *c,
                                                       struct settlement_filing  *out)
{
    TRY(settlement_filing_find_newest(c, out));
    if (out->stage == SETTLEMENT_STAGE_NONE) return GZ_OK;
    TRY(filing_content_read(c->desk, &out->row, &out->content));
    const json_t *stored = json_object_get(out->content.stored, REQUESTED_PLAN_MEMBER);
    out->has_plan = stored != NULL;
    out->plan = requested_settlement_plan_decode(stored, &out->content.pool);
    return pool_check_for_failed_allocation(&out->content.pool);
}

const struct filed_document *settlement_filing_request_document(const struct settlement_filing *s)
{
    POOL_EACH(document, s->content.documents)
        if (strcmp(document->document_type, "settlement_request") == 0) return document;
    return NULL;
}

const struct filed_evidence_item *settlement_filing_find_agreement_exhibit(
    const struct settlement_filing *s)
{
    return s->has_plan ? filing_content_evidence_item(&s->content, s->plan.agreement_exhibit_no)
                       : NULL;
}

bool settlement_filing_offers_plan(const struct settlement_filing *s)
{
    return s->has_plan && s->row.state != COURT_REFUSED;
}

enum plaintiff_consent determine_plaintiff_settlement_consent(const struct settlement_filing *s,
                                                              const struct decoded_suit      *c,
                                                              const struct operative_part    *terms)
{
    const struct court_case_progress *progress = &c->status.progress;
    if (settlement_filing_offers_plan(s) &&
        settlement_terms_match_request(&s->plan.terms, terms, progress))
        return PLAINTIFF_BY_REQUEST;
    return settlement_find_plaintiff_consent(&progress->docket) != NULL ? PLAINTIFF_IN_COURT
                                                                        : PLAINTIFF_NO_CONSENT;
}

bool party_has_accepted_settlement(const struct decoded_suit *c, int party_position)
{
    const struct docket_entry *reply =
        settlement_find_party_reply(&c->status.progress.docket, party_position);
    return reply != NULL && reply->result == RESULT_CONFIRMED;
}

int first_defendant_without_consent(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    for (int party_position = 1; party_position <= progress->participants_n; party_position++) {
        if (progress->roles[party_position - 1] != CASE_DEFENDANT ||
            !court_case_has_party(progress, party_position))
            continue;
        if (!party_has_accepted_settlement(c, party_position)) return party_position;
    }
    return 0;
}

enum gz_err settlement_filing_describe_judge_task(const struct decoded_suit *c, struct buf *out)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    const struct docket_entry                             *refusal =
        settlement_find_refusal_still_in_effect(&c->status.progress);
    TRY(settlement_filing_find_newest(c, &s));
    if (refusal != NULL)
        return buf_add_all(out, decoded_suit_party_name(c, refusal->party),
                           s.stage == SETTLEMENT_STAGE_OPEN ? "不同意调解方案，待决定是否继续调解"
                                                            : "在调解书生效前反悔，待处理");
    if (s.stage != SETTLEMENT_STAGE_OPEN) return GZ_OK;
    const int party_position = first_defendant_without_consent(c);
    TRY(buf_add_str(out, "原告申请按和解协议制作调解书，"));
    return party_position == 0
               ? buf_add_str(out, "被告均已同意")
               : buf_add_all(out, decoded_suit_party_name(c, party_position), "尚未同意");
}
