#include "app/litigation/import/case_number_check.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/loan_history.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define TEXT(value) c->given.values[value]
#define REPEATED    "与同案另一合同的相同，可能是全案的总额"

static enum gz_err identify_case(const struct case_import_check *x, const struct checked_case *c,
                                 struct case_identity *out)
{
    return case_identity_of_texts(x->source->l->bank, TEXT(COL_COURT), TEXT(COL_NUMBERS),
                                  TEXT(COL_ENFORCEMENT_NUMBERS), out);
}

/* A suit that the index of case numbers names. `suit` is NULL if it is gone or unreadable. */
struct indexed_suit {
    struct loan_facts       facts;
    struct loan_history    *history;
    struct suit_in_history *suit;
    struct case_identity    identity;
};

static void indexed_suit_fini(struct indexed_suit *s)
{
    loan_history_free(&s->history);
    loan_facts_fini(&s->facts);
}

static enum gz_err read_indexed_suit(const struct case_import_check *x,
                                     const struct case_number_row *row, struct indexed_suit *out)
{
    enum gz_err e = loan_history_read_records(x->source->l, row->loan_id, &out->facts);
    if (e == GZ_OK)
        e = loan_history_build_alone(x->source->l, &out->facts, date_in_beijing(x->source->now),
                                     &out->history);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
    return case_identity_find_suit(x->source->l->bank, out->history, row, &out->suit,
                                   &out->identity);
}

/* --- values that the rows of one case repeat -------------------------------------------------- */

/* Notes the row's value under one of its case numbers. `first_rows` maps such keys to indexes. */
static enum gz_err note_value(struct case_import_check *x, struct case_row *own, size_t column,
                              const char *number, json_t *first_rows)
{
    const struct import_row   *row = own->place.row;
    DEFER(buf_fini) struct buf key = {0};
    struct case_identity       id;
    char                       hex[2 * HASH_SIZE + 1];
    json_int_t                 first;
    TRY(case_identity_of_texts(x->source->l->bank, import_row_text(row, COL_COURT), number, "",
                               &id));
    if (!id.is_known) return GZ_OK;
    text_to_hex(BYTES_OF(id.number.b), hex);
    TRY(buf_add_all(&key, hex, imported_case_label(column), import_row_text(row, column)));
    const char *name = pool_copy_string(&x->pool, buf_bytes(&key));
    if (json_unpack(first_rows, "{s:I}", name, &first) != 0)
        return json_put(first_rows, name, json_integer(own - x->rows.all));
    if (&x->rows.all[first] == own) return GZ_OK;
    x->rows.all[first].repeated |= CASE_VALUE(column);
    own->repeated |= CASE_VALUE(column);
    return GZ_OK;
}

static enum gz_err note_under_all_numbers(struct case_import_check *x, struct case_row *own,
                                          size_t column, json_t *first_rows)
{
    POOL_EACH(number, own->place.row->cells[COL_NUMBERS])
        TRY(note_value(x, own, column, *number, first_rows));
    POOL_EACH(number, own->place.row->cells[COL_ENFORCEMENT_NUMBERS])
        TRY(note_value(x, own, column, *number, first_rows));
    return GZ_OK;
}

enum gz_err case_number_check_rows(struct case_import_check *x)
{
    DEFER(json_unref) json_t *first_rows = json_object();
    POOL_EACH(own, x->rows) {
        TRY(note_under_all_numbers(x, own, COL_COURT, first_rows));
        CASE_VALUE_EACH(total, CASE_TOTALS)
            if (strpbrk(import_row_text(own->place.row, total), "123456789") != NULL)
                TRY(note_under_all_numbers(x, own, total, first_rows));
    }
    return GZ_OK;
}

static bool is_same_total(const struct checked_case *c, size_t total, struct optional_amount stored)
{
    char text[MONEY_TEXT_SIZE];
    return stored.is_known && strcmp(TEXT(total), money_encode(stored.sum, text)) == 0;
}

