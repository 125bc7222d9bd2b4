#include "app/litigation/import/case_import_check.h"

#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/case_export.h"
#include "app/litigation/import/case_gap.h"
#include "app/litigation/import/case_grouping.h"
#include "app/litigation/import/case_list_revision.h"
#include "app/litigation/import/case_number_check.h"
#include "app/litigation/import/case_rules.h"
#include "app/litigation/import/case_security_revision.h"
#include "app/litigation/import/contract_search.h"
#include "app/litigation/import/imported_entry.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/case_number.h"

#define FAULT(...)  imported_case_fault(&c->given, __VA_ARGS__)
#define TEXT(value) c->given.values[value]
#define HAS(value)  imported_case_has(&c->given, value)

/* --- the rows --------------------------------------------------------------------------------- */

enum gz_err case_import_check_open(struct case_import_check *x, const struct import_source *source)
{
    x->source = source;
    x->rows_by_number = json_object();
    TRY(case_grouping_list_rows(x));
    TRY(case_number_check_rows(x));
    TRY(pool_check_for_failed_allocation(&x->pool));
    TRY(known_branches_init(&x->branches, permission_requester_unit(&source->permit)));
    TRY(known_branches_read(&x->branches, source->l->db, source->l->settings));
    return new_officer_candidates_read(source->l->db, source->permit.head_branch, &x->officers);
}

void case_import_check_fini(struct case_import_check *x)
{
    new_officer_candidates_fini(&x->officers);
    known_branches_fini(&x->branches);
    json_decref(x->rows_by_number);
    pool_fini(&x->pool);
}

/* --- sub-branches and officers ---------------------------------------------------------------- */

/* A loan's own records override the sheet. A case without a sub-branch belongs to the one that
 * imports it, or else to the whole bank. */
static void find_branch(const struct case_import_check *x, struct checked_case *c)
{
    struct loan_branch               named = {0};
    const struct permission_request *permit = &x->source->permit;
    const struct bytes               name =
        HAS(COL_SUB_BRANCH) ? bytes_str(TEXT(COL_SUB_BRANCH)) : permission_requester_unit(permit);
    if (!HAS(COL_SUB_BRANCH) &&
        permission_target_is_in_scope(permit, &(struct permission_target){0}))
        return;
    if (known_branches_find(&x->branches, name, &named) != GZ_OK)
        FAULT(COL_SUB_BRANCH, "诉讼设置中没有该支行，或有同名支行：请核对名称，或先在“设置”中添加");
    else if (!loan_branch_is_in_user_scope(&x->source->permit, &named))
        FAULT(COL_SUB_BRANCH, "不在本人的权限范围内：请由该支行或分行的人员办理");
    if (c->lent_by.sub_branch[0] == 0) c->lent_by = named;
}

static void compare_branch(const struct case_import_check *x, const struct checked_case *c,
                           struct import_item *item)
{
    struct loan_branch named;
    const char        *given = TEXT(COL_SUB_BRANCH), *own = c->lent_by.sub_branch;
    if (given[0] == 0 || own[0] == 0 || strcmp(given, own) == 0) return;
    if (known_branches_find(&x->branches, bytes_str(given), &named) == GZ_OK &&
        strcmp(named.sub_branch, own) == 0)
        return;
    case_list_revision_note(
        item, COL_SUB_BRANCH, NULL,
        (struct import_change){.before = own, given, "导入不变更经办支行：请在贷款详情页更正"});
}

static bool is_called(const struct account *a, const char *name)
{
    return strcmp(a->person, name) == 0 || strcmp(a->name, name) == 0;
}

static void find_officer(const struct case_import_check *x, struct checked_case *c)
{
    const struct account *all = (const void *)x->officers.accounts.p;
    const bool            is_branch_known = !(c->given.wrong & CASE_VALUE(COL_SUB_BRANCH));
    size_t                found = 0;
    for (size_t i = 0; i < x->officers.accounts.n / sizeof *all; i++) {
        if (!is_called(&all[i], TEXT(COL_OFFICER))) continue;
        const struct permission_request permit =
            account_build_permission_request(&all[i], ACT_SUIT_DRAFT);
        if (is_branch_known && !loan_branch_is_in_user_scope(&permit, &c->lent_by)) continue;
        c->officer = &all[i];
        found++;
    }
    if (found == 0) FAULT(COL_OFFICER, "此人没有可办理该支行案件的经办账号：请填写一名现任经办人");
    if (found > 1) FAULT(COL_OFFICER, "有同名的经办人：请改填登录名");
}

/* --- the loan and its suits ------------------------------------------------------------------- */

