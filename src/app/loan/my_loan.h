/* A loan in the few figures that its own people look at. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/loan/loan.h"
#include "litigation/loan_event.h"

struct my_loan {
    struct date  borrowed_on; /* the first drawdown; else the signature */
    bool         is_drawn;
    struct money left;          /* principal */
    struct date  overdue_since; /* the first missed day; year 0: all that was due is paid */
    struct date  next_due;      /* of what is not overdue; year 0: nothing more will be */
    struct money next_sum;      /* what is still to be paid on that day */
    /* No record waits for the courts or is in doubt, and of each note the bank's last balance
     * agrees: zero where all is repaid, else with a plan that says what is due. Only then does
     * "nothing is overdue" mean more than that nothing is known. */
    bool         reaches_today;
};
/* terms as of loan_claim_count. GZ_MISSING: no contract is recorded; GZ_MALFORMED: a record is of
 * no use; GZ_LIMIT: the loan is too large. */
enum gz_err my_loan_read(const struct loan_facts *f, const json_t *terms, struct date today,
                         struct my_loan *out);
/* The same without the notes that something else than the contract governs. */
struct my_loan_ask {
    const struct loan_facts *facts;
    const json_t            *terms;
    struct date              day;
    struct name_list         without; /* numbers of notes */
};
enum gz_err my_loan_count(const struct my_loan_ask *ask, struct my_loan *out);

/* An instalment that is not overdue, less what has been paid ahead. */
struct coming_instalment {
    struct date      on; /* year 0: nothing is left of it */
    struct loan_sums sums;
    bool             is_recounted; /* the sums are not those of the recorded plan */
};
struct coming_instalment my_loan_coming(const struct loan_answer *a, const struct loan_note *n,
                                        const struct loan_instalment *row, struct date today);
/* What must be paid on this day to leave nothing overdue. Unlike a claim, it excludes principal and
 * interest that are not due yet. GZ_MISSING: the records do not give such a sum. */
enum gz_err              my_loan_arrears(const struct my_loan_ask *ask, struct loan_sums *out);
