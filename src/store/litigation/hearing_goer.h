/* Who goes to a suit's hearings for the bank. He is one of its staff or its lawyer, so nothing here
 * is personal data of a customer. */
#pragma once
#include "base/date.h"
#include "store/db/db.h"

enum { GOER_NAME_MAX = 256 };

struct hearing_goer {
    int64_t     account;                   /* 0: an agent of the suit, who may have none */
    char        person[GOER_NAME_MAX + 1]; /* "": nobody goes */
    struct date chosen_for;                /* the day that the hearing had then */
};
/* suit: its reference, also of one that only entries know. In a transaction, in the place of an
 * earlier one. */
enum gz_err hearing_goer_put(struct db *db, int64_t loan_id, const char *suit,
                             const struct hearing_goer *g);
/* Nobody goes where none was chosen, or his account is disabled. */
enum gz_err hearing_goer_get(struct db *db, int64_t loan_id, const char *suit,
                             struct hearing_goer *out);
