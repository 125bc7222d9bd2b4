#include "app/litigation/import/sheet_answer.h"

#include "app/litigation/import/equal_balances.h"
#include "app/litigation/import/imported_loan.h"
#include "app/litigation/import/loan_column.h"
#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_cells.h"
#include "app/litigation/import/sheet_title.h"
#include "base/wiped_buf.h"
#include "base/words.h"

#define BALANCE_DAY "balance_on"

/* --- what is asked ---------------------------------------------------------------------------- */

/* Whether a row fills the first column, and not the second. */
static bool has_row_without(const struct import_sheet *s, size_t filled, size_t empty)
{
    POOL_EACH(row, s->rows)
        if (row->cells[filled].n > 0 && (empty == LOANS_COLUMNS || row->cells[empty].n == 0))
            return true;
    return false;
}

static bool has_guarantor(const struct import_sheet *s)
{
    return has_row_without(s, LOANS_GUARANTORS, LOANS_COLUMNS);
}

static bool has_untitled_guarantee(const struct import_sheet *s)
{
    return has_row_without(s, LOANS_GUARANTORS, LOANS_GUARANTEE_TITLE);
}

static bool has_unlimited_guarantee(const struct import_sheet *s)
{
    return has_row_without(s, LOANS_GUARANTORS, LOANS_GUARANTEE_MAX);
}

static bool has_collateral(const struct import_sheet *s)
{
    return has_row_without(s, LOANS_MORTGAGED, LOANS_COLUMNS) ||
           has_row_without(s, LOANS_PLEDGED, LOANS_COLUMNS);
}

static bool has_unlimited_collateral(const struct import_sheet *s)
{
    return has_row_without(s, LOANS_MORTGAGED, LOANS_SECURITY_MAX) ||
           has_row_without(s, LOANS_PLEDGED, LOANS_SECURITY_MAX);
}

static bool has_limited_collateral(const struct import_sheet *s)
{
    return has_row_without(s, LOANS_SECURITY_MAX, LOANS_COLUMNS);
}

static size_t count_companies(const struct import_sheet *s)
{
    size_t n = 0;
    POOL_EACH(row, s->rows) n += imported_loan_is_of_company(row);
    return n;
}

static bool has_company(const struct import_sheet *s)
{
    return count_companies(s) > 0;
}

static bool has_companies_and_persons(const struct import_sheet *s)
{
    return has_company(s) && count_companies(s) < s->rows.n;
}

