#include "app/litigation/suit/find_loans.h"

#include <string.h>

#include "app/litigation/suit/sought_values.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/searchable_loan.h"
#include "app/record/loan_number.h"
#include "app/record/lookup_hash.h"
#include "base/name_character_variants.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "litigation/lenient_text_compare.h"
#include "store/db/db_bulk.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/matter.h"

enum {
    TAIL_SIZE = 4,  /* A number is also indexed by this many final digits. */
    PREFIX_MIN = 2, /* The shortest indexed prefix of a name, in characters. */
    PREFIX_MAX = 4,
    /* A search considers at most this many loans, in all sub-branches together. */
    CANDIDATES_MAX = 4000,
    READS_PER_RESULT = 4, /* A search reads at most this many loans for each result requested. */
};

/* --- normalising names and numbers ------------------------------------------------------------ */

/* Normalises a character's width and case. Returns 0 for a character that the search ignores. */
static uint32_t normalise_search_character(uint32_t code_point)
{
    if (code_point >= 0xff01 && code_point <= 0xff5e) code_point -= 0xff01 - '!';
    if (code_point >= 'a' && code_point <= 'z') return code_point - 'a' + 'A';
    if (code_point < 0x80)
        return (code_point >= '0' && code_point <= '9') || (code_point >= 'A' && code_point <= 'Z')
                   ? code_point
                   : 0;
    return code_point < 0xc0 || (code_point >= 0x2000 && code_point <= 0x303f) ||
                   code_point == 0x30fb || code_point == 0xfeff
               ? 0
               : code_point;
}

/* Normalises a text for the search index. The index stores hashes of this form, so the
 * normalisation must never change. */
static enum gz_err normalise_for_index(struct bytes text, struct buf *out)
{
    TRY(buf_reserve(out, text.n));
    for (size_t at = 0; at < text.n;) {
        uint8_t        own[4];
        const uint32_t r = normalise_search_character(text_next_rune(text, &at));
        if (r != 0) TRY(buf_add(out, (struct bytes){own, text_put_rune(r, own)}));
    }
    return GZ_OK;
}

enum gz_err loan_search_normalise_text(struct bytes text, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf usual = {0};
    TRY(name_append_canonical_form(text, &usual));
    return normalise_for_index(buf_bytes(&usual), out);
}

/* Returns the first n characters, or the whole text if it is shorter. */
static struct bytes first_n_characters(struct bytes text, size_t n)
{
    size_t at = 0;
    for (; n > 0 && at < text.n; n--) (void)text_next_rune(text, &at);
    return bytes_slice(text, 0, at);
}

static bool has_more_characters_than(struct bytes text, size_t n)
{
    return first_n_characters(text, n).n < text.n;
}

/* Returns a firm's name without its leading city and district names, which people leave out when
 * searching: 云汀市青棠区恒润五金店 becomes 恒润五金店. */
static struct bytes strip_leading_place_names_of_firm(struct bytes name)
{
    static const char *const marks[] = {"省", "市", "区", "县"};
    size_t                   from = 0;
    for (size_t at = 0; at < name.n;) {
        (void)text_next_rune(name, &at);
        const struct bytes before = bytes_slice(name, 0, at), rest = bytes_slice(name, at, name.n);
        if (!has_more_characters_than(rest, PREFIX_MIN - 1) ||
            bytes_ends(before, BYTES_LIT("超市")))
            break;
        for (size_t i = 0; i < COUNT_OF(marks) && has_more_characters_than(before, PREFIX_MIN); i++)
            if (bytes_ends(before, bytes_str(marks[i]))) from = at;
    }
    return bytes_slice(name, from, name.n);
}

static struct bytes last_digits_of_number(struct bytes number)
{
    return bytes_slice(number, number.n < TAIL_SIZE ? 0 : number.n - TAIL_SIZE, number.n);
}

/* --- building the search index ---------------------------------------------------------------- */

static enum gz_err add_search_index_key(const struct bank *bank, struct bytes text,
                                        struct buf *keys)
{
    const int64_t key = lookup_hash_sought(bank, text);
    return buf_add(keys, (struct bytes){(const uint8_t *)&key, sizeof key});
}

static enum gz_err add_name_prefix_keys(const struct bank *bank, struct bytes name,
                                        struct buf *keys)
{
    for (size_t n = PREFIX_MIN; n <= PREFIX_MAX && has_more_characters_than(name, n - 1); n++)
        TRY(add_search_index_key(bank, first_n_characters(name, n), keys));
    return GZ_OK;
}

