/* Tickets that wait for the customer's phone. A row holds the ticket's digest and the keyed hash of
 * the person, so a copy of the database opens no session. Both functions need a transaction. */
#pragma once
#include "core/crypto/hash.h"
#include "store/people/person_loan.h"

/* Also removes the tickets that have expired. */
enum gz_err customer_ticket_add(struct db *db, struct hash digest,
                                const uint8_t person[PERSON_HASH_SIZE], int64_t now_ms,
                                int64_t until_ms);
/* Removes the ticket. GZ_MISSING: it is unknown, used or expired. */
enum gz_err customer_ticket_take(struct db *db, struct hash digest, int64_t now_ms,
                                 uint8_t person[PERSON_HASH_SIZE]);
