/* Holds a connection's buffered writes and prefetched results, which save round trips to PostgreSQL
 * (db_bulk.h). Every statement passes through these functions before it goes to the server. */
#pragma once
#include "store/db/pg_statement.h"

/* Answers a query from prefetched results. GZ_MISSING, here and from pg_bulk_buffer_write, means
 * that the caller must send the statement to the server itself. */
enum gz_err pg_bulk_read_prefetched(struct pg_statement *s);
/* Buffers a write. For an INSERT whose caller asked for the row ID, *id is the ID that the new row
 * will get. */
enum gz_err pg_bulk_buffer_write(struct pg_statement *s, int64_t *id);
void        pg_bulk_free(struct pg_bulk_state **b); /* Called at the end of the transaction. */
