#include "app/litigation/import/case_import_check.h"

#include <stdio.h>

#include "app/litigation/history/case_identity.h"
#include "app/litigation/history/shared_case.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/import/imported_records.h"
#include "app/loan/loan_access_scope.h"
#include "app/record/loan_number.h"
#include "base/beijing.h"
#include "base/folded_number.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define FAULT(...)   IMPORTED_CASE_FAULT(c, __VA_ARGS__)
#define TEXT(column) import_row_text(c->row, column)

/* --- totals that the rows of one case repeat -------------------------------------------------- */

/* Sheets often repeat the whole case's sum on each of its rows. Nothing tells that from equal sums
 * of the contracts, so neither is counted until staff enter it. */
#define REPEATED "与同案另一合同的相同，可能是全案的总额"

static bool has_total(const struct import_row *row, enum case_column column)
{
    return strpbrk(import_row_text(row, column), "123456789") != NULL;
}

/* Notes the row's total under one of its case numbers. `first_rows` maps such keys to indexes. */
static enum gz_err note_total(struct case_import_check *x, size_t index, enum case_column column,
                              const char *number, json_t *first_rows, uint8_t *is_repeated)
{
    const struct import_row   *row = &x->sheet->rows.all[index];
    DEFER(buf_fini) struct buf key = {0};
    struct case_identity       id;
    char                       hex[2 * HASH_SIZE + 1];
    json_int_t                 first;
    TRY(case_identity_of_texts(x->l->bank, import_row_text(row, COL_COURT), number, "", &id));
    if (!id.is_known) return GZ_OK;
    text_to_hex(BYTES_OF(id.number.b), hex);
    TRY(buf_add_all(&key, hex, import_row_text(row, column)));
    const char *name = pool_copy_string(x->sheet->pool, buf_bytes(&key));
    if (json_unpack(first_rows, "{s:I}", name, &first) != 0)
        return json_put(first_rows, name, json_integer((json_int_t)index));
    if ((size_t)first != index) is_repeated[first] = is_repeated[index] = true;
    return GZ_OK;
}

static enum gz_err set_aside_totals_repeated_in_sheet(struct case_import_check *x,
                                                      enum case_column          column)
{
    struct import_sheet       *s = x->sheet;
    DEFER(json_unref) json_t  *first_rows = json_object();
    DEFER(buf_fini) struct buf flags = {0};
    for (size_t i = 0; i < s->rows.n; i++) TRY(buf_add_byte(&flags, false));
    uint8_t *is_repeated = flags.p;
    for (size_t i = 0; i < s->rows.n; i++) {
        const struct import_row *row = &s->rows.all[i];
        const enum case_column   numbers =
            row->cells[COL_NUMBERS].n > 0 ? COL_NUMBERS : COL_ENFORCEMENT_NUMBERS;
        if (!has_total(row, column)) continue;
        POOL_EACH(number, row->cells[numbers])
            TRY(note_total(x, i, column, *number, first_rows, is_repeated));
    }
    for (size_t i = 0; i < s->rows.n; i++)
        if (is_repeated[i]) import_sheet_set_aside(s, &s->rows.all[i], column, REPEATED);
    return GZ_OK;
}

/* A suit that the index of case numbers names. `suit` is NULL if it is gone or unreadable. */
struct stored_case {
    struct loan_facts       facts;
    struct loan_history    *history;
    struct suit_in_history *suit;
    struct case_identity    identity;
};

static void stored_case_fini(struct stored_case *s)
{
    loan_history_free(&s->history);
    loan_facts_fini(&s->facts);
}

static enum gz_err read_stored_case(const struct case_import_check *x,
                                    const struct case_number_row *row, struct stored_case *out)
{
    enum gz_err e = loan_history_read_records(x->l, row->loan_id, &out->facts);
    if (e == GZ_OK)
        e = loan_history_build_alone(x->l, &out->facts, date_in_beijing(x->now), &out->history);
    if (e != GZ_OK) return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
    return case_identity_find_suit(x->l->bank, out->history, row, &out->suit, &out->identity);
}

