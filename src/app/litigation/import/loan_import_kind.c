/* The import of loans that are not yet sued, with their plans, repayments and scans, and of sheets
 * of balances. An item is one contract. docs/dev/loan-import.md describes the steps. */
#include <stdio.h>
#include <string.h>

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/import_comparison.h"
#include "app/litigation/import/import_outcome.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_revision.h"
#include "app/litigation/import/row_view.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/loan_access_scope.h"
#include "app/people/known_branches.h"
#include "base/beijing.h"
#include "host/json_ref.h"

enum { LOAN_ROWS_MAX = 5000, LOANS_PER_COMMIT = 5 };

struct loan_import {
    const struct import_source   *source;
    struct loan_grouping          grouping;
    struct known_branches         branches;
    struct new_officer_candidates officers;
};
struct loan_plan {
    struct imported_loan  loan;
    struct loan_facts     stored;
    struct import_records records;
};

static enum gz_err open_loan_import(void *state, struct import_source *source, size_t *items_n)
{
    struct loan_import *x = state;
    x->source = source;
    TRY(known_branches_init(&x->branches, permission_requester_unit(&source->permit)));
    TRY(known_branches_read(&x->branches, source->l->db, source->l->settings));
    TRY(new_officer_candidates_read(source->l->db, source->permit.head_branch, &x->officers));
    TRY(loan_grouping_init(&x->grouping, source));
    *items_n = x->grouping.n;
    return GZ_OK;
}

static void close_loan_import(void *state)
{
    struct loan_import *x = state;
    loan_grouping_fini(&x->grouping);
    known_branches_fini(&x->branches);
    new_officer_candidates_fini(&x->officers);
}

static void release_loan_plan(void *plan)
{
    struct loan_plan *p = plan;
    import_records_fini(&p->records);
    loan_facts_fini(&p->stored);
}

/* --- refusing a loan -------------------------------------------------------------------------- */

/* A loan of which only scans have come has no row to carry a fault. */
static void refuse_loan(struct import_item *item, const char *cause)
{
    item->verdict = IMPORT_WRONG;
    if (item->rows.n == 0) POOL_APPEND(&item->pool, item->stops, &cause);
    else
        import_sheet_fault(item->rows.all->sheet, item->rows.all->row, COLUMN_CONTRACT, "%s",
                           cause);
}

static bool is_refused(const struct import_item *item)
{
    POOL_EACH(at, item->rows)
        if (at->row->is_wrong) return true;
    return item->verdict == IMPORT_WRONG;
}

/* --- the stored loan, its sub-branch and its officer ------------------------------------------ */

static enum gz_err read_stored_loan(const struct loan_import *x, struct loan_plan *p,
                                    struct import_item *item)
{
    const struct litigation_context *l = x->source->l;
    const char                      *why;
    int64_t                          loan_id;
    enum gz_err                      e =
        import_records_find_loan(l->bank, l->db, &item->pool, &p->records.contract_no, &loan_id);
    if (e == GZ_OK) e = loan_version_get(l->db, loan_id, &item->version);
    if (e == GZ_OK || e == GZ_MISSING)
        e = import_records_read_facts(&p->records, l->db, &p->stored, &why);
    const struct voucher_record *contract = e == GZ_OK ? loan_contract_or_ledger(&p->stored) : NULL;
    if (contract != NULL) e = loan_branch_of(l->bank, l->db, p->stored.matter_id, &item->lent_by);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_OK ||
        (contract != NULL && !loan_branch_is_in_user_scope(&x->source->permit, &item->lent_by))) {
        item->lent_by = (struct loan_branch){0};
        refuse_loan(item, "该贷款属于其他支行、已销毁或无法读取：请核对编号，或删去该行");
        return GZ_OK;
    }
    if (contract == NULL) return GZ_OK;
    p->records.contract_no =
        pool_copy_string(&item->pool, voucher_recorded(contract, BYTES_LIT("contract_no")));
    if (item->borrower == NULL)
        item->borrower =
            pool_copy_string(&item->pool, loan_field_value(&p->stored, contract, "borrower.name"));
    return GZ_OK;
}

static void set_contract_value(struct imported_entry *contract, const char *field, const char *text)
{
    imported_entry_set(
        contract,
        (struct imported_value){field, pool_copy_string(&contract->item->pool, bytes_str(text)),
                                contract->place, LOANS_SUB_BRANCH, VALUE_AT_FIRST});
}

