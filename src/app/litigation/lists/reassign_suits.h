/* Hands suits over to another officer (移交案件). Drafts, approvals and filings keep their authors
 * and stay valid. */
#pragma once
#include "app/litigation/lists/officer_caseload.h"

/* The accounts that could take over suits: those that are enabled and may draft suits. A zeroed
 * struct is an empty list. */
struct new_officer_candidates {
    /* The bank's display name, used for loans whose contract names no lender. */
    struct bytes bank_name;
    struct buf   accounts;
};
enum gz_err new_officer_candidates_read(struct db *db, struct bytes bank_name,
                                        struct new_officer_candidates *out);
void        new_officer_candidates_fini(
    struct new_officer_candidates *s); /* Wipes the accounts. Use with DEFER. */
/* Returns a new array with the display label of each person who could take over these suits: who
 * may work on all of them, and is not already the officer of all of them. */
json_t               *eligible_new_officer_labels(const struct new_officer_candidates *s,
                                                  struct assigned_suits                suits);
/* Returns the account with this label, or NULL. */
const struct account *new_officer_candidates_find_by_label(const struct new_officer_candidates *s,
                                                           const char *label);

struct suit_reassignment {
    struct db             *db;
    const struct account  *by, *to;
    struct bytes           reason;
    struct time            now;
    struct settings_shelf *settings; /* tells who is agent or addressee; may be NULL */
};
/* Makes h->to, one of the eligible new officers, the officer of the suits, and appends a summary
 * sentence to *result_text. The former officer's to-do items and upcoming hearings in these suits
 * move too. Requires a transaction. GZ_CONFLICT, with *why: a suit's officer has changed since it
 * was read. */
enum gz_err suits_reassign(const struct suit_reassignment *h, struct assigned_suits suits,
                           struct buf *result_text, struct buf *why);
