#include "app/litigation/import/case_import.h"

#include "app/litigation/import/case_import_check.h"
#include "app/litigation/import/imported_records.h"
#include "app/litigation/import/sheet_survey.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/disk_room.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/litigation/case_import_row.h"

enum { CASES_PER_COMMIT = 10 };
static_assert((int)CASE_IMPORT_NAME_MAX == (int)LOAN_BRANCH_MAX);
#define SEALED_AS BYTES_LIT("case import")
#define DECIDED   "该批台账已批准、退回或失效：请查看导入记录"

/* --- the preview ------------------------------------------------------------------------------ */

/* Says what follows from the cells that a right row leaves empty. */
static json_t *gaps_of_case(const struct imported_case *c)
{
#define LACKS(column) (import_row_text(c->row, column)[0] == 0)
    json_t *gaps = json_array();
    if (!LACKS(COL_PRINCIPAL) && LACKS(COL_INTEREST))
        json_array_append_new(gaps, json_string("利息未填：基准日之前的利息按 0 计算。"));
    if (!c->is_decided) return gaps;
    if (LACKS(COL_PAY_BY))
        json_array_append_new(gaps, json_string("履行期限届满日不详：期限按最早可能的日期提醒，"
                                                "加倍利息从能确定逾期之日起算。"));
    if (!LACKS(COL_PRINCIPAL) && LACKS(COL_DELAY_INTEREST) &&
        strcmp(import_row_text(c->row, COL_DELAY), "不计") != 0)
        json_array_append_new(gaps, json_string("加倍利息未填：基准日及此前的部分不计入欠款，"
                                                "执行申请书将声明保留。没有的请填 0。"));
    return gaps;
}

/* Returns a sentence about each cell that was set aside, or NULL if none was. */
static json_t *describe_cells_set_aside(const struct imported_case *c)
{
    json_t *list = NULL;
    for (size_t i = 0; c->existing == NULL && i < CASE_COLUMNS; i++) {
        const struct import_cell *cell = &c->row->cells[i];
        if (cell->set_aside == NULL) continue;
        if (list == NULL) list = json_array();
        json_array_append_new(list, json_sprintf("%s“%s”%s，仅存为备注：请导入后在“备注”页签中登记",
                                                 import_sheet_label(c->sheet, i), cell->written,
                                                 cell->set_aside));
    }
    return list;
}

static json_t *previewed_case(const struct imported_case *c, json_t *same_number)
{
    json_t *names = json_array(), *unread = describe_cells_set_aside(c);
    POOL_EACH(p, c->parties) json_array_append_new(names, json_string(p->name));
#define CELL(name, column) PUT(name, import_row_text(c->row, column))
#define CELL_IF_ANY(name, column)                                                                  \
    PUT_IF(c->row->cells[column].n > 0, name, import_row_text(c->row, column))
    return JSON_OBJECT_OF(
        PUT("line", c->row->line), CELL("contract_no", COL_CONTRACT), PUT("parties", names),
        PUT("case_number", c->number), PUT("enforcement_number", c->enforcement_number),
        CELL("officer", COL_OFFICER), CELL("effective_on", COL_EFFECTIVE),
        CELL("balance_on", COL_BALANCE_DAY), CELL("principal", COL_PRINCIPAL),
        CELL("rate", COL_RATE), CELL("compound_rate", COL_COMPOUND_RATE),
        CELL_IF_ANY("claimed", COL_CLAIMED), CELL_IF_ANY("recovered_before", COL_RECOVERED),
        CELL_IF_ANY("written_off_on", COL_WRITTEN_OFF), CELL_IF_ANY("memo", COL_MEMO),
        PUT("gaps", gaps_of_case(c)), PUT("freezes", c->row->cells[COL_ASSETS].n),
        PUT_IF_ANY("existing", c->existing), PUT_IF_ANY("same_number", same_number),
        PUT_IF_ANY("unread", unread));
}

