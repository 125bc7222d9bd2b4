/* The tickets, access codes and sessions with which people sign in to the court's page for
 * defendants. A person is identified by a keyed hash of the identity number, as in
 * duplicate_suit_hashes.h. Every function that writes requires a transaction, and every getter
 * returns GZ_MISSING if there is no row. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

typedef enum gz_err (*person_suit_visitor)(void *ctx, int64_t filed_id);
/* Visits the suits in which the person is a defendant, or was ever appointed as an agent. */
enum gz_err list_suits_of_defendant_or_agent(struct db *db, const struct hash *person,
                                             person_suit_visitor visit, void *ctx);

enum gz_err party_sign_in_ticket_add(struct db *db, const struct hash *ticket, int64_t issued_ms,
                                     struct bytes encrypted_data);
enum gz_err party_sign_in_ticket_get(struct db *db, const struct hash *ticket, int64_t *issued_ms,
                                     struct buf *encrypted_data);
/* Consumes a single-use sign-in ticket. GZ_MISSING: another request has already used it. */
enum gz_err party_sign_in_ticket_consume(struct db *db, const struct hash *ticket);
enum gz_err party_sign_in_tickets_delete_old(struct db *db, int64_t before_ms);

struct case_id_and_person_hash {
    int64_t     filed_id;
    struct hash person;
};
struct party_access_code {
    struct hash hash;
    int         failed_attempts;
};
enum gz_err party_access_code_get(struct db *db, const struct case_id_and_person_hash *key,
                                  struct party_access_code *out);
enum gz_err party_access_code_set(struct db *db, const struct case_id_and_person_hash *key,
                                  const struct party_access_code *code);

/* Stores a person's sign-in session for a case, replacing any earlier one. */
enum gz_err party_case_session_set(struct db *db, const struct case_id_and_person_hash *key,
                                   int64_t session_id, struct bytes encrypted_data);
enum gz_err party_case_session_get(struct db *db, int64_t session_id, int64_t *filed_id,
                                   struct buf *encrypted_data);
enum gz_err party_case_session_end(struct db *db, const struct case_id_and_person_hash *key);