/* Leaves c->stored without a history if the contract has no loan, or one that may not be used. */
static enum gz_err read_loan(const struct case_import_check *x, struct checked_case *c)
{
    const struct litigation_context *l = x->source->l;
    int64_t                          loan_id;
    c->recorded_no = import_row_text(c->row->place.row, COL_CONTRACT);
    if (c->row->place.row->cells[COL_CONTRACT].n != 1) return GZ_OK;
    enum gz_err e = import_records_find_loan(l->bank, l->db, &c->pool, &c->recorded_no, &loan_id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = loan_branch_of(l->bank, l->db, loan_id, &c->lent_by);
    if (e == GZ_OK) e = stored_case_read_loan(&c->stored, l, loan_id, c->given.today);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e == GZ_OK && (c->stored.history->parties.n == 0 ||
                       loan_branch_is_in_user_scope(&x->source->permit, &c->lent_by)))
        return GZ_OK;
    FAULT(COL_CONTRACT, "该贷款属于其他支行、已销毁或无法读取：请核对编号，或删去该行");
    stored_case_fini(&c->stored);
    c->lent_by = (struct loan_branch){0};
    return GZ_OK;
}

struct suit_search {
    const char *named;
    const char *found; /* a reference */
};

static enum gz_err note_named_suit(void *ctx, const struct suit *s)
{
    struct suit_search *search = ctx;
    if (strcmp(s->reference, search->named) == 0) search->found = search->named;
    return GZ_OK;
}

/* Only a suit that has ended without a judgment, under another number, leaves room for a new one,
 * and only for a row that shows a suit. Sets *out to the reference of the row's suit, or NULL. */
static enum gz_err find_existing_suit(struct db *db, struct checked_case *c, const char *number,
                                      const char **out)
{
    DEFER(suit_fini) struct suit newest = {0};
    const struct loan_history   *h = c->stored.history;
    struct suit_search           search = {.named = c->row->reference};
    const char                  *open = NULL, *same = NULL, *imported = NULL;
    if (search.named[0] != 0) {
        TRY(suit_list_of_loan(db, c->stored.loan_id, note_named_suit, &search));
        *out = search.found;
        return GZ_OK;
    }
    const enum gz_err e = suit_get_newest_of_loan(db, c->stored.loan_id, &newest);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK && suit_event_ending_without_judgment(h, newest.reference) == NULL)
        open = pool_copy_string(&c->pool, bytes_str(newest.reference));
    POOL_EACH(suit, h->suits) {
        if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) continue;
        if (suit_event_ending_without_judgment(h, suit->reference) == NULL) open = suit->reference;
        if (case_number_is_same(suit->case_number, number)) same = suit->reference;
        if (suit_reference_is_imported(suit->reference)) imported = suit->reference;
    }
    *out = same != NULL && (open == NULL || number[0] != 0) ? same : open;
    if (*out == NULL && !balance_row_shows_suit(c->row->place)) *out = imported;
    return GZ_OK;
}

static enum gz_err read_existing_suit(const struct case_import_check *x, struct checked_case *c)
{
    struct imported_case first_look = imported_case_empty(&c->pool, c->given.today);
    const char          *reference = NULL;
    imported_case_decode(&first_look, c->row->place.row, NULL);
    if (c->stored.history != NULL)
        TRY(find_existing_suit(x->source->l->db, c, first_look.values[COL_NUMBERS], &reference));
    if (reference == NULL && c->row->reference[0] != 0)
        FAULT(COL_CONTRACT,
              "不是“" EXPORTED_REFERENCE
              "”所指案件的合同：导入不更改合同编号，新案件请清空“" EXPORTED_REFERENCE "”");
    if (reference == NULL) return GZ_OK;
    const char *number = loan_history_suit_by_reference(c->stored.history, reference)->case_number;
    c->existing = number[0] != 0 ? number : reference;
    return stored_case_read_suit(&c->stored, x->source->l, reference);
}

/* --- a new case ------------------------------------------------------------------------------- */

static bool is_borrower(const struct loan_history *h, const char *key)
{
    const struct party_in_history *party = loan_history_party_by_key(h, key);
    return !party->is_guarantor && !party->is_owner;
}

