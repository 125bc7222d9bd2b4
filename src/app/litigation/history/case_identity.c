#include "app/litigation/history/case_identity.h"

#include <string.h>

#include "app/litigation/history/suit_progress.h"
#include "app/record/lookup_hash.h"
#include "base/folded_number.h"
#include "host/host.h"
#include "store/db/db_bulk.h"

enum { YEAR_DIGITS = 4 };

/* A year, a court's code with the kind of procedure, and a serial number. */
static bool is_valid_case_number(struct bytes normalised)
{
    const char  *text = (const char *)normalised.p;
    const size_t n = normalised.n - 1; /* It ends in a NUL. */
    return strspn(text, "0123456789") == YEAR_DIGITS && n > YEAR_DIGITS &&
           (uint8_t)text[YEAR_DIGITS] >= 0x80 && text[n - 1] >= '0' && text[n - 1] <= '9';
}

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

enum gz_err case_identity_of_texts(const struct bank *bank, const char *court, const char *trial,
                                   const char *enforcement, struct case_identity *out)
{
    DEFER(buf_fini) struct buf number = {0}, name = {0};
    TRY(append_normalised_case_number(bytes_str(trial[0] != 0 ? trial : enforcement), &number));
    TRY(buf_add_byte(&number, 0));
    TRY(append_normalised_case_number(short_name_of_court(court), &name));
    *out =
        (struct case_identity){.is_known = name.n > 0 && is_valid_case_number(buf_bytes(&number))};
    if (!out->is_known) return GZ_OK;
    lookup_hash_loan(bank, buf_bytes(&number), out->number.b);
    lookup_hash_loan(bank, buf_bytes(&name), out->court.b);
    return GZ_OK;
}

static const char *first_enforcement_number(const struct loan_history *h, const char *suit)
{
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED && e->code.n > 0 &&
            bytes_equal_c_string(e->suit, suit))
            return loan_event_text_as_c_string(e->code);
    return "";
}

enum gz_err case_identity_of_suit(const struct bank *bank, const struct loan_history *h,
                                  const struct suit_in_history *suit, struct case_identity *out)
{
    *out = (struct case_identity){0};
    if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) return GZ_OK;
    return case_identity_of_texts(bank, suit->court, suit->case_number,
                                  first_enforcement_number(h, suit->reference), out);
}

enum gz_err case_identity_add_text(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct buf *out)
{
    const char *number = suit->case_number[0] != 0 ? suit->case_number
                                                   : first_enforcement_number(h, suit->reference);
    TRY(append_normalised_case_number(bytes_str(number), out));
    return append_normalised_case_number(short_name_of_court(suit->court), out);
}

enum gz_err case_identity_find_rows(const struct litigation_context *l,
                                    const struct loan_history       *h,
                                    const struct suit_in_history *suit, struct case_identity *id,
                                    struct case_number_rows *out)
{
    *id = (struct case_identity){0};
    if (suit->is_entered) TRY(case_identity_of_suit(l->bank, h, suit, id));
    return id->is_known ? case_number_index_find(l->db, id->number, out) : GZ_OK;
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
        if (own->is_known && is_same_entry(row, own->number, (*out)->is_entered)) return GZ_OK;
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

enum gz_err case_identity_update_index(const struct litigation_context *l, int64_t loan_id,
                                       const struct loan_history *h)
{
    DEFER(case_number_rows_fini) struct case_number_rows stored = {0}, wanted = {0};
    bool                                                 is_stored = true;
    TRY(case_number_index_of_loan(l->db, loan_id, &stored));
    POOL_EACH(suit, h->suits) {
        struct case_identity id;
        TRY(case_identity_of_suit(l->bank, h, suit, &id));
        const struct case_number_row row = {id.number, loan_id, suit->is_entered,
                                            time_to_ms(clock_now())};
        if (!id.is_known || has_entry(&wanted, &row)) continue;
        POOL_APPEND(&wanted.pool, wanted, &row);
        is_stored &= has_entry(&stored, &row);
    }
    TRY(pool_check_for_failed_allocation(&wanted.pool));
    return is_stored && stored.n == wanted.n ? GZ_OK : replace_entries(l->db, &stored, &wanted);
}
