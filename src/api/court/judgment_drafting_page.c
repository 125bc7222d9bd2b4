#include "api/court/judgment_drafting_page.h"

#include "api/court/court_staff_commands.h"
#include "app/audit_note.h"
#include "app/court/desk/judgment_draft.h"
#include "base/refusal.h"
#include "document/docx_writer.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/turn.h"
#include "store/db/db_kept_reads.h"

struct judgment_page_context {
    struct court_staff_context desk;
    struct case_dispute        contest;
    struct proposed_judgment   judgment;
};

static void judgment_page_context_fini(struct judgment_page_context *c)
{
    proposed_judgment_fini(&c->judgment);
    dispute_fini(&c->contest);
}

static enum gz_err load_judgment_page_context(const struct court *court, struct db *db,
                                              struct page_call             *call,
                                              struct judgment_page_context *out)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    const struct bytes                       name = {
        call->path_values[0].p,
        call->path_values[0].n + 1 + call->path_values[1].n,
    };
    out->desk = (struct court_staff_context){
        court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
    TRY(staff_find_accessible_filing(&out->desk, name, &suit, &call->why));
    if (suit.parent_filing_id != 0)
        return refuse(&call->why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
    TRY(dispute_load(&out->contest, &out->desk, suit.id));
    return proposed_judgment_calculate(&out->contest, &out->judgment);
}

static json_t *judgment_court_fee_json(const struct proposed_judgment *j)
{
    const bool is_chosen = j->award.findings.choices.court_fee > 0;
    return JSON_OBJECT_OF(PUT("total", money_of_fen((int64_t)j->award.award.fee)),
                          PUT("proposed", money_of_fen((int64_t)j->award.award.defendants_fee)),
                          PUT_IF(is_chosen, "chosen", money_of_fen(j->defendants_court_fee)));
}

static enum gz_err get_judgment_drafting_status(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(judgment_page_context_fini) struct judgment_page_context c = {0};
    TRY(load_judgment_page_context(s->court, db, call, &c));
    const struct proposed_judgment *j = &c.judgment;
    const enum findings_stage       stage = findings_current_stage(&c.contest, &j->award.findings);
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT_IF_ANY("refusal", judgment_draft_refusal_reason(j)),
                               PUT("obstacles", proposed_judgment_obstacles_json(j)),
                               PUT("is_ready", j->is_ready),
                               PUT_IF(j->is_ready_but_for_amounts, "has_gaps", json_true()),
                               PUT("is_locked", (bool)(stage >= FINDINGS_ENTERED)),
                               PUT("days", json_integer(j->choices.days_to_pay)),
                               PUT("direct", j->choices.is_fee_paid_to_plaintiff),
                               PUT_IF(j->questions.n > 0 && j->award.undecided_issues_n == 0,
                                      "questions", judgment_questions_json(&j->questions)),
                               PUT_IF(j->has_operative_part, "fee", judgment_court_fee_json(j))));
}

static enum gz_err store_judgment_payment_terms(struct court_staff_api_context *s,
                                                struct page_call               *call)
{
    DB_SESSION(db, s->court->records->pool);
    DEFER(judgment_page_context_fini) struct judgment_page_context c = {0};
    struct judge_payment_and_fee_choices                           choices;
    DEFER(json_unref) json_t                                      *answers = NULL;
    TRY(load_judgment_page_context(s->court, db, call, &c));
    TRY(proposed_judgment_parse_choices(&c.judgment, call->body, &choices, &call->why));
    TRY(judgment_questions_read(&c.judgment.questions, json_object_get(call->body, "answers"),
                                &answers, &call->why));
    TURN_TAKE(s->action_lock);
    return findings_store_judgment_choices(&c.desk, c.contest.court_case.suit.id, choices, answers,
                                           &call->why);
}

static enum gz_err post_judgment_payment_terms(void *ctx, struct page_call *call, json_t **answer)
{
    TRY(store_judgment_payment_terms(ctx, call));
    return get_judgment_drafting_status(ctx, call, answer);
}

static enum gz_err get_judgment_draft_docx(void *ctx, struct page_call *call, json_t **)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(judgment_page_context_fini) struct judgment_page_context c = {0};
    audit_note_set_reason(BYTES_LIT(JUDGMENT_DRAFT_AUDITED));
    TRY(load_judgment_page_context(s->court, db, call, &c));
    TRY(judgment_draft_write(&c.judgment, &call->reply->body, &call->why));
    call->reply->status = 200;
    call->reply->content_type = DOCX_MEDIA_TYPE;
    return GZ_OK;
}

const struct page_route judgment_page_routes[] = {
    {"GET /api/cases/{organisation}/{reference}/judgment", get_judgment_drafting_status},
    {"POST /api/cases/{organisation}/{reference}/judgment", post_judgment_payment_terms},
    {"GET /api/cases/{organisation}/{reference}/judgment.docx", get_judgment_draft_docx},
};
const size_t judgment_page_routes_n = COUNT_OF(judgment_page_routes);
