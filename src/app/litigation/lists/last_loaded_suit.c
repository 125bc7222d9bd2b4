#include "app/litigation/lists/last_loaded_suit.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "base/beijing.h"
#include "host/host.h"

void last_loaded_suit_fini(struct last_loaded_suit *s)
{
    loan_history_free(&s->history);
    loan_facts_fini(&s->facts);
    loaded_suit_fini(&s->loaded);
    suit_fini(&s->row);
    *s = (struct last_loaded_suit){0};
}

enum gz_err last_loaded_suit_read_records(const struct litigation_context *l,
                                          struct last_loaded_suit         *s)
{
    if (s->facts.rows.records_n > 0) return GZ_OK;
    const enum gz_err e = loan_history_read_records(l, s->row.matter_id, &s->facts);
    if (e == GZ_OK) return GZ_OK;
    loan_facts_fini(&s->facts);
    s->facts = (struct loan_facts){0};
    return e;
}

enum gz_err last_loaded_suit_build_history(const struct litigation_context *l,
                                           struct last_loaded_suit         *s)
{
    if (s->history != NULL) return GZ_OK;
    TRY(last_loaded_suit_read_records(l, s));
    return loan_history_build_for_suit(l, &s->loaded, &s->facts, date_in_beijing(clock_now()),
                                       &s->history);
}
