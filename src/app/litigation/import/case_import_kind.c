/* The import of cases (import_kind.h). An item is one row. */
#include <stdio.h>

#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/views/entered_suit.h"
#include "app/litigation/import/balance_row.h"
#include "app/litigation/import/case_number_check.h"
#include "app/litigation/import/import_outcome.h"
#include "app/litigation/import/imported_records.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define TEXT(value) c->given.values[value]
#define HAS(value)  imported_case_has(&c->given, value)

enum { CASES_PER_COMMIT = 10 };

static enum gz_err open_cases(void *state, struct import_source *source, size_t *items_n)
{
    struct case_import_check *x = state;
    TRY(case_import_check_open(x, source));
    *items_n = x->rows.n;
    return GZ_OK;
}

static void close_cases(void *state)
{
    case_import_check_fini(state);
}

static void release_case(void *plan)
{
    struct checked_case *c = plan;
    import_records_fini(&c->previewed);
    stored_case_fini(&c->stored);
    pool_fini(&c->pool);
}

/* --- the records ------------------------------------------------------------------------------ */

struct case_records {
    struct import_records list;
    char                  reference[SUIT_REFERENCE_MAX + 1], reason[96];
};

static void case_records_fini(struct case_records *r)
{
    import_records_fini(&r->list);
}

/* A preview has no accounts, and its import has the number 0. */
static enum gz_err list_records(const struct import_item *item, const struct import_writing *w,
                                struct case_records *out)
{
    const struct checked_case *c = item->plan;
    const struct import_row   *row = c->row->place.row;
    (void)snprintf(out->reason, sizeof out->reason, IMPORT_REASON_FRONT "第 %lld 批第 %u 行）",
                   (long long)w->import_id, row->line);
    (void)snprintf(out->reference, sizeof out->reference, IMPORTED_SUIT_FRONT "%lld-%04u",
                   (long long)w->import_id, row->serial);
    if (c->revision.stored != NULL)
        memcpy(out->reference, c->stored.row.reference, sizeof out->reference);
    out->list = (struct import_records){w->bank, w->now, c->recorded_no,
                                        .author = w->author == NULL ? "" : w->author->name,
                                        .reviewer = w->reviewer == NULL ? "" : w->reviewer->name};
    const struct imported_origin origin = {out->reference, out->reason, &c->lent_by};
    TRY(imported_records_list(&c->revision, &origin, &out->list));
    return import_balances_add_records(item, &out->list);
}

/* --- what the preview says -------------------------------------------------------------------- */

static int64_t fen_of(const struct imported_case *c, size_t sum)
{
    struct money amount;
    return money_decode(bytes_str(c->values[sum]), &amount) == GZ_OK ? money_fen(amount) : 0;
}

/* Says what follows from the cells that a right row leaves empty, and which look doubtful. */
static json_t *describe_gaps(const struct imported_case *c)
{
#define LACKS(value) !imported_case_has(c, value)
    const bool has_balance = !LACKS(COL_PRINCIPAL), is_decided = imported_case_is_decided(c);
    const bool owes = imported_case_is_above_zero(c, COL_PRINCIPAL);
    const struct {
        bool        applies;
        const char *sentence;
    } gaps[] = {
        {LACKS(COL_COURT), "法院不详：补齐后才能起草申请书。"},
        {owes && LACKS(COL_RATE), "年利率不详：余额不续计利息，执行申请书将声明保留。"},
        {imported_case_is_above_zero(c, COL_RATE) && fen_of(c, COL_INTEREST) > 0 &&
             LACKS(COL_COMPOUND_RATE),
         "复利年利率不详：不续计复利，执行申请书将声明保留。不计复利的请填 0。"},
        {owes && imported_case_lacks_rule_of_delay(c),
         "调解书是否计加倍利息不详：暂不计算，执行申请书将声明保留。"},
        {has_balance && LACKS(COL_INTEREST),
         "利息未填：基准日之前的利息不计入欠款，执行申请书将声明保留。没有的请填 0。"},
        {is_decided && LACKS(COL_PAY_BY),
         "履行期限届满日不详：请补填，否则申请执行时效和加倍利息可能不准。"},
        {is_decided && has_balance && LACKS(COL_DELAY_INTEREST) &&
             strcmp(c->values[COL_DELAY], "不计") != 0,
         "加倍利息未填：基准日及此前的部分不计入欠款，执行申请书将声明保留。没有的请填 0。"},
        {fen_of(c, COL_FEE) + fen_of(c, COL_COSTS) > fen_of(c, COL_PRINCIPAL),
         "诉讼费和其他费用多于本金：请核对这几列的金额单位。"},
        {strcmp(c->values[COL_END], END_AGREED) == 0,
         "执行和解：按执行中导入，欠款标为待核定。请导入后在该案页面登记和解日期和条款。"},
        {c->arbitration[0] != 0,
         "仲裁案号存为备注，未填生效日的以裁决日为生效日。依据仲裁文书的执行申请书请另行起草。"}};
    json_t *list = json_array();
    for (size_t i = 0; i < COUNT_OF(gaps); i++)
        if (gaps[i].applies) json_array_append_new(list, json_string(gaps[i].sentence));
    return list;
}