static void set_aside_total_if_equal(struct imported_case *c, enum case_column column,
                                     struct optional_amount stored)
{
    char text[MONEY_TEXT_SIZE];
    if (stored.is_known && has_total(c->row, column) &&
        strcmp(TEXT(column), money_encode(stored.sum, text)) == 0)
        import_sheet_set_aside(c->sheet, c->row, column, REPEATED);
}

static enum gz_err set_aside_totals_already_stored(const struct case_import_check *x,
                                                   struct imported_case           *c)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    struct case_identity                                 id;
    if (!has_total(c->row, COL_CLAIMED) && !has_total(c->row, COL_RECOVERED)) return GZ_OK;
    TRY(case_identity_of_texts(x->l->bank, TEXT(COL_COURT), c->number, c->enforcement_number, &id));
    if (id.is_known) TRY(case_number_index_find(x->l->db, id.number, &rows));
    POOL_EACH(row, rows) {
        DEFER(stored_case_fini) struct stored_case stored = {0};
        TRY(read_stored_case(x, row, &stored));
        if (stored.suit == NULL) continue;
        set_aside_total_if_equal(c, COL_CLAIMED, stored.suit->totals.claimed);
        set_aside_total_if_equal(c, COL_RECOVERED, stored.suit->totals.recovered);
    }
    return GZ_OK;
}

/* --- the sheet and its rows ------------------------------------------------------------------- */

enum gz_err case_import_check_open(struct case_import_check *x)
{
    x->line_by_contract = json_object();
    x->rows_by_number = json_object();
    TRY(set_aside_totals_repeated_in_sheet(x, COL_CLAIMED));
    TRY(set_aside_totals_repeated_in_sheet(x, COL_RECOVERED));
    TRY(known_branches_init(&x->branches, permission_requester_unit(&x->permit)));
    TRY(known_branches_read(&x->branches, x->l->db, x->l->settings));
    return new_officer_candidates_read(x->l->db, x->permit.head_branch, &x->officers);
}

void case_import_check_fini(struct case_import_check *x)
{
    new_officer_candidates_fini(&x->officers);
    known_branches_fini(&x->branches);
    json_decref(x->line_by_contract);
    json_decref(x->rows_by_number);
}

static enum gz_err check_contract_is_unique(struct case_import_check *x, struct imported_case *c)
{
    DEFER(buf_fini) struct buf folded = {0};
    int                        line;
    TRY(folded_number_add(bytes_str(TEXT(COL_CONTRACT)), &folded));
    const char *key = pool_copy_string(x->sheet->pool, buf_bytes(&folded));
    if (json_unpack(x->line_by_contract, "{s:i}", key, &line) != 0)
        return json_put(x->line_by_contract, key, json_integer(c->row->line));
    FAULT(COL_CONTRACT, "与第 %d 行重复：每个合同只导入一件案件，另案请导入后登记", line);
    return GZ_OK;
}

static void find_branch(const struct case_import_check *x, struct imported_case *c)
{
    if (known_branches_find(&x->branches, bytes_str(TEXT(COL_SUB_BRANCH)), &c->lent_by) != GZ_OK) {
        FAULT(COL_SUB_BRANCH, "诉讼设置中没有该支行，或有同名支行：请核对名称，或先在“设置”中添加");
        return;
    }
    if (!loan_branch_is_in_user_scope(&x->permit, &c->lent_by))
        FAULT(COL_SUB_BRANCH, "不在本人的权限范围内：请由该支行或分行的人员办理");
}

static void find_officer(const struct case_import_check *x, struct imported_case *c)
{
    const struct account *all = (const void *)x->officers.accounts.p;
    size_t                found = 0;
    for (size_t i = 0; i < x->officers.accounts.n / sizeof *all; i++) {
        if (strcmp(all[i].person, TEXT(COL_OFFICER)) != 0 &&
            strcmp(all[i].name, TEXT(COL_OFFICER)) != 0)
            continue;
        const struct permission_request permit =
            account_build_permission_request(&all[i], ACT_SUIT_DRAFT);
        if (!c->row->cells[COL_SUB_BRANCH].is_wrong &&
            !loan_branch_is_in_user_scope(&permit, &c->lent_by))
            continue;
        c->officer_id = all[i].id;
        found++;
    }
    if (found == 0) FAULT(COL_OFFICER, "此人没有可办理该支行案件的经办账号：请填写一名现任经办人");
    if (found > 1) FAULT(COL_OFFICER, "有同名的经办人：请改填登录名");
}

