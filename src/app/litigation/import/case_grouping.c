#include "app/litigation/import/case_grouping.h"

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/contract_search.h"
#include "app/litigation/import/row_view.h"
#include "app/litigation/import/sheet_assignment.h"
#include "base/folded_number.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct grouped_row {
    struct case_row row;
    size_t          first; /* the index of its contract's first row */
    size_t          own;   /* in that first row: the index of the contract's own row */
    bool            is_further;
};
struct grouped_rows {
    struct grouped_row *all;
    size_t              n;
};

/* --- comparing two rows of a contract --------------------------------------------------------- */

static const size_t item_names[] = {COL_ASSETS,     COL_GUARANTORS, COL_PARTY,   COL_MORTGAGED,
                                    COL_MORTGAGORS, COL_PLEDGED,    COL_PLEDGORS};

static bool is_column_of_case(size_t column)
{
    return column != COL_CONTRACT && column != COL_MEMO &&
           (case_sheet_kind.columns[column].traits & COLUMN_FURTHER) == 0;
}

/* Of two rows that tell as much, one that names no thing or party cannot be the further row. */
static size_t weigh_row(const struct import_row *row)
{
    size_t filled = 0, items = 0;
    for (size_t i = 0; i < COUNT_OF(item_names); i++) items += row->cells[item_names[i]].n;
    for (size_t column = 0; column < CASE_COLUMNS; column++)
        filled += is_column_of_case(column) && row->cells[column].written != NULL;
    return 2 * filled + (items == 0);
}

/* A sheet of freezes may name only one of the borrowers, or of the case numbers. */
static bool repeats_cell(const struct import_cell *cell, const struct import_cell *own)
{
    POOL_EACH(value, *cell) {
        bool is_known = false;
        POOL_EACH(known, *own) is_known |= strcmp(*value, *known) == 0;
        if (!is_known) return false;
    }
    return true;
}

/* A second row with the same balance and the same guarantors may be a second note, whose debt would
 * be lost. */
static bool adds_item(const struct import_row *row, const struct import_row *own)
{
    const bool has_balance = row->cells[COL_PRINCIPAL].n > 0;
    for (size_t i = 0; i < COUNT_OF(item_names); i++) {
        const struct import_cell *names = &row->cells[item_names[i]];
        if (names->n > 0 && !(has_balance && repeats_cell(names, &own->cells[item_names[i]])))
            return true;
    }
    return false;
}

/* Returns CASE_COLUMNS for a further row, and COL_CONTRACT for one that adds nothing. */
static size_t find_differing_column(const struct import_row *row, const struct import_row *own)
{
    if (!adds_item(row, own)) return COL_CONTRACT;
    size_t column = 0;
    while (column < CASE_COLUMNS &&
           (!is_column_of_case(column) || repeats_cell(&row->cells[column], &own->cells[column])))
        column++;
    return column;
}

/* The fullest row is the contract's own. But of two suits in one sheet, the first is. */
static bool displaces(struct import_place later, struct import_place own)
{
    return weigh_row(later.row) > weigh_row(own.row) &&
           (later.sheet != own.sheet || find_differing_column(own.row, later.row) == CASE_COLUMNS);
}

/* --- grouping --------------------------------------------------------------------------------- */

/* A bank's own sheet may number its cases under the same heading. */
static enum gz_err find_exported_reference(struct db *db, struct case_row *row)
{
    POOL_EACH(text, row->place.row->texts) {
        DEFER(suit_fini) struct suit suit = {0};
        if (strcmp(text->label, EXPORTED_REFERENCE) != 0) continue;
        const enum gz_err e = suit_get(db, bytes_str(text->text), &suit);
        if (e == GZ_OK) row->reference = text->text;
        else if (e != GZ_MISSING) return e;
    }
    return GZ_OK;
}

/* A ledger without contract numbers names its cases by their notes, and a note may be a stored
 * loan's. Its number then stays among the row's texts. */
