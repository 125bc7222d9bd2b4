#include "store/people/loan_access_audit_trail.h"

#include "base/beijing.h"
#include "host/json_member.h"
#include "store/people/audit_line.h"

struct loan_access_callback_with_context {
    audit_access_visitor visit;
    void                *ctx;
};

static enum gz_err report_audit_line_if_staff_accessed_loan(void                    *ctx,
                                                            const struct audit_line *line)
{
    const struct loan_access_callback_with_context *listing = ctx;
    struct time                                     at;

    struct audited_loan_access access = {
        .sub_branch = bytes_str(json_member_str(line->json, "unit")),
        .act = permission_find_action_by_name(json_member_bytes(line->json, "act")),
        .reason = bytes_str(json_member_str(line->json, "reason"))};
    const bool is_staff =
        role_parse_account_role(json_member_str(line->json, "role"), &access.role) == GZ_OK &&
        !permission_names(ACT_PHONE_READ, access.role);
    if (!is_staff || !json_member_is(line->json, "result", AUDIT_DONE)) return GZ_OK;
    /* Skip reads and exports of the audit log itself. They name the loan, but show none of its
     * data. */
    if (access.act == ACT_NONE || access.act == ACT_LOG_READ || access.act == ACT_LOG_TAKE)
        return GZ_OK;
    if (time_decode(json_member_bytes(line->json, "at"), &at) != GZ_OK) return GZ_OK;
    access.date = date_in_beijing(at);
    return listing->visit(listing->ctx, &access);
}

enum gz_err audit_visit_accesses_to_loan(struct db *db, struct bytes loan_handle,
                                         audit_access_visitor visit, void *ctx)
{
    assert(loan_handle.n > 0);
    const struct audit_query all = {
        .subject = loan_handle, .last_day = INT32_MAX, .limit = INT32_MAX};
    return audit_lines_find(db, &all, report_audit_line_if_staff_accessed_loan,
                            &(struct loan_access_callback_with_context){visit, ctx});
}

struct court_delivery_callback_with_context {
    audit_delivery_visitor visit;
    void                  *ctx;
};

static enum gz_err visit_audit_line_if_records_sent_to_court(void                    *ctx,
                                                             const struct audit_line *line)
{
    const struct court_delivery_callback_with_context *listing = ctx;
    struct audited_delivery_to_court d = {.suit_reference = json_member_bytes(line->json, "thing"),
                                          .description = json_member_bytes(line->json, "reason")};
    if (!json_member_is(line->json, "door", AUDIT_ENDPOINT_DELIVERY) ||
        time_decode(json_member_bytes(line->json, "at"), &d.at) != GZ_OK)
        return GZ_OK;
    return listing->visit(listing->ctx, &d);
}

enum gz_err audit_visit_court_deliveries_of_loan(struct db *db, struct bytes loan_handle,
                                                 audit_delivery_visitor visit, void *ctx)
{
    assert(loan_handle.n > 0);
    const struct audit_query all = {
        .subject = loan_handle, .last_day = INT32_MAX, .limit = INT32_MAX};
    return audit_lines_find(db, &all, visit_audit_line_if_records_sent_to_court,
                            &(struct court_delivery_callback_with_context){visit, ctx});
}
