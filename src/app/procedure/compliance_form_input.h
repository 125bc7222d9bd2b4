/* Checks who may access a compliance case (a complaint, compensation, incident or service
 * shutdown), and converts a submitted form into an event. Do not call these functions while holding
 * the lock that keeps encryption keys from being replaced. */
#pragma once
#include "app/procedure/compliance_case.h"
#include "store/people/user_account.h"

struct compliance_user_context {
    const struct bank        *bank;
    struct db                *db;
    const struct account     *account;
    struct permission_request permit;
};
static inline bool compliance_user_is_customer(const struct compliance_user_context *u)
{
    return role_is_customer_or_party(u->account->role);
}
static inline struct event_actor compliance_user_as_actor(const struct compliance_user_context *u,
                                                          struct time                           at)
{
    return (struct event_actor){at, bytes_str(u->account->name), u->account->role};
}
/* Returns the name under which a case's stored events record this user's role. */
static inline const char *compliance_user_role_name(const struct compliance_user_context *u)
{
    return compliance_user_is_customer(u) ? "customer" : role_name(u->account->role);
}

/* Checks the user's access to the case. GZ_MISSING: the case belongs to another customer or another
 * sub-branch. */
enum gz_err compliance_case_check_access(const struct compliance_user_context *u,
                                         const struct procedure_row           *row);
/* GZ_MISSING: the case names a person and a loan, and that person is no party to the loan. */
enum gz_err compliance_case_check_party(struct db *db, const struct procedure_row *row);
enum gz_err append_contract_number_of_loan(const struct compliance_user_context *u,
                                           int64_t matter_id, struct buf *out);

/* Adds to `form` the input fields that this user must fill in for a step of the case `c`. */
enum gz_err compliance_form_add_fields(const struct compliance_user_context *u,
                                       const struct compliance_case         *c,
                                       const struct compliance_event_form *f, struct form *form);
/* Validates the form's answers in the request `body` and adds them to the case's `event`. */
enum gz_err compliance_form_read_answers(const struct compliance_user_context *u,
                                         const struct compliance_event_form *f, const json_t *body,
                                         json_t *event, struct buf *why);