/* Only a suit that has ended without a judgment, under another number, leaves room for this one. */
static enum gz_err find_existing_suit(struct db *db, int64_t loan_id, const struct loan_history *h,
                                      struct imported_case *c)
{
    DEFER(suit_fini) struct suit newest = {0};
    const char                  *found = NULL;
    const enum gz_err            e = suit_get_newest_of_loan(db, loan_id, &newest);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK && suit_event_ending_without_judgment(h, newest.reference) == NULL)
        found = newest.reference;
    POOL_EACH(suit, h->suits) {
        DEFER(buf_fini) struct buf known = {0}, given = {0};
        if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) continue;
        TRY(append_normalised_case_number(bytes_str(suit->case_number), &known));
        TRY(append_normalised_case_number(bytes_str(c->number), &given));
        if (suit_event_ending_without_judgment(h, suit->reference) == NULL ||
            bytes_eq(buf_bytes(&known), buf_bytes(&given)))
            found = known.n > 0 ? suit->case_number : suit->reference;
    }
    if (found != NULL) c->existing = pool_copy_string(c->sheet->pool, bytes_str(found));
    return GZ_OK;
}

static bool is_borrower(const struct loan_history *h, const char *key)
{
    const struct party_in_history *party = loan_history_party_by_key(h, key);
    return !party->is_guarantor && !party->is_owner;
}

static void compare_with_records(const struct loan_history *h, struct imported_case *c)
{
    bool has_common_borrower = false, is_known = true;
    POOL_EACH(p, c->parties) {
        const char *key = loan_history_find_party_key(h, bytes_str(p->key));
        is_known &= key != NULL;
        has_common_borrower |= key != NULL && p->guarantee == NULL && is_borrower(h, key);
        if (key != NULL) p->key = pool_copy_string(c->sheet->pool, bytes_str(key));
        else if (h->parties.n > 0)
            FAULT(p->guarantee == NULL ? COL_BORROWERS : COL_GUARANTORS,
                  "与该合同已存证的当事人不符：请核对名称和证件号码，漏记的先在贷款详情页补录");
    }
    if (is_known && c->parties.n > 0 && !has_common_borrower)
        FAULT(COL_BORROWERS, "在该合同已存证的记录中不是借款人：请核对合同编号和各当事人的地位");
    bool has_drawdown = false, is_lent = false;
    POOL_EACH(e, h->events) {
        char day[DATE_TEXT_SIZE];
        has_drawdown |= e->kind == EVENT_LENT;
        is_lent |= e->kind == EVENT_LENT && strcmp(date_encode(e->on, day), c->first_day) <= 0;
    }
    if (has_drawdown && !is_lent) FAULT(COL_FILED, "早于已存证的放款日：请核对日期和合同编号");
}

static enum gz_err check_recorded_loan(const struct case_import_check *x, struct imported_case *c)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    const struct litigation_context              *l = x->l;
    struct loan_branch                            branch;
    int64_t                                       loan_id;
    enum gz_err e = loan_number_search(l->bank, l->db, BYTES_LIT(ENTERED_SOURCE),
                                       bytes_str(TEXT(COL_CONTRACT)), &loan_id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = loan_branch_of(l->bank, l->db, loan_id, &branch);
    if (e == GZ_OK) e = loan_history_read(l, loan_id, date_in_beijing(x->now), &h);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_OK || (h->parties.n > 0 && !loan_branch_is_in_user_scope(&x->permit, &branch))) {
        FAULT(COL_CONTRACT, "该贷款属于其他支行、已销毁或无法读取：请核对编号，或删去本行");
        return GZ_OK;
    }
    if (branch.sub_branch[0] != 0) c->lent_by = branch;
    TRY(find_existing_suit(l->db, loan_id, h, c));
    if (c->existing == NULL) compare_with_records(h, c);
    return GZ_OK;
}

