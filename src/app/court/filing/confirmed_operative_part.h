/* Reads the operative part (判项: what a judgment orders) that a judge has confirmed for a case,
 * and says whether a confirmation is still due. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "litigation/judged/operative_part.h"

struct case_operative_part {
    /* The parsed JSON that owns the operative part's strings; NULL if there is no operative
     * part. */
    json_t               *stored;
    struct operative_part part;
    bool                  is_claim; /* A proposed judgment only repeats the complaint. */
    struct memory_pool    pool;
};
void case_operative_part_fini(
    struct case_operative_part *p); /* Frees its contents. Use with DEFER. */
/* Reads the operative part (what the judgment orders) from the file of the docket entry `e`. If `e`
 * is NULL, out->stored stays NULL. *out starts as {0}. */
enum gz_err case_operative_part_read(const struct decoded_suit *c, const struct docket_entry *e,
                                     struct case_operative_part *out);

/* Appends a file that the case's docket names. `sm3` is in hex. GZ_LIMIT: it has over max bytes. */
enum gz_err case_docket_file_read(const struct decoded_suit *c, const char *sm3, size_t max,
                                  struct buf *out);

/* Returns a sentence on why no operative part can be confirmed in the case now, or NULL if one
 * can. */
const char *case_operative_part_why_not_confirmable(const struct decoded_suit *c);
/* Whether the judge's to-do list (待处理) should ask him to confirm the case's operative part. */
bool        case_operative_part_needs_confirming(const struct decoded_suit *c);
