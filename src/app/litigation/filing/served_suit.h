/* A suit as a defendant may see it: once it has been served on him (party_docket.h). */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/docket.h"
#include "app/litigation/filing/party_days.h"
#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/held_suit.h"
#include "app/loan/loan_people.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit.h"

/* Who looks, and when. */
struct served_person {
    struct bytes id_number, credit_code; /* his own, and that of his firm or shop; may be empty */
    struct date  today;
    const char  *sued_as; /* borrower, guarantor or owner, where an amendment has joined him */
    const struct loan_history *history; /* for staff's entries; NULL: the docket alone counts */
};
/* The caller sets `today`. */
struct served_person served_person_of(const struct loan_facts *f, const struct loan_person *me);

/* Is this defendant of a suit he, or his firm or shop? */
bool served_person_is(const struct served_person *who, const json_t *defendant);

struct served_suit {
    char                  reference[SUIT_REFERENCE_MAX + 1];
    json_t               *suit; /* what it says; owned */
    struct held_suit      held;
    struct party_standing standing; /* its entries are those of held */
    struct party_days     last_days;
    json_t               *news;   /* party_news.h; owned */
    uint64_t              places; /* his, as in struct party_places */
    /* Of the suit about this loan that was served on him before it. Year 0: there is none. */
    struct date           earlier_served_on;
    enum party_stage      earlier_stage;
};
void served_suit_fini(struct served_suit *s); /* for DEFER */

/* The newest one of a loan. GZ_MISSING: none was served on him; GZ_CORRUPT: a status cannot be
 * read, so that nobody knows. */
enum gz_err served_suit_find(const struct bank *bank, struct db *db, int64_t matter_id,
                             const struct served_person *who, struct served_suit *out);

/* Would the bank know by now what the courts have done until a day ago? */
struct court_news {
    bool    is_current;
    int64_t read_ms; /* when their list was last read to its end; 0: never */
};
enum gz_err court_news_get(struct db *db, struct time now, struct court_news *out);
/* It is not current either where this loan has a suit of which the list does not tell. */
enum gz_err court_news_add_loan(struct db *db, int64_t matter_id, struct court_news *news);