/* A field is asked for if the sheet has the field `with`, lacks `unless`, and `applies`. */
static const struct question {
    const char *kind, *field, *if_unknown;
    const char *with, *unless;
    bool (*applies)(const struct import_sheet *s);
} questions[] = {
    {"cases", "sub_branch", .if_unknown = "归上传人所在的支行或分行"},
    {"cases", "officer", .if_unknown = "暂由提交人经办"},
    {"cases", "court", .if_unknown = "不能起草申请书"},
    {"cases", "guarantees", "申请书不写明保证方式", .with = "guarantors"},
    {"cases", "mortgagors", "申请书不写明抵押物的所有人", .with = "mortgaged"},
    {"cases", "pledgors", "申请书不写明质押物的所有人", .with = "pledged"},
    {"cases", BALANCE_DAY, "余额只存为备注", .with = "principal"},
    {"cases", "principal", "没有欠款金额", .with = "borrowers"},
    {"cases", "interest", "基准日之前的利息不计入欠款", .with = "principal"},
    {"cases", "yearly_rate", "余额不续计利息", .with = "principal"},
    {"cases", "compound_rate", "不续计复利", .with = "interest"},
    {"cases", "delay", "判决的案件继续计算，调解的案件暂不计算", .with = "principal"},
    {"balances", "contract_no", "按借据编号查找贷款", .with = "note_no"},
    {"balances", BALANCE_DAY, .if_unknown = "余额只存为备注"},
    {"balances", "interest_complete",
     "起诉状将声明保留其余利息。欠息已含表外欠息和罚息、算到基准日的，请选“是”",
     .with = "interest"},
    {"balances", "balance_scope", "多笔借据余额相同的合同不导入", .applies = equal_balances_exist},
    {"loans", "contract_no", "按借据编号查找贷款，新的贷款不导入", .with = "note_no"},
    {"loans", "sub_branch", .if_unknown = "归上传人所在的支行或分行"},
    {"loans", "signed_on", .if_unknown = "补齐后才能起草"},
    {"loans", "contract_amount", .if_unknown = "补齐后才能起草"},
    {"loans", "contract_from", .if_unknown = "补齐后才能起草"},
    {"loans", "contract_to", .if_unknown = "补齐后才能起草"},
    {"loans", "borrower_id", .if_unknown = "补齐后才能起草"},
    {"loans", "lent", .if_unknown = "补齐后才能起草"},
    {"loans", "lent_on", .if_unknown = "补齐后才能起草"},
    {"loans", "due_on", .if_unknown = "补齐后才能起草"},
    {"loans", "method", .if_unknown = "补齐后才能起草"},
    {"loans", "principal", .if_unknown = "补齐后才能起草"},
    {"loans", "rate", .if_unknown = "余额不续计利息"},
    {"loans", "penalty_surcharge", "补齐后才能起草", .unless = "penalty_rate"},
    {"loans", BALANCE_DAY, .if_unknown = "余额只存为备注"},
    {"loans", "interest_complete",
     "起诉状将声明保留其余利息。欠息已含表外欠息和罚息、算到基准日的，请选“是”",
     .with = "interest"},
    {"loans", "balance_scope", "多笔借据余额相同的合同不导入", .applies = equal_balances_exist},
    {"loans", "guarantee_mode", "补齐后才能起草", .with = "guarantors"},
    {"loans", "guarantee_months", "补齐后才能起草", .with = "guarantors"},
    {"loans", "guarantee_in_contract", "须有保证合同的扫描件才能起草",
     .applies = has_untitled_guarantee},
    {"loans", "guarantee_signed_on", "另有保证合同的不能起草", .applies = has_guarantor},
    {"loans", "guarantee_is_max", "由复核人逐案确认", .applies = has_unlimited_guarantee},
    {"loans", "security_in_contract", "须有抵押或质押合同的扫描件才能起草",
     .applies = has_collateral},
    {"loans", "security_signed_on", "另有抵押或质押合同的不能起草", .applies = has_collateral},
    {"loans", "security_registered", "起诉状写明登记情况不详", .applies = has_collateral},
    {"loans", "security_is_max", "起诉状写明不详", .applies = has_unlimited_collateral},
    {"loans", "security_fixed_on", "有最高债权额的贷款不导入，系统中已有该日的除外",
     .with = "security_max", .applies = has_limited_collateral},
    {"loans", "head_post", "单位的贷款不能起草", .applies = has_company},
    {"loans", "firm_type", "单位的贷款不能起草", .applies = has_company},
    {"loans", "ownership", "单位的贷款不能起草", .applies = has_company},
    {"loans", "firm_template", "视为与个人使用同一合同文本；该文本是个人合同的，单位的贷款不能起草",
     .unless = "template_id", .applies = has_companies_and_persons}};

static bool has_field(const struct import_sheet *s, const char *key)
{
    const size_t field = sheet_assignment_find_field(s->kind, key);
    return field < KEPT_AS_TEXT && import_sheet_has_column(s, field);
}

static bool is_worth_asking(const struct import_sheet *s, const struct question *q)
{
    if (q->with != NULL && !has_field(s, q->with)) return false;
    if (q->unless != NULL && has_field(s, q->unless)) return false;
    return q->applies == NULL || q->applies(s);
}

const char *sheet_answer_question(const struct import_sheet *s, size_t field)
{
    const struct sheet_column *column = &s->kind->columns[field];
    if (s->layout->of_field[field] != NULL) return NULL;
    const bool has_answer = sheet_answer_find(s, field) != NULL;
    for (const struct question *q = questions; q < questions + COUNT_OF(questions); q++)
        if (strcmp(q->kind, s->kind->name) == 0 && strcmp(q->field, column->key) == 0 &&
            !sheet_assignment_lacks(s, field))
            return has_answer || is_worth_asking(s, q) ? q->if_unknown : NULL;
    if ((column->traits & COLUMN_REQUIRED) != 0) return "本表不能导入";
    return has_answer || sheet_assignment_expects(column) ? "" : NULL;
}

/* --- what may be answered --------------------------------------------------------------------- */

bool sheet_answer_may_share(const struct import_sheet *s, size_t field, const struct file_column *c)
{
    if (c->use.field >= KEPT_AS_TEXT) return false;
    const struct sheet_column *own = &s->kind->columns[field],
                              *other = &s->kind->columns[c->use.field];
    if (own->type != other->type || ((own->traits ^ other->traits) & COLUMN_PROPORTION) != 0)
        return false;
    return own->type != FIELD_MONEY || (own->traits & other->traits & COLUMN_GRANTED) != 0;
}

static const char *take_shared_column(const struct import_sheet *s, struct field_answer *a)
{
    POOL_EACH(c, s->layout->columns)
        if (strcmp(c->heading, a->choice.column) == 0 && sheet_answer_may_share(s, a->field, c))
            a->column = c;
    return a->column != NULL ? NULL : "不能使用所选的列：请另选一列";
}

