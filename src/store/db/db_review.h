/* The settings of a PostgreSQL server that put the data at risk, for `guzheng check-config`. */
#pragma once
#include "store/db/db_server.h"

/* Address and password file as db_server_open judges them, without asking any server. */
enum gz_err db_review_login(const struct db_server *server, struct buf *why);
/* Adds a line "cause：请 remedy" for each. Changes nothing, and needs no tables. Errors as of
 * db_server_open, with their line in *why. */
enum gz_err db_review(const struct db_server *server, struct buf *defects, struct buf *warnings,
                      struct buf *why);
