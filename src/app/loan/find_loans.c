#include "app/loan/find_loans.h"

#include <string.h>

#include "app/loan/loan_access_scope.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/record/loan_number.h"
#include "app/record/lookup_hash.h"
#include "base/folded_number.h"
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

/* The searched fields. If several match, the first one in this table is shown. */
static const struct searchable_record_field {
    const char *kind, *field, *label;
    /* How search results mask the value, such as an identity or telephone number. */
    enum mask   mask;
    bool        is_name;
} sought_fields[] = {
    {"loan.contract", "borrower.name", "借款人", MASK_NONE, true},
    {"loan.contract", "contract_no", "合同号", MASK_NONE, false},
    {"loan.contract", "borrower.phone", "电话", MASK_PHONE, false},
    {"loan.contract", "borrower.id_number", "证件号码", MASK_ID, false},
    {"loan.contract", "borrower.credit_code", "信用代码", MASK_ID, false},
    {"loan.party", "name", "", MASK_NONE, true},
    {"loan.party", "person.name", "法定代表人或经营者", MASK_NONE, true},
    {"loan.party", "enterprise.name", "经营实体", MASK_NONE, true},
    {"loan.party", "phone", "电话", MASK_PHONE, false},
    {"loan.party", "id_number", "证件号码", MASK_ID, false},
    {"loan.party", "credit_code", "信用代码", MASK_ID, false},
    {"loan.contract", "guarantor.name", "保证人", MASK_NONE, true},
    {"loan.drawdown", "note_no", "借据号", MASK_NONE, false},
    {LEDGER_KIND, "borrower.name", "借款人", MASK_NONE, true},
    {LEDGER_KIND, "contract_no", "合同号", MASK_NONE, false},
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

static enum gz_err add_search_keys_for_field_value(const struct bank                    *bank,
                                                   const struct searchable_record_field *f,
                                                   struct bytes value, struct buf *keys)
{
    DEFER(wiped_buf_fini) struct buf folded = {0};
    TRY(normalise_for_index(value, &folded));
    const struct bytes whole = buf_bytes(&folded), own = strip_leading_place_names_of_firm(whole);
    if (whole.n == 0) return GZ_OK;
    TRY(add_search_index_key(bank, whole, keys));
    if (!f->is_name) return add_search_index_key(bank, last_digits_of_number(whole), keys);
    TRY(add_name_prefix_keys(bank, own, keys));
    if (own.n < whole.n || !has_more_characters_than(own, PREFIX_MAX + 1)) return GZ_OK;
    /* A firm's name often begins with a two-character place name that users omit. So the name is
     * also indexed without its first two characters. */
    return add_name_prefix_keys(bank, bytes_slice(own, first_n_characters(own, 2).n, own.n), keys);
}

struct loan_lender_and_template loan_branch_and_template_of(const struct loan_facts *f)
{
    const struct voucher_record *first = loan_first_contract(f);
    return (struct loan_lender_and_template){
        first != NULL, loan_lender_or_sub_branch_name(f, "lender"),
        loan_lender_or_sub_branch_name(f, "sub_branch"), loan_field_value(f, first, "template_id"),
        loan_field_value(f, first, "template_version")};
}

/* Reads the loan's records that a search needs. Returns GZ_MISSING if the loan is destroyed or
 * damaged, so that the search skips it. Damage is reported when the whole loan is read. */
static enum gz_err read_searchable_loan_records(const struct bank *bank, struct db *db,
                                                int64_t loan_id, struct loan_facts *out)
{
    struct matter m;
    enum gz_err   e = matter_get_id(db, loan_id, &m);
    if (e == GZ_OK) e = loan_facts_read_searchable_records(bank, db, bytes_str(m.handle), out);
    if (e == GZ_LIMIT) e = loan_facts_read_contract(bank, db, false, bytes_str(m.handle), out);
    return e == GZ_OK || e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_MISSING;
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

static enum gz_err make_loan_search_keys(const struct bank *bank, const struct loan_facts *f,
                                         struct buf *keys)
{
    for (const struct searchable_record_field *s = sought_fields;
         s < sought_fields + COUNT_OF(sought_fields); s++)
        for (size_t i = 0; i < f->rows.records_n; i++)
            if (record_is_current_and_of_kind(f, &f->rows.records[i], s->kind))
                TRY(add_search_keys_for_field_value(
                    bank, s, loan_field_value(f, &f->rows.records[i], s->field), keys));
    return GZ_OK;
}

/* Stores a batch of index entries, skipping any loan that was destroyed after its records were
 * read. */
static enum gz_err store_search_index_batch(struct db                            *db,
                                            const struct loan_search_index_batch *batch)
{
    /* The commit is not synced at once. If a crash loses it, the loans are simply indexed again. */
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    DEFER(db_rollback) struct db *open = db;
    for (size_t i = 0; i < batch->next.n; i++) {
        const struct indexed_loan loan = {batch->next.loan_ids[i], batch->next.newest_record_id,
                                          loan_branch_and_template_of(&batch->facts[i]),
                                          (const int64_t *)(const void *)batch->keys[i].p,
                                          batch->keys[i].n / sizeof(int64_t)};
        struct matter             m;
        TRY(matter_get_id(db, loan.id, &m));
        if (!matter_is_erased(&m)) TRY(loan_index_put(db, &loan));
    }
    TRY(loan_index_set_last_indexed_record_id(db, batch->next.last_record_id));
    return db_commit(db);
}

enum gz_err loan_search_index_update(const struct bank *bank, struct db *db, bool *is_behind)
{
    DEFER(loan_search_index_batch_fini) struct loan_search_index_batch batch = {0};
    TRY(loan_index_find_unindexed_loans(db, &batch.next));
    *is_behind = batch.next.last_record_id < batch.next.newest_record_id;
    if (batch.next.last_record_id <= batch.next.after_record_id) return GZ_OK;
    for (size_t i = 0; i < batch.next.n; i++) {
        const enum gz_err e =
            read_searchable_loan_records(bank, db, batch.next.loan_ids[i], &batch.facts[i]);
        if (e == GZ_MISSING) continue;
        TRY(e);
        TRY(make_loan_search_keys(bank, &batch.facts[i], &batch.keys[i]));
    }
    return store_search_index_batch(db, &batch);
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
        const enum gz_err e = read_searchable_loan_records(bank, db, ids[i], &f);
        if (e == GZ_MISSING) continue;
        TRY(e);
        const struct voucher_record *contract = loan_contract_or_ledger(&f);
        if (contract != NULL &&
            id_numbers_match(loan_field_value(&f, contract, "contract_no"), contract_no))
            return buf_add(out, voucher_recorded(contract, BYTES_LIT("contract_no")));
    }
    return GZ_OK;
}

enum gz_err loan_search_recorded_number(const struct bank *bank, struct db *db, int64_t loan_id,
                                        struct bytes typed, struct buf *out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(wiped_buf_fini) struct buf         sought = {0};
    struct bytes                             found = {0};
    const enum gz_err e = read_searchable_loan_records(bank, db, loan_id, &f);
    if (e == GZ_MISSING) return buf_add(out, typed);
    TRY(e);
    TRY(folded_number_add(typed, &sought));
    const struct voucher_record *contract = loan_contract_or_ledger(&f);
    LOAN_RECORD_EACH(r, &f) {
        DEFER(wiped_buf_fini) struct buf folded = {0};
        const struct bytes               number = voucher_recorded(r, BYTES_LIT("contract_no"));
        TRY(folded_number_add(number, &folded));
        if (bytes_eq(buf_bytes(&folded), buf_bytes(&sought)) && (found.n == 0 || r == contract))
            found = number;
    }
    return buf_add(out, found.n > 0 ? found : typed);
}

/* --- searching for loans ---------------------------------------------------------------------- */

static enum gz_err value_matches_search(const struct searchable_record_field *s, struct bytes value,
                                        struct bytes sought, bool *matches)
{
    DEFER(wiped_buf_fini) struct buf folded = {0};
    TRY(loan_search_normalise_text(value, &folded));
    *matches = s->is_name ? memmem(folded.p, folded.n, sought.p, sought.n) != NULL
                          : bytes_ends(buf_bytes(&folded), sought);
    return GZ_OK;
}

/* Describes a search hit by appending the value that matched. If the value belongs to a party other
 * than the borrower, that party's role and name come first. */
static enum gz_err describe_loan_match(const struct loan_facts *f, const struct voucher_record *r,
                                       const struct searchable_record_field *s, struct buf *out)
{
    const struct bytes role = loan_field_value(f, r, "role");
    const bool         is_borrower =
        bytes_eq(role, loan_field_value(f, loan_first_contract(f), "borrower.kind")) || role.n == 0;
    if (!is_borrower) {
        TRY(buf_add(out, role));
        TRY(buf_add(out, loan_field_value(f, r, "name")));
        if (s->label[0] == 0) return GZ_OK;
    }
    TRY(buf_add_all(out, is_borrower ? "" : "，", s->label[0] == 0 ? "借款人" : s->label, " "));
    return mask_add(s->mask, loan_field_value(f, r, s->field), out);
}

/* Finds the loan's first field that matches the search text, and fills *match, whose display text
 * is appended to the buffer `text_buffer`. Appends nothing if no field matches. */
static enum gz_err find_matching_field_in_loan(const struct loan_facts *f, struct bytes sought,
                                               struct buf               *text_buffer,
                                               struct loan_search_match *match)
{
    for (const struct searchable_record_field *s = sought_fields;
         s < sought_fields + COUNT_OF(sought_fields); s++)
        for (size_t i = 0; i < f->rows.records_n; i++) {
            const struct voucher_record *r = &f->rows.records[i];
            bool                         matches = false;
            if (record_is_current_and_of_kind(f, r, s->kind))
                TRY(value_matches_search(s, loan_field_value(f, r, s->field), sought, &matches));
            if (!matches) continue;
            TRY(describe_loan_match(f, r, s, text_buffer));
            *match = (struct loan_search_match){buf_bytes(text_buffer), r->id,
                                                s->mask == MASK_NONE ? NULL : s->field};
            return GZ_OK;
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
    return read_searchable_loan_records(s->bank, s->db, id, out);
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
        DEFER(loan_facts_fini) struct loan_facts f = {0};
        DEFER(wiped_buf_fini) struct buf         in = {0};
        if (c.read_n / READS_PER_RESULT == s->loans_max) return GZ_OK;
        const enum gz_err e = read_candidate_loan(s, c.ids[i], &c, &f);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        struct loan_search_match match = {0};
        TRY(find_matching_field_in_loan(&f, sought, &in, &match));
        if (in.n > 0 && c.found_n++ == s->loans_max) return GZ_OK;
        if (in.n > 0) TRY(s->found(s->ctx, &f, &match));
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