/* *summary gets the sheet's branch, and its number of rows only if it can be imported. */
static enum gz_err preview_file(const struct case_import_request *r, struct case_sheet_file file,
                                struct case_import_row *summary, json_t **answer)
{
    DEFER(case_import_check_fini)
    struct case_import_check  x = {r->l, account_build_permission_request(r->who, ACT_SUIT_ENTER),
                                   .now = r->now};
    DEFER(json_unref) json_t *cases = json_array();
    size_t                    new_n = 0;
    TRY(case_import_check_open(&x, file, r->why));
    POOL_EACH(row, x.sheet->rows) {
        struct imported_case c;
        TRY(case_import_check_row(&x, row, &c));
        if (row->is_wrong) continue;
        if (json_array_size(cases) == 0) {
            memcpy(summary->lender, c.lent_by.lender, sizeof summary->lender);
            memcpy(summary->sub_branch, c.lent_by.sub_branch, sizeof summary->sub_branch);
        }
        if (strcmp(summary->sub_branch, c.lent_by.sub_branch) != 0) summary->sub_branch[0] = 0;
        new_n += c.existing == NULL;
        json_t *same_number = NULL;
        TRY(case_import_check_number(&x, &c, &same_number));
        TRY(json_append(cases, previewed_case(&c, same_number)));
    }
    summary->total = new_n > 0 && x.file.faults.n == 0 ? x.sheet->rows.n : 0;
    TRY(json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("new", new_n), PUT("cases", json_incref(cases)))));
    return sheet_survey_add_reading(&x.file, *answer);
}

enum gz_err case_import_preview(const struct case_import_request *r, json_t **answer)
{
    return preview_file(r, r->file, &(struct case_import_row){0}, answer);
}

/* --- the kept file ---------------------------------------------------------------------------- */

static enum gz_err keep_file(const struct case_import_request *r, struct case_import_row *row)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(r->l->bank->gate);
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       plain = {0}, sealed = {0};
    uint8_t                                wrapped[VAULT_WRAPPED_SIZE], size[sizeof(uint32_t)];
    write_be32(size, (uint32_t)r->file.mapping.n);
    TRY(buf_add(&plain, BYTES_OF(size)));
    TRY(buf_add(&plain, r->file.mapping));
    TRY(buf_add(&plain, r->file.content));
    TRY(vault_key_make(r->l->bank->identity, SEALED_AS, &key, wrapped));
    TRY(vault_seal(&key, SEALED_AS, buf_bytes(&plain), &sealed));
    DB_BEGIN(r->l->db);
    TRY(case_import_row_add(r->l->db, row, BYTES_OF(wrapped), buf_bytes(&sealed)));
    return db_commit(r->l->db);
}

static enum gz_err open_file(const struct litigation_context *l, int64_t id, struct buf *plain,
                             struct case_sheet_file *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(buf_fini) struct buf             wrapped = {0}, sealed = {0};
    TRY(case_import_row_get_file(l->db, id, &wrapped, &sealed));
    TRY(vault_key_unwrap(l->bank->identity, SEALED_AS, buf_bytes(&wrapped), &key));
    TRY(vault_unseal(&key, SEALED_AS, buf_bytes(&sealed), plain));
    const size_t middle = sizeof(uint32_t) + read_be32(plain->p);
    out->mapping = bytes_slice(buf_bytes(plain), sizeof(uint32_t), middle);
    out->content = bytes_slice(buf_bytes(plain), middle, plain->n);
    return GZ_OK;
}

enum gz_err case_import_submit(const struct case_import_request *r, json_t **answer)
{
    struct case_import_row row = {.asked_by = r->who->id, .asked_ms = time_to_ms(r->now)};
    TRY(preview_file(r, r->file, &row, answer));
    if (row.total == 0) return GZ_OK;
    TRY(keep_file(r, &row));
    return json_put(*answer, "id", json_integer(row.id));
}

/* --- the review ------------------------------------------------------------------------------- */

static bool is_visible(const struct account *who, const struct case_import_row *row)
{
    const struct permission_request permit = account_build_permission_request(who, ACT_SUIT_ENTER);
    const struct permission_target  target = {bytes_str(row->lender),
                                              .unit = bytes_str(row->sub_branch)};
    return row->asked_by == who->id || permission_target_is_in_scope(&permit, &target);
}

