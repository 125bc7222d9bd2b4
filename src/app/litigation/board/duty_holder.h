/* Who has a duty: the one to whom it was handed, else whoever has drafted the loan's suit. Nobody
 * has it if that person is disabled, may not do it, or no longer reaches the loan. While the person
 * is absent, a deputy who may do it has it. */
#pragma once
#include "app/bank.h"
#include "store/litigation/duty.h"
#include "store/people/account.h"
#include "store/people/loan_branch.h"
#include "store/people/stand_in.h"
#include "app/litigation/deadline/deadline_rows.h"

/* house: the bank's name as its pages have it, for loans whose contract names no lender. */
struct duty_place {
    const struct bank *bank;
    struct db         *db;
    struct bytes       house;
};
struct duty_holder {
    int64_t account; /* 0: nobody has it */
    /* The page of today has shown it to him at its present level, while he was there. Of a duty
     * that nobody has: to anybody. */
    bool    has_looked;
};
/* `look` names the duty, and its account is ignored. `suit` is a reference, or "". The function
 * reads the database outside the key gate, so call it after a visit of the board and not during
 * one. GZ_MISSING: the loan was destroyed. */
enum gz_err duty_holder_get(const struct duty_place *at, struct duty_look look, const char *suit,
                            struct duty_holder *out);

/* Reads the absences as of today. */
enum gz_err duty_absences_read(struct db *db, struct stand_ins *out);

/* Could he be given the duty of this code? */
bool              duty_suits_account(const char *code, const struct loan_branch *lent_by,
                                     const struct account *a, struct bytes house);
/* Its level; a row that is over needs a new look although it is yellow once more. */
enum duty_urgency duty_urgency_of(const struct last_day *row);