static enum gz_err find_totals_of_other_loans(const struct case_import_check *x,
                                              const struct checked_case *c, case_value_set *same)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    struct case_identity                                 id;
    TRY(identify_case(x, c, &id));
    POOL_EACH(number, id.numbers) TRY(case_number_index_find(x->source->l->db, *number, &rows));
    POOL_EACH(row, rows) {
        DEFER(indexed_suit_fini) struct indexed_suit other = {0};
        if (row->loan_id != c->stored.loan_id) TRY(read_indexed_suit(x, row, &other));
        if (other.suit == NULL) continue;
        if (is_same_total(c, COL_CLAIMED, other.suit->totals.claimed))
            *same |= CASE_VALUE(COL_CLAIMED);
        if (is_same_total(c, COL_RECOVERED, other.suit->totals.recovered))
            *same |= CASE_VALUE(COL_RECOVERED);
    }
    return GZ_OK;
}

enum gz_err case_number_check_totals(const struct case_import_check *x, struct checked_case *c)
{
    case_value_set fresh = 0, repeated = c->row->repeated;
    CASE_VALUE_EACH(total, CASE_TOTALS)
        if (imported_case_is_above_zero(&c->given, total) &&
            import_comparison_of(TEXT(total), stored_case_value(&c->stored, total)) != VALUE_EQUAL)
            fresh |= CASE_VALUE(total);
    if (fresh != 0) TRY(find_totals_of_other_loans(x, c, &repeated));
    CASE_VALUE_EACH(total, CASE_TOTALS) {
        if (!(fresh & repeated & CASE_VALUE(total))) continue;
        import_sheet_set_aside(c->row->place.sheet, c->row->place.row, total, REPEATED);
        TEXT(total) = "";
    }
    return GZ_OK;
}

/* --- money that the loans of one case share --------------------------------------------------- */

static enum gz_err has_received_money(const struct case_import_check *x,
                                      const struct case_identity     *id,
                                      const struct case_number_row *row, bool *out)
{
    DEFER(indexed_suit_fini) struct indexed_suit stored = {0};
    TRY(read_indexed_suit(x, row, &stored));
    *out = stored.suit != NULL && case_identity_has_same_court(id, &stored.identity) &&
           stored.suit->received_payments.n > 0;
    return GZ_OK;
}

enum gz_err case_number_check_shares_money(const struct case_import_check *x,
                                           const struct checked_case *c, bool *out)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    struct case_identity                                 id;
    const char *const                                   *values = c->revision.revised.values;
    bool has_other_loan = (c->row->repeated & CASE_VALUE(COL_COURT)) != 0;
    *out = false;
    TRY(case_identity_of_texts(x->source->l->bank, values[COL_COURT], values[COL_NUMBERS],
                               values[COL_ENFORCEMENT_NUMBERS], &id));
    POOL_EACH(number, id.numbers) TRY(case_number_index_find(x->source->l->db, *number, &rows));
    /* So many loans are no case. Each can stand under each of the numbers. */
    if (case_number_rows_count_entered(&rows) > CASE_LOANS_MAX * id.numbers.n) return GZ_OK;
    POOL_EACH(row, rows) has_other_loan |= row->is_entered && row->loan_id != c->stored.loan_id;
    if (!has_other_loan) return GZ_OK;
    POOL_EACH(row, rows)
        if (row->is_entered && !*out) TRY(has_received_money(x, &id, row, out));
    return GZ_OK;
}

/* --- case numbers that are already there ------------------------------------------------------ */

static const char *describe_joining(const struct checked_case *c, bool has_same_court,
                                    const char *other_borrower)
{
    if (!has_same_court) return "但法院名称不同，不并为一案：请核对";
    return strcmp(TEXT(COL_BORROWERS), other_borrower) == 0
               ? "导入后为同一案件的又一笔贷款"
               : "导入后为同一案件，但借款人不同：请核对";
}

