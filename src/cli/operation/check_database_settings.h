/* Checks the settings database_url and database_password_file of a bank or court platform, and the
 * PostgreSQL server that they name. */
#pragma once
#include "cli/operation/config_check_report.h"
#include "store/evidence/vault_state.h"

/* Returns true if the data is stored in the configured database engine, and false if not or if that
 * is unknown. */
bool check_data_is_in_configured_database(const struct config_check_context *c);
/* Checks the login for database_url and, unless --offline is given, the server's settings. Returns
 * true if the server answers. */
bool check_database_server(const struct config_check_context *c);
/* Reads the state of the two master keys, such as their version numbers, from PostgreSQL. Leaves
 * `out` unchanged if no state is stored yet. Returns false if the database cannot be read. */
bool read_master_key_states_from_postgres(const struct config_check_context *c,
                                          struct vault_state                 out[SIDES]);
