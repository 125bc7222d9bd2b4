/* Guesses which columns of a sample export file hold each row's unique ID. */
#include "base/check_digit.h"
#include "base/text.h"
#include "intake/header_text.h"
#include "intake/item_builder.h"
#include "intake/column_mapping_guess.h"
#include "intake/header_to_field_match_score.h"
#include "intake/masked_text.h"

/* A serial number with at most this many digits may restart from 1 every day. A longer one usually
 * contains its date. */
enum { DAILY_SERIAL_MAX = 10 };

/* For each record kind, the fields that together identify a record. An optional field among them
 * may be absent. */
static const struct {
    const char *kind, *fields[4];
} natural_keys[] = {
    {"loan.contract", {"contract_no"}},
    {"loan.party", {"contract_no", "role", "name"}},
    {"loan.drawdown", {"note_no"}},
    {"loan.repayment_plan", {"note_no", "plan_version", "instalment"}},
};

bool mapping_guess_is_row_id_column(const struct guessed_column_mapping *g, size_t column)
{
    for (size_t i = 0; i < g->key.columns_n; i++)
        if (g->key.column_indexes[i] == column) return true;
    return false;
}

static bool rows_have_same_id(const struct sample *s, const struct guessed_row_id_columns *key,
                              size_t row, size_t other_row)
{
    for (size_t i = 0; i < key->columns_n; i++)
        if (!bytes_eq(s->cells[row][key->column_indexes[i]],
                      s->cells[other_row][key->column_indexes[i]]))
            return false;
    return true;
}

static bool are_row_ids_unique(const struct sample *s, const struct guessed_row_id_columns *key)
{
    for (size_t row = 0; row < s->rows_n; row++) {
        for (size_t i = 0; i < key->columns_n; i++)
            if (s->cells[row][key->column_indexes[i]].n == 0) return false;
        for (size_t before = 0; before < row; before++)
            if (rows_have_same_id(s, key, row, before)) return false;
    }
    return true;
}

static struct guessed_row_id_columns make_row_id_from_column(const struct sample *s, size_t column)
{
    struct guessed_row_id_columns key = {.columns_n = 1, .column_indexes = {column}};
    key.is_unique = are_row_ids_unique(s, &key);
    return key;
}

/* Sets *out if the column could hold event numbers (unique row IDs). Dates, times, amounts and
 * personal numbers are excluded, because in a small sample they are often unique by chance. */
static enum gz_err could_hold_row_ids(const struct sample *s, size_t column, struct time now,
                                      bool *out)
{
    static const enum field_type others[] = {FIELD_DATE, FIELD_TIME, FIELD_ID_NUMBER,
                                             FIELD_CREDIT_CODE, FIELD_PHONE};
    const struct bytes           header = s->headers[column], first = s->cells[0][column];
    *out = !header_is_unsuitable_for_row_id(header) && !header_text_counts_rows(header) &&
           bytes_find(first, '.') == first.n;
    for (size_t i = 0; i < COUNT_OF(others) && *out; i++) {
        const struct kind_field         field = {.type = others[i], .document = -1};
        struct column_value_test_result fit;
        TRY(column_test_values_against_field(
            s, column, &field,
            (struct column_value_test_options){.now = now, .is_spreadsheet = true}, &fit));
        /* A column of identity numbers cannot serve as the row ID. Only full-length values count as
         * such, or a serial number like T20250001 would be taken for a passport number. */
        if (others[i] != FIELD_ID_NUMBER || first.n == ID_NUMBER_SIZE)
            *out = !column_values_mostly_fit_field(&fit);
    }
    return GZ_OK;
}

enum gz_err guess_row_id_column_by_header(const struct sample *s, struct time now,
                                          struct guessed_column_mapping *g)
{
    unsigned best = NAME_NONE;
    if (!s->has_header) {
        bool may = false;
        TRY(could_hold_row_ids(s, 0, now, &may));
        if (may) g->key = make_row_id_from_column(s, 0);
        return GZ_OK;
    }
    for (size_t i = 0; i < s->columns_n; i++) {
        const unsigned score = header_score_as_row_id(s->headers[i]);
        bool           may = score >= NAME_SYNONYM;
        if (score <= best) continue;
        const struct guessed_row_id_columns key = make_row_id_from_column(s, i);
        if (!may && key.is_unique) TRY(could_hold_row_ids(s, i, now, &may));
        if (!may) continue;
        g->key = key;
        g->key.is_named_by_header = score >= NAME_SYNONYM;
        best = score;
    }
    return GZ_OK;
}

