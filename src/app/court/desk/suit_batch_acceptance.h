/* Lets clerks accept many suits at once. A batch holds suits of one filer that passed all automatic
 * checks. The server picks a sample: a tenth of the suits, at least three, plus the one with the
 * largest claim. Once clerks have accepted each sampled suit individually, the rest can be accepted
 * together. A suit can join only one batch, so nobody can retry for another sample.
 * data/api/pages/court/batches.json describes the responses. */
#pragma once
#include "app/court/court_staff_context.h"

/* Lists the court's acceptance batches that still have undecided suits, the filers for whom a
 * new batch can be created, and the waiting suits that are left out, each with its reason. */
enum gz_err suit_batch_list_json(const struct court_staff_context *d, json_t **out);

/* Creates an acceptance batch from the filer's suits, and picks the sample that clerks must review.
 * For this function and suit_batch_accept, the caller holds the lock that serialises staff actions.
 * GZ_CONFLICT and GZ_MISSING come with a message in *why. */
enum gz_err suit_batch_create_with_sample(const struct court_staff_context *d, const char *filer,
                                          struct buf *why);
/* Accepts, in one transaction, the suits in `references` that are unchanged since the batch was
 * created. *out lists the skipped ones. */
enum gz_err suit_batch_accept(struct court_staff_context *d, int64_t batch_id,
                              const json_t *references, json_t **out, struct buf *why);
