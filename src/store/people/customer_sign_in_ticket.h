/* Single-use tickets with which customers sign in on their phones, and each customer's latest
 * sign-in. Rows hold only hashes, so a copy of the database cannot be used to sign in. Writing
 * requires a transaction. */
#pragma once
#include "core/crypto/hash.h"
#include "store/people/person_loan.h"

enum { VISIT_FIRMS_MAX = 100 };

struct customer_sign_in_data {
    uint8_t person_hash[PERSON_HASH_SIZE];
    /* When the bank's app verified the customer's identity, or when the customer entered a
     * password. */
    int64_t identity_verified_s;
    size_t  firms_n;
    /* The firms that the person represents, as keyed hashes in the loan search index
     * (loan_index.h). */
    int64_t firm_hashes[VISIT_FIRMS_MAX];
};

/* Adds a ticket, and removes the tickets that have expired. */
enum gz_err customer_ticket_add(struct db *db, struct hash ticket_hash,
                                const struct customer_sign_in_data *v, int64_t now_ms,
                                int64_t expires_ms);
/* Reads the sign-in data of the ticket with this digest. GZ_MISSING: the ticket is unknown, used or
 * expired. */
enum gz_err customer_ticket_get(struct db *db, struct hash ticket_hash, int64_t now_ms,
                                struct customer_sign_in_data *out);
/* Reads a ticket's sign-in data and removes the ticket. GZ_MISSING: it is unknown, used or
 * expired. */
enum gz_err customer_ticket_redeem(struct db *db, struct hash ticket_hash, int64_t now_ms,
                                   struct customer_sign_in_data *out);

/* Stores a customer's latest sign-in, and deletes all sign-ins that are more than a day older,
 * because those can no longer have a session. */
enum gz_err customer_last_sign_in_put(struct db *db, const struct customer_sign_in_data *v);
/* Reads a customer's latest sign-in. If none is stored, only out->person_hash is set. */
enum gz_err customer_last_sign_in_get(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                      struct customer_sign_in_data *out);
