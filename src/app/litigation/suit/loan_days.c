#include "app/litigation/suit/loan_days.h"

#include <string.h>

#include "app/litigation/suit/entered_events.h"
#include "app/litigation/suit/last_days.h"
#include "app/litigation/suit/loan_life.h"
#include "app/loan/loan_reach.h"
#include "host/json_member.h"
#include "store/evidence/matter.h"

void loan_days_fini(struct loan_days *d)
{
    loan_facts_fini(&d->facts);
    json_decref(d->life);
    json_decref(d->entries);
    json_decref(d->rows);
    *d = (struct loan_days){0};
}

enum gz_err loan_days_read(const struct litigation *l, const struct permit *who, int64_t matter_id,
                           struct date today, struct loan_days *out)
{
    DEFER(loan_days_fini) struct loan_days d = {.today = today};
    struct matter                          m;
    TRY(loan_admit(l->bank, l->db, who, matter_id));
    TRY(matter_get_id(l->db, matter_id, &m));
    TRY(loan_facts_read_unlimited(l->bank, l->db, bytes_str(m.handle), &d.facts));
    TRY(entered_events_read(l->db, &d.facts, &d.entries));
    TRY(loan_life_count(l, &d.facts, today, &d.life));
    TRY(last_days_of(d.life, today, NULL, &d.rows));
    *out = d;
    d = (struct loan_days){0};
    return GZ_OK;
}

const json_t *loan_days_entry(const struct loan_days *d, const char *record)
{
    for (size_t i = 0; i < json_array_size(d->entries); i++)
        if (strcmp(json_member_str(json_array_get(d->entries, i), "record"), record) == 0)
            return json_array_get(d->entries, i);
    return NULL;
}
