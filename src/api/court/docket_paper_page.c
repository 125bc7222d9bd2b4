#include "api/court/docket_paper_page.h"

#include "api/court/court_staff_commands.h"
#include "api/page_form_upload.h"
#include "app/court/filing/court_paper.h"
#include "host/json_object_builder.h"

json_t *docket_paper_page_appeal_json(enum docket_entry_outcome says)
{
    if (says == RESULT_ABSENT) return NULL;
    json_t *admitted = json_array();
    for (enum docket_entry_outcome r = RESULT_REMANDED; r <= RESULT_SUIT_WITHDRAWN; r++)
        if (!appeal_paper_contradicts(says, r))
            (void)json_array_append_new(admitted, json_string(docket_outcome_name(r)));
    return JSON_OBJECT_OF(PUT("label", appeal_paper_label(says)), PUT("results", admitted));
}

enum gz_err docket_paper_page_read(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(filing_row_fini) struct filing_row         suit = {0};
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    DEFER(pool_fini) struct memory_pool              pool = {0};
    DEFER(buf_fini) struct buf                       objection = {0};
    struct appeal_paper                              appeal = {0};
    struct bytes                                     pdf = {0};
    const struct paper_reasons                       none = {0};

    const struct court_staff_context d = {
        s->court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
    const struct bytes          name = {call->path_values[0].p,
                                        call->path_values[0].n + 1 + call->path_values[1].n};
    const struct expected_paper step = court_paper_step_of_form(call->body, &none);
    TRY(staff_find_filing_for_docket_entry(&d, name, step.code, &suit, &call->why));
    (void)page_call_get_uploaded_file(call, "paper", 1, &pdf);
    TRY(court_paper_read(pdf, &paper, &call->why));
    const enum gz_err e = court_paper_check(&d, &suit, step, &paper, &objection);
    if (e != GZ_MALFORMED) TRY(e);
    if (step.code == DOCKET_APPEAL_DECISION)
        TRY(appeal_paper_read(buf_bytes(&paper.text), &pool, &appeal));
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("is_recognised", paper.is_recognised),
                               PUT("needs_reason", paper.needs_reason),
                               PUT_IF(e != GZ_OK, "objection", buf_bytes(&objection)),
                               PUT_IF_ANY("appeal", docket_paper_page_appeal_json(appeal.says)),
                               PUT_IF(appeal.orders.n > 0, "orders", appeal.orders)));
}
