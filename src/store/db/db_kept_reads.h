/* A pool's session for one request whose parts read the same rows independently. */
#pragma once
#include "store/db/db_bulk.h"
#include "store/db/db_pool.h"

/* As DB_SESSION, with db_keep_reads to the end of the block. */
#define DB_SESSION_KEEPING_READS(name, pool)                                                       \
    DB_SESSION(name, pool);                                                                        \
    DEFER(db_forget_reads) struct db *keeps_reads_ = db_keep_reads(name)
