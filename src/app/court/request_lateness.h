/* Whether a later filing has missed its day. The platform takes it all the same: the desk says so,
 * and the judge decides. No clock, no store. */
#pragma once
#include "app/court/filed_line.h"

/* A sentence for the judge, a new reference. NULL: nothing is known against its day. line: the
 * request's own; without it the renewal of a freeze is not looked at. */
json_t *request_lateness(const struct case_course *c, const struct filing_row *request,
                         const struct filed_line *line);
/* The last entry on this thing of a preservation, `preserved` or `released`. NULL: none. */
const struct docket_entry *request_thing_entry(const struct case_course *c,
                                               const struct filed_thing *thing);
