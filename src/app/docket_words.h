/* What has happened to a suit at its court, in words: the same on every page. */
#pragma once
#include <jansson.h>

/* labels: of the courts' rules of receiving, which name states ("待审核") and whatever is not known
 * here. "": nobody names it. */
const char *docket_words(const json_t *labels, const char *code);
/* The same of a whole entry, whose result may say more than its code. */
const char *docket_entry_words(const json_t *labels, const json_t *entry);
/* Of a `result`. "": it is none that is known. */
const char *docket_result_words(const char *result);
/* What it says beside that: whom it is about, result, text, days, judge, and what the platform
 * could not use. participants: those whose places it names, or NULL. A new text; NULL: no memory.
 */
json_t     *docket_entry_details(const json_t *entry, const json_t *participants);
