/* Maps each person to the loans in which they have a role, so that customers can find their own
 * loans. A person is stored only as a keyed hash of the identity number. A background job fills the
 * table from records and edits. A loan's rows are deleted when its keys are destroyed. */
#pragma once
#include "store/db/db.h"

enum { PERSON_HASH_SIZE = 16, PERSON_LOANS_MAX = 200 };

/* A person's role in a loan. These numbers are stored in the database, so never change them. */
enum loan_participant_role {
    PERSON_BORROWER = 1, /* A borrower (借款人), alone or jointly. */
    /* The borrowing firm's legal representative (法定代表人), or the sole trader (经营者). */
    PERSON_OWNER = 2,
    PERSON_GUARANTOR = 3, /* A guarantor (保证人). */
    PERSON_PLEDGER = 4,   /* A mortgagor (抵押人) or pledgor (出质人). */
};
struct person_loan {
    uint8_t                    person[PERSON_HASH_SIZE];
    int64_t                    matter_id;
    enum loan_participant_role role;
};

/* Records a person's role in a loan. Adding an existing row changes nothing. Adding, removing and
 * moving rows require a transaction. */
enum gz_err person_loan_add(struct db *db, const struct person_loan *p);
enum gz_err person_loan_remove(struct db *db, int64_t matter_id);
enum gz_err move_participants_to_other_loan(struct db *db, int64_t from_loan_id,
                                            int64_t to_loan_id);

/* person_list_loan_roles visits up to PERSON_LOANS_MAX rows, newest loan first. */
typedef enum gz_err (*person_loan_visitor)(void *ctx, const struct person_loan *p);
enum gz_err person_list_loan_roles(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                   person_loan_visitor visit, void *ctx);

/* Returns GZ_OK if the person has a role in this loan, and otherwise GZ_MISSING. */
enum gz_err person_loan_check(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                              int64_t matter_id);

/* A record or an edit by staff that may have changed a loan's parties. One of the two IDs is 0. */
struct party_change {
    int64_t matter_id, record_id, edit_id;
};
/* Returns the next change that is not yet in the index, records first. GZ_MISSING: none is left. */
enum gz_err person_index_next_change(struct db *db, struct party_change *out);
/* Notes that the index includes this change, and the earlier ones of its kind. Requires a
 * transaction. */
enum gz_err person_index_note_change(struct db *db, struct party_change change);