static enum gz_err find_contracts_of_notes(const struct import_source *source,
                                           struct import_sheet        *s)
{
    const struct file_column *column = s->kind == NULL ? NULL : s->layout->of_field[COL_CONTRACT];
    if (column == NULL ||
        sheet_assignment_field_of(&balances_sheet_kind, column->name) != COLUMN_NOTE)
        return GZ_OK;
    POOL_EACH(row, s->rows) {
        const struct import_text note = {column->name, import_row_text(row, COL_CONTRACT)};
        bool                     is_found = false;
        if (row->cells[COL_CONTRACT].n == 1)
            TRY(contract_search_by_note(source, (struct import_place){s, row}, note.text,
                                        &is_found));
        if (is_found && strcmp(note.text, import_row_text(row, COL_CONTRACT)) != 0)
            POOL_APPEND(s->pool, row->texts, &note);
    }
    return GZ_OK;
}

/* `seen` has the keys of the contracts, and now also that of this note. */
static enum gz_err find_whether_other_note(const char *contract_key, json_t *seen,
                                           struct case_row *row)
{
    DEFER(buf_fini) struct buf key = {0};
    const char                *note = row_view_text(row->place, COLUMN_NOTE);
    if (note[0] == 0) return GZ_OK;
    TRY(buf_add_all(&key, contract_key, "\n"));
    TRY(folded_number_add(bytes_str(note), &key));
    TRY(buf_add_byte(&key, 0));
    const size_t known_n = json_object_size(seen);
    TRY(json_put(seen, (const char *)key.p, json_null()));
    row->is_other_note = json_object_size(seen) > known_n;
    return GZ_OK;
}

/* An export has a row for each of a loan's suits. */
static enum gz_err add_row(struct case_import_check *x, struct import_place place,
                           json_t *first_by_contract, struct grouped_rows *rows)
{
    DEFER(buf_fini) struct buf key = {0};
    struct grouped_row         added = {{place, .reference = ""}, rows->n, .own = rows->n};
    int                        first;
    TRY(find_exported_reference(x->source->l->db, &added.row));
    TRY(folded_number_add(bytes_str(import_row_text(place.row, COL_CONTRACT)), &key));
    TRY(buf_add_all(&key, " ", added.row.reference));
    const char *name = pool_copy_string(&x->pool, buf_bytes(&key));
    if (rows->all != NULL && json_unpack(first_by_contract, "{s:i}", name, &first) == 0) {
        size_t *own = &rows->all[first].own;
        added.first = (size_t)first;
        if (displaces(place, rows->all[*own].row.place)) *own = rows->n;
    } else TRY(json_put(first_by_contract, name, json_integer((json_int_t)rows->n)));
    if (balance_row_is_bare(place))
        TRY(find_whether_other_note(name, first_by_contract, &added.row));
    x->has_row_with_suit |= balance_row_shows_suit(place);
    POOL_APPEND(&x->pool, *rows, &added);
    return pool_check_for_failed_allocation(&x->pool);
}

static void join_own_row(struct case_import_check *x, struct grouped_row *other,
                         struct case_row *own)
{
    const size_t column = find_differing_column(other->row.place.row, own->place.row);
    other->is_further = column == CASE_COLUMNS;
    if (other->is_further) POOL_APPEND(&x->pool, own->further, &other->row.place);
    other->row.duplicate_of = own->place.row->line;
    other->row.differing_column = column;
}

enum gz_err case_grouping_list_rows(struct case_import_check *x)
{
    DEFER(json_unref) json_t   *first_by_contract = json_object();
    const struct import_source *source = x->source;
    struct grouped_rows         rows = {0};
    TRY(contract_search_prepare(source));
    for (struct import_sheet *s = source->sheets; s < source->sheets + source->sheets_n; s++) {
        TRY(find_contracts_of_notes(source, s));
        POOL_EACH(row, s->rows)
            TRY(add_row(x, (struct import_place){s, row}, first_by_contract, &rows));
    }
    POOL_EACH(one, rows) {
        struct grouped_row *own = &rows.all[rows.all[one->first].own];
        if (one != own) join_own_row(x, one, &own->row);
    }
    POOL_EACH(one, rows)
        if (!one->is_further) POOL_APPEND(&x->pool, x->rows, &one->row);
    return pool_check_for_failed_allocation(&x->pool);
}
