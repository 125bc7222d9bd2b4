/* The last days of one defendant: his own rows of the list (deadline_rows.h), the day for evidence
 * and `perform`. Nothing of the bank's days, or of another defendant's, is among them. */
#pragma once
#include "app/court_status.h"
#include "litigation/deadline/deadline_code.h"

struct held_suit;

/* The year 0 stands for a period that is not running. */
struct party_days {
    struct working_day of[LAST_DAY_CODES];
};
/* Counts them from the docket. The defendants in `held` get keys. his: as in party_places. */
enum gz_err party_days_of(struct held_suit *held, uint64_t his, const struct party_standing *at,
                          struct date today, struct party_days *out);
/* The same at the court, which has a status and its participants. */
enum gz_err party_days_at_court(const struct court_status *status, json_t *roll, int place,
                                const struct party_standing *at, struct date today,
                                struct party_days *out);
/* A new list [{"code", "last", "is_provisional"}], the earliest first. */
json_t     *party_days_json(const struct party_days *days);