enum gz_err case_import_list(const struct case_import_request *r, json_t **answer)
{
    static const char *const states[] = {"waiting", "running", "done", "returned", "lapsed"};
    static const char *const labels[] = {"待复核", "导入中", "已导入", "已退回", "已中止"};
    DEFER(json_unref) json_t *list = json_array();
    struct case_import_row    row = {.id = INT64_MAX};
    enum gz_err               e;
    while ((e = case_import_row_get_up_to(r->l->db, row.id - 1, &row)) == GZ_OK) {
        struct account author, reviewer = {0};
        if (!is_visible(r->who, &row)) continue;
        TRY(account_get_by_id(r->l->db, row.asked_by, &author));
        if (row.decided_by != 0) TRY(account_get_by_id(r->l->db, row.decided_by, &reviewer));
        TRY(json_append(
            list,
            JSON_OBJECT_OF(
                PUT("id", row.id), PUT("state", states[row.state]), PUT("label", labels[row.state]),
                PUT("at", json_of_epoch_ms_or_null(row.asked_ms)), PUT("by", author.person),
                PUT("is_own", (bool)(author.id == r->who->id)), PUT("decided_by", reviewer.person),
                PUT("reason", row.reason), PUT("rows", row.total), PUT("imported", row.imported),
                PUT("existing", row.existing), PUT("refused", row.refused))));
    }
    return e != GZ_MISSING
               ? e
               : json_assign_or_fail_if_null(answer, json_pack("{s:O}", "imports", list));
}

enum gz_err case_import_remind(struct db *db, const struct account *who, json_t *notices)
{
    struct case_import_row row = {.id = INT64_MAX};
    enum gz_err            e;
    while ((e = case_import_row_get_up_to(db, row.id - 1, &row)) == GZ_OK)
        if (row.state == CASE_IMPORT_WAITING && row.asked_by != who->id && is_visible(who, &row))
            return json_append(notices, json_string("“诉讼案件”的“导入存量案件”中有台账待复核。"));
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err find_waiting(const struct case_import_request *r, struct case_import_row *out)
{
    const enum gz_err e = case_import_row_get_up_to(r->l->db, r->id, out);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_MISSING || out->id != r->id || !is_visible(r->who, out))
        return refuse(r->why, GZ_MISSING, "该批台账不存在，或含其他支行的案件：请核对批次");
    return out->state == CASE_IMPORT_WAITING ? GZ_OK : refuse(r->why, GZ_CONFLICT, DECIDED);
}

static enum gz_err preview_waiting(const struct case_import_request *r, struct case_import_row *row,
                                   json_t **answer)
{
    DEFER(wiped_buf_fini) struct buf plain = {0};
    struct case_sheet_file           file;
    TRY(find_waiting(r, row));
    TRY(open_file(r->l, r->id, &plain, &file));
    return preview_file(r, file, row, answer);
}

enum gz_err case_import_show(const struct case_import_request *r, json_t **answer)
{
    return preview_waiting(r, &(struct case_import_row){0}, answer);
}

static enum gz_err change_state(struct db *db, struct case_import_row *row,
                                enum case_import_state next)
{
    DB_BEGIN(db);
    TRY(case_import_row_update(db, row, next));
    return db_commit(db);
}

static enum gz_err decide_import(const struct case_import_request *r, struct case_import_row *row,
                                 enum case_import_state next, json_t **answer)
{
    row->decided_by = r->who->id;
    const enum gz_err e = change_state(r->l->db, row, next);
    if (e == GZ_MISSING) return refuse(r->why, GZ_CONFLICT, DECIDED);
    return e == GZ_OK ? case_import_list(r, answer) : e;
}

enum gz_err case_import_approve(const struct case_import_request *r, json_t **answer)
{
    DEFER(json_unref) json_t *preview = NULL;
    struct case_import_row    row;
    TRY(preview_waiting(r, &row, &preview));
    if (row.asked_by == r->who->id)
        return refuse(r->why, GZ_DENIED, "本人提交的台账须由另一人复核");
    if (row.total == 0)
        return refuse(r->why, GZ_CONFLICT, "该批台账现有错误，或案件均已存在：请重新查看后退回");
    return decide_import(r, &row, CASE_IMPORT_RUNNING, answer);
}

