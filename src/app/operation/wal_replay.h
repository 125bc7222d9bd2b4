/* Copies the received WAL into the pg_wal of an unpacked backup, and checks afterwards that the
 * server has replayed all of it. PostgreSQL itself treats the first missing or damaged record as
 * the end of the log, and starts without an error. */
#pragma once
#include "app/operation/wal_folder.h"
#include "store/operation/pg_cluster_status.h"

/* The header of a segment (XLogLongPageHeaderData), in native byte order. */
struct wal_segment_header {
    uint8_t  page_head[24];
    uint64_t cluster_id;
    uint32_t segment_size, page_size;
};
struct wal_replay_state {
    struct wal_folder         received, from_backup;
    struct wal_segment_header segment_header; /* the header of the backup's last segment */
    /* The end position of the WAL that pg_receivewal received. 0: that WAL does not continue this
     * backup. */
    uint64_t                  end;
    /* The newest received WAL segment is shorter than a full segment. */
    bool                      is_truncated;
};
void wal_replay_fini(
    struct wal_replay_state *l); /* Releases what the argument owns. Use with DEFER. */

/* Copies the WAL received in `received_wal_folder` into the data folder's pg_wal, without changing
 * the source. *out must start as all zeros. Fails with GZ_IO, GZ_MISSING, or GZ_LIMIT if the disk
 * is full. */
enum gz_err wal_replay_copy_received_wal(const char *received_wal_folder, const char *data_folder,
                                         struct wal_replay_state *out);
/* Whether the replay stopped short of the received WAL. A last record that a crash cut off was
 * never acknowledged, and is not a gap. */
bool        wal_replay_has_gap(const struct wal_replay_state   *l,
                               const struct pg_recovery_result *replayed);
/* Returns whether pg_receivewal can continue in its existing folder after a restore. This requires
 * that the replay reached the WAL segment that pg_receivewal left unfinished, because it requests
 * that segment from the start on the old timeline. */
bool        wal_replay_receiver_can_resume(const struct wal_replay_state   *l,
                                           const struct pg_recovery_result *replayed);
