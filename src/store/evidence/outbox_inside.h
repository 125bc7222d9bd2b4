/* The inside of the outbox, for outbox*.c alone. A row stays until the log has answered. Which
 * submission holds it stands in the submission, as a list of numbers and ranges ("17-4110 4113"): a
 * row costs one entry and one removal. */
#pragma once
#include "store/evidence/outbox.h"
#include "store/evidence/record_head.h"

enum { OUTBOX_IDS_MAX = 4096 };

struct outbox_ids {
    size_t  n;
    int64_t list[OUTBOX_IDS_MAX];
};
void outbox_ids_free(struct outbox_ids **ids); /* for DEFER */
int  outbox_id_cmp(const void *a, const void *b);

/* Rows of the outbox that hold any of the records ?1…?2. */
#define HOLDING                                                                                    \
    " FROM outbox WHERE record_id > ?1 - " RUN_MAX " AND record_id <= ?2"                          \
    " AND record_id + length(fingerprints) / 32 > ?1"

/* In the place of a submission's list of records. */
#define IMPORTED "imported"
#define CARRIED  "carried"

/* records: the list, or what stands in its place. */
enum gz_err outbox_add_submission(struct db *db, const struct outbox_submission *s,
                                  struct bytes records);
/* outbox_get with the records that it holds. */
enum gz_err outbox_get_with(struct db *db, uint64_t seq, struct outbox_submission *out,
                            struct outbox_ids *ids);

/* In outbox_answer.c. */
enum gz_err outbox_add_answer(struct db *db, uint64_t seq, uint64_t index, int64_t now_ms);
/* These records, which all wait, leave the outbox for index, index + 1, … */
enum gz_err outbox_take_places(struct db *db, const struct outbox_ids *ids, uint64_t index,
                               int64_t now_ms);
