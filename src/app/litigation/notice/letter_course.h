/* How a letter has fared, as the loan's records of the kind loan.notice with its number say it:
 * those that staff have made here, and those that a gateway has sent through intake. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/loan_history.h"
#include "store/litigation/notice_letter.h"

#define NOTICE_RECORD_KIND "loan.notice"

/* Its records are borrowed from the facts; NULL: there is none. */
struct letter_course {
    enum letter_state            state;
    struct date                  since;   /* of that state */
    const struct voucher_record *sending; /* the first with its number */
    const struct voucher_record *outcome; /* that gives the state, unless it is on its way */
    /* Says that it has arrived, but not at whom or not as what: for the last days and for the claim
     * it is no arrival of this letter, so a person has to enter one. */
    const struct voucher_record *vague_report;
};
struct letter_course letter_course_of(const struct loan_facts *f, const json_t *letter);
/* The day on which a notice arrived or was refused; else its own. */
struct date          notice_record_day(const struct loan_facts *f, const struct voucher_record *r);
/* Whether its sums or its warning are out of date: since it was written, a repayment, a correction,
 * a status such as 结清, a settlement or an operative part was recorded, a suit was filed, ended
 * or decided, or a plan's state has changed. */
bool letter_is_overtaken(const struct loan_facts *f, const struct loan_history *history,
                         const json_t *letter);