/* 0.5 may mean half more, and 1.5 that many times. A column has a unit to tell, but no answer. */
static bool is_unclear_proportion(const struct sheet_column *c, const char *typed)
{
    return (c->traits & COLUMN_PROPORTION) != 0 && strcmp(typed, "0") != 0 &&
           strspn(typed, "0123456789") < 2 && !words_any_in(bytes_str(typed), WORDS("%", "％"));
}

static enum gz_err take_value(struct import_sheet *s, struct field_answer *a)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    TRY(buf_reserve(&memory, ROW_MEMORY));
    struct row_reading r = {s, .arena = {.p = memory.p, .cap = ROW_MEMORY}};
    const size_t       faults_n = s->file->faults.n;
    r.row.cells = pool_alloc(s->pool, s->kind->columns_n * sizeof *r.row.cells);
    if (r.row.cells == NULL) return GZ_MEMORY;
    TRY(sheet_cells_read_answer(&r, a->field, bytes_str(a->choice.value)));
    s->file->faults.n = faults_n; /* They are the answer's, and no row's. */
    const struct import_cell  *cell = &r.row.cells[a->field];
    const struct sheet_column *column = &s->kind->columns[a->field];
    if (r.row.faults.n > 0) a->fault = r.row.faults.all->cause;
    else if (cell->set_aside != NULL) a->fault = cell->set_aside;
    else if (cell->n > 0 && (column->traits & COLUMN_IDENTITIES) != 0)
        a->fault = "各人的号码不同：请选择所在的列，或导入后补填";
    else if (cell->n > 0 && is_unclear_proportion(column, a->choice.value))
        a->fault = "请写百分数：按1.5倍计收的写 50%";
    else if (column->type == FIELD_MONEY && cell->n > 0 && strcmp(cell->all[0], "0.00") != 0)
        a->fault = "各行的金额不同：请选择所在的列，均为零的填 0";
    else a->value = *cell;
    return GZ_OK;
}

/* --- where answers come from ------------------------------------------------------------------ */

const struct field_answer *sheet_answer_find(const struct import_sheet *s, size_t field)
{
    POOL_EACH(a, s->layout->answers)
        if (a->field == field) return a;
    return NULL;
}

bool sheet_answer_only_fills_gap(const struct import_sheet *s, size_t field)
{
    const struct field_answer *a = sheet_answer_find(s, field);
    if (a == NULL || a->origin != BY_MEMORY) return false;
    return a->column == NULL || (s->kind->columns[field].traits & COLUMN_STAND_IN) != 0;
}

static enum gz_err add_answer(struct import_sheet *s, struct field_choice choice,
                              enum use_origin origin)
{
    const size_t field = sheet_assignment_find_field(s->kind, choice.field);
    if (field >= KEPT_AS_TEXT || s->layout->of_field[field] != NULL) return GZ_OK;
    if (sheet_answer_find(s, field) != NULL) return GZ_OK;
    struct field_answer a = {field, origin,
                             .choice = {s->kind->columns[field].key,
                                        sheet_layout_copy_text(s->pool, bytes_str(choice.value)),
                                        pool_copy_string(s->pool, bytes_str(choice.column)),
                                        origin == BY_MEMORY}};
    if (a.choice.column[0] != 0) a.fault = take_shared_column(s, &a);
    else TRY(take_value(s, &a));
    if (a.fault != NULL)
        import_sheet_block(s, NULL, "%s：%s", s->kind->columns[field].heading, a.fault);
    POOL_APPEND(s->pool, s->layout->answers, &a);
    return pool_check_for_failed_allocation(s->pool);
}

static bool holds_for_next_file(const struct import_sheet *s, const struct field_choice *choice)
{
    const size_t field = sheet_assignment_find_field(s->kind, choice->field);
    const bool   is_common =
        field < KEPT_AS_TEXT && (s->kind->columns[field].traits & COLUMN_COMMON_TERM) != 0;
    return choice->column[0] != 0 || (choice->value[0] != 0 && is_common);
}

enum gz_err sheet_answer_settle_all(struct import_sheet *s)
{
    const struct sheet_choice *chosen = sheet_assignment_chosen(s),
                              *earlier = sheet_assignment_remembered(s);
    const char *day = NULL;
    if (chosen != NULL)
        POOL_EACH(choice, chosen->fields)
            TRY(add_answer(s, *choice, choice->is_remembered ? BY_MEMORY : BY_CHOICE));
    if (earlier != NULL)
        POOL_EACH(choice, earlier->fields)
            if (holds_for_next_file(s, choice)) TRY(add_answer(s, *choice, BY_MEMORY));
    /* An upload that a release stored has no answers, and must read as its submitter saw it. */
    if (s->file->reading->source.remembered != NULL && has_field(s, "principal"))
        TRY(sheet_title_find_day(s, &day));
    return day == NULL
               ? GZ_OK
               : add_answer(s, (struct field_choice){BALANCE_DAY, day, .column = ""}, BY_GUESS);
}