static void compare_with_records(const struct loan_history *h, struct checked_case *c)
{
    bool has_common_borrower = false, is_known = true;
    POOL_EACH(p, c->given.parties) {
        const char *key = loan_history_find_party_key(h, bytes_str(p->key));
        const bool  owes = p->ground != GROUND_PROVIDER;
        is_known &= key != NULL || !owes;
        has_common_borrower |= key != NULL && p->ground == GROUND_BORROWER && is_borrower(h, key);
        c->given.row_in_hand = p->row;
        if (key != NULL) p->key = key;
        else if (owes && h->parties.n > 0)
            FAULT(imported_case_party_cell(p, PARTY_NAME),
                  "与系统中该合同的当事人不符：请核对名称和证件号码，漏记的先在贷款详情页补录");
    }
    c->given.row_in_hand = NULL;
    if (is_known && c->given.parties.n > 0 && !has_common_borrower)
        FAULT(COL_BORROWERS, "不是系统中该合同的借款人：请核对合同编号和姓名");
    bool        has_drawdown = false, is_lent = false;
    const char *first_day = imported_case_first_day(&c->given);
    POOL_EACH(e, h->events) {
        has_drawdown |= e->kind == EVENT_LENT;
        is_lent |= e->kind == EVENT_LENT && strcmp(iso_date_text_of(e->on).text, first_day) <= 0;
    }
    if (has_drawdown && !is_lent && first_day[0] != 0)
        FAULT(COL_FILED, "早于系统中的放款日：请核对日期和合同编号");
}

/* A sheet of defendants, securities or freezes may repeat the case number, but only a ledger shows
 * that there is a suit. */
static bool only_adds_to_case(const struct checked_case *c)
{
    const struct import_place at = c->row->place;
    const struct import_cell *cells = at.row->cells;
    if (!import_sheet_has_column(at.sheet, COL_BORROWERS) && cells[COL_PARTY].n == 0) return true;
    if (HAS(COL_COURT) || HAS(COL_PRINCIPAL) || imported_case_first_day(&c->given)[0] != 0)
        return false;
    if (cells[COL_ASSETS].n + c->given.securities.n > 0 &&
        !import_sheet_has_column(at.sheet, COL_PRINCIPAL))
        return true;
    return cells[COL_PARTY].n > 0 && cells[COL_BORROWERS].n == 0;
}

/* A bank's export may give its sued loans a case number, and leave that of the others blank. */
static bool may_be_unsued(const struct case_import_check *x, const struct checked_case *c)
{
    return x->has_row_with_suit && balance_row_is_bare(c->row->place) && !HAS(COL_COURT) &&
           !HAS(COL_PAPER) && !HAS(COL_END) && !HAS(COL_CLAIMED) && c->given.freezes.n == 0;
}

static enum gz_err check_unknown_contract(const struct case_import_check *x, struct checked_case *c)
{
    if (!(c->given.wrong & CASE_VALUE(COL_CONTRACT)))
        TRY(contract_search_question(x->source, c->row->place));
    if (may_be_unsued(x, c))
        FAULT(COL_CONTRACT,
              "系统中没有该合同，该行也没有法院、案号或诉讼日期：已起诉的请补填其中一项，"
              "尚未起诉的请另作“贷款”导入");
    return GZ_OK;
}

static enum gz_err check_new_case(const struct case_import_check *x, struct checked_case *c,
                                  struct import_item *item)
{
    if (c->stored.history == NULL) TRY(check_unknown_contract(x, c));
    if (only_adds_to_case(c)) {
        FAULT(COL_CONTRACT, "本文件和系统中都没有该合同的案件：请核对合同编号，或先导入该案");
        c->given.wrong |= CASE_VALUE(COL_BORROWERS);
    }
    case_list_revision_name_freezes(&c->given, c->stored.history);
    case_rules_check_new(&c->given);
    find_branch(x, c);
    item->verdict = IMPORT_NEW;
    if (c->stored.history != NULL) compare_with_records(c->stored.history, c);
    if (HAS(COL_OFFICER)) find_officer(x, c);
    if (c->given.faults.n == 0) TRY(case_number_check_totals(x, c));
    c->revision = case_revision_of_new(&c->given);
    return GZ_OK;
}

/* --- a case that is already there ------------------------------------------------------------- */

/* The export also lists the loans that are not sued yet. */
static bool names_only_a_loan(const struct checked_case *c)
{
    for (size_t value = COL_NUMBERS; value < CASE_VALUES; value++)
        if (HAS(value) && value != COL_WRITTEN_OFF && value != COL_MEMO &&
            value != COL_BORROWER_PHONES && !(CASE_VALUE(value) & CASE_SECURITY_VALUES))
            return false;
    return c->stored.history != NULL && !HAS(COL_OFFICER);
}

static void add_notice(struct import_item *item, const char *sentence)
{
    POOL_APPEND(&item->pool, item->notices, &sentence);
}

