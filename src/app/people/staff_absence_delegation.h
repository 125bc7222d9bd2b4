/* Lets a member of staff delegate the daily tasks to a colleague for some days. */
#pragma once
#include "app/form/input_form.h"
#include "store/people/user_account.h"

struct staff_absence_context {
    struct db            *db;
    const struct account *absent_user;
    struct bytes          branch_name; /* The full name of the bank branch. */
    struct date           today;
};
/* Builds the form for choosing a deputy. A deputy must have the same role and at least the same
 * access scope. GZ_MISSING: no colleague qualifies. */
enum gz_err staff_absence_build_deputy_form(const struct staff_absence_context *d,
                                            struct form                        *form);
/* staff_absence_begin and staff_absence_end each run their own transaction. GZ_MALFORMED, with a
 * sentence in *why: the form's answers are invalid. */
enum gz_err staff_absence_begin(const struct staff_absence_context *d, const json_t *body,
                                struct buf *why);
enum gz_err staff_absence_end(const struct staff_absence_context *d);
