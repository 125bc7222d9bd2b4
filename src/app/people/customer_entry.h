/* How a customer enters the phone pages without a password: the server of the bank's app asks for a
 * one-time ticket, and the phone presents it. */
#pragma once
#include "app/bank.h"
#include "app/ticket_request.h"
#include "store/people/account.h"
#include "store/people/customer_ticket.h"

/* The request has passed ticket_request_fault. The answer does not tell whether the person has a
 * loan. */
enum gz_err customer_ticket_issue(const struct bank *bank, const json_t *request, struct time now,
                                  char ticket[TICKET_TEXT_SIZE]);
/* Spends the ticket. The first entry creates the customer's account, which has no password.
 * GZ_DENIED, with *why. */
enum gz_err customer_enter(const struct bank *bank, struct bytes ticket, struct time now,
                           struct account *who, struct buf *why);
/* Under `people: named`, what binds a customer needs a check of his identity in the last five
 * minutes. GZ_DENIED, with *why. */
enum gz_err customer_check_is_fresh(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                    struct time now, struct buf *why);
