/* Encodes the worklists of customer complaints, compensation claims, incidents and the service's
 * shutdown (API schemas Process and ProcessItem). Staff pages, the mobile app and commands all use
 * them. The caller releases *out, even after an error. */
#pragma once
#include "app/procedure/compliance_form_input.h"

struct compliance_page_context {
    struct compliance_user_context user;
    struct time                    now;
    struct bytes                   incident_call_list;
    /* If true, lists only the customer complaints, however old, that missed their promised reply
     * date. */
    bool                           is_late_only;
    struct deadline_cache         *days; /* knows the open cases */
};
enum gz_err procedure_list_json(const struct compliance_page_context *v, enum procedure_kind kind,
                                json_t **out);
enum gz_err procedure_worklist_item_json(const struct compliance_page_context *v,
                                         const struct procedure_row *row, json_t **out);

/* Returns whether this member of staff may read what the customer and the case handlers wrote. */
bool        procedure_may_read_case_texts(const struct compliance_page_context *v,
                                          const struct compliance_case         *f);
/* Appends the labelled details of a complaint, compensation claim, incident or shutdown to
 * `facts`. */
enum gz_err procedure_add_case_detail_rows(const struct compliance_page_context *v,
                                           const struct compliance_case *f, json_t *facts);
