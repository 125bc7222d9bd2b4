#include "app/litigation/import/case_export.h"

#include "app/litigation/history/state/case_property.h"
#include "app/litigation/import/freeze_pairing.h"
#include "app/litigation/import/stored_case.h"
#include "app/loan/loan_memo_masking.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define MEMO_FRONT "导入的"

const char *case_export_memo_label(const char *heading)
{
    const size_t n = strlen(MEMO_FRONT);
    return strncmp(heading, MEMO_FRONT, n) == 0 && heading[n] != 0 ? heading + n : heading;
}

/* A value that a sheet cannot state stays blank, which changes nothing. */
static enum gz_err add_single_cells(struct stored_case *s, json_t *cells)
{
    const case_value_set exported = CASE_VALUE(COL_ENFORCEMENT_NUMBERS) |
                                    CASE_VALUE_RANGE(COL_FILED, COL_END) | CASE_BALANCE_VALUES;
    for (size_t column = 0; column < CASE_COLUMNS; column++) {
        const char *word = imported_case_word(&s->pool, column, s->in_force.values[column]);
        if (!(exported & CASE_VALUE(column)) || word == NULL || word[0] == 0) continue;
        const bool is_rate = case_sheet_kind.columns[column].type == FIELD_RATE;
        TRY(json_put(cells, imported_case_label(column),
                     json_sprintf("%s%s", word, is_rate ? "%" : "")));
    }
    return GZ_OK;
}

/* The items of the columns that list guarantors and freezes. */
struct list_cells {
    struct buf of[CASE_COLUMNS];
    bool       has_value[CASE_COLUMNS], has_waiting_freeze;
};

static void list_cells_fini(struct list_cells *lists)
{
    for (size_t i = 0; i < CASE_COLUMNS; i++) wiped_buf_fini(&lists->of[i]);
}

static enum gz_err add_item_to_list(struct stored_case *s, struct list_cells *lists, size_t column,
                                    const char *stored)
{
    const char *word = imported_case_word(&s->pool, column, stored);
    const bool  is_known = word != NULL && word[0] != 0;
    lists->has_value[column] |= is_known;
    return buf_add_all(&lists->of[column], lists->of[column].n > 0 ? "；" : "",
                       is_known ? word : "无");
}

/* The reader would divide such a name. */
static bool fits_into_list(const char *name, size_t column)
{
    const struct bytes separators = bytes_str(case_sheet_kind.columns[column].separators);
    for (size_t from = 0, at = 0; at < separators.n; from = at) {
        (void)text_next_rune(separators, &at);
        if (memmem(name, strlen(name), separators.p + from, at - from) != NULL) return false;
    }
    return true;
}

/* A case's freeze stands once in the export, in the row of its first loan. */
static enum gz_err add_freeze(struct stored_case *s, const struct property_freeze *f,
                              struct list_cells *lists)
{
    DEFER(wiped_buf_fini) struct buf masked = {0};
    const struct property_entry     *newest = NULL;
    if (f->end == FREEZE_END_RELEASED || !case_property_is_own(s->history, f->loan) ||
        (f->suit[0] != 0 && strcmp(f->suit, s->row.reference) != 0))
        return GZ_OK;
    FREEZE_TERM_EACH(term, case_property_list(s->history), f->id)
        if (!term->is_revoked) newest = term;
    if (newest == NULL || !fits_into_list(newest->name, COL_ASSETS)) return GZ_OK;
    struct imported_freeze cell = stored_case_read_freeze(s, newest).freeze;
    TRY(loan_memo_mask_text(&s->facts, bytes_str(newest->name), &masked));
    cell.of[FREEZE_ASSET] = pool_copy_string(&s->pool, buf_bytes(&masked));
    if (!fits_into_list(newest->owner, COL_ASSET_OWNERS)) cell.of[FREEZE_OWNER] = "";
    lists->has_waiting_freeze |= f->is_waiting;
    for (size_t field = 0; field < FREEZE_FIELDS; field++)
        TRY(add_item_to_list(s, lists, COL_ASSETS + field, cell.of[field]));
    return GZ_OK;
}

static enum gz_err add_list_cells(struct stored_case *s, json_t *cells)
{
    DEFER(list_cells_fini) struct list_cells lists = {0};
    POOL_EACH(p, s->parties) {
        const char *const *of = p->party.of;
        if (!p->is_sued || p->party.ground != GROUND_GUARANTOR ||
            loan_history_party_by_key(s->history, p->party.key)->is_mistaken ||
            !fits_into_list(of[PARTY_NAME], COL_GUARANTORS))
            continue;
        TRY(add_item_to_list(s, &lists, COL_GUARANTORS, of[PARTY_NAME]));
        TRY(add_item_to_list(s, &lists, COL_GUARANTEES, of[PARTY_GUARANTEE]));
    }
    POOL_EACH(f, case_property_list(s->history)->freezes) TRY(add_freeze(s, f, &lists));
    lists.has_value[COL_FREEZE_RANKS] = lists.has_waiting_freeze;
    for (size_t column = 0; column < CASE_COLUMNS; column++)
        if (lists.has_value[column])
            TRY(json_put(cells, imported_case_label(column),
                         json_of_bytes(buf_bytes(&lists.of[column]))));
    return GZ_OK;
}

enum gz_err case_export_cells(const struct litigation_context *l, int64_t loan_id,
                              const char *reference, struct date today, json_t **out)
{
    DEFER(stored_case_fini) struct stored_case s = {0};
    DEFER(json_unref) json_t                  *cells = json_object();
    TRY(stored_case_read_loan(&s, l, loan_id, today));
    TRY(stored_case_read_suit(&s, l, reference));
    TRY(add_single_cells(&s, cells));
    TRY(add_list_cells(&s, cells));
    TRY(pool_check_for_failed_allocation(&s.pool));
    return json_assign_or_fail_if_null(out, json_incref(cells));
}