/* Returns a sentence about each cell that was set aside, or NULL if none was. The cells that one
 * gap has made useless share theirs. */
static json_t *describe_cells_set_aside(const struct checked_case *c)
{
    const struct import_place place = c->row->place;
    json_t                   *list = NULL;
    const char               *gap = NULL;
    for (size_t column = 0; column < CASE_COLUMNS; column++) {
        const struct import_cell *cell = &place.row->cells[column];
        if (cell->set_aside == NULL || cell->set_aside == gap) continue;
        if (list == NULL) list = json_array();
        if ((case_sheet_kind.columns[column].traits & COLUMN_LENIENT) == 0) {
            gap = cell->set_aside;
            json_array_append_new(list, json_string(gap));
            continue;
        }
        json_array_append_new(list, json_sprintf("%s“%s”%s，仅存为备注：请导入后在该案页面登记",
                                                 import_sheet_label(place.sheet, column),
                                                 cell->written, cell->set_aside));
    }
    return list;
}

static void add_notice(struct import_item *item, const json_t *sentence)
{
    const char *copy = pool_copy_string(&item->pool, json_string_bytes(sentence));
    POOL_APPEND(&item->pool, item->notices, &copy);
}

static void add_fact(struct import_item *item, const struct imported_case *c, size_t value)
{
    const struct import_fact fact = {imported_case_label(value),
                                     imported_case_word(&item->pool, value, c->values[value])};
    if (fact.value != NULL && fact.value[0] != 0) POOL_APPEND(&item->pool, item->facts, &fact);
}

static void describe_case(struct import_item *item, const json_t *same_number)
{
    static const size_t        shown[] = {COL_NUMBERS, COL_ENFORCEMENT_NUMBERS, COL_END,
                                          COL_OFFICER, COL_PRINCIPAL,           COL_RATE};
    const struct checked_case *c = item->plan;
    struct imported_case       revised = c->revision.revised;
    revised.arbitration = c->given.arbitration;
    for (size_t i = 0; i < COUNT_OF(shown); i++) add_fact(item, &revised, shown[i]);
    int64_t balance = 0;
    for (size_t sum = COL_PRINCIPAL; sum <= COL_COSTS; sum++) balance += fen_of(&revised, sum);
    if (imported_case_has(&revised, COL_PRINCIPAL) &&
        date_decode(bytes_str(revised.values[COL_BALANCE_DAY]), &item->balance_on) == GZ_OK)
        item->bank_balance = (struct import_sum){true, money_of_fen(balance)};
    if (item->verdict != IMPORT_NEW && item->verdict != IMPORT_CHANGED) return;
    /* A later balance keeps the delay interest that was counted, so an empty cell is no gap. */
    if (c->stored.balance != NULL) revised.values[COL_DELAY_INTEREST] = "0";
    DEFER(json_unref) json_t *gaps = describe_gaps(&revised), *unread = describe_cells_set_aside(c);
    JSON_EACH(sentence, gaps) add_notice(item, sentence);
    JSON_EACH(sentence, unread) add_notice(item, sentence);
    if (same_number != NULL) add_notice(item, same_number);
    const char *unassigned = "经办人不详：暂由提交人经办。";
    if (item->verdict == IMPORT_NEW && c->officer == NULL)
        POOL_APPEND(&item->pool, item->notices, &unassigned);
}

