/* Lists which officer is responsible for which suit, for handing suits over (reassign_suits.h) and
 * for counting a person's open cases. The data is copied from the suit list cache. */
#pragma once
#include "app/litigation/lists/suit_list_cache.h"
#include "store/people/user_account.h"

struct assigned_suit {
    int64_t            id, matter_id, loan_id;
    int64_t            officer; /* an account ID */
    char               reference[SUIT_REFERENCE_MAX + 1];
    struct loan_branch lent_by;
    enum suit_stage    stage;
    /* True if the suit may still cause work. A withdrawn, rejected or lost suit stays open until
     * the bank sues again, because its officer has to watch the loan's deadlines. */
    bool               is_open;
};
/* A slice of suits with their officers. The array is borrowed. */
struct assigned_suits {
    const struct assigned_suit *all;
    size_t                      n;
};

/* The suits of all officers. A zeroed struct is an empty case load. */
struct officer_caseloads {
    struct buf suits; /* an array of struct assigned_suit, sorted by officer, the open ones first */
};
/* Copies the suits in the access scope of `who`. Call this outside a transaction. */
enum gz_err officer_caseloads_read(struct suit_list_cache          *suit_cache,
                                   struct deadline_cache           *deadlines,
                                   const struct permission_request *who, struct date today,
                                   struct officer_caseloads *out);
/* Frees its contents. Use with DEFER. */
void        officer_caseloads_fini(struct officer_caseloads *l);

/* Returns a view of a buffer that holds an array of struct assigned_suit, without copying. */
struct assigned_suits assigned_suits_from_buffer(const struct buf *array);
/* Returns the open suits of one officer. */
struct assigned_suits officer_caseloads_open_suits_of(const struct officer_caseloads *l,
                                                      int64_t                         officer);

/* Returns whether the account may draft and file suits for this suit's loan, as the suit's officer
 * must. `bank_name` is the bank's display name, used for loans whose contract names no lender. */
bool        account_may_handle_suit(const struct assigned_suit *s, const struct account *a,
                                    struct bytes bank_name);
/* Appends to `out`, as struct assigned_suit, each of the suits that the account may not handle. */
enum gz_err list_suits_account_cannot_handle(struct assigned_suits suits, const struct account *a,
                                             struct bytes bank_name, struct buf *out);