enum gz_err case_import_check_row(struct case_import_check *x, struct import_row *row,
                                  struct imported_case *out)
{
    *out = imported_case_read(x->sheet, row, date_in_beijing(x->now));
    find_branch(x, out);
    TRY(check_contract_is_unique(x, out));
    if (!row->cells[COL_CONTRACT].is_wrong) TRY(check_recorded_loan(x, out));
    if (out->existing == NULL) find_officer(x, out);
    if (out->existing == NULL && !row->is_wrong) TRY(set_aside_totals_already_stored(x, out));
    if (!row->is_wrong)
        TRY(imported_records_add(
            &(struct imported_records){x->l->bank, .now = x->now, .author = "", .reviewer = ""},
            out));
    return pool_check_for_failed_allocation(x->sheet->pool);
}

/* --- case numbers that are already there ------------------------------------------------------ */

static const char *describe_joining(const struct imported_case *c, bool has_same_court,
                                    const char *other_borrower)
{
    if (!has_same_court) return "但法院名称不同，不并为一案：请核对";
    return strcmp(TEXT(COL_BORROWERS), other_borrower) == 0
               ? "导入后为同一案件的又一笔贷款"
               : "导入后为同一案件，但借款人不同：请核对";
}

static enum gz_err name_stored_case(const struct case_import_check *x,
                                    const struct imported_case *c, const struct case_identity *id,
                                    const struct case_number_row *row, json_t **out)
{
    DEFER(stored_case_fini) struct stored_case stored = {0};
    TRY(read_stored_case(x, row, &stored));
    const struct suit_in_history *suit = stored.suit;
    if (suit == NULL) return GZ_OK;
    const char *outcome = describe_joining(c, case_identity_has_same_court(id, &stored.identity),
                                           stored.history->borrower);
    if (!suit->is_entered) outcome = "该案在本系统起诉，不含本合同，不并为一案：请核对";
    return json_assign_or_fail_if_null(
        out, json_sprintf("案号与已有案件 %s 相同，%s", suit->reference, outcome));
}

/* Notes the row among those that have its number, and returns them all, or NULL without memory. */
static const json_t *note_row_with_number(struct case_import_check   *x,
                                          const struct imported_case *c,
                                          const struct case_identity *id)
{
    char number[2 * HASH_SIZE + 1], court[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(id->number.b), number);
    text_to_hex(BYTES_OF(id->court.b), court);
    json_t *rows = NULL;
    if (json_unpack(x->rows_by_number, "{s:o}", number, &rows) != 0) {
        rows = json_array();
        if (json_put(x->rows_by_number, number, rows) != GZ_OK) return NULL;
    }
    json_t *row = json_pack("[isss]", c->row->line, court, TEXT(COL_BORROWERS), TEXT(COL_FEE));
    return json_array_append_new(rows, row) == 0 ? rows : NULL;
}

static bool is_repeated_sum(const char *first, const char *own)
{
    return first[strspn(first, "0.")] != 0 && strcmp(first, own) == 0;
}

static json_t *name_first_row(const struct imported_case *c, const struct case_identity *id,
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

enum gz_err case_import_check_number(struct case_import_check *x, const struct imported_case *c,
                                     json_t **out)
{
    DEFER(case_number_rows_fini) struct case_number_rows stored = {0};
    struct case_identity                                 id;
    TRY(case_identity_of_texts(x->l->bank, TEXT(COL_COURT), c->number, c->enforcement_number, &id));
    if (!id.is_known || c->existing != NULL) return GZ_OK;
    TRY(case_number_index_find(x->l->db, id.number, &stored));
    const json_t *rows = note_row_with_number(x, c, &id);
    if (rows == NULL) return GZ_MEMORY;
    if (case_number_rows_count_entered(&stored) + json_array_size(rows) > CASE_LOANS_MAX)
        return json_assign_or_fail_if_null(
            out, json_sprintf("使用该案号的贷款超过 %d 笔，全部不并为一案：案号不详的请留空",
                              CASE_LOANS_MAX));
    POOL_EACH(row, stored)
        if (*out == NULL) TRY(name_stored_case(x, c, &id, row, out));
    if (*out != NULL || json_array_size(rows) == 1) return GZ_OK;
    return json_assign_or_fail_if_null(out, name_first_row(c, &id, json_array_get(rows, 0)));
}
