/* The rows of a restore on PostgreSQL: the unpacked data folder is recovered here and now, with the
 * journal's WAL, so that a gap is told before anybody relies on it. */
#pragma once
#include "app/operation/restore_backup.h"

/* Leaves a data folder that is shut down cleanly, sets r->generation, and adds to
 * r->journal_report. With a sentence in *why: GZ_CORRUPT, a gap; GZ_IO. */
enum gz_err restore_cluster(const struct restore_order *o, struct restored_backup *r,
                            struct buf *why);
