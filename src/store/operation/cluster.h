/* What backup, journal and restore ask PostgreSQL about the cluster that holds the database. Only
 * for a database on a server. A position in the write-ahead log (WAL) is its offset in bytes. */
#pragma once
#include "store/db/db.h"

#define CLUSTER_RECEIVER "guzheng_journal" /* the application_name of the journal's receiver */

enum { CLUSTER_NAME_SIZE = 64 };

struct cluster {
    int  version; /* major */
    char role[CLUSTER_NAME_SIZE], database[CLUSTER_NAME_SIZE];
    char neighbour[CLUSTER_NAME_SIZE]; /* a further database beside those of initdb; or "" */
    bool may_replicate;
};
enum gz_err cluster_get(struct db *db, struct cluster *out);
/* The server keeps all WAL from now on until db, a connection of its own, is closed. */
enum gz_err cluster_hold_wal(struct db *db);

/* Who streams the WAL from the primary at this moment. */
struct cluster_copies {
    bool     is_visible; /* the role may see it; else the rest says nothing */
    bool     waits_for_receiver, waits_for_standby; /* each commit does */
    uint64_t received; /* the position that the receiver has synced; 0: there is no receiver */
    uint64_t segment_size;
};
enum gz_err cluster_get_copies(struct db *db, struct cluster_copies *out);

/* Of a server that has recovered since its start. */
struct cluster_recovery {
    uint64_t end;      /* of the last record that it has replayed */
    int64_t  until_s;  /* Unix time of the last commit among them; 0: there was none */
    uint64_t timeline; /* the new one, on which it goes on */
};
enum gz_err cluster_get_recovery(struct db *db, struct cluster_recovery *out);
