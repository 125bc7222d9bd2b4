#include "host/alarm.h"
#include "store/db/statement.h"
#include "store/evidence/identity.h"

/* One of the two tables of the identity store, and the bank's that says who has its rows. */
struct swept_table {
    int         kind;  /* of the table orphan */
    const char *next;  /* id, link above an id */
    const char *held;  /* does the bank have id and link? */
    const char *noted; /* id, link (NULL: the row is gone), since_ms of its orphans */
    const char *remove;
};

static const struct swept_table matters = {
    1,
    "SELECT id, link FROM identity_matter WHERE id > ? ORDER BY id",
    "SELECT 1 FROM matter_identity WHERE identity_id = ? AND link = ?",
    "SELECT o.row_id, m.link, o.since_ms FROM orphan o LEFT JOIN identity_matter m"
    " ON m.id = o.row_id WHERE o.kind = 1",
    "DELETE FROM identity_matter WHERE id = ?",
};
static const struct swept_table parts = {
    2,
    "SELECT id, link FROM identity_part WHERE id > ? ORDER BY id",
    "SELECT 1 FROM record WHERE identity_id = ? AND link = ?",
    "SELECT o.row_id, p.link, o.since_ms FROM orphan o LEFT JOIN identity_part p"
    " ON p.id = o.row_id WHERE o.kind = 2",
    "DELETE FROM identity_part WHERE id = ?",
};

static enum gz_err is_held(struct db *db, const struct swept_table *t, int64_t id,
                           struct bytes link, bool *held)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, t->held, &q));
    bind_i64(&q, id);
    bind_blob(&q, link);
    const enum gz_err e = statement_row(&q);
    *held = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

struct orphans {
    size_t  n;
    int64_t id[IDENTITY_SWEEP_MAX];
};

/* No mark has passed a part whose record the bank's database did not have. */
static enum gz_err check_mark(struct db *db, int64_t mark)
{
    static const char sql[] =
        "SELECT id, link FROM identity_part WHERE id <= ? ORDER BY id DESC LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    bool                                  held = false;
    TRY(statement_read(db->identity, sql, &q));
    bind_i64(&q, mark);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    TRY(is_held(db, &parts, column_i64(&q, 0), column_bytes(&q, 1), &held));
    return held ? GZ_OK : GZ_CONFLICT;
}

/* *last: the last row that is held. */
static enum gz_err find(struct db *db, const struct swept_table *t, int64_t *last,
                        struct orphans *found)
{
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read_long(db->identity, t->next, &q));
    bind_i64(&q, *last);
    while ((e = statement_row(&q)) == GZ_OK) {
        const int64_t id = column_i64(&q, 0);
        bool          held = false;
        TRY(is_held(db, t, id, column_bytes(&q, 1), &held));
        if (held) *last = id;
        else if (found->n == COUNT_OF(found->id)) return GZ_CONFLICT;
        else found->id[found->n++] = id;
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err note_orphans(struct db *db, const struct swept_table *t,
                                const struct orphans *found, int64_t now_ms)
{
    static const char sql[] = "INSERT INTO orphan (kind, row_id, since_ms) VALUES (?, ?, ?)"
                              " ON CONFLICT DO NOTHING";
    for (size_t i = 0; i < found->n; i++) {
        DEFER(statement_end) struct statement q = {0};
        TRY(statement_write(db->identity, sql, &q));
        bind_i64(&q, t->kind);
        bind_i64(&q, found->id[i]);
        bind_i64(&q, now_ms);
        TRY(statement_run(&q, NULL));
    }
    return GZ_OK;
}

/* What has become of one that was noted. */
enum orphan_end { ORPHAN_WAITS, ORPHAN_HELD, ORPHAN_OVER };
struct orphan {
    int64_t         id;
    enum orphan_end end;
};

static enum gz_err read_noted(struct db *db, const struct swept_table *t, int64_t before_ms,
                              struct buf *out)
{
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db->identity, t->noted, &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct bytes link = column_bytes(&q, 1);
        struct orphan      o = {.id = column_i64(&q, 0)};
        bool               held = link.n == 0;
        if (!held) TRY(is_held(db, t, o.id, link, &held));
        if (held) o.end = ORPHAN_HELD;
        else if (column_i64(&q, 2) <= before_ms) o.end = ORPHAN_OVER;
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&o, sizeof o}));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err end_orphan(struct db *identity, const struct swept_table *t,
                              const struct orphan *o)
{
    DEFER(statement_end) struct statement q = {0}, forget = {0};
    TRY(statement_write(identity, "DELETE FROM orphan WHERE kind = ? AND row_id = ?", &forget));
    bind_i64(&forget, t->kind);
    bind_i64(&forget, o->id);
    TRY(statement_run(&forget, NULL));
    if (o->end == ORPHAN_HELD) return GZ_OK;
    TRY(statement_write(identity, t->remove, &q));
    bind_i64(&q, o->id);
    return statement_run(&q, NULL);
}