/* A loan's share of its case's money depends on the other loans, which are previewed apart. */
static enum gz_err withhold_shared_debt(const struct case_import_check *x, struct import_item *item)
{
    const char *notice = "本案有多笔贷款：今日欠款请导入后在该案页面查看。";
    bool        is_shared;
    TRY(case_number_check_shares_money(x, item->plan, &is_shared));
    if (!is_shared) return GZ_OK;
    item->debt_today = (struct import_sum){0};
    POOL_APPEND(&item->pool, item->notices, &notice);
    return pool_check_for_failed_allocation(&item->pool);
}

/* --- checking --------------------------------------------------------------------------------- */

static void note_faults_in_rows(const struct import_item *item, const struct imported_case *given)
{
    POOL_EACH(fault, given->faults) {
        struct import_place at = *item->rows.all;
        POOL_EACH(place, item->rows)
            if (place->row == fault->row) at = *place;
        import_sheet_fault(at.sheet, at.row, fault->column, "%s", fault->cause);
    }
}

static bool has_wrong_row(const struct import_item *item)
{
    POOL_EACH(place, item->rows)
        if (place->row->is_wrong) return true;
    return false;
}

static void keep_previewed_records(struct checked_case *c, struct import_records *records,
                                   struct import_item *item)
{
    if (c->officer != NULL) return; /* A hand-over is neither a record nor a memo. */
    c->previewed = *records;
    *records = (struct import_records){0};
    item->version = c->stored.version;
    item->records = &c->previewed;
    item->memos = &c->memos;
}

