/* A person has compared a scanned paper with what was read on it. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/loan/scan.h"
#include "store/people/account.h"

enum { SCAN_REASON_MAX = 200, SCAN_VALUE_MAX = 2000 }; /* characters; bytes */

/* What he says of it. Borrowed. */
struct scan_answer {
    int64_t       id;
    const json_t *fields; /* {name: text} of what he has corrected; may be NULL */
    const json_t *as_is;  /* [name] of values that fail their check and stand so on the paper */
    /* Of a paper that is a record already: the evidence number that he has seen, and why it is
     * corrected. NULL: the paper waits to be confirmed. */
    const char   *record, *reason;
};
/* The paper becomes a record, in place of the one that it was; its number goes into record.
 * GZ_MISSING: no such paper waits for a person; GZ_MALFORMED: a value fails its own check and is
 * not in as_is, or a correction has no reason or changes nothing; GZ_CONFLICT: somebody else has
 * corrected it since. As scan_record else; *why says more. */
enum gz_err scan_confirm(const struct litigation *l, const struct account *by,
                         const struct scan_answer *a, struct time now,
                         char record[ENTRY_ID_SIZE + 1], struct buf *why);
/* What speaks against it with these corrections; changes nothing. *out: {"faults": as
 * scan_faults.h, "doubt": why it may not be this loan's, or ""}. */
enum gz_err scan_check(const struct litigation *l, const struct scan_answer *a, struct time now,
                       json_t **out, struct buf *why);
/* It is another kind of paper than the program thought: it is read anew as this one. */
enum gz_err scan_read_as(const struct litigation *l, const struct account *by, int64_t id,
                         const char *kind, struct time now, struct buf *why);
/* No case needs it. */
enum gz_err scan_drop(const struct litigation *l, const struct account *by, int64_t id,
                      const char *reason, struct time now, struct buf *why);