static enum gz_err compare_case(const struct case_import_check *x, struct checked_case *c,
                                struct import_item *item)
{
    const struct stored_case *s = &c->stored;
    const bool                is_imported = suit_reference_is_imported(s->row.reference);
    if (is_called(&s->officer, TEXT(COL_OFFICER)) || s->row.id == 0) TEXT(COL_OFFICER) = "";
    /* The list takes these two from the complaint. */
    if (!suit_reference_is_entered(s->row.reference)) TEXT(COL_COURT) = TEXT(COL_CLAIMED) = "";
    if (!is_imported) add_notice(item, CASE_IS_NOT_IMPORTED "。");
    if (is_imported && HAS(COL_OFFICER) && s->setters[COL_OFFICER] == SET_BY_IMPORT)
        find_officer(x, c);
    if (c->officer != NULL && strcmp(c->officer->person, s->officer.person) != 0)
        TEXT(COL_OFFICER) = c->officer->person;
    if (is_imported) TRY(case_number_check_totals(x, c));
    compare_branch(x, c, item);
    c->revision = case_revision_of_stored(&c->given, &c->stored, item);
    if (!(c->revision.changed & CASE_VALUE(COL_OFFICER))) c->officer = NULL;
    return GZ_OK;
}

/* --- the row ---------------------------------------------------------------------------------- */

static void set_aside(struct checked_case *c, size_t column, const char *cause)
{
    import_sheet_set_aside(c->row->place.sheet, c->row->place.row, column, cause);
    TEXT(column) = "";
}

static void set_aside_impossible_totals(struct checked_case *c)
{
    if (HAS(COL_CLAIMED) && !imported_case_is_above_zero(&c->given, COL_CLAIMED))
        set_aside(c, COL_CLAIMED, "应大于 0");
    if (strcmp(TEXT(COL_WRITTEN_OFF), iso_date_text_of(c->given.today).text) > 0)
        set_aside(c, COL_WRITTEN_OFF, "晚于今天");
}

/* `changes` has one change for each of the row's memos. */
static void withhold_memos(struct checked_case *c, struct import_change *changes)
{
    const bool is_imported = suit_reference_is_imported(c->stored.row.reference);
    size_t     kept_n = 0;
    for (size_t i = 0; i < c->memos.n; i++) {
        if (!is_imported) changes[i].conflict = CASE_IS_NOT_IMPORTED;
        else if (c->revision.is_row_outdated && c->memos.all[i].replaced_id != 0)
            changes[i].conflict = ROW_IS_OUTDATED;
        else c->memos.all[kept_n++] = c->memos.all[i];
    }
    c->memos.n = kept_n;
}

static bool is_kept_as_memo(const struct checked_case *c, const struct import_cell *cell,
                            size_t column)
{
    if (cell->written == NULL) return false;
    if (cell->set_aside != NULL) return true;
    if (column == COL_MEMO || column == COL_WRITE_OFF_MARK) return cell->n > 0;
    return (CASE_VALUE(column) & c->given.unused) != 0 && cell->n > 0;
}

static void collect_memos_of_row(struct checked_case *c, struct import_place place,
                                 struct import_item *item)
{
    for (size_t column = 0; column < CASE_COLUMNS; column++)
        if (is_kept_as_memo(c, &place.row->cells[column], column))
            imported_memos_add(&c->memos, item, import_sheet_label(place.sheet, column),
                               place.row->cells[column].written);
    imported_memos_add(&c->memos, item, "仲裁", c->given.arbitration);
    POOL_EACH(text, place.row->texts)
        if (c->row->reference[0] == 0 || strcmp(text->label, EXPORTED_REFERENCE) != 0)
            imported_memos_add(&c->memos, item, case_export_memo_label(text->label), text->text);
}

static enum gz_err collect_memos(const struct case_import_check *x, struct checked_case *c,
                                 struct import_item *item)
{
    POOL_EACH(place, item->rows) collect_memos_of_row(c, *place, item);
    if (c->stored.history == NULL) return GZ_OK;
    const size_t first = item->changes.n;
    c->memos.is_from_export = c->row->reference[0] != 0;
    TRY(imported_memos_compare(&c->memos, item, x->source->l, c->stored.loan_id));
    if (c->revision.stored == NULL) item->changes.n = first;
    else if (c->memos.n > 0) withhold_memos(c, &item->changes.all[first]);
    return GZ_OK;
}

