/* Lists the cases that lower courts have sent to the user's court on appeal (二审案件). */
#pragma once
#include "app/court/court_staff_context.h"
#include "litigation/case/court_case_progress.h"
#include "store/court/filing_list_index.h"

enum { APPEAL_LIST_GROUP_MAX = 300 }; /* the most appeals shown in each group (pending, finished) */

/* Sets *out to the lists of pending and finished appeals (schema Appeals in
 * data/api/pages/court/appeals.json). Unless `search_text` is empty, only matching appeals are
 * listed. */
enum gz_err appeal_list_json(const struct court_staff_context *d, struct bytes search_text,
                             size_t group_max, json_t **out);
/* Counts the appeals pending at the user's court. GZ_MISSING: that court has no lower courts. */
enum gz_err appeal_list_count_pending(const struct court_staff_context *d, size_t *out);
/* Builds and caches the suit's row of the appeal list in advance (filing_text_cache.h). */
enum gz_err appeal_list_precache_row(const struct court_staff_context *d,
                                     const struct filing_list_row     *r);

/* Whether the case is remanded, and that ruling has yet to be served on this party. */
bool remand_ruling_awaits_service_on_party(const struct court_case_progress *c, int position);
