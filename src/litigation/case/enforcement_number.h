/* An enforcement is a case of its own, with a number (执行案号) that the case system assigns. The
 * docket has it in the text of an entry `enforcement`. If the clerk has registered the application
 * first, the case system's report is a second such entry. Pure. */
#pragma once
#include "litigation/case_docket.h"

/* Returns the number that the entry gives to an enforcement or its resumption, as a part of the
 * entry's text. It is empty for any other entry. */
struct bytes enforcement_number_of_entry(const struct docket_entry *e);
/* Whether the entry only adds the number to an enforcement that an earlier entry has begun. */
bool         enforcement_number_follows_start(const struct docket *d, const struct docket_entry *e);
