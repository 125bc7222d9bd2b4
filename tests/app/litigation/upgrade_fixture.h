/* Upgrades the bank of a judged desk, as if an earlier release had written its history. */
#pragma once
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/judged_fixture.h"
#include "app/record/loan_text_encryption.h"
#include "host/json_text.h"
#include "store/db/schema.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/loan_history_cache.h"

/* Caches the desk's history as it is, and has the screening caught up with all records. */
static inline void cache_history(const struct judged_desk *d)
{
    DEFER(buf_fini) struct buf      text = {0}, sealed = {0};
    DEFER(json_unref) json_t       *json = loan_history_encode(d->history);
    const struct litigation_context l = litigation_of(d);
    const int64_t                   loan = d->sued.suit.matter_id;
    assert_ok(json_add_text(json, &text));
    assert_ok(db_begin(l.db));
    assert_ok(
        loan_text_encrypt(l.bank, l.db, loan, CACHED_HISTORY_ABOUT, buf_bytes(&text), &sealed));
    assert_ok(cached_history_put(
        l.db, &(struct cached_loan_history){loan, .encrypted_history = buf_bytes(&sealed)}));
    assert_ok(DB_RUN(l.db, "UPDATE look_feed SET after_record = (SELECT max(id) FROM record)"));
    assert_ok(db_commit(l.db));
}

static inline void run_upgrade_step(struct judged_desk *d)
{
    struct db *db = litigation_of(d).db;
    assert_ok(db_begin(db));
    assert_ok(DB_RUN(db, "DELETE FROM history_before_75"));
    assert_ok(DB_RUN(db, strstr(schema_histories_before_75, "INSERT")));
    assert_ok(db_commit(db));
    read_debt(d);
}

static inline void upgrade_bank(struct judged_desk *d)
{
    read_debt(d);
    cache_history(d);
    run_upgrade_step(d);
}

/* That release had the debt as paid on `paid_on`, or as open if that is NULL. */
static inline void upgrade_from_release_without_stops(struct judged_desk *d, const char *paid_on)
{
    read_debt(d);
    d->history->checks.n = d->history->suits.all->judged.stops.n = 0;
    if (paid_on != NULL) d->history->suits.all->paid_on = day_of_text(paid_on);
    cache_history(d);
    run_upgrade_step(d);
}
