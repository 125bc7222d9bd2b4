#include "store/people/staff_absence.h"

#include "store/db/sql_query_helpers.h"

enum gz_err staff_absence_put(struct db *db, const struct staff_absence *s)
{
    static const char sql[] =
        "INSERT INTO stand_in (account_id, deputy_id, first_day, last_day) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (account_id) DO UPDATE SET deputy_id = excluded.deputy_id,"
        " first_day = excluded.first_day, last_day = excluded.last_day";
    return DB_RUN(db, sql, s->account, s->deputy, s->first_day, s->last_day);
}

enum gz_err staff_absences_read_current_and_future(struct db *db, int64_t today,
                                                   struct staff_absences *out)
{
    static const char sql[] =
        "SELECT account_id, deputy_id, first_day, last_day FROM stand_in WHERE last_day >= ?";
    enum gz_err e;
    out->today = today;
    DB_QUERY(q, db, sql, today);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct staff_absence s = {column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2),
                                        column_i64(&q, 3)};
        TRY(buf_add(&out->rows, (struct bytes){(const uint8_t *)&s, sizeof s}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

void staff_absences_fini(struct staff_absences *s)
{
    buf_fini(&s->rows);
}

const struct staff_absence *staff_absences_find(const struct staff_absences *s, int64_t account)
{
    const struct staff_absence *all = (const void *)s->rows.p;
    for (size_t i = 0; i < s->rows.n / sizeof *all; i++)
        if (all[i].account == account) return &all[i];
    return NULL;
}

int64_t staff_absences_resolve_deputy(const struct staff_absences *s, int64_t account)
{
    int64_t next = account;
    for (size_t hops = 0; hops <= s->rows.n / sizeof(struct staff_absence); hops++) {
        const struct staff_absence *absence = staff_absences_find(s, next);
        if (absence == NULL || absence->first_day > s->today) return next;
        next = absence->deputy;
    }
    return account;
}