static size_t find_column_by_field_name(const struct guessed_column_mapping *g, const char *name)
{
    const struct kind_field *field = kind_field_named(g->kind, bytes_str(name));
    return field == NULL ? GUESS_NONE : mapping_guess_get_column_of_field(g, field);
}

static bool holds_short_serial_numbers(const struct sample *s, size_t column)
{
    for (size_t row = 0; row < s->rows_n; row++) {
        const struct bytes cell = s->cells[row][column];
        if (cell.n > DAILY_SERIAL_MAX) return false;
        for (size_t i = 0; i < cell.n; i++)
            if (cell.p[i] > '9') return false;
    }
    return true;
}

/* If the guessed row ID is only a serial number, adds the date column to it, because many core
 * banking systems restart their serial numbers every day. */
static void add_date_column_to_row_id(const struct sample *s, struct guessed_column_mapping *g)
{
    const size_t serial = g->key.column_indexes[0],
                 time = find_column_by_field_name(g, "occurred_at");
    const size_t day = time != GUESS_NONE ? time : find_column_by_field_name(g, "occurred_on");
    if (day == GUESS_NONE || !s->has_header ||
        header_score_as_row_id(s->headers[serial]) >= NAME_EXACT ||
        (g->key.is_unique && !holds_short_serial_numbers(s, serial)))
        return;
    g->key = (struct guessed_row_id_columns){
        .columns_n = 2, .column_indexes = {day, serial}, .needs_list_form = true};
}

static void choose_natural_key_as_row_id(struct guessed_column_mapping *g)
{
    size_t k = 0;
    while (k < COUNT_OF(natural_keys) && !bytes_eq(g->kind->name, bytes_str(natural_keys[k].kind)))
        k++;
    if (k == COUNT_OF(natural_keys)) return;
    struct guessed_row_id_columns key = {.needs_list_form = true};
    for (const char *const *name = natural_keys[k].fields; *name != NULL; name++) {
        const struct kind_field *field = kind_field_named(g->kind, bytes_str(*name));
        const size_t             column = find_column_by_field_name(g, *name);
        if (column != GUESS_NONE) key.column_indexes[key.columns_n++] = column;
        else if (field == NULL || field->required) return;
    }
    g->key = key;
}

/* Takes as the row key the first unassigned column whose values are unique and could be row IDs. */
static enum gz_err choose_unique_column_as_row_id(const struct sample *s, struct time now,
                                                  struct guessed_column_mapping *g)
{
    for (size_t i = 0; i < s->columns_n && g->key.columns_n == 0; i++) {
        bool may = false;
        if (mapping_guess_is_column_unassigned(s, g, i) && item_is_event_number(s->cells[0][i]))
            TRY(could_hold_row_ids(s, i, now, &may));
        if (may && make_row_id_from_column(s, i).is_unique) g->key = make_row_id_from_column(s, i);
    }
    return GZ_OK;
}

enum gz_err guess_fallback_row_id_columns(const struct sample *s, struct time now,
                                          struct guessed_column_mapping *g)
{
    if (g->key.columns_n == 0) choose_natural_key_as_row_id(g);
    if (g->key.columns_n == 0) TRY(choose_unique_column_as_row_id(s, now, g));
    if (g->key.columns_n == 0) return GZ_OK;
    if (!g->key.needs_list_form) add_date_column_to_row_id(s, g);
    /* If the row IDs contain Chinese characters, the mapping file must give their column as a YAML
     * list. Only that form allows such IDs. */
    for (size_t row = 0; row < s->rows_n; row++)
        g->key.needs_list_form |= !text_is_plain(s->cells[row][g->key.column_indexes[0]]);
    g->key.is_unique = are_row_ids_unique(s, &g->key);
    return GZ_OK;
}
