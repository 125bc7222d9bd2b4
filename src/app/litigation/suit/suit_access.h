/* Says whether a user may open or act on a suit, a filing or a loan that he names. Pages and
 * commands both ask here, so an officer of one sub-branch reaches another's suit through neither.
 *
 * Each function notes the loan for the audit log. GZ_MISSING, with *why: the thing is outside the
 * permit's scope or does not exist, which the user cannot tell apart, or it was destroyed. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "compliance/permission_table.h"

enum gz_err suit_access_check(const struct litigation_context *l,
                              const struct permission_request *permit, struct bytes reference,
                              struct buf *why);
enum gz_err suit_access_check_filing(const struct litigation_context *l,
                                     const struct permission_request *permit,
                                     struct bytes reference, struct buf *why);
enum gz_err suit_access_check_contract(const struct litigation_context *l,
                                       const struct permission_request *permit,
                                       struct bytes contract_no, struct buf *why);
enum gz_err suit_access_check_loan(const struct litigation_context *l,
                                   const struct permission_request *permit, struct bytes handle,
                                   struct buf *why);

/* Sets whether a list shows this loan and its suits to the user. It notes nothing. */
enum gz_err suit_access_lists(const struct litigation_context *l,
                              const struct permission_request *permit, int64_t matter_id,
                              bool *out);
