#include "api/court/operative_part_page.h"

#include "api/court/court_staff_commands.h"
#include "app/court/desk/operative_part_confirmation.h"
#include "app/court/filing_status.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/turn.h"
#include "litigation/judged/judgment_heading.h"
#include "store/db/db_kept_reads.h"

struct operative_part_page_context {
    struct court_staff_context  desk;
    struct bytes                suit_name; /* The suit's name, as ORGANISATION/REFERENCE. */
    struct filing_row           suit;
    struct case_with_defendants court_case;
    struct decision_document    decision;
};

static void operative_part_page_context_fini(struct operative_part_page_context *c)
{
    decision_document_fini(&c->decision);
    case_with_defendants_fini(&c->court_case);
    filing_row_fini(&c->suit);
}

static const char *const kind_codes[] = {"", "judgment", "settlement", NULL};

/* Loads the suit named in the path, and its decision, for the form in which a judge confirms what
 * the decision orders. `decision_kind` is "judgment", "settlement", "" or NULL. */
static enum gz_err load_operative_part_page_context(const struct court *court, struct db *db,
                                                    struct page_call *call,
                                                    const char       *decision_kind,
                                                    struct operative_part_page_context *out)
{
    const enum decision_document_kind wanted =
        index_in_string_list(kind_codes, decision_kind == NULL ? "" : decision_kind);
    out->desk = (struct court_staff_context){
        court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
    out->suit_name =
        (struct bytes){call->path_values[0].p, call->path_values[0].n + 1 + call->path_values[1].n};
    TRY(staff_find_filing_for_docket_entry(&out->desk, out->suit_name, DOCKET_OPERATIVE, &out->suit,
                                           &call->why));
    if (out->suit.parent_filing_id != 0)
        return refuse(&call->why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
    TRY(case_with_defendants_load(&out->court_case, &out->desk, out->suit.id));
    if (decision_kind != NULL && strcmp(kind_codes[wanted], decision_kind) != 0)
        return refuse(&call->why, GZ_MALFORMED, "文书类型（kind）须为 judgment 或 settlement");
    return decision_document_load_from_case(&out->court_case.decoded, wanted, &out->decision,
                                            &call->why);
}

static enum gz_err get_operative_part_form(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    DEFER(operative_part_page_context_fini) struct operative_part_page_context c = {0};
    DEFER(prefilled_operative_form_fini) struct prefilled_operative_part_form  offer = {0};
    TRY(load_operative_part_page_context(s->court, db, call, http_query(call->request, "kind"),
                                         &c));
    TRY(prefilled_operative_form_build(&c.court_case, &c.decision, &offer));
    const enum docket_entry_outcome result = c.court_case.decoded.status.progress.appeal_result;
    const struct pdf_page_position  orders =
        judgment_first_order_position(buf_bytes(&c.decision.text));
    return json_assign_or_fail_if_null(
        answer,
        JSON_OBJECT_OF(
            PUT("version", c.court_case.suit.version), PUT("kind", kind_codes[c.decision.kind]),
            PUT("is_second", (bool)(result == RESULT_UNKNOWN || result == RESULT_DATA)),
            PUT("is_replacing", c.decision.replaces_operative_part),
            PUT_IF(c.decision.sm3[0] != 0, "paper", c.decision.sm3),
            PUT_IF(orders.page > 0, "orders",
                   JSON_OBJECT_OF(PUT("page", orders.page), PUT("percent", orders.percent))),
            PUT("fields", json_incref(offer.fields)),
            PUT("paper_form", json_incref(offer.paper_form)),
            PUT_IF_ANY("deduction", json_incref(offer.deduction))));
}

static enum gz_err post_compare_operative_part(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(operative_part_page_context_fini) struct operative_part_page_context c = {0};
    TRY(load_operative_part_page_context(s->court, db, call, json_member_str(call->body, "kind"),
                                         &c));
    return operative_part_compare(&c.court_case, &c.decision, call->body, answer);
}

static enum gz_err post_confirm_operative_part(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    DEFER(operative_part_page_context_fini) struct operative_part_page_context c = {0};
    DEFER(validated_operative_part_fini) struct validated_operative_part       prepared = {0};
    DEFER(filing_row_fini) struct filing_row                                   changed = {0};
    TRY(load_operative_part_page_context(s->court, db, call, json_member_str(call->body, "kind"),
                                         &c));
    const uint64_t seen = (uint64_t)json_member_int(call->body, "version");
    if (!filing_has_no_major_change_since(&c.court_case.suit, seen))
        return refuse(&call->why, GZ_CONFLICT, OPERATIVE_OUTDATED);
    TRY(operative_part_validate(&c.court_case, &c.decision, call->body, &prepared, &call->why));
    TURN_TAKE(s->action_lock);
    TRY(operative_part_store_and_commit(&c.desk, c.suit_name, &prepared, &changed, &call->why));
    s->court->changed(s->court->ctx);
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("version", changed.version),
                               PUT("is_compared", prepared.part.is_compared)));
}

const struct page_route operative_part_page_routes[] = {
    {"GET /api/cases/{organisation}/{reference}/operative", get_operative_part_form},
    {"POST /api/cases/{organisation}/{reference}/operative", post_confirm_operative_part},
    {"POST /api/cases/{organisation}/{reference}/operative/comparison",
     post_compare_operative_part},
};
const size_t operative_part_page_routes_n = COUNT_OF(operative_part_page_routes);
