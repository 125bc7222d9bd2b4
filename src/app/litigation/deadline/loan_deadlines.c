#include "app/litigation/deadline/loan_deadlines.h"

#include <string.h>

#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/loan/loan_access_scope.h"
#include "store/evidence/matter.h"

void loan_deadlines_fini(struct loan_deadlines *d)
{
    loan_facts_fini(&d->facts);
    loan_history_free(&d->history);
    manual_entries_fini(&d->manual_entries);
    deadline_rows_fini(&d->rows);
    *d = (struct loan_deadlines){0};
}

enum gz_err loan_deadlines_read_using_loaded_suit(const struct litigation_context *l,
                                                  const struct permission_request *who,
                                                  int64_t matter_id, struct loaded_suit *suit,
                                                  struct date today, struct loan_deadlines *out)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines d = {.today = today};
    struct matter                                    m;
    if (who != NULL) TRY(loan_check_user_access_and_audit(l->bank, l->db, who, matter_id));
    TRY(matter_get_id(l->db, matter_id, &m));
    TRY(loan_facts_read_without_size_limit(l->bank, l->db, bytes_str(m.handle), &d.facts));
    TRY(manual_entries_read(l->db, &d.facts, &d.manual_entries));
    TRY(loan_history_build_for_suit(l, suit, &d.facts, today, &d.history));
    presumed_effect_hide_entries(d.history, &d.manual_entries);
    TRY(deadline_rows_calculate(d.history, today, NULL, &d.rows));
    *out = d;
    d = (struct loan_deadlines){0};
    return GZ_OK;
}

enum gz_err loan_deadlines_read(const struct litigation_context *l,
                                const struct permission_request *who, int64_t matter_id,
                                struct date today, struct loan_deadlines *out)
{
    return loan_deadlines_read_using_loaded_suit(l, who, matter_id, NULL, today, out);
}

const struct manual_entry *loan_deadlines_find_manual_entry(const struct loan_deadlines *d,
                                                            const char                  *record_id)
{
    POOL_EACH(e, d->manual_entries)
        if (strcmp(e->record, record_id) == 0) return e;
    return NULL;
}
