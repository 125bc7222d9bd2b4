/* The program reads the next scanned paper, and records it at once where nothing is left for a
 * person to look at. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/loan/scan.h"
#include "document/recognition/recognition.h"

/* Does one wait? */
enum gz_err scan_is_waiting(struct db *db, bool *out);
/* The first that waits. *did: there was one. GZ_BUSY, GZ_MEMORY, GZ_IO: it waits on, and *why may
 * say for people what for. */
enum gz_err scan_read_next(const struct litigation *l, struct recognition *r, struct time now,
                           bool *did, struct buf *why);