/* A new loan without a sub-branch belongs to the one that imports it, or else to the whole bank. */
static void find_branch(const struct loan_import *x, struct loan_plan *p, struct import_item *item)
{
    const struct permission_request *permit = &x->source->permit;
    struct imported_entry           *contract = p->loan.contract;
    struct imported_value           *named = imported_entry_find(contract, "sub_branch");
    const struct import_place        at = contract->place;
    const bool                       is_new = loan_contract_or_ledger(&p->stored) == NULL;
    struct loan_branch               found = item->lent_by;
    enum gz_err                      e = GZ_OK;
    const bool is_as_stored = named != NULL && strcmp(named->text, found.sub_branch) == 0;
    if (named != NULL && !is_as_stored)
        e = known_branches_find(&x->branches, bytes_str(named->text), &found);
    if (named == NULL && is_new &&
        !permission_target_is_in_scope(permit, &(struct permission_target){0}))
        e = known_branches_find(&x->branches, permission_requester_unit(permit), &found);
    if (e != GZ_OK)
        import_sheet_fault(at.sheet, at.row, LOANS_SUB_BRANCH,
                           "没有该支行，或有同名支行：请选择对应的支行，或先在“设置”中添加");
    else if (!loan_branch_is_in_user_scope(permit, &found))
        import_sheet_fault(at.sheet, at.row, LOANS_SUB_BRANCH,
                           "不在本人的权限范围内：请由该支行或分行的人员办理");
    if (is_new) item->lent_by = found;
    if (named == NULL) set_contract_value(contract, "sub_branch", found.sub_branch);
    else named->text = pool_copy_string(&item->pool, bytes_str(found.sub_branch));
    set_contract_value(contract, "lender", found.lender);
}

/* Only a suit has an officer, namely whoever drafts it. Until then his name is a memo. */
static void keep_officer(const struct loan_import *x, struct imported_loan *loan)
{
    const struct import_place at = loan->contract->place;
    const char               *named = import_row_text(at.row, LOANS_OFFICER), *person = named;
    const struct account     *all = (const void *)x->officers.accounts.p;
    if (named[0] == 0) return;
    for (size_t i = 0; i < x->officers.accounts.n / sizeof *all; i++) {
        const struct permission_request permit =
            account_build_permission_request(&all[i], ACT_SUIT_DRAFT);
        const bool is_named = strcmp(all[i].person, named) == 0 || strcmp(all[i].name, named) == 0;
        if (is_named && loan_branch_is_in_user_scope(&permit, &loan->item->lent_by))
            person = all[i].person;
    }
    imported_memos_add(&loan->memos, loan->item, "经办人", person);
}

/* --- checking and writing one loan ------------------------------------------------------------ */

static void count_rows(const struct imported_loan *loan)
{
    const struct {
        const char *label, *unit;
        size_t      n;
    } counts[] = {{"借据", "笔", loan->notes.n},
                  {"还款计划", "期", loan->instalments.n},
                  {"还款", "笔", loan->repayments.n}};
    for (size_t i = 0; i < COUNT_OF(counts); i++) {
        const struct import_fact fact = {
            counts[i].label,
            imported_entry_format(loan->item, "%zu %s", counts[i].n, counts[i].unit)};
        if (counts[i].n > 0) POOL_APPEND(&loan->item->pool, loan->item->facts, &fact);
    }
}

static bool begins_with_view(const struct import_item *item)
{
    return item->rows.n > 0 && item->rows.all->row->origin != NULL;
}

/* Only a row of loans brings a new contract. A balance alone does not tell whether it is sued. */
static enum gz_err check_unknown_contract(struct loan_import *x, const struct loan_group *group,
                                          struct import_item *item)
{
    if (x->grouping.source != NULL) TRY(loan_grouping_refuse_twins(&x->grouping, group));
    if (item->borrower != NULL) return GZ_OK;
    if (!begins_with_view(item)) refuse_loan(item, "没有该合同：请核对编号，或与“贷款”表一并导入");
    else if (!is_refused(item))
        refuse_loan(item, "系统中没有该合同：请核对编号；首次导入的，请把“本表内容”改为“贷款”"
                          "（尚未起诉）或“案件台账”（已起诉）");
    item->verdict = IMPORT_WRONG;
    if (begins_with_view(item))
        item->borrower = row_view_text(item->rows.all[0], BALANCES_BORROWER);
    return GZ_OK;
}

static enum gz_err read_loan(struct loan_import *x, const struct loan_group *group,
                             struct loan_plan *p, struct import_item *item)
{
    item->contract_no = group->contract_no;
    POOL_EACH(at, group->rows) {
        const bool is_own = at->sheet->kind == &loans_sheet_kind || !balance_row_is_bare(*at);
        const struct import_place row = is_own ? *at : row_view_make(item, *at, &loans_sheet_kind);
        if (row.row == NULL) return GZ_MEMORY;
        POOL_APPEND(&item->pool, item->rows, &row);
    }
    if (group->rows.n > 0 && group->rows.all->sheet->kind == &loans_sheet_kind)
        item->borrower = import_row_text(group->rows.all->row, LOANS_BORROWER);
    TRY(read_stored_loan(x, p, item));
    if (item->verdict != IMPORT_WRONG && loan_contract_or_ledger(&p->stored) == NULL)
        TRY(check_unknown_contract(x, group, item));
    if (group->rows.n > LOAN_ROWS_MAX) refuse_loan(item, "同一合同超过 5,000 行：请核对合同编号");
    if (item->verdict == IMPORT_WRONG) return GZ_OK;
    TRY(imported_loan_read(&p->loan));
    count_rows(&p->loan);
    if (p->loan.contract == NULL) return GZ_OK;
    find_branch(x, p, item);
    if (!p->loan.contract->place.row->cells[LOANS_SUB_BRANCH].is_wrong) keep_officer(x, &p->loan);
    return GZ_OK;
}

