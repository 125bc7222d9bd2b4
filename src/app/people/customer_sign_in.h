/* Signs a customer in to the phone UI without a password: the server of the bank's app requests a
 * one-time ticket, and the phone presents it. */
#pragma once
#include "app/bank.h"
#include "app/sign_in_ticket_request.h"
#include "store/people/user_account.h"
#include "store/people/customer_sign_in_ticket.h"

/* Issues a sign-in ticket for a request that sign_in_ticket_validate_request has found valid. The
 * result does not reveal whether the person has a loan. */
enum gz_err customer_sign_in_ticket_issue(const struct bank *bank, const json_t *request,
                                          struct time now, char ticket[TICKET_TEXT_SIZE]);
/* Redeems the ticket. The first sign-in creates the customer's account, which has no password.
 * GZ_DENIED comes with a sentence in *why. */
enum gz_err customer_sign_in(const struct bank *bank, struct bytes ticket, struct time now,
                             struct account *who, struct buf *why);
/* With the setting `people: named`, a legally binding action requires that the customer's identity
 * was checked in the last five minutes. GZ_DENIED, with a sentence in *why: the last check is
 * older. */
enum gz_err customer_require_recent_id_check(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                             struct time now, struct buf *why);
