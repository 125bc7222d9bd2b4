/* The rights and duties of data/legal/deadlines.tbl, with their words. Pure. */
#pragma once
#include "litigation/working_day.h"

enum deadline_code {
#define DUTY(name, ...)  LAST_DAY_##name,
#define RIGHT(name, ...) LAST_DAY_##name,
#include "../../../data/legal/deadlines.tbl"
#undef DUTY
#undef RIGHT
    LAST_DAY_CODES
};

struct deadline_wording {
    const char *code;     /* "limitation" */
    const char *kind;     /* "诉讼时效" */
    const char *todo;     /* what is to be done */
    const char *loss;     /* what follows after the day */
    const char *law;      /* the articles */
    bool        is_right; /* events renew it; a duty is begun by one event */
};
const struct deadline_wording *deadline_wording(enum deadline_code code);
/* False: there is no such code, and *out is unchanged. */
bool                           deadline_code_find(struct bytes text, enum deadline_code *out);

/* Whether a party has a domicile (住所) in the mainland. Hong Kong, Macao and Taiwan count as
 * abroad. While nobody has said, the periods are those of the mainland. */
enum domicile { DOMICILE_UNSAID, DOMICILE_MAINLAND, DOMICILE_ABROAD };

/* The last day of a duty that lasts so many days (accept, answer, appeal, fee and others) and was
 * begun on this day: for who has that one event and no loan, such as a court. It is counted for a
 * party in the mainland. */
struct working_day deadline_day_after(enum deadline_code duty, struct date on);
/* The length of such a duty in days, before a rest day moves its end. */
int                deadline_days(enum deadline_code duty, enum domicile domicile);
