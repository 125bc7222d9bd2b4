#include "store/court/filing_list_index.h"

#include <stdlib.h>

#include "host/turn.h"
#include "store/court/filing_row.h"
#include "store/db/sql_query_helpers.h"

/* Selects the filing fields that the court's lists need. Filings in states 1 and 2 await
 * acceptance, and those in 3 and 4 are registered. The conditions on `status` must match the
 * definitions of the partial indexes word for word, or SQLite cannot use those indexes. */
#define SELECT_ROWS                                                                                \
    "SELECT id, place, state, accept_by, about_id IS NOT NULL,"                                    \
    " CASE WHEN state <= 2 THEN EXISTS (SELECT 1 FROM case_link WHERE filed_id = f.id) END,"       \
    " CASE WHEN state IN (3, 4) THEN EXISTS (SELECT 1 FROM notice_due WHERE filed_id = f.id) END," \
    " EXISTS (SELECT 1 FROM filed r INDEXED BY filed_about"                                        \
    "  WHERE r.about_id = f.id AND r.state = 1),"                                                  \
    " id IN (SELECT id FROM filed INDEXED BY filed_referred"                                       \
    "  WHERE instr(status, '\"result\":\"referred\"') > 0),"                                       \
    " id IN (SELECT id FROM filed INDEXED BY filed_appealed"                                       \
    "  WHERE instr(status, '\"code\":\"appeal') > 0), court,"                                      \
    " CASE WHEN state > 4 THEN EXISTS (SELECT 1 FROM owed_paper WHERE filed_id = f.id)"            \
    "  OR EXISTS (SELECT 1 FROM skipped_event s WHERE s.state = 1 AND s.suit_id = f.id)"           \
    "  OR EXISTS (SELECT 1 FROM case_dispatch WHERE suit_id = f.id AND note <> '') END"            \
    " FROM filed f"

static struct filing_list_row read_filing_list_row(const struct statement *q)
{
    return (struct filing_list_row){.id = column_i64(q, 0),
                                    .change_number = column_u64(q, 1),
                                    .state = (enum court_filing_state)column_i64(q, 2),
                                    .review_deadline_day = column_i64(q, 3),
                                    .is_follow_up = column_i64(q, 4) != 0,
                                    .is_approved = column_i64(q, 5) != 0,
                                    .is_acceptance_notice_due = column_i64(q, 6) != 0,
                                    .has_pending_follow_up = column_i64(q, 7) != 0,
                                    .has_case_system_task = column_i64(q, 11) != 0,
                                    .was_referred = column_i64(q, 8) != 0,
                                    .was_appealed = column_i64(q, 9) != 0};
}

enum gz_err filing_list_row_get(struct db *db, int64_t id, struct filing_list_row *out)
{
    DB_FIRST_ROW(q, db, SELECT_ROWS " WHERE id = ?", id);
    *out = read_filing_list_row(&q);
    return GZ_OK;
}

struct filing_list_index {
    pthread_mutex_t
        update_lock; /* Serialises updates, so that older data never replaces newer data. */
    uint64_t
        change_number; /* The index includes all changes to filings up to this change number. */
    struct buf rows;   /* An array of struct filing_list_index_entry, indexed by filing ID. */
};

enum gz_err filing_list_index_new(struct filing_list_index **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&(*out)->update_lock, NULL);
    return GZ_OK;
}

void filing_list_index_free(struct filing_list_index **index)
{
    if (*index == NULL) return;
    (void)pthread_mutex_destroy(&(*index)->update_lock);
    buf_fini(&(*index)->rows);
    free(*index);
    *index = NULL;
}

static enum gz_err store_index_entry_by_filing_id(struct buf                           *rows,
                                                  const struct filing_list_index_entry *entry)
{
    static const struct filing_list_index_entry unused;
    const size_t                                at = (size_t)entry->row.id * sizeof *entry;
    while (rows->n <= at) TRY(buf_add(rows, (struct bytes){(const void *)&unused, sizeof unused}));
    memcpy(rows->p + at, entry, sizeof *entry);
    return GZ_OK;
}

enum gz_err filing_list_index_update(struct filing_list_index *index, struct db *db)
{
    static const char sql[] = SELECT_ROWS " WHERE id IN (SELECT id FROM filed WHERE place > ?1"
                                          " UNION ALL SELECT about_id FROM filed WHERE place > ?1)";
    uint64_t          last;
    TURN_TAKE(index->update_lock);
    TRY(filing_row_max_change_number(db, &last));
    /* The database was restored from a backup, so rebuild the index. */
    if (last < index->change_number) index->change_number = index->rows.n = 0;
    if (last == index->change_number) return GZ_OK;
    DB_QUERY(q, db, sql, index->change_number);
    DB_EACH_ROW(q) {
        struct filing_list_index_entry one = {.row = read_filing_list_row(&q)};
        TRY(column_text(&q, 10, one.court, sizeof one.court));
        TRY(store_index_entry_by_filing_id(&index->rows, &one));
    }
    index->change_number = last;
    return GZ_OK;
}

bool filing_list_index_find(struct filing_list_index *index, int64_t id,
                            struct filing_list_index_entry *out)
{
    TURN_TAKE(index->update_lock);
    if ((size_t)id >= index->rows.n / sizeof *out) return false;
    memcpy(out, index->rows.p + (size_t)id * sizeof *out, sizeof *out);
    return out->row.id == id;
}

enum { ROWS_COPIED_AT_ONCE = 256 };

/* Copies the next index rows of this court and these states into `out`, starting at filing *id. The
 * caller can then visit them without holding the index's lock. */
static size_t copy_rows_matching_court_and_states(struct filing_list_index *index,
                                                  struct bytes              court,
                                                  struct filing_state_range states, size_t *id,
                                                  struct filing_list_row *out)
{
    TURN_TAKE(index->update_lock);
    const struct filing_list_index_entry *rows = (const void *)index->rows.p;
    size_t                                n = 0;
    for (; *id < index->rows.n / sizeof *rows && n < ROWS_COPIED_AT_ONCE; ++*id) {
        const struct filing_list_index_entry *one = &rows[*id];
        if (one->row.state >= states.first && one->row.state <= states.last &&
            bytes_eq(court, bytes_str(one->court)))
            out[n++] = one->row;
    }
    return n;
}

enum gz_err filing_list_index_each(struct filing_list_index *index, struct db *db,
                                   struct bytes court, struct filing_state_range states,
                                   filing_list_row_visitor visit, void *ctx)
{
    struct filing_list_row rows[ROWS_COPIED_AT_ONCE];
    TRY(filing_list_index_update(index, db));
    for (size_t id = 0, n;
         (n = copy_rows_matching_court_and_states(index, court, states, &id, rows)) > 0;)
        for (size_t i = 0; i < n; i++) TRY(visit(ctx, &rows[i]));
    return GZ_OK;
}
