/* The worklists of the four procedures, in the schemas Process and ProcessItem. Staff pages, the
 * phone and the commands all show these. The caller releases *out, also after an error. */
#pragma once
#include "app/procedure/procedure_entry.h"

struct procedure_view {
    struct procedure_user user;
    struct time           now;
    struct bytes          call_list;
    bool is_late_only; /* lists the complaints of all times that missed the promised day */
};
enum gz_err procedure_list_json(const struct procedure_view *v, enum procedure_kind kind,
                                json_t **out);
enum gz_err procedure_item_json(const struct procedure_view *v, const struct procedure_row *row,
                                json_t **out);

/* Whether this member of staff may read what the customer and the handlers wrote. */
bool        procedure_is_readable(const struct procedure_view *v, const struct procedure_file *f);
/* Appends the item's facts to the array. */
enum gz_err procedure_facts_add(const struct procedure_view *v, const struct procedure_file *f,
                                json_t *facts);