static enum gz_err name_indexed_suit(const struct case_import_check *x,
                                     const struct checked_case *c, const struct case_identity *id,
                                     const struct case_number_row *row, json_t **out)
{
    DEFER(indexed_suit_fini) struct indexed_suit stored = {0};
    TRY(read_indexed_suit(x, row, &stored));
    const struct suit_in_history *suit = stored.suit;
    if (suit == NULL) return GZ_OK;
    const char *outcome = describe_joining(c, case_identity_has_same_court(id, &stored.identity),
                                           stored.history->borrower);
    if (!suit->is_entered) outcome = "该案在本系统起诉，不含本合同，不并为一案：请核对";
    return json_assign_or_fail_if_null(
        out, json_sprintf("案号与已有案件 %s 相同，%s", suit->reference, outcome));
}

/* Notes the row among those that have its number, and returns them all, or NULL without memory. */
static const json_t *note_row_with_number(struct case_import_check *x, const struct checked_case *c,
                                          const struct case_identity *id, struct hash one)
{
    char number[2 * HASH_SIZE + 1], court[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(one.b), number);
    text_to_hex(BYTES_OF(id->court.b), court);
    json_t *rows = NULL;
    if (json_unpack(x->rows_by_number, "{s:o}", number, &rows) != 0) {
        rows = json_array();
        if (json_put(x->rows_by_number, number, rows) != GZ_OK) return NULL;
    }
    json_t *row =
        json_pack("[isss]", c->row->place.row->line, court, TEXT(COL_BORROWERS), TEXT(COL_FEE));
    return json_array_append_new(rows, row) == 0 ? rows : NULL;
}

static bool is_repeated_sum(const char *first, const char *own)
{
    return first[strspn(first, "0.")] != 0 && strcmp(first, own) == 0;
}

static json_t *name_first_row(const struct checked_case *c, const struct case_identity *id,
                              json_t *first)
{
    char        own_court[2 * HASH_SIZE + 1];
    const char *court, *borrower, *fee;
    int         line;
    text_to_hex(BYTES_OF(id->court.b), own_court);
    if (json_unpack(first, "[isss]", &line, &court, &borrower, &fee) != 0) return NULL;
    return json_sprintf(
        "案号与第 %d 行相同，%s%s", line,
        describe_joining(c, strcmp(court, own_court) == 0, borrower),
        is_repeated_sum(fee, TEXT(COL_FEE)) ? "。诉讼费也相同：全案只有一笔的，请只填一行" : "");
}

/* Notes the row under one of its numbers, and describes what has it too, unless *out is set. */
static enum gz_err describe_number(struct case_import_check *x, const struct checked_case *c,
                                   const struct case_identity *id, struct hash number, json_t **out)
{
    DEFER(case_number_rows_fini) struct case_number_rows stored = {0};
    const json_t *rows = note_row_with_number(x, c, id, number);
    if (rows == NULL) return GZ_MEMORY;
    if (*out != NULL) return GZ_OK;
    TRY(case_number_index_find(x->source->l->db, number, &stored));
    if (case_number_rows_count_entered(&stored) + json_array_size(rows) > CASE_LOANS_MAX)
        return json_assign_or_fail_if_null(
            out, json_sprintf("使用该案号的贷款超过 %d 笔，全部不并为一案：案号不详的请留空",
                              CASE_LOANS_MAX));
    POOL_EACH(row, stored)
        if (*out == NULL) TRY(name_indexed_suit(x, c, id, row, out));
    if (*out != NULL || json_array_size(rows) == 1) return GZ_OK;
    return json_assign_or_fail_if_null(out, name_first_row(c, id, json_array_get(rows, 0)));
}

enum gz_err case_number_check_describe(struct case_import_check *x, const struct checked_case *c,
                                       json_t **out)
{
    struct case_identity id;
    TRY(identify_case(x, c, &id));
    POOL_EACH(number, id.numbers) TRY(describe_number(x, c, &id, *number, out));
    return GZ_OK;
}
