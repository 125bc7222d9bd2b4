/* Who is barred from a customer's complaints and claims (LAW 银行业保险业消费投诉处理管理办法#17).
 *
 * A member of staff is barred
 * - for good, once any of the customer's cases records him as accused;
 * - while a text of the customer names him, until a colleague who is not barred clears that
 *   mention. The mention bars from every case that was open together with its own.
 *
 * For example, an appeal names the head, and the decision on it opens a claim. The complaint is
 * then closed, but the head stays out of the claim. Nothing here is stored: every reading of a case
 * derives the bars anew from the events of all the customer's cases. */
#pragma once
#include "litigation/memory_pool.h"

struct staff_bar {
    const char *login, *person;
    const char *case_number; /* the case that accuses or names him */
    /* The record of the text that names him. It is 0 for a recorded accusation. */
    int64_t     mention;
    /* The last record of that case if it has ended, or else 0. */
    int64_t     case_end;
};
/* One person may have several bars. The strings are in the pool. */
struct barred_staff {
    struct memory_pool pool;
    struct {
        struct staff_bar *all;
        size_t            n;
    } bars;
};
void barred_staff_fini(struct barred_staff *b);

struct bank;
struct db;
struct compliance_case;
/* Reads the bars of a complaint or claim whose own events are loaded. */
enum gz_err barred_staff_read(const struct bank *bank, struct db *db,
                              const struct compliance_case *f, struct barred_staff *out);
bool        barred_staff_contains(const struct barred_staff *b, struct bytes login);
bool        barred_staff_is_accused(const struct barred_staff *b, struct bytes login);

/* Whether a step of this case can clear the bar. A mention is cleared on the case where it can be
 * read. An ended case takes no more steps, so any open case stands in for it. */
bool    barred_staff_may_clear(const struct staff_bar *bar, const char *case_number);
/* Returns the record of the newest text whose mention this case can clear, or 0. */
int64_t barred_staff_newest_mention(const struct barred_staff *b, const char *case_number);
