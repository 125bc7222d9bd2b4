#include "app/litigation/import/reading_digest.h"

#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/people/known_branches.h"
#include "base/beijing.h"
#include "host/json_type_conversions.h"
#include "litigation/reference_data.h"

static void add_text(struct hasher *h, const char *text)
{
    if (text == NULL) text = "";
    hasher_add(h, (struct bytes){(const uint8_t *)text, strlen(text) + 1});
}

static void add_number(struct hasher *h, uint64_t number)
{
    hasher_add(h, (struct bytes){(const uint8_t *)&number, sizeof number});
}

static void add_row(struct hasher *h, const struct import_row *row, size_t columns_n)
{
    add_number(h, row->line);
    add_number(h, row->is_wrong + 2U * row->shares_amounts);
    for (size_t i = 0; i < columns_n; i++) {
        const struct import_cell *cell = &row->cells[i];
        if (cell->n == 0 && cell->written == NULL) continue;
        add_number(h, i);
        add_text(h, cell->written);
        POOL_EACH(value, *cell) add_text(h, *value);
    }
    POOL_EACH(text, row->texts) {
        add_text(h, text->label);
        add_text(h, text->text);
    }
}

static void add_sheet(struct hasher *h, const struct import_sheet *sheet)
{
    if (sheet->kind == NULL) return;
    add_text(h, sheet->name);
    add_text(h, sheet->kind->name);
    for (size_t i = 0; i < sheet->kind->columns_n; i++)
        add_number(h, import_sheet_has_column(sheet, i));
    POOL_EACH(row, sheet->rows) add_row(h, row, sheet->kind->columns_n);
}

static void add_access(struct hasher *h, const struct permission_request *permit)
{
    const bool is_wide = permission_target_is_in_scope(permit, &(struct permission_target){0});
    add_number(h, is_wide);
    if (!is_wide) hasher_add(h, permission_requester_unit(permit));
}

static enum gz_err add_branches_and_officers(struct hasher *h, const struct import_reading *r)
{
    DEFER(new_officer_candidates_fini) struct new_officer_candidates officers = {0};
    DEFER(known_branches_fini) struct known_branches                 branches = {0};
    TRY(known_branches_init(&branches, (struct bytes){0}));
    TRY(known_branches_read(&branches, r->l->db, r->l->settings));
    TRY(new_officer_candidates_read(r->l->db, r->source.permit.head_branch, &officers));
    JSON_EACH(name, branches.form_options) add_text(h, json_string_value(name));
    const struct account *accounts = (const void *)officers.accounts.p;
    for (size_t i = 0; i < officers.accounts.n / sizeof *accounts; i++) {
        add_text(h, accounts[i].name);
        add_text(h, accounts[i].person);
        const struct permission_request permit =
            account_build_permission_request(&accounts[i], ACT_SUIT_DRAFT);
        add_access(h, &permit);
    }
    return GZ_OK;
}

enum gz_err reading_digest_take(const struct import_reading *r, struct hash *out)
{
    const struct date today = date_in_beijing(r->source.now);
    struct hasher     h;
    hasher_init(&h, SUITE_GM);
    add_text(&h, r->kind->name);
    add_number(&h, r->items_n);
    add_number(&h, r->source.scans_n);
    POOL_EACH(sheet, r->file.sheets) add_sheet(&h, sheet);
    add_number(&h, (uint64_t)date_to_days(today));
    add_number(&h, (uint64_t)earliest_due_day_not_overdue(r->l->bank, today));
    add_number(&h, screening_settings_hashes_of(r->l->settings).all_settings);
    add_number(&h, reference_data_now()->version);
    add_access(&h, &r->source.permit);
    const enum gz_err e = add_branches_and_officers(&h, r);
    *out = hasher_end(&h);
    return e;
}
