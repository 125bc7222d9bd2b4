/* To whom a loan's duties were handed, and who has looked at them. A duty is named by its loan and
 * its code, so nothing here is personal data of a customer. */
#pragma once
#include "base/date.h"
#include "store/db/db.h"

enum { DUTY_CODE_MAX = 23 };

struct duty_handover {
    int64_t loan_id;
    char    code[DUTY_CODE_MAX + 1];
    int64_t account; /* 0: it was given back, and nobody has it */
};
/* In a transaction, in the place of an earlier one. */
enum gz_err duty_handover_put(struct db *db, const struct duty_handover *h);
/* GZ_MISSING: it was never handed to anybody. */
enum gz_err duty_handover_get(struct db *db, int64_t loan_id, const char *code, int64_t *account);
/* Appends all as struct duty_handover, by loan and then by code. */
enum gz_err duty_handover_list(struct db *db, struct buf *out);

/* Stored by number: only add. */
enum duty_urgency { DUTY_CALM = 0, DUTY_YELLOW = 1, DUTY_ORANGE = 2, DUTY_RED = 3, DUTY_OVER = 4 };
struct duty_look {
    int64_t           loan_id;
    const char       *code;
    struct date       last;
    enum duty_urgency urgency;
    int64_t           account;
};
/* In a transaction. One that is there already changes nothing. */
enum gz_err duty_look_add(struct db *db, const struct duty_look *l);
/* Account 0 asks for a look of anybody. */
enum gz_err duty_look_find(struct db *db, const struct duty_look *l, bool *is_there);