static enum gz_err check_row(struct case_import_check *x, const struct case_row *row,
                             enum import_purpose purpose, struct import_item *item)
{
    DEFER(case_records_fini) struct case_records records = {0};
    DEFER(json_unref) json_t                    *same_number = NULL;
    const struct import_source                  *source = x->source;
    struct checked_case *c = item->plan = pool_alloc(&item->pool, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    c->row = row;
    const struct import_place place = c->row->place;
    POOL_APPEND(&item->pool, item->rows, &place);
    POOL_EACH(further, c->row->further) POOL_APPEND(&item->pool, item->rows, further);
    TRY(case_import_check_row(x, c, item));
    item->lent_by = c->lent_by;
    item->contract_no = TEXT(COL_CONTRACT);
    item->borrower = HAS(COL_BORROWERS) || c->existing == NULL ? TEXT(COL_BORROWERS)
                                                               : c->stored.history->borrower;
    note_faults_in_rows(item, &c->given);
    const bool is_planned = c->revision.revised.pool != NULL;
    if (is_planned && !has_wrong_row(item))
        TRY(list_records(item, &(struct import_writing){source->l->bank, .now = source->now},
                         &records));
    if (records.list.faults.n > 0)
        import_sheet_fault(place.sheet, place.row, IMPORT_WHOLE_ROW, "%s：%s",
                           records.list.faults.all->label, records.list.faults.all->hint);
    if (has_wrong_row(item)) return GZ_OK;
    if (item->verdict == IMPORT_NEW) TRY(case_number_check_describe(x, c, &same_number));
    if (!is_planned) return GZ_OK;
    import_balances_note_row(
        item, (struct balance_cells){NULL, TEXT(COL_BALANCE_DAY), TEXT(COL_PRINCIPAL),
                                     import_row_text(place.row, COL_WRITE_OFF_MARK),
                                     import_row_text(place.row, COL_WRITTEN_OFF)});
    TRY(import_balances_explain_zeros(source, &c->stored.facts, &records.list, item));
    if (purpose == IMPORT_TO_WRITE) return GZ_OK;
    TRY(import_balances_add_records(item, &records.list));
    describe_case(item, same_number);
    TRY(import_outcome_calculate(source->l, &records.list, item));
    keep_previewed_records(c, &records.list, item);
    return withhold_shared_debt(x, item);
}

enum gz_err case_import_kind_check_view(const struct import_source *source,
                                        struct import_place view, enum import_purpose purpose,
                                        struct import_item *item)
{
    struct case_row *row = pool_alloc(&item->pool, sizeof *row);
    if (row == NULL) return GZ_MEMORY;
    *row = (struct case_row){view, .reference = ""};
    item->handed_to = &case_import_kind;
    return check_row(&(struct case_import_check){.source = source}, row, purpose, item);
}

/* A row of the list's export names its suit, and further rows add what only a case has. */
static enum gz_err check_case(void *state, size_t index, enum import_purpose purpose,
                              struct import_item *item)
{
    struct case_import_check *x = state;
    const struct case_row    *row = &x->rows.all[index];
    enum balance_owner        owner = OWNER_UNKNOWN;
    if (balance_row_is_bare(row->place) && row->reference[0] == 0 && row->further.n == 0 &&
        (row->duplicate_of == 0 || row->is_other_note) &&
        row->place.row->cells[COL_CONTRACT].n == 1)
        TRY(balance_row_find_owner(x->source, import_row_text(row->place.row, COL_CONTRACT),
                                   &owner));
    if (owner == OWNER_LOAN)
        return loan_import_kind_check_row(x->source, row->place, purpose, item);
    return check_row(x, row, purpose, item);
}

/* --- writing ---------------------------------------------------------------------------------- */

static enum gz_err add_suit(const struct checked_case *c, const struct import_writing *w,
                            int64_t loan_id, const char *reference)
{
    const struct account     *officer = c->officer != NULL ? c->officer : w->author;
    const struct entered_suit suit = {loan_id,        officer->id,        time_to_ms(w->now),
                                      reference,      TEXT(COL_CONTRACT), TEXT(COL_BORROWERS),
                                      TEXT(COL_COURT)};
    struct case_identity      id;
    TRY(entered_suit_add(w->bank, w->db, &suit));
    TRY(case_identity_of_texts(w->bank, suit.court, TEXT(COL_NUMBERS),
                               TEXT(COL_ENFORCEMENT_NUMBERS), &id));
    const struct case_number_row row = {id.number, loan_id, true, suit.at_ms};
    return id.is_known ? case_number_index_add(w->db, &row) : GZ_OK;
}

/* A colleague who has handed the suit over since the check prevails. */
static enum gz_err hand_suit_over(const struct checked_case *c, const struct import_writing *w,
                                  const char *reason)
{
    DEFER(buf_fini) struct buf     result = {0}, why = {0};
    const struct stored_case      *s = &c->stored;
    const struct suit_reassignment change = {w->db, w->author, c->officer, bytes_str(reason),
                                             .now = w->now};
    struct assigned_suit suit = {s->row.id, s->row.matter_id, s->loan_id, .officer = s->officer.id};
    memcpy(suit.reference, s->row.reference, sizeof suit.reference);
    const enum gz_err e = suits_reassign(&change, (struct assigned_suits){&suit, 1}, &result, &why);
    return e == GZ_CONFLICT ? GZ_OK : e;
}

static enum gz_err write_case(const struct import_item *item, const struct import_writing *w)
{
    DEFER(case_records_fini) struct case_records records = {0};
    const struct checked_case                   *c = item->plan;
    int64_t                                      loan_id;
    TRY(list_records(item, w, &records));
    if (records.list.faults.n > 0) return GZ_CONFLICT;
    TRY(import_records_write(&records.list, w->db, w->now, &loan_id));
    TRY(imported_memos_write(&c->memos, w, loan_id != 0 ? loan_id : c->stored.loan_id));
    if (c->revision.stored == NULL) return add_suit(c, w, loan_id, records.reference);
    return c->officer == NULL ? GZ_OK : hand_suit_over(c, w, records.reason);
}

const struct import_kind case_import_kind = {
    "cases",
    "案件",
    (const struct sheet_kind *const[]){&case_sheet_kind, NULL},
    .state_size = sizeof(struct case_import_check),
    .items_per_commit = CASES_PER_COMMIT,
    .open = open_cases,
    .close = close_cases,
    .check = check_case,
    .write = write_case,
    .release_plan = release_case};