static enum gz_err add_search_keys_for_field_value(const struct bank         *bank,
                                                   const struct sought_value *v, struct buf *keys)
{
    DEFER(wiped_buf_fini) struct buf folded = {0};
    TRY(normalise_for_index(v->text, &folded));
    const struct bytes whole = buf_bytes(&folded), own = strip_leading_place_names_of_firm(whole);
    if (whole.n == 0) return GZ_OK;
    TRY(add_search_index_key(bank, whole, keys));
    if (!v->is_name) return add_search_index_key(bank, last_digits_of_number(whole), keys);
    TRY(add_name_prefix_keys(bank, own, keys));
    if (own.n < whole.n || !has_more_characters_than(own, PREFIX_MAX + 1)) return GZ_OK;
    /* A firm's name often begins with a two-character place name that users omit. So the name is
     * also indexed without its first two characters. */
    return add_name_prefix_keys(bank, bytes_slice(own, first_n_characters(own, 2).n, own.n), keys);
}

struct loan_search_index_batch {
    struct unindexed_loan_batch next;
    struct loan_facts           facts[LOAN_INDEX_BATCH];
    struct buf                  keys[LOAN_INDEX_BATCH];
};

static void loan_search_index_batch_fini(struct loan_search_index_batch *batch)
{
    for (size_t i = 0; i < LOAN_INDEX_BATCH; i++) {
        loan_facts_fini(&batch->facts[i]);
        buf_fini(&batch->keys[i]);
    }
}

static enum gz_err make_loan_search_keys(const struct bank *bank, struct db *db,
                                         const struct loan_facts *f, struct buf *keys)
{
    DEFER(sought_values_fini) struct sought_values values = {0};
    TRY(sought_values_read(bank, db, f, &values));
    POOL_EACH(v, values) TRY(add_search_keys_for_field_value(bank, v, keys));
    return GZ_OK;
}

/* Stores a batch of index entries, skipping any loan that was destroyed after its records were
 * read. */
static enum gz_err store_search_index_batch(struct db                            *db,
                                            const struct loan_search_index_batch *batch,
                                            bool                                 *is_behind)
{
    /* The commit is not synced at once. If a crash loses it, the loans are simply indexed again. */
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    DEFER(db_rollback) struct db *open = db;
    const enum gz_err             e = loan_index_note_batch(db, &batch->next);
    *is_behind |= e == GZ_CONFLICT;
    if (e != GZ_OK) return e == GZ_CONFLICT ? GZ_OK : e;
    for (size_t i = 0; i < batch->next.n; i++) {
        const struct indexed_loan loan = {batch->next.loan_ids[i], batch->next.newest_record_id,
                                          loan_branch_and_template_of(&batch->facts[i]),
                                          (const int64_t *)(const void *)batch->keys[i].p,
                                          batch->keys[i].n / sizeof(int64_t)};
        struct matter             m;
        TRY(matter_get_id(db, loan.id, &m));
        if (!matter_is_erased(&m)) TRY(loan_index_put(db, &loan));
    }
    return db_commit(db);
}

enum gz_err loan_search_index_update(const struct bank *bank, struct db *db, bool *is_behind)
{
    DEFER(loan_search_index_batch_fini) struct loan_search_index_batch batch = {0};
    TRY(loan_index_find_unindexed_loans(db, &batch.next));
    *is_behind = batch.next.is_more;
    if (!batch.next.moves_on) return GZ_OK;
    for (size_t i = 0; i < batch.next.n; i++) {
        const enum gz_err e =
            searchable_loan_read(bank, db, batch.next.loan_ids[i], &batch.facts[i]);
        if (e == GZ_MISSING) continue;
        TRY(e);
        TRY(make_loan_search_keys(bank, db, &batch.facts[i], &batch.keys[i]));
    }
    return store_search_index_batch(db, &batch, is_behind);
}

enum gz_err loan_search_index_update_if_writable(const struct bank *bank, struct db *db,
                                                 bool *is_behind)
{
    const enum gz_err e = loan_search_index_update(bank, db, is_behind);
    if (e != GZ_BUSY && e != GZ_IO) return e;
    *is_behind = true;
    return GZ_OK;
}

