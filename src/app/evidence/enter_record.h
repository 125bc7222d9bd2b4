/* Staff enter one record by hand: what no system sends, or what mends a stray. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/people/account.h"

struct record_entering {
    const struct bank    *bank;
    struct db            *db;
    const struct account *who;
    const struct permit  *permit; /* by which he reaches loans */
    struct time           now;
};
/* entry: {"key", "kind", "contract_no" or "about", "fields"}. key: the same where he asks again;
 * about: the evidence number that a correction or a note is of. *out: {"id", "notices"}.
 * With a sentence in *why: GZ_MALFORMED; GZ_MISSING: no such loan or record, or he does not reach
 * it; GZ_CONFLICT: not recorded as things stand; GZ_BUSY: the clock cannot be trusted. */
enum gz_err enter_record(const struct record_entering *x, const json_t *entry, json_t **out,
                         struct buf *why);
