#include "store/litigation/hand_in_table.h"

#include "store/db/sql_query_helpers.h"
#include "store/litigation/website_filing.h"

#define OF_SUIT "SELECT id, suit_id, record, version, stored_ms FROM suit_hand_in WHERE suit_id = ?"

static enum gz_err read_hand_in(const struct statement *q, struct hand_in_row *out)
{
    *out = (struct hand_in_row){.id = column_i64(q, 0),
                                .suit_id = column_i64(q, 1),
                                .version = column_u64(q, 3),
                                .stored_ms = column_i64(q, 4)};
    return column_text(q, 2, out->record, sizeof out->record);
}

enum gz_err hand_in_row_add(struct db *db, const struct hand_in_row *h)
{
    return DB_RUN(
        db, "INSERT INTO suit_hand_in (suit_id, record, version, stored_ms) VALUES (?, ?, ?, ?)",
        h->suit_id, h->record, h->version, h->stored_ms);
}

enum gz_err hand_in_row_set_version(struct db *db, int64_t id, uint64_t version)
{
    return DB_RUN(db, "UPDATE suit_hand_in SET version = ? WHERE id = ?", version, id);
}

enum gz_err hand_in_row_remove(struct db *db, int64_t suit_id, const char *record)
{
    return DB_CHANGE_ONE(db, "DELETE FROM suit_hand_in WHERE suit_id = ? AND record = ?", suit_id,
                         record);
}

enum gz_err hand_in_row_get_newest(struct db *db, int64_t suit_id, struct hand_in_row *out)
{
    DB_FIRST_ROW(q, db, OF_SUIT " ORDER BY id DESC LIMIT 1", suit_id);
    return read_hand_in(&q, out);
}

enum gz_err hand_in_row_get_next(struct db *db, int64_t suit_id, int64_t after_id,
                                 struct hand_in_row *out)
{
    DB_FIRST_ROW(q, db, OF_SUIT " AND id > ? ORDER BY id LIMIT 1", suit_id, after_id);
    return read_hand_in(&q, out);
}

bool hand_in_owns_filing(const struct filing *f)
{
    const bool was_never_sent = f->context.sent_s == 0 && f->status.n == 0;
    return filing_kind_of(f) == FILING_OF_SUIT && f->context.state == FILING_FILED &&
           was_never_sent;
}

bool hand_in_version_is_unknown(const struct filing *f)
{
    return hand_in_owns_filing(f) && hash_eq(f->approved, (struct hash){0});
}

static enum gz_err clear_filing(struct db *db, int64_t id)
{
    TRY(DB_RUN(db, "DELETE FROM filing_task WHERE filing_id = ?", id));
    TRY(DB_RUN(db, "DELETE FROM filing_file WHERE filing_id = ?", id));
    TRY(DB_RUN(db, "DELETE FROM court_paper WHERE filing_id = ?", id));
    return DB_RUN(db, "DELETE FROM site_filing WHERE filing_id = ?", id);
}

enum gz_err hand_in_put_filing(struct db *db, struct filing *f)
{
    f->context = (struct filing_delivery_state){.state = FILING_FILED};
    f->due_s = 0;
    f->batch[0] = 0;
    if (f->id != 0) TRY(clear_filing(db, f->id));
    TRY(f->id == 0 ? filing_add(db, f) : filing_update(db, f));
    return website_filing_put(db, &(struct website_filing_row){.filing_id = f->id});
}

enum gz_err hand_in_remove_filing(struct db *db, int64_t filing_id)
{
    TRY(clear_filing(db, filing_id));
    return DB_RUN(db, "DELETE FROM filing WHERE id = ?", filing_id);
}
