#include "api/court/mediation_statement_page.h"

#include "api/court/court_staff_commands.h"
#include "api/page_form_upload.h"
#include "app/court/filing/court_paper.h"
#include "app/court/desk/mediation_statement_draft.h"
#include "app/court/filing_status.h"
#include "base/refusal.h"
#include "document/docx_writer.h"
#include "host/json_object_builder.h"
#include "host/turn.h"
#include "store/db/db_kept_reads.h"

struct mediation_page_context {
    struct court_staff_context  desk;
    struct bytes                suit_name; /* The suit's name, as ORGANISATION/REFERENCE. */
    struct case_with_defendants court_case;
    struct mediation_statement  mediation;
};

static void mediation_page_context_fini(struct mediation_page_context *c)
{
    mediation_statement_fini(&c->mediation);
    case_with_defendants_fini(&c->court_case);
}

static enum gz_err load_mediation_page_context(const struct court *court, struct db *db,
                                               struct page_call              *call,
                                               struct mediation_page_context *out)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    out->desk = (struct court_staff_context){
        court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
    out->suit_name =
        (struct bytes){call->path_values[0].p, call->path_values[0].n + 1 + call->path_values[1].n};
    TRY(staff_find_accessible_filing(&out->desk, out->suit_name, &suit, &call->why));
    if (suit.parent_filing_id != 0)
        return refuse(&call->why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
    TRY(case_with_defendants_load(&out->court_case, &out->desk, suit.id));
    const char *obstacle = mediation_statement_blocking_reason(&out->court_case.decoded);
    return obstacle == NULL ? GZ_OK : refuse(&call->why, GZ_CONFLICT, obstacle);
}

static enum gz_err get_mediation_form(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(mediation_page_context_fini) struct mediation_page_context c = {0};
    TRY(load_mediation_page_context(s->court, db, call, &c));
    TRY(mediation_statement_prefilled_form(&c.court_case, answer));
    return json_put(*answer, "version", json_integer((json_int_t)c.court_case.suit.version));
}

static enum gz_err post_generate_mediation_statement_docx(void *ctx, struct page_call *call,
                                                          json_t **)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(mediation_page_context_fini) struct mediation_page_context c = {0};
    TRY(load_mediation_page_context(s->court, db, call, &c));
    TRY(mediation_statement_parse_form(&c.court_case, call->body, (struct bytes){0}, &c.mediation,
                                       &call->why));
    TRY(mediation_draft_write(&c.court_case, &c.mediation, &call->reply->body));
    call->reply->status = 200;
    call->reply->content_type = DOCX_MEDIA_TYPE;
    return GZ_OK;
}

static enum gz_err take_sealed_paper(const struct mediation_page_context *c, struct page_call *call,
                                     struct bytes *pdf)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    struct paper_reasons                             reasons;
    (void)page_call_get_uploaded_file(call, "paper", 1, pdf);
    if (pdf->n == 0)
        return refuse(&call->why, GZ_MALFORMED, "请附已盖章的调解书，须为 20 MB 以内的 PDF");
    TRY(paper_reasons_decode(call->body, &reasons, &call->why));
    TRY(court_paper_read(*pdf, &paper, &call->why));
    const struct expected_paper step = {DOCKET_DECISION, RESULT_MEDIATION,
                                        .reason = reasons.for_paper};
    return court_paper_check(&c->desk, &c->court_case.suit, step, &paper, &call->why);
}

static enum gz_err post_compare_mediation_statement(void *ctx, struct page_call *call,
                                                    json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(mediation_page_context_fini) struct mediation_page_context c = {0};
    DEFER(decision_document_fini) struct decision_document           paper = {0};
    struct bytes                                                     pdf = {0};
    TRY(load_mediation_page_context(s->court, db, call, &c));
    TRY(take_sealed_paper(&c, call, &pdf));
    TRY(decision_document_from_pdf(DECIDED_BY_SETTLEMENT, c.court_case.decoded.today, pdf, &paper));
    return operative_part_compare(&c.court_case, &paper, call->body, answer);
}

static enum gz_err post_issue_mediation_statement(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(mediation_page_context_fini) struct mediation_page_context c = {0};
    struct bytes                                                     pdf = {0};
    TRY(load_mediation_page_context(s->court, db, call, &c));
    if (!filing_has_no_major_change_since(&c.court_case.suit,
                                          (uint64_t)json_member_int(call->body, "version")))
        return refuse(&call->why, GZ_CONFLICT, MEDIATION_OUTDATED);
    TRY(take_sealed_paper(&c, call, &pdf));
    TRY(mediation_statement_parse_form(&c.court_case, call->body, pdf, &c.mediation, &call->why));
    TURN_TAKE(s->action_lock);
    TRY(mediation_statement_issue(&c.desk, c.suit_name, &c.mediation, &call->why));
    s->court->changed(s->court->ctx);
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("is_compared", c.mediation.prepared.part.is_compared)));
}

const struct page_route mediation_page_routes[] = {
    {"GET /api/cases/{organisation}/{reference}/mediation", get_mediation_form},
    {"POST /api/cases/{organisation}/{reference}/mediation/draft",
     post_generate_mediation_statement_docx},
    {"POST /api/cases/{organisation}/{reference}/mediation", post_issue_mediation_statement},
    {"POST /api/cases/{organisation}/{reference}/mediation/comparison",
     post_compare_mediation_statement},
};
const size_t mediation_page_routes_n = COUNT_OF(mediation_page_routes);