/* One that has its record after all is forgotten: another database stood here for a while. */
static enum gz_err end_orphans(struct db *db, const struct swept_table *t, int64_t before_ms,
                               uint64_t *removed)
{
    DEFER(buf_fini) struct buf noted = {0};
    TRY(read_noted(db, t, before_ms, &noted));
    const struct orphan *list = (const struct orphan *)(const void *)noted.p;
    for (size_t i = 0; i < noted.n / sizeof *list; i++) {
        if (list[i].end == ORPHAN_WAITS) continue;
        TRY(end_orphan(db->identity, t, &list[i]));
        *removed += list[i].end == ORPHAN_OVER;
    }
    return GZ_OK;
}

static enum gz_err read_marks(struct db *identity, struct settled *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(identity, "SELECT matter_id, part_id FROM swept WHERE id = 1", &q));
    const enum gz_err e = statement_row(&q);
    if (e == GZ_MISSING) return GZ_CORRUPT;
    TRY(e);
    *out = (struct settled){.matter = column_i64(&q, 0), .part = column_i64(&q, 1)};
    return GZ_OK;
}

static enum gz_err write_marks(struct db *identity, struct settled s)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(identity, "UPDATE swept SET matter_id = ?, part_id = ? WHERE id = 1", &q));
    bind_i64(&q, s.matter);
    bind_i64(&q, s.part);
    return statement_run(&q, NULL);
}

enum gz_err identity_sweep(struct db *db, struct time now, uint64_t *removed)
{
    enum { DAY_MS = 24 * 3600 * 1000 };
    const int64_t  now_ms = time_to_ms(now);
    const int64_t  before_ms = now_ms - (int64_t)IDENTITY_ORPHAN_DAYS * DAY_MS;
    struct orphans of_matters = {0}, of_parts = {0};
    struct settled s;
    assert(db->identity != NULL);
    TRY(read_marks(db->identity, &s));
    enum gz_err e = check_mark(db, s.part);
    if (e == GZ_OK) e = find(db, &matters, &s.matter, &of_matters);
    if (e == GZ_OK) e = find(db, &parts, &s.part, &of_parts);
    if (e == GZ_CONFLICT)
        alarm_raise(ALARM_STORE_OLD, "identity", "store",
                    "identity: many parts that no record has: the bank's database"
                    " was set back? none removed");
    TRY(e);
    TRY(note_orphans(db, &matters, &of_matters, now_ms));
    TRY(note_orphans(db, &parts, &of_parts, now_ms));
    *removed = 0;
    TRY(end_orphans(db, &matters, before_ms, removed));
    TRY(end_orphans(db, &parts, before_ms, removed));
    db->settled = s;
    return write_marks(db->identity, s);
}

/* --- while the bank runs ---------------------------------------------------------------------- */

enum gz_err identity_mark(struct db *db)
{
    /* Without this transaction, of which perhaps only one half will be committed. */
    const struct settled s = *write_turn_settled(db->turn);
    if (s.part == 0) return GZ_OK;
    TRY(db_sync(db)); /* no mark may pass a record that a crash takes back */
    return write_marks(db->identity, s);
}

enum gz_err identity_unmark_matters(struct db *db)
{
    DEFER(statement_end) struct statement q = {0};
    write_turn_settled(db->turn)->matter = db->settled.matter = 0;
    TRY(statement_write(db->identity, "UPDATE swept SET matter_id = 0", &q));
    return statement_run(&q, NULL);
}
