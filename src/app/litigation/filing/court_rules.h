/* The court's rules (GET /v1/policy) as far as the bank's program needs them. */
#pragma once
#include <jansson.h>

#include "app/litigation/suit/court_name.h"
#include "store/litigation/court_feed.h"

enum { COURT_CODE_MAX = 16 };

/* A new reference. NULL: the rules were not read yet. */
json_t *court_rules_decode(const struct court_feed *f);

/* How much a court takes at once; careful values where the rules are not known yet. */
struct court_limits {
    size_t lines, batch, piece; /* bytes but for lines */
    size_t uploads;             /* that may be under way together, at least 1 */
};
struct court_limits court_limits_of(const struct court_feed *f);
/* The code of the court with this name: 鲁9902. GZ_MISSING: it takes nothing on line; GZ_BUSY: the
 * rules were not read yet. */
enum gz_err         court_code_of(const struct court_feed *f, struct bytes name,
                                  char code[COURT_CODE_MAX + 1]);
/* Bytes of the largest file that the court takes whose member, "name" or "code", is this value.
 * UINT64_MAX: it takes nothing on line, or names no bound. Until the rules are read, what courts
 * commonly take. */
uint64_t court_file_max(const struct court_feed *f, const char *member, struct bytes value);
/* Do they know this kind of filing? rules: as they came; may be NULL. */
bool     court_rules_have_kind(const json_t *rules, const char *kind);
