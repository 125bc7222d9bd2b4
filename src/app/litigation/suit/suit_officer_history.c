#include "app/litigation/suit/suit_officer_history.h"

#include "base/beijing.h"
#include "store/litigation/suit_handover.h"

/* The period during which a former officer was in charge of a suit. It ended with a hand-over. */
struct officer_tenure {
    int64_t suit_id, account;
    int64_t ended_day;   /* the day of the hand-over, counted from 1970 */
    size_t  name_offset; /* the offset of the officer's name in former_officers.names */
};

static enum gz_err add_officer_tenure(void *officers, const struct suit_handover *h)
{
    struct former_officers_of_suits *f = officers;
    const struct date                on = date_in_beijing((struct time){.s = h->at_ms / 1000});
    const struct officer_tenure term = {h->suit_id, h->from_account, date_to_days(on), f->names.n};
    TRY(buf_add(&f->names, h->from_person));
    TRY(buf_add_byte(&f->names, 0));
    return buf_add(&f->tenures, (struct bytes){(const uint8_t *)&term, sizeof term});
}

enum gz_err former_officers_read(struct db *db, struct former_officers_of_suits *out)
{
    return suit_handovers_visit_all(db, add_officer_tenure, out);
}

void former_officers_fini(struct former_officers_of_suits *f)
{
    buf_fini(&f->tenures);
    buf_fini(&f->names);
}

struct suit_officer suit_officer_on_day(const struct former_officers_of_suits *f, int64_t suit_id,
                                        struct suit_officer present, struct date day)
{
    const struct officer_tenure *all = (const void *)f->tenures.p;
    const size_t                 n = f->tenures.n / sizeof *all;
    size_t                       at = 0;
    for (size_t end = n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (all[middle].suit_id < suit_id) at = middle + 1;
        else end = middle;
    }
    for (; at < n && all[at].suit_id == suit_id; at++)
        if (date_to_days(day) < all[at].ended_day)
            return (struct suit_officer){all[at].account,
                                         (const char *)f->names.p + all[at].name_offset};
    return present;
}
