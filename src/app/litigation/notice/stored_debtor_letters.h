/* Stores and reads letters to debtors (compose_debtor_letter.h), and checks who may see them.
 * Callers must not be in a transaction or hold the lock on the encryption keys (key_gate.h). */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/notice/debtor_letter_delivery_state.h"
#include "store/people/user_account.h"

enum { ARRIVED_LETTER_DAYS = 30 }; /* how long a letter stays listed after its delivery */

/* The context of a user's action on letters. */
struct debtor_letter_action_context {
    const struct litigation_context *l;
    const struct account            *who;
    const struct permission_request *permit;
    struct time                      now;
};
/* This lock is held from reading a letter's state until changing that state, so that no action on a
 * letter happens twice. */
extern pthread_mutex_t letter_lock;

struct letter_with_delivery {
    json_t                *letter;
    struct loan_facts      facts; /* all records of the letter's loan */
    struct letter_delivery delivery;
};
void letter_with_delivery_fini(
    struct letter_with_delivery *o); /* Wipes and frees; use with DEFER. */
/* Reads a letter with its loan's records and delivery state. GZ_MISSING, with *why: it does not
 * exist, was dropped, or is outside the user's access scope. */
enum gz_err stored_letter_read_with_delivery(const struct debtor_letter_action_context *d,
                                             struct bytes number, struct letter_with_delivery *out,
                                             struct buf *why);
/* Reads the letter with this number, without its delivery state. *out is a new reference. */
enum gz_err stored_letter_read(const struct debtor_letter_action_context *d, struct bytes number,
                               json_t **out, struct buf *why);
/* Sets *out to a new array of the loan's letters, oldest first. */
enum gz_err letters_of_loan(const struct litigation_context *l, int64_t loan_id, json_t **out);
/* Sets *out to a new array of the letters within the user's access scope that are undelivered, or
 * were delivered in the last ARRIVED_LETTER_DAYS days. Each also has "loan_id", "state" (enum
 * letter_delivery_status) and "since" (the day on which it reached that state). */
enum gz_err stored_letters_list_recent(const struct litigation_context *l,
                                       const struct permission_request *who, struct date today,
                                       json_t **out);

/* Drops one letter and stores another in one transaction. Either may be NULL. */
enum gz_err stored_letter_replace(const struct debtor_letter_action_context *d, int64_t loan_id,
                                  const json_t *dropped, const json_t *replacement);
/* Writes an action on the letter, such as "notice_printed", to the audit log. Call it inside a
 * transaction. */
enum gz_err letter_write_audit_entry(const struct debtor_letter_action_context *d,
                                     const char *audit_action, const json_t *letter);