enum gz_err loan_search_undo_correction(const struct bank *bank, struct db *db,
                                        struct bytes contract_no, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf key = {0};
    int64_t                          ids[FIND_LOANS_MAX];
    size_t                           n = 0;
    TRY(normalise_for_index(contract_no, &key));
    TRY(loan_index_find(db, lookup_hash_sought(bank, buf_bytes(&key)), ids, COUNT_OF(ids), &n));
    for (size_t i = 0; i < n; i++) {
        DEFER(loan_facts_fini) struct loan_facts f = {0};
        const enum gz_err                        e = searchable_loan_read(bank, db, ids[i], &f);
        if (e == GZ_MISSING) continue;
        TRY(e);
        const struct voucher_record *contract = loan_contract_or_ledger(&f);
        if (contract != NULL &&
            id_numbers_match(loan_field_value(&f, contract, "contract_no"), contract_no))
            return buf_add(out, voucher_recorded(contract, BYTES_LIT("contract_no")));
    }
    return GZ_OK;
}

/* --- searching for loans ---------------------------------------------------------------------- */

static enum gz_err value_matches_search(const struct sought_value *v, struct bytes sought,
                                        bool *matches)
{
    DEFER(wiped_buf_fini) struct buf folded = {0};
    TRY(loan_search_normalise_text(v->text, &folded));
    *matches = v->is_name ? memmem(folded.p, folded.n, sought.p, sought.n) != NULL
                          : bytes_ends(buf_bytes(&folded), sought);
    return GZ_OK;
}

/* Sets *out to the first value that matches, or leaves it. */
static enum gz_err find_matching_value(const struct sought_values *values, struct bytes sought,
                                       const struct sought_value **out)
{
    POOL_EACH(v, *values) {
        bool matches;
        TRY(value_matches_search(v, sought, &matches));
        if (!matches) continue;
        *out = v;
        break;
    }
    return GZ_OK;
}

struct candidate_loans {
    size_t  n, read_n, found_n;
    int64_t ids[CANDIDATES_MAX], read_ids[CANDIDATES_MAX];
};

static enum gz_err add_candidate_loans_from_search_index(const struct loan_search *s,
                                                         struct bytes              text,
                                                         struct candidate_loans   *c)
{
    return loan_index_find(s->db, lookup_hash_sought(s->bank, text), c->ids, CANDIDATES_MAX, &c->n);
}

/* Looks up every variant spelling of a name's beginning in the search index. Recurses one character
 * at a time: `chosen_prefix` is the spelling so far, and `remaining_characters` is the rest of the
 * name. */
static enum gz_err add_loans_matching_name_spellings(const struct loan_search *s,
                                                     struct buf               *chosen_prefix,
                                                     struct bytes              remaining_characters,
                                                     struct candidate_loans   *c)
{
    if (remaining_characters.n == 0)
        return add_candidate_loans_from_search_index(s, buf_bytes(chosen_prefix), c);
    const size_t   chosen = chosen_prefix->n;
    size_t         at = 0;
    const uint32_t usual = text_next_rune(remaining_characters, &at);
    for (size_t n = 0; name_character_variant_at(usual, n) != 0; n++) {
        uint8_t own[4];
        chosen_prefix->n = chosen;
        TRY(buf_add(chosen_prefix,
                    (struct bytes){own, text_put_rune(name_character_variant_at(usual, n), own)}));
        TRY(add_loans_matching_name_spellings(
            s, chosen_prefix, bytes_slice(remaining_characters, at, remaining_characters.n), c));
    }
    return GZ_OK;
}

/* Collects the IDs of loans that may match the search text. The text is first looked up as a
 * contract number, which works even while the search index is out of date. */
static enum gz_err collect_candidate_loans(const struct loan_search *s, struct bytes text,
                                           struct bytes normalised, struct candidate_loans *c)
{
    const struct bytes parts[] = {
        normalised, first_n_characters(strip_leading_place_names_of_firm(normalised), PREFIX_MAX),
        text_is_plain(normalised) ? last_digits_of_number(normalised) : normalised};
    const enum gz_err e = loan_number_search(s->bank, s->db, (struct bytes){0}, text, &c->ids[0]);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    c->n = e == GZ_OK;
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        /* If the full number typed has matched a loan, do not also search by its last digits. */
        if (i > 0 && (bytes_eq(parts[i], normalised) || (c->n > 0 && text_is_plain(normalised))))
            continue;
        TRY(add_candidate_loans_from_search_index(s, parts[i], c));
    }
    if (text_is_plain(normalised)) return GZ_OK;
    DEFER(wiped_buf_fini) struct buf spelling = {0}, typed = {0};
    TRY(add_loans_matching_name_spellings(s, &spelling, parts[1], c));
    /* Also look up the text exactly as typed, because older records may contain look-alike Unicode
     * characters that the spelling variants above do not cover. */
    TRY(normalise_for_index(text, &typed));
    if (bytes_eq(buf_bytes(&typed), normalised)) return GZ_OK;
    TRY(add_candidate_loans_from_search_index(s, buf_bytes(&typed), c));
    return add_candidate_loans_from_search_index(
        s, first_n_characters(strip_leading_place_names_of_firm(buf_bytes(&typed)), PREFIX_MAX), c);
}

