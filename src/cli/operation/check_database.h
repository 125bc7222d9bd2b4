/* The rows database_url and database_password_file of a bank or a platform, and their server. */
#pragma once
#include "cli/operation/check_report.h"
#include "store/evidence/vault_state.h"

/* Is the data on the engine that is configured? False too where that cannot be told. */
bool check_database_engine(const struct check *c);
/* With database_url: the login and, unless the check is off line, the server's settings. Does the
 * server answer? */
bool check_database_server(const struct check *c);
/* What the server's database knows of the master keys; untouched where it knows none yet. False: it
 * cannot be read. */
bool check_database_states(const struct check *c, struct vault_state out[SIDES]);
