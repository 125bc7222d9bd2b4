/* Accepting many suits at once. A batch holds suits of one filer in which the review finds nothing
 * open. The server draws its sample: a tenth, at least three, and the largest claim. Once clerks
 * have accepted each of those by itself, the rest can be accepted together. A suit is drawn only
 * once, so nobody can try for another sample. data/api/pages/court/batches.json has the answers. */
#pragma once
#include "app/court/court_desk.h"

/* The court's batches in which suits still wait, and the filers for whom one can be drawn. */
enum gz_err desk_batches_list(const struct court_desk *d, json_t **out);

/* The caller of these two has the desk's turn. GZ_CONFLICT and GZ_MISSING come with *why. */
enum gz_err desk_batch_draw(const struct court_desk *d, const char *filer, struct buf *why);
/* Accepts those of `references` that are still as they were drawn, all in one transaction, and
 * names the others in *out. */
enum gz_err desk_batch_accept(struct court_desk *d, int64_t batch, const json_t *references,
                              json_t **out, struct buf *why);
