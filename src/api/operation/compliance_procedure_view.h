/* Encodes the worklists of customer complaints, compensation claims, incidents and the service's
 * shutdown (API schemas Process and ProcessItem). Staff pages, the mobile app and commands all use
 * them. The caller releases *out, even after an error. */
#pragma once
#include "app/procedure/compliance_form_input.h"

struct procedure_view {
    struct compliance_user_context user;
    struct time                    now;
    struct bytes                   incident_call_list;
    /* If true, lists only the customer complaints, however old, that missed their promised reply
     * date. */
    bool                           is_late_only;
};
enum gz_err procedure_list_json(const struct procedure_view *v, enum procedure_kind kind,
                                json_t **out);
enum gz_err procedure_worklist_item_json(const struct procedure_view *v,
                                         const struct procedure_row *row, json_t **out);

/* Returns whether this member of staff may read what the customer and the case handlers wrote. */
bool procedure_may_read_case_texts(const struct procedure_view *v, const struct compliance_case *f);
/* Appends the labelled details of a complaint, compensation claim, incident or shutdown to
 * `facts`. */
enum gz_err procedure_add_case_facts(const struct procedure_view  *v,
                                     const struct compliance_case *f, json_t *facts);
