/* How a customer enters the phone pages without a password: the server of the bank's app asks for a
 * one-time ticket, and the phone presents it. */
#pragma once
#include "app/bank.h"
#include "app/ticket_request.h"
#include "store/people/account.h"

/* The answer does not tell whether the person with this identity number has a loan. */
enum gz_err customer_ticket_issue(const struct bank *bank, struct bytes number, struct time now,
                                  char ticket[TICKET_TEXT_SIZE]);
/* Spends the ticket. The first entry creates the customer's account, which has no password.
 * GZ_DENIED, with *why. */
enum gz_err customer_enter(const struct bank *bank, struct bytes ticket, struct time now,
                           struct account *who, struct buf *why);
