#include "app/litigation/history/build/case_identity.h"

#include <string.h>

#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/record/lookup_hash.h"
#include "base/case_number.h"
#include "base/folded_number.h"
#include "host/host.h"
#include "store/db/db_bulk.h"
#include "store/db/statement.h"

/* 山东省云汀市青棠区人民法院 and 青棠区法院 are one court, since their numbers are equal too. */
static struct bytes short_name_of_court(const char *name)
{
    static const char *const regions[] = {"省", "自治区", "市"};
    for (size_t i = 0; i < COUNT_OF(regions); i++)
        for (const char *at; (at = strstr(name, regions[i])) != NULL; name = at) {
            at += strlen(regions[i]);
            if (strstr(at, "区") == NULL && strstr(at, "县") == NULL && strstr(at, "市") == NULL)
                break;
        }
    const char *end = strstr(name, "人民法院");
    if (end == NULL) end = strstr(name, "法院");
    return end == NULL ? bytes_str(name) : bytes_slice(bytes_str(name), 0, (size_t)(end - name));
}

bool case_identity_has_number(const struct case_identity *id, struct hash number)
{
    POOL_EACH(own, id->numbers)
        if (bytes_eq(BYTES_OF(own->b), BYTES_OF(number.b))) return true;
    return false;
}

static void add_number(const struct bank *bank, struct bytes text, struct case_identity *id)
{
    const struct case_number_key key = case_number_key(text);
    struct hash                  number;
    if (!case_number_read(bytes_str(key.text)).is_known) return;
    /* The stored hashes cover the NUL. */
    lookup_hash_loan(bank, (struct bytes){(const uint8_t *)key.text, strlen(key.text) + 1},
                     number.b);
    if (id->numbers.n == CASE_NUMBERS_MAX || case_identity_has_number(id, number)) return;
    id->numbers.all[id->numbers.n++] = number;
    id->number = id->numbers.all[0];
}

static enum gz_err add_court(const struct bank *bank, const char *court, struct case_identity *id)
{
    DEFER(buf_fini) struct buf name = {0};
    TRY(folded_number_add(short_name_of_court(court), &name));
    if (name.n == 0) id->numbers.n = 0;
    id->is_known = id->numbers.n > 0;
    if (id->is_known) lookup_hash_loan(bank, buf_bytes(&name), id->court.b);
    return GZ_OK;
}

enum gz_err case_identity_of_texts(const struct bank *bank, const char *court, const char *trial,
                                   const char *enforcement, struct case_identity *out)
{
    *out = (struct case_identity){0};
    add_number(bank, bytes_str(trial), out);
    out->has_trial_number = out->numbers.n > 0;
    add_number(bank, bytes_str(enforcement), out);
    return add_court(bank, court, out);
}

enum gz_err case_identity_of_suit(const struct bank *bank, const struct loan_history *h,
                                  const struct suit_in_history *suit, struct case_identity *out)
{
    *out = (struct case_identity){0};
    if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) return GZ_OK;
    add_number(bank, bytes_str(suit->case_number), out);
    out->has_trial_number = out->numbers.n > 0;
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED && bytes_equal_c_string(e->suit, suit->reference))
            add_number(bank, e->code, out);
    return add_court(bank, suit->court, out);
}

bool case_identity_has_same_court(const struct case_identity *a, const struct case_identity *b)
{
    return bytes_eq(BYTES_OF(a->court.b), BYTES_OF(b->court.b));
}

static bool is_same_entry(const struct case_number_row *row, struct hash number, bool is_entered)
{
    return row->is_entered == is_entered && bytes_eq(BYTES_OF(row->number.b), BYTES_OF(number.b));
}

enum gz_err case_identity_find_suit(const struct bank *bank, const struct loan_history *h,
                                    const struct case_number_row *row, struct suit_in_history **out,
                                    struct case_identity *own)
{
    for (size_t i = h->suits.n; i-- > 0;) {
        *out = &h->suits.all[i];
        TRY(case_identity_of_suit(bank, h, *out, own));
        if (row->is_entered == (*out)->is_entered && case_identity_has_number(own, row->number))
            return GZ_OK;
    }
    *out = NULL;
    return GZ_OK;
}

static bool has_entry(const struct case_number_rows *rows, const struct case_number_row *sought)
{
    POOL_EACH(row, *rows)
        if (is_same_entry(row, sought->number, sought->is_entered)) return true;
    return false;
}

static enum gz_err replace_entries(struct db *db, const struct case_number_rows *stored,
                                   const struct case_number_rows *wanted)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    open = db;
    POOL_EACH(row, *stored)
        if (!has_entry(wanted, row)) TRY(case_number_index_remove(db, row));
    POOL_EACH(row, *wanted)
        if (!has_entry(stored, row)) TRY(case_number_index_add(db, row));
    open = NULL;
    return db_commit(db);
}

static void add_entry(struct case_number_rows *rows, struct case_number_row row, struct hash number)
{
    row.number = number;
    if (!has_entry(rows, &row)) POOL_APPEND(&rows->pool, *rows, &row);
}

/* The loans of a case may be linked only through a third. Each also gets the first loan's number,
 * so that a change of one finds all the others. */
static enum gz_err add_entries_of_suit(const struct bank *bank, const struct loan_history *h,
                                       const struct suit_in_history *suit, int64_t loan_id,
                                       struct case_number_rows *rows)
{
    const struct shared_case    *c = shared_case_of_suit(h, suit->reference);
    const struct case_number_row row = {
        .loan_id = loan_id, .is_entered = suit->is_entered, .since_ms = time_to_ms(clock_now())};
    struct case_identity id;
    TRY(case_identity_of_suit(bank, h, suit, &id));
    POOL_EACH(number, id.numbers) add_entry(rows, row, *number);
    if (c != NULL) add_entry(rows, row, c->loans.all[0].identity.number);
    return pool_check_for_failed_allocation(&rows->pool);
}

enum gz_err case_identity_update_index(const struct litigation_context *l, int64_t loan_id,
                                       const struct loan_history *h)
{
    DEFER(case_number_rows_fini) struct case_number_rows stored = {0}, wanted = {0};
    TRY(case_number_index_of_loan(l->db, loan_id, &stored));
    POOL_EACH(suit, h->suits) TRY(add_entries_of_suit(l->bank, h, suit, loan_id, &wanted));
    bool is_stored = stored.n == wanted.n;
    POOL_EACH(row, wanted) is_stored &= has_entry(&stored, row);
    return is_stored ? GZ_OK : replace_entries(l->db, &stored, &wanted);
}

bool case_identity_is_shared(const struct suit_in_history *suit)
{
    return suit->in_case.first != NULL && suit->in_case.first[0] != 0;
}

enum gz_err case_identity_mark_shared(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
        struct case_identity                                 id;
        if (case_identity_is_shared(suit)) continue;
        TRY(case_identity_of_suit(l->bank, h, suit, &id));
        if (id.is_known) TRY(case_number_index_find(l->db, id.number, &rows));
        POOL_EACH(row, rows)
            if (row->loan_id != loan_id) suit->in_case.first = suit->reference;
    }
    return GZ_OK;
}
