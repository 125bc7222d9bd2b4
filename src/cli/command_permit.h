/* If real-name accounts are required (`people: named`), a command that works on the database first
 * asks the running process whether the signed-in person has permission (api/permit_route.h). */
#pragma once
#include "host/config.h"
#include "store/people/user_account.h"

/* Checks that the signed-in person may do the action `act`, and fills in the person's login name.
 * The name stays empty unless real-name accounts are required. `reason` may be NULL. A refusal is
 * printed on standard error. */
enum gz_err command_permit(const struct config *config, struct db *db, enum act act,
                           const char *reason, char user[ACCOUNT_NAME_MAX + 1]);
/* Asks the bank's server to register the signed-in user, if any, as a signer of an order to destroy
 * a loan's data. */
enum gz_err command_permit_order(const char *socket, struct bytes order, struct bytes reason);
