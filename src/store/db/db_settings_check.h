/* Checks a PostgreSQL server for settings that put the data at risk, for `guzheng check-config`. */
#pragma once
#include "store/db/db_server.h"

/* Validates the database URL and the password file without connecting. An error adds a line for the
 * operator to *why. */
enum gz_err db_validate_login_settings(const struct db_server *server, struct buf *why);
/* Checks the PostgreSQL server's settings without changing anything, and needs no tables. Each
 * risky setting appends its cause and remedy, in Chinese, to `errors` or `warnings`. If connecting
 * or querying fails, *why explains the error. */
enum gz_err db_settings_check(const struct db_server *server, struct buf *errors,
                              struct buf *warnings, struct buf *why);
