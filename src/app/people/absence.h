/* A person hands the daily duties to a colleague for some days. */
#pragma once
#include "app/form/form.h"
#include "store/people/account.h"

struct absence_desk {
    struct db            *db;
    const struct account *who;
    struct bytes          house; /* the branch's full name */
    struct date           today;
};
/* Offers the form. A deputy has the same role, and reaches all that the absent person reaches.
 * GZ_MISSING: there is no such colleague. */
enum gz_err absence_offer(const struct absence_desk *d, struct form *form);
/* Both use a transaction of their own. GZ_MALFORMED with *why: the answers are wrong. */
enum gz_err absence_begin(const struct absence_desk *d, const json_t *body, struct buf *why);
enum gz_err absence_end(const struct absence_desk *d);
