/* The forms for account events, such as invitations and transfers. The web UI, the staff file
 * import and the first-run setup all use them. */
#pragma once
#include "app/form/input_form.h"
#include "app/people/known_branches.h"
#include "app/people/staff_account_changes.h"

/* The bank or court platform to which the accounts belong. */
struct staff_organisation {
    bool         is_court;
    /* The name of the top-level branch or court, to which the administrators belong. */
    struct bytes top_unit;
    /* Returns the full name of the court or bank branch to which `unit`, such as a sub-branch,
     * belongs. An unknown court is treated like an empty `unit`. NULL if the organisation has no
     * sub-units. */
    struct bytes (*branch_or_court_name)(void *ctx, struct bytes unit);
    void                        *ctx;
    /* The bank's known branches and sub-branches. NULL at a court, and while the first
     * administrators are created. */
    const struct known_branches *units;
};
/* Adds the fields of an account event, such as an invitation, to the form, to show them or to read
 * their answers. `existing_staff` supplies initial values and may be NULL. */
void staff_form_add_fields(struct form *form, const struct staff_organisation *organisation,
                           enum account_event_kind kind, const struct staff_member *existing_staff);

struct staff_form_answers {
    struct account_event event;
    char                 name[ACCOUNT_NAME_MAX + 1], person[ACCOUNT_PERSON_MAX + 1];
};
/* Reads the submitted form of an account event. GZ_MALFORMED: *why names every wrong field. */
enum gz_err staff_form_read(const struct staff_organisation *organisation,
                            enum account_event_kind kind, const json_t *body,
                            struct staff_form_answers *out, struct buf *why);
/* Appends the labels of the staff roles at this bank or court, joined by `separator`. */
enum gz_err staff_append_role_labels(const struct staff_organisation *organisation,
                                     const char *separator, struct buf *out);
/* Selects whether staff_find_by_staff_number searches current or departed staff. That search
 * tolerates leading zeros lost in a spreadsheet if the person's name matches, and returns
 * GZ_MISSING if no account matches. */
enum staff_employment_status { STAFF_CURRENT, STAFF_DEPARTED };
enum gz_err staff_find_by_staff_number(const struct staff_change_context *o,
                                       const struct staff_form_answers   *a,
                                       enum staff_employment_status       status,
                                       struct staff_member               *out);
/* Requests a new staff account from the form's answers, which include the expiry date of the
 * person's training. GZ_CONFLICT with *why: the request is refused. */
enum gz_err staff_invite(struct staff_change_context *o, const struct staff_form_answers *a,
                         struct buf *why);