/* A row that calls a stranger the borrower has a wrong contract number. */
static void check_borrower_of_party_row(const struct checked_case *c, struct import_place place)
{
    const struct import_cell *listed = &c->row->place.row->cells[COL_BORROWERS];
    const char               *name = import_row_text(place.row, COL_PARTY),
               *number = import_row_text(place.row, COL_PARTY_ID);
    if (strcmp(import_row_text(place.row, COL_PARTY_ROLE), ROLE_WORD_BORROWER) != 0) return;
    POOL_EACH(known, *listed)
        if (strcmp(*known, name) == 0) return;
    POOL_EACH(known, c->stored.parties)
        if (strcmp(known->party.of[PARTY_NAME], name) == 0 ||
            (number[0] != 0 && strcmp(known->party.of[PARTY_NUMBER], number) == 0))
            return;
    if (listed->n + c->stored.parties.n > 0)
        import_sheet_fault(place.sheet, place.row, COL_PARTY,
                           "不是该合同的借款人：请核对合同编号；共同借款人请写明身份");
}

static void add_further_rows(struct checked_case *c, struct stored_case *stored,
                             struct import_item *item)
{
    POOL_EACH(place, c->row->further) {
        if (place->row->is_wrong) continue;
        case_gap_set_aside_party_cells(place->row);
        case_gap_set_aside_freeze_cells(place->row);
        imported_case_add_row(&c->given, place->row);
        case_gap_set_aside_freezes(&c->given, stored, place->row);
        for (size_t column = 0; column < CASE_COLUMNS; column++) {
            const char    *cause = place->row->cells[column].set_aside;
            const unsigned traits = case_sheet_kind.columns[column].traits;
            if (cause == NULL || (traits & COLUMN_FURTHER) == 0) continue;
            if ((traits & COLUMN_LENIENT) != 0)
                cause = imported_entry_format(item, "%s%s，仅存为备注。",
                                              imported_case_label(column), cause);
            imported_entry_notice(item, cause);
        }
    }
    POOL_EACH(place, item->rows) check_borrower_of_party_row(c, *place);
}

static void refuse_second_row(struct checked_case *c)
{
    const struct case_row *row = c->row;
    if (row->differing_column == COL_CONTRACT)
        FAULT(COL_CONTRACT,
              "与第 %u 行重复：每个合同只导入一件案件，另案请导入后登记；"
              "补充当事人的行，须有“当事人身份”列",
              row->duplicate_of);
    else
        FAULT(row->differing_column,
              "与同一合同的第 %u 行不同：补充查封或当事人的行，此列须与之相同或留空；%s",
              row->duplicate_of,
              row->differing_column == COL_BORROWERS ? "补充当事人的，须有“当事人身份”列"
                                                     : "另案请导入后登记");
}

enum gz_err case_import_check_row(struct case_import_check *x, struct checked_case *c,
                                  struct import_item *item)
{
    c->given = imported_case_empty(&c->pool, date_in_beijing(x->source->now));
    if (c->row->duplicate_of != 0) refuse_second_row(c);
    case_gap_set_aside_party_cells(c->row->place.row);
    case_gap_set_aside_freeze_cells(c->row->place.row);
    TRY(read_loan(x, c));
    TRY(read_existing_suit(x, c));
    const bool is_compared = c->existing != NULL;
    imported_case_decode(&c->given, c->row->place.row, is_compared ? &c->stored.in_force : NULL);
    if (c->row->duplicate_of != 0 && c->row->differing_column != COL_CONTRACT) return GZ_OK;
    set_aside_impossible_totals(c);
    if (!is_compared && names_only_a_loan(c)) {
        item->verdict = IMPORT_EQUAL;
        add_notice(item, "该行没有经办人、案号和诉讼日期，按尚未起诉处理，不导入。");
        return GZ_OK;
    }
    if (!is_compared && c->stored.history != NULL && !balance_row_shows_suit(c->row->place))
        FAULT(COL_CONTRACT,
              "该贷款没有案件，该行也没有法院、案号或诉讼日期：已起诉的请补填其中一项");
    if (is_compared) case_gap_take_damages_out_of_costs(&c->given, &c->stored);
    if (is_compared) balance_row_complete_case(&c->given, &c->stored, item);
    case_gap_set_aside(&c->given, is_compared ? &c->stored : NULL, c->row->place.row);
    add_further_rows(c, is_compared ? &c->stored : NULL, item);
    TRY(is_compared ? compare_case(x, c, item) : check_new_case(x, c, item));
    TRY(case_security_revision_compare(
        x->source->l, (struct security_revision){&c->given, &c->stored, &c->revision, &c->memos},
        item));
    TRY(collect_memos(x, c, item));
    if (is_compared) item->verdict = import_comparison_verdict(item);
    return pool_check_for_failed_allocation(&c->pool);
}
