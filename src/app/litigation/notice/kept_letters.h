/* Letters at rest (letter_text.h), and who may see them. Outside of a transaction and of the key
 * gate. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/litigation/notice/letter_course.h"
#include "store/people/account.h"

enum { ARRIVED_LETTER_DAYS = 30 }; /* so long a letter stays listed after it has arrived */

/* Somebody at work on letters. */
struct letter_desk {
    const struct litigation *l;
    const struct account    *who;
    const struct permit     *permit;
    struct time              now;
};
/* Held from looking at a letter's state until it is changed, so that nothing is done twice. */
extern pthread_mutex_t letter_turn;

struct opened_letter {
    json_t              *letter;
    struct loan_facts    facts; /* all of its loan */
    struct letter_course course;
};
void        opened_letter_fini(struct opened_letter *o); /* for DEFER: wipes */
/* GZ_MISSING, with *why: there is none, it was dropped, or he does not reach its loan. */
enum gz_err letter_open(const struct letter_desk *d, struct bytes number, struct opened_letter *out,
                        struct buf *why);
/* The same for who needs its text alone. *out: a new reference. */
enum gz_err letter_read(const struct letter_desk *d, struct bytes number, json_t **out,
                        struct buf *why);
/* A new array, the oldest first. */
enum gz_err letters_of_loan(const struct litigation *l, int64_t loan_id, json_t **out);
/* A new array of those that he reaches, as notice_letter_list chooses them. Each has also
 * "loan_id", "state" (enum letter_state) and "since", its day. */
enum gz_err letters_list(const struct litigation *l, const struct permit *who, struct date today,
                         json_t **out);

/* Both or nothing: one is kept, and the other dropped. Either may be NULL. */
enum gz_err letter_replace(const struct letter_desk *d, int64_t loan_id, const json_t *dropped,
                           const json_t *kept);
/* Into the audit trail, in a transaction. action: "notice_printed". */
enum gz_err letter_audit(const struct letter_desk *d, const char *action, const json_t *letter);
