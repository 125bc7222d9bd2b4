/* The third step of reading orders: one reader for each subject places phrases and proposes values.
 * A phrase that nobody places spoils its clause, and a value from a spoilt clause is dropped. Pure.
 */
#pragma once
#include "litigation/judged/orders_phrases.h"

/* A set of the sums' fields, such as the two of 利息（含罚息）. */
#define NAMES(field) (1U << (field))
enum { INTEREST_NAMES = NAMES(READ_INTEREST) | NAMES(READ_PENALTY) | NAMES(READ_COMPOUND) };

struct orders_source {
    enum reading_field          field;
    int                         number;
    const struct orders_phrase *phrase; /* NULL: the field is in doubt */
};
struct orders_reader {
    const struct reading_case *c;
    struct memory_pool        *pool;
    struct decision_reading   *out;
    struct orders_phrases      phrases;
    struct {
        struct orders_source *all;
        size_t                n;
    } sources;
    unsigned awarded; /* the names of the sums that have an amount */
    int64_t  debtors; /* a bit for each defendant who is ordered to pay */
};

/* Places the phrase as words of this field. The second function is for numbered fields. */
void orders_reader_cite(struct orders_reader *r, enum reading_field field,
                        struct orders_phrase *phrase);
void orders_reader_cite_for(struct orders_reader *r, enum reading_field field, int number,
                            struct orders_phrase *phrase);
bool orders_reader_has_cited(const struct orders_reader *r, enum reading_field field, int number);
/* Leaves the field empty, and makes the sentences with its words unread. */
void orders_reader_doubt(struct orders_reader *r, enum reading_field field, int number);
/* Cites the phrase and returns `value`. The field is in doubt if it had another value before. */
int64_t orders_reader_settle(struct orders_reader *r, enum reading_field field,
                             struct orders_phrase *phrase, int64_t before, int64_t value);
/* Whether its clause has a phrase that is not placed. One in a later thought of the clause counts
 * only if it negates or reduces. */
bool    orders_reader_is_spoilt(const struct orders_reader *r, const struct orders_phrase *phrase);
/* Returns the nearest phrase before (-1) or after (1) this one that is no link, or NULL. */
struct orders_phrase *orders_reader_neighbour(const struct orders_reader *r,
                                              const struct orders_phrase *phrase, int step);
/* Fills the reading's `values` and `unread`. */
void                  orders_reader_finish(struct orders_reader *r);

/* The readers, in the order in which they run. */
void        payment_reading_add(struct orders_reader *r);
void        sums_reading_add(struct orders_reader *r);
void        payment_reading_add_due_day(struct orders_reader *r);
void        interest_reading_add(struct orders_reader *r);
void        liability_reading_add(struct orders_reader *r);
void        fee_reading_add(struct orders_reader *r);
/* Returns the sums that a PHRASE_SUM_NAME names. */
unsigned    sums_reading_names(const struct orders_phrase *phrase);
/* Returns a rate's phrase as interest_period_parse_rate takes it. The others may be NULL. */
const char *rate_reading_text(const struct orders_reader *r, const struct orders_phrase *rate,
                              const struct orders_phrase *surcharge,
                              const struct orders_phrase *ceiling);