/* Reads the records of a loan that the index has suggested. GZ_MISSING: the loan is outside the
 * user's access scope, or this search has already read it. */
static enum gz_err read_candidate_loan(const struct loan_search *s, int64_t id,
                                       struct candidate_loans *c, struct loan_facts *out)
{
    TRY(joined_matter_loan(s->db, id, &id));
    for (size_t i = 0; i < c->read_n; i++)
        if (c->read_ids[i] == id) return GZ_MISSING;
    TRY(loan_check_user_access(s->bank, s->db, s->permit, id));
    c->read_ids[c->read_n++] = id;
    return searchable_loan_read(s->bank, s->db, id, out);
}

/* Removes the country code from a number copied from an address book: +86 154 0213 8884. */
static struct bytes strip_country_code(struct bytes text, struct bytes normalised)
{
    return bytes_starts(text, BYTES_LIT("+86")) ? bytes_slice(normalised, 2, normalised.n)
                                                : normalised;
}

enum gz_err loans_find(const struct loan_search *s, struct bytes text, bool *has_more,
                       struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf folded = {0};
    struct candidate_loans           c = {0};
    if (text.n <= FIND_TEXT_MAX) TRY(loan_search_normalise_text(text, &folded));
    const struct bytes sought = strip_country_code(text, buf_bytes(&folded));
    if (!has_more_characters_than(sought, PREFIX_MIN - 1))
        return refuse(why, GZ_MALFORMED, "请输入姓名、名称或号码：名称至少两个字，号码至少后四位");
    TRY(collect_candidate_loans(s, text, sought, &c));
    *has_more = true;
    for (size_t i = 0; i < c.n; i++) {
        DEFER(loan_facts_fini) struct loan_facts       f = {0};
        DEFER(wiped_buf_fini) struct buf               in = {0};
        DEFER(sought_values_fini) struct sought_values values = {0};
        const struct sought_value                     *v = NULL;
        if (c.read_n / READS_PER_RESULT == s->loans_max) return GZ_OK;
        const enum gz_err e = read_candidate_loan(s, c.ids[i], &c, &f);
        if (e == GZ_MISSING) continue;
        TRY(e);
        TRY(sought_values_read(s->bank, s->db, &f, &values));
        TRY(find_matching_value(&values, sought, &v));
        if (v == NULL) continue;
        if (c.found_n++ == s->loans_max) return GZ_OK;
        TRY(sought_value_describe(v, &in));
        TRY(s->found(s->ctx, &f,
                     &(struct loan_search_match){buf_bytes(&in), v->record,
                                                 v->mask == MASK_NONE ? NULL : v->field}));
    }
    *has_more = c.n == CANDIDATES_MAX;
    return GZ_OK;
}

enum gz_err loans_find_by_whole_number(const struct loan_search *s, struct bytes number)
{
    DEFER(wiped_buf_fini) struct buf key = {0};
    struct candidate_loans           c;
    c.n = c.read_n = 0; /* Its arrays are large, and an import searches for each of its rows. */
    TRY(normalise_for_index(number, &key));
    TRY(loan_index_find(s->db, lookup_hash_sought(s->bank, buf_bytes(&key)), c.ids,
                        s->loans_max + 1, &c.n));
    for (size_t i = 0; i < c.n && c.n <= s->loans_max; i++) {
        DEFER(loan_facts_fini) struct loan_facts f = {0};
        const enum gz_err                        e = read_candidate_loan(s, c.ids[i], &c, &f);
        if (e == GZ_OK) TRY(s->found(s->ctx, &f, NULL));
        else if (e != GZ_MISSING) return e;
    }
    return GZ_OK;
}
