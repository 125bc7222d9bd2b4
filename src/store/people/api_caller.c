#include "store/people/api_caller.h"

#include "store/db/sql_query_helpers.h"

bool caller_owns_source(const struct api_caller_permissions *a, struct bytes source)
{
    struct bytes rest = bytes_str(a->sources), own;
    while (bytes_take_line(&rest, &own))
        if (bytes_eq(own, source)) return true;
    return false;
}

/* Each key takes three lines: the public key (vkey), and its first and last valid dates. */
static enum gz_err encode_caller_keys(const struct api_caller_settings *settings, struct buf *out)
{
    char first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    TRY(buf_reserve(out, 0));
    for (const struct http_signing_key *k = settings->keys; k < settings->keys + settings->keys_n;
         k++) {
        TRY(key_encode(&k->key, out));
        TRY(buf_addf(out, "\n%s\n%s\n", date_encode(k->valid_from, first),
                     date_encode(k->valid_until, last)));
    }
    return GZ_OK;
}

static enum gz_err decode_caller_keys(struct bytes text, struct api_caller_settings *settings)
{
    struct bytes vkey, first, last;
    for (settings->keys_n = 0; bytes_take_line(&text, &vkey); settings->keys_n++) {
        struct http_signing_key *k = &settings->keys[settings->keys_n];
        if (settings->keys_n == CALLER_KEYS_MAX || !bytes_take_line(&text, &first) ||
            !bytes_take_line(&text, &last) || key_decode(vkey, &k->key) != GZ_OK ||
            date_decode(first, &k->valid_from) != GZ_OK ||
            date_decode(last, &k->valid_until) != GZ_OK)
            return GZ_CORRUPT;
    }
    return GZ_OK;
}

static enum gz_err put_caller_settings(struct db *db, const struct caller *c, bool is_proposal)
{
    static const char sql[] =
        "INSERT INTO caller_terms (name, is_proposal, purpose, agreement, sources, rights,"
        " must_seal, per_second, at_once, mib_per_day, vkeys)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (name, is_proposal) DO UPDATE SET"
        " purpose = excluded.purpose, agreement = excluded.agreement, sources = excluded.sources,"
        " rights = excluded.rights, must_seal = excluded.must_seal,"
        " per_second = excluded.per_second, at_once = excluded.at_once,"
        " mib_per_day = excluded.mib_per_day, vkeys = excluded.vkeys";
    const struct api_caller_settings *t = is_proposal ? &c->proposal : &c->terms;
    DEFER(buf_fini) struct buf        keys = {0};
    TRY(encode_caller_keys(t, &keys));
    return DB_RUN(db, sql, c->name, is_proposal, t->purpose, t->agreement, t->access.sources,
                  t->access.rights, t->access.must_encrypt_body, t->quota.requests_per_second,
                  t->quota.concurrent, t->quota.mib_per_day, buf_bytes(&keys));
}

enum gz_err api_caller_put(struct db *db, const struct caller *c)
{
    static const char sql[] =
        "INSERT INTO caller (name, state, assessed_day, asked_by, has_proposal)"
        " VALUES (?, ?, ?, ?, ?) ON CONFLICT (name) DO UPDATE SET state = excluded.state,"
        " assessed_day = excluded.assessed_day, asked_by = excluded.asked_by,"
        " has_proposal = excluded.has_proposal";
    TRY(DB_RUN(db, sql, c->name, c->state, c->assessed_day, c->asked_by, c->has_proposal));
    TRY(put_caller_settings(db, c, false));
    return put_caller_settings(db, c, true);
}

static enum gz_err read_caller_settings(struct statement *q, struct api_caller_settings *settings)
{
    TRY(statement_row(q));
    TRY(column_text(q, 0, settings->purpose, sizeof settings->purpose));
    TRY(column_text(q, 1, settings->agreement, sizeof settings->agreement));
    TRY(column_text(q, 2, settings->access.sources, sizeof settings->access.sources));
    settings->access.rights = (unsigned)column_i64(q, 3);
    settings->access.must_encrypt_body = column_i64(q, 4) != 0;
    settings->quota =
        (struct api_caller_quota){column_u64(q, 5), column_u64(q, 6), column_u64(q, 7)};
    return decode_caller_keys(column_bytes(q, 8), settings);
}

enum gz_err api_caller_get(struct db *db, struct bytes name, struct caller *out)
{
    static const char sql[] =
        "SELECT purpose, agreement, sources, rights, must_seal, per_second, at_once, mib_per_day,"
        " vkeys, c.name, state, assessed_day, asked_by, has_proposal FROM caller c"
        " JOIN caller_terms t ON t.name = c.name WHERE c.name = ? ORDER BY is_proposal";
    DB_QUERY(q, db, sql, name);
    TRY(read_caller_settings(&q, &out->terms));
    TRY(read_caller_settings(&q, &out->proposal));
    out->state = (enum api_caller_lifecycle_state)column_i64(&q, 10);
    out->assessed_day = column_i64(&q, 11);
    out->asked_by = column_i64(&q, 12);
    out->has_proposal = column_i64(&q, 13) != 0;
    if (out->state < CALLER_REQUESTED || out->state > CALLER_TERMINATED) return GZ_CORRUPT;
    return column_text(&q, 9, out->name, sizeof out->name);
}

enum gz_err api_caller_list(struct db *db, api_caller_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT name FROM caller ORDER BY name");
    while ((e = statement_row(&q)) == GZ_OK) {
        struct caller c = {0};
        TRY(api_caller_get(db, column_bytes(&q, 0), &c));
        TRY(visit(ctx, &c));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err api_caller_event_add(struct db *db, const char *name, const struct api_caller_event *e)
{
    static const char sql[] =
        "INSERT INTO caller_event (name, at_s, act, person, detail) VALUES (?, ?, ?, ?, ?)";
    return DB_INSERT(&(int64_t){0}, db, sql, name, e->at_s, e->action, e->actor, e->detail);
}

enum gz_err api_caller_event_list(struct db *db, const char *name, api_caller_event_visitor visit,
                                  void *ctx)
{
    static const char sql[] =
        "SELECT at_s, act, person, detail FROM caller_event WHERE name = ? ORDER BY id DESC";
    enum gz_err e;
    DB_QUERY(q, db, sql, name);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct api_caller_event event = {column_i64(&q, 0), column_bytes(&q, 1),
                                               column_bytes(&q, 2), column_bytes(&q, 3)};
        TRY(visit(ctx, &event));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