static enum gz_err check_group(struct loan_import *x, const struct loan_group *group,
                               enum import_purpose purpose, struct import_item *item)
{
    const struct litigation_context *l = x->source->l;
    struct loan_plan                *p = item->plan = pool_alloc(&item->pool, sizeof *p);
    if (p == NULL) return GZ_MEMORY;
    p->loan = (struct imported_loan){item, .today = date_in_beijing(x->source->now)};
    p->records = (struct import_records){l->bank, x->source->now, group->contract_no, .author = ""};
    TRY(read_loan(x, group, p, item));
    if (is_refused(item)) return pool_check_for_failed_allocation(&item->pool);
    DEFER(json_unref) json_t *edits = NULL;
    if (p->stored.rows.records_n > 0)
        TRY(suit_manual_edits_read(l->bank, l->db, p->stored.matter_id, &edits));
    TRY(loan_revision_make(
        &(struct loan_revision){&p->loan, item, &p->stored, edits, .records = &p->records}, group));
    if (p->records.faults.n > 0) item->verdict = IMPORT_WRONG;
    if (is_refused(item)) return GZ_OK;
    if (p->stored.rows.records_n > 0) {
        TRY(imported_memos_compare(&p->loan.memos, item, l, p->stored.matter_id));
        item->verdict = import_comparison_verdict(item);
    }
    TRY(import_balances_explain_zeros(x->source, &p->stored, &p->records, item));
    TRY(import_balances_add_records(item, &p->records));
    /* Only the check finds out which scans are used. */
    if (group->scans.n == 0) item->records = &p->records;
    item->memos = &p->loan.memos;
    return purpose == IMPORT_TO_PREVIEW ? import_outcome_calculate(l, &p->records, item) : GZ_OK;
}

enum gz_err loan_import_kind_check_row(const struct import_source *source, struct import_place at,
                                       enum import_purpose purpose, struct import_item *item)
{
    const struct loan_group group = {import_row_text(at.row, COLUMN_CONTRACT), .rows = {&at, 1}};
    item->handed_to = &loan_import_kind;
    TRY(check_group(&(struct loan_import){.source = source}, &group, purpose, item));
    row_view_restore_rows(item);
    return GZ_OK;
}

/* Plans, repayments and scans are a loan's, and so is a row of loans that comes with them. */
static enum gz_err check_loan(void *state, size_t index, enum import_purpose purpose,
                              struct import_item *item)
{
    struct loan_import      *x = state;
    const struct loan_group *group = &x->grouping.all[index];
    enum balance_owner       owner = OWNER_UNKNOWN;
    size_t                   bare_n = 0;
    const bool               has_balance = group->rows.n > 0 &&
                                           group->rows.all->sheet->kind == &loans_sheet_kind &&
                                           group->rows.all->row->cells[LOANS_PRINCIPAL].n > 0;
    POOL_EACH(at, group->rows) bare_n += balance_row_is_bare(*at);
    if (bare_n > 0 || has_balance)
        TRY(balance_row_find_owner(x->source, group->contract_no, &owner));
    if (owner == OWNER_CASE && bare_n == group->rows.n && group->scans.n == 0 &&
        bare_n <= LOAN_ROWS_MAX) {
        POOL_EACH(at, group->rows) POOL_APPEND(&item->pool, item->rows, at);
        TRY(pool_check_for_failed_allocation(&item->pool));
        return balance_row_check_for_case(x->source, purpose, item);
    }
    POOL_EACH(at, group->rows)
        if (owner == OWNER_CASE && at->sheet->kind == &balances_sheet_kind)
            import_sheet_fault(at->sheet, at->row, COLUMN_CONTRACT,
                               "该合同是导入的案件：其余额请与其他表和扫描件分开上传");
    TRY(check_group(x, group, purpose, item));
    if (owner == OWNER_CASE && has_balance)
        imported_entry_notice(
            item,
            "该合同是导入的案件，本行不更新案件的余额：需要更新的，请把“本表内容”改为“余额表”");
    row_view_restore_rows(item);
    return GZ_OK;
}

static enum gz_err write_loan(const struct import_item *item, const struct import_writing *w)
{
    struct loan_plan *p = item->plan;
    int64_t           loan_id;
    p->records.author = w->author->name;
    TRY(import_records_write(&p->records, w->db, w->now, &loan_id));
    return imported_memos_write(&p->loan.memos, w, loan_id != 0 ? loan_id : p->stored.matter_id);
}

const struct import_kind loan_import_kind = {
    .name = "loans",
    .label = "贷款",
    .sheet_kinds =
        (const struct sheet_kind *const[]){&loans_sheet_kind, &plans_sheet_kind,
                                           &repayments_sheet_kind, &balances_sheet_kind, NULL},
    .takes_scans = true,
    .state_size = sizeof(struct loan_import),
    .items_per_commit = LOANS_PER_COMMIT,
    .open = open_loan_import,
    .close = close_loan_import,
    .check = check_loan,
    .write = write_loan,
    .release_plan = release_loan_plan};
