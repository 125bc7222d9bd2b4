/* Lays the received WAL into the pg_wal of an unpacked backup, and judges afterwards whether the
 * server has replayed all of it. PostgreSQL itself takes the first missing or damaged record for
 * the end of the log, and starts without a complaint. */
#pragma once
#include "app/operation/wal_folder.h"
#include "store/operation/cluster.h"

/* The head of a segment (XLogLongPageHeaderData), in the byte order of the machine. */
struct wal_head {
    uint8_t  page_head[24];
    uint64_t cluster_id;
    uint32_t segment_size, page_size;
};
struct wal_laid {
    struct wal_folder received, own;
    struct wal_head   head;   /* of the backup's last segment */
    uint64_t          end;    /* of what was received; 0: that does not go on from this backup */
    bool              is_cut; /* the newest segment has lost its end */
};
void wal_laid_fini(struct wal_laid *l); /* for DEFER */

/* *out is zero. The journal is only read. GZ_IO, GZ_MISSING; GZ_LIMIT: the disk is full. */
enum gz_err wal_lay(const char *journal_folder, const char *data_folder, struct wal_laid *out);
/* A last record that a crash has cut was never acknowledged, and is no gap. */
bool        wal_laid_has_gap(const struct wal_laid *l, const struct cluster_recovery *replayed);
/* Can pg_receivewal go on in its folder? It asks for its unfinished segment from the start, which
 * fails unless the old timeline has some of that segment. */
bool        wal_laid_can_go_on(const struct wal_laid *l, const struct cluster_recovery *replayed);
