/* Permission checks for commands that open the database directly. If personal staff accounts are
 * required (`people: named`), such a command first asks the running server whether the signed-in
 * person may run it. */
#pragma once
#include "host/config.h"
#include "store/people/user_account.h"

/* Checks that the signed-in person may do the action `act`, and stores the login name in `user`. If
 * the configuration does not require personal accounts, everything is allowed and `user` stays
 * empty. `reason` may be NULL. A refusal is printed on standard error. */
enum gz_err command_permit(const struct config *config, struct db *db, enum act act,
                           const char *reason, char user[ACCOUNT_NAME_MAX + 1]);
/* Asks the bank's server to register the signed-in user, if any, as a signer of an order to destroy
 * a loan's data. */
enum gz_err command_permit_order(const char *socket, struct bytes order, struct bytes reason);