enum gz_err case_import_return(const struct case_import_request *r, json_t **answer)
{
    struct case_import_row row = {0};
    TRY(find_waiting(r, &row));
    if (row.asked_by != r->who->id && !account_role_allows(r->who, ACT_SUIT_CONFIRM))
        return refuse(r->why, GZ_DENIED, "台账由提交人撤回，或由复核人退回");
    if (!text_says_something(r->reason) || r->reason.n >= sizeof row.reason)
        return refuse(r->why, GZ_MALFORMED, "“理由”未填写或过长：请在 100 字以内写明");
    memcpy(row.reason, r->reason.p, r->reason.n);
    row.reason[r->reason.n] = 0;
    return decide_import(r, &row, CASE_IMPORT_RETURNED, answer);
}

/* --- adding the cases ------------------------------------------------------------------------- */

/* Each row is checked again, because suits and accounts may have changed since the approval. */
static enum gz_err import_next_cases(struct case_import_check *x, struct imported_records records,
                                     struct case_import_row *row)
{
    struct imported_case cases[CASES_PER_COMMIT];
    const size_t         done = row->imported + row->existing + row->refused;
    size_t               n = 0;
    if (!witness_clock_is_trusted(records.bank->clock) || !disk_has_room()) return GZ_BUSY;
    for (; n < CASES_PER_COMMIT && done + n < row->total; n++)
        TRY(case_import_check_row(x, &x->sheet->rows.all[done + n], &cases[n]));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(records.bank->gate);
    DB_BEGIN(records.db);
    records.now = clock_now();
    for (const struct imported_case *c = cases; c < cases + n; c++) {
        uint64_t *count = c->row->is_wrong      ? &row->refused
                          : c->existing != NULL ? &row->existing
                                                : &row->imported;
        if (count == &row->imported) TRY(imported_records_add(&records, c));
        ++*count;
    }
    TRY(case_import_row_update(records.db, row,
                               done + n < row->total ? CASE_IMPORT_RUNNING : CASE_IMPORT_DONE));
    return db_commit(records.db);
}

static enum gz_err import_cases(const struct litigation_context *l, struct case_import_row row,
                                const _Atomic bool *is_ending)
{
    DEFER(wiped_buf_fini) struct buf plain = {0}, why = {0};
    struct case_sheet_file           file;
    struct account                   author, reviewer;
    TRY(account_get_by_id(l->db, row.asked_by, &author));
    TRY(account_get_by_id(l->db, row.decided_by, &reviewer));
    TRY(open_file(l, row.id, &plain, &file));
    DEFER(case_import_check_fini)
    struct case_import_check x = {l, account_build_permission_request(&reviewer, ACT_SUIT_ENTER),
                                  .now = clock_now()};
    TRY(case_import_check_open(&x, file, &why));
    if (x.sheet->rows.n != row.total) return GZ_MISMATCH;
    const struct imported_records records = {l->bank,     l->db,         x.now,    row.id,
                                             author.name, reviewer.name, author.id};
    while (row.state == CASE_IMPORT_RUNNING && !*is_ending) {
        TRY(import_next_cases(&x, records, &row));
        l->on_new_records(l->ctx);
    }
    return GZ_OK;
}

enum gz_err case_import_run(const struct litigation_context *l, int64_t id,
                            const _Atomic bool *is_ending)
{
    struct case_import_row row;
    TRY(case_import_row_get_up_to(l->db, id, &row));
    const enum gz_err e = import_cases(l, row, is_ending);
    if (e == GZ_OK || e == GZ_BUSY || e == GZ_IO || e == GZ_MEMORY) return e;
    /* Another attempt would fail again, and hold up the imports behind this one. */
    log_line(LOG_WARNING, "suits", "case import %lld stopped: %s", (long long)id, err_name(e));
    TRY(case_import_row_get_up_to(l->db, id, &row));
    return change_state(l->db, &row, CASE_IMPORT_LAPSED);
}
