/* An imported ledger's row and a contract under one number that have no borrower in common. The
 * ledger's borrower counts like a first contract's, whichever came first. The other records count
 * for nothing until a reviewer has assigned them: each other borrower, and each loan note.
 *
 * His answers are the field `assignment` of a further case.ledger record: a JSON object that maps
 * each question's key to true (it is this case's) or false (it is another loan's). */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "litigation/memory_pool.h"

enum ledger_assignment { ASSIGNED_NOT_YET, ASSIGNED_TO_CASE, ASSIGNED_ELSEWHERE };
struct ledger_question {
    const char            *key;
    const char            *subject; /* the borrower's name, or the note's number */
    bool                   is_note;
    enum ledger_assignment answer;
};
struct ledger_questions {
    struct ledger_question *all; /* none if the records agree with the ledger */
    size_t                  n;
    bool                    is_open; /* something is not yet assigned */
    struct date             since;   /* the day on which the second side arrived */
};

/* The state of one loan. It is cheap to find for a loan without a ledger. */
struct ledger_conflict {
    const struct loan_facts     *facts;
    json_t                      *parties, *answers; /* owned; NULL without a ledger */
    /* The first record of another borrower who is not assigned to the case, or NULL. */
    const struct voucher_record *stranger;
};
struct ledger_conflict ledger_conflict_find(const struct loan_facts *f);
void                   ledger_conflict_fini(struct ledger_conflict *c); /* Use with DEFER. */
/* Whether the record is, or may be, another loan's. It then changes no sum, period or party. */
bool ledger_conflict_excludes(const struct ledger_conflict *c, const struct voucher_record *r);
/* Lists what a reviewer has to assign, or has assigned. The texts are in the pool. */
struct ledger_questions ledger_conflict_questions(const struct loan_facts *f,
                                                  struct memory_pool      *pool);
