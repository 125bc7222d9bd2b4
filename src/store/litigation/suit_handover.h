/* The hand-overs (移交) of suits from one officer to another. A row is never changed: a mistake is
 * undone by handing the suit back. */
#pragma once
#include "store/db/db.h"

/* An SQL expression for the account ID of the bank officer in charge of a suit: whoever last
 * received it in a hand-over, or else its drafter. `s` is the alias of the suit table. */
#define OFFICER_OF_SUIT(s)                                                                         \
    "coalesce((SELECT h.to_account FROM suit_handover h WHERE h.suit_id = " s ".id"                \
    " ORDER BY h.id DESC LIMIT 1), " s ".drafted_by)"

struct suit_handover {
    int64_t      suit_id;
    /* The account IDs of the old officer, the new officer, and whoever made the hand-over. */
    int64_t      from_account, to_account, by_account;
    int64_t      at_ms;
    struct bytes reason;
    /* The names of the old officer, the new officer, and whoever made the hand-over. They are set
     * only for a visitor, and are valid until it returns. */
    struct bytes from_person, to_person, by_person;
};
/* Records that a suit was handed to another officer. Requires a transaction. */
enum gz_err suit_handover_add(struct db *db, const struct suit_handover *h);

typedef enum gz_err (*suit_handover_visitor)(void *ctx, const struct suit_handover *h);
/* Visits one suit's hand-overs, oldest first. */
enum gz_err suit_handovers_list_of_suit(struct db *db, int64_t suit_id, suit_handover_visitor visit,
                                        void *ctx);
/* Visits all hand-overs by suit ID, and those of one suit oldest first. */
enum gz_err suit_handovers_visit_all(struct db *db, suit_handover_visitor visit, void *ctx);

/* Reads the account ID of the present officer of the suit with this reference. suit_officer_get
 * takes the suit's ID instead. GZ_MISSING: there is no such suit. */
enum gz_err suit_officer_get_by_reference(struct db *db, const char *reference, int64_t *account);
enum gz_err suit_officer_get(struct db *db, int64_t suit_id, int64_t *account);
