/* Lists the kinds of legal deadline (data/legal/deadlines.tbl) and their display texts. Pure. */
#pragma once
#include "litigation/working_day_calendar.h"

enum deadline_code {
#define DUTY(name, ...)  LAST_DAY_##name,
#define RIGHT(name, ...) LAST_DAY_##name,
#include "../../../data/legal/deadlines.tbl"
#undef DUTY
#undef RIGHT
    LAST_DAY_CODES
};

struct deadline_wording {
    const char *api_name;        /* the deadline's API name, such as "limitation" */
    const char *label;           /* the deadline's Chinese name, such as 诉讼时效 */
    const char *required_action; /* what to do before the deadline */
    const char *consequence;     /* the consequence of missing the deadline */
    const char *legal_source;    /* the legal provision that sets the deadline */
    /* True for the expiry of a right, which events can renew. False for a procedural duty, which
     * one event starts. */
    bool        is_right;
};
const struct deadline_wording *deadline_wording(enum deadline_code code);
/* Returns the same words with a label that marks the day as only the earliest possible. */
const struct deadline_wording *deadline_wording_if_earliest(enum deadline_code code);
/* Finds a deadline by its code. Returns false, with *out unchanged, if there is none. */
bool                           deadline_code_find(struct bytes text, enum deadline_code *out);

/* Whether a party has a domicile (住所) in the mainland. Hong Kong, Macao and Taiwan count as
 * abroad. While the domicile is unknown, the mainland's periods apply. */
enum domicile { DOMICILE_UNSTATED, DOMICILE_MAINLAND, DOMICILE_ABROAD };

/* Returns the deadline of a fixed-length procedural duty, such as answering or appealing, that
 * started on this day. The party is assumed to live in mainland China. */
struct working_day_date deadline_of_duty_started_on(enum deadline_code code,
                                                    struct date        start_date);
/* Returns the length of a fixed-length duty in days, before its end is moved to a working day. */
int                     deadline_length_in_days(enum deadline_code duty, enum domicile domicile);
