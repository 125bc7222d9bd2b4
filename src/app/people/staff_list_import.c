#include "app/people/staff_list_import.h"

#include <ctype.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/batch_head.h"
#include "intake/skipped_data.h"
#include "intake/field_value.h"

enum { TEMPLATE_COLUMNS = 7, REMARKS_LISTED = 100 };
#define TEMPLATE_HELP "填写说明"
#define EXAMPLE_MARK  "（示例）"

/* The columns of the staff list, defined for the parser that also imports files of evidence
 * records. The staff number (工号) serves as each row's unique key. */
#define HEADER(text) {(const uint8_t *)(text), sizeof(text) - 1}
static const struct kind_field staff_fields[] = {{.type = FIELD_TEXT}, {.type = FIELD_DATE}};
static const struct kind staff_kind = {.fields_n = COUNT_OF(staff_fields), .fields = staff_fields};
static const char *const staff_keys[] = {"person", "role", "unit", "name", "until", "state"};
static const struct mapping_column staff_columns[COUNT_OF(staff_keys)] = {
    {.header = HEADER("姓名")},
    {.header = HEADER("角色")},
    {.header = HEADER("机构")},
    {.header = HEADER("登录名"), .is_optional = true},
    {.header = HEADER("培训有效期"), .field = 1, .is_optional = true},
    {.header = HEADER("状态"), .is_optional = true},
};
static const struct mapping staff_mapping = {.kind = &staff_kind,
                                             .event_header = HEADER("工号"),
                                             .format = ROWS_CSV,
                                             .delimiter = HEADER(","),
                                             .corrects_field = -1,
                                             .charset = CHARSET_GB18030,
                                             .spreadsheet = true,
                                             .columns_n = COUNT_OF(staff_columns),
                                             .columns = staff_columns,
                                             .ignores_unknown = true};

/* --- the Excel template for the staff list ---------------------------------------------------- */

static enum gz_err add_template_row(struct buf *sheet, const char *const cells[TEMPLATE_COLUMNS],
                                    enum workbook_cell_style style)
{
    for (size_t i = 0; i < TEMPLATE_COLUMNS; i++)
        TRY(workbook_add_cell(sheet, bytes_str(cells[i]), style));
    return workbook_end_row(sheet);
}

enum gz_err staff_list_write_excel_template(const struct staff_organisation *organisation,
                                            struct buf                      *out)
{
    static const char *const   head[] = {"工号",   "姓名",       "角色",       "机构",
                                         "登录名", "培训有效期", TEMPLATE_HELP};
    DEFER(buf_fini) struct buf sheet = {0}, help = {0}, roles = {0};
    TRY(buf_add_str(&help, "角色为以下之一："));
    TRY(staff_append_role_labels(organisation, "、", &help));
    TRY(buf_add_str(&help, "。登录名、培训有效期选填。示例行不会导入。"));
    TRY(buf_add_byte(&help, 0));
    TRY(staff_append_role_labels(organisation, ",", &roles));
    TRY(buf_add_byte(&roles, 0));
    const char *const example[] = {"001234",
                                   "张三" EXAMPLE_MARK,
                                   organisation->is_court ? "法官" : "经办",
                                   organisation->is_court ? "鲁9902" : "某某支行",
                                   "zhangsan",
                                   "2030-12-31",
                                   (const char *)help.p};
    TRY(workbook_begin_sheet(&sheet, TEMPLATE_COLUMNS));
    TRY(add_template_row(&sheet, head, WORKBOOK_HEADER));
    TRY(add_template_row(&sheet, example, WORKBOOK_PLAIN));
    return workbook_write_xlsx(
        &sheet, (struct workbook_write_options){"人员名单", (const char *)roles.p, 'C'}, out);
}

/* --- importing one row of the staff list ------------------------------------------------------ */

/* Messages about individual rows of the imported file. Only the first few messages are kept. */
struct import_row_messages {
    struct buf text;
    unsigned   n;
};
struct staff_import {
    struct staff_change_context     *change_context;
    const struct staff_organisation *organisation;
    const struct mapping            *mapping;
    json_t  *line_by_staff_number; /* The line of each staff number seen, to detect duplicates. */
    /* The set of the branches and sub-branches to which the invited people belong. */
    json_t  *units;
    unsigned invited, trained, unchanged, departed;
    struct import_row_messages errors, notes;
};

static void staff_import_fini(struct staff_import *x)
{
    json_decref(x->line_by_staff_number);
    json_decref(x->units);
    buf_fini(&x->errors.text);
    buf_fini(&x->notes.text);
}

static enum gz_err add_row_message(struct import_row_messages *r, unsigned line_number,
                                   struct bytes text)
{
    if (r->n++ >= REMARKS_LISTED) return GZ_OK;
    return buf_addf(&r->text, "\n第 %u 行：%.*s", line_number, (int)text.n, (const char *)text.p);
}

static enum gz_err append_row_messages(const struct import_row_messages *r, struct buf *out)
{
    TRY(buf_add(out, buf_bytes(&r->text)));
    return r->n > REMARKS_LISTED ? buf_addf(out, "\n另有 %u 行未列出。", r->n - REMARKS_LISTED)
                                 : GZ_OK;
}

static enum gz_err update_listed_staff(struct staff_import *x, struct staff_member *s,
                                       const struct staff_form_answers *a, struct buf *why)
{
    const struct account_event training = {.kind = ACCOUNT_TRAIN,
                                           .trained_until = a->event.trained_until};
    if (strcmp(s->account.person, a->person) != 0 || s->lifecycle.post.role != a->event.post.role ||
        strcmp(s->lifecycle.post.unit, a->event.post.unit) != 0)
        return refusef(
            why, GZ_CONFLICT, "该“工号”已有账号（%s，%s，%s），与本行不符：请核对，调岗须单独申请",
            s->account.person, role_label(s->lifecycle.post.role), s->lifecycle.post.unit);
    if (training.trained_until <= s->lifecycle.trained_until ||
        s->lifecycle.state == ACCOUNT_REQUESTED)
        x->unchanged++;
    else {
        TRY(staff_apply_account_event(x->change_context, s, training, why));
        x->trained++;
    }
    if (strcmp(s->lifecycle.number, a->event.number) == 0) return GZ_OK;
    return buf_add_all(why, "工号 ", a->event.number, " 与", a->person, "的工号 ",
                       s->lifecycle.number, " 仅开头的 0 不同，按同一人处理");
}

static enum gz_err skip_departed_staff(struct staff_import *x, const char *person, struct buf *why)
{
    x->departed++;
    return buf_add_all(why, person,
                       "已离职或停用，未开立账号；重新入职的，请单独申请并使用新的登录名");
}

/* Invites a person from the staff list. A person who has left gets a new account only if the row
 * gives a new login name, so that an outdated list cannot restore access. */
static enum gz_err invite_listed_staff(struct staff_import *x, const struct staff_form_answers *a,
                                       bool has_login, struct buf *why)
{
    struct staff_member former;
    const enum gz_err e = staff_find_by_staff_number(x->change_context, a, STAFF_DEPARTED, &former);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK && former.lifecycle.last_used_on != 0 &&
        (!has_login || strcmp(a->name + strspn(a->name, "0"),
                              former.lifecycle.name + strspn(former.lifecycle.name, "0")) == 0))
        return skip_departed_staff(x, a->person, why);
    TRY(staff_invite(x->change_context, a, why));
    x->invited++;
    if (x->organisation->units == NULL) return GZ_OK;
    TRY(json_put(x->organisation->units->from_accounts, a->event.post.unit, json_true()));
    return json_put(x->units, a->event.post.unit, json_true());
}

static enum gz_err invite_or_update_staff(struct staff_import *x, unsigned line, const json_t *body,
                                          struct buf *why)
{
    struct staff_form_answers a;
    struct staff_member       s;
    TRY(staff_form_read(x->organisation, ACCOUNT_INVITE, body, &a, why));
    const json_t *earlier = json_object_get(x->line_by_staff_number, a.event.number);
    if (earlier != NULL)
        return refusef(why, GZ_CONFLICT, "“工号”与第 %d 行重复", (int)json_integer_value(earlier));
    TRY(json_put(x->line_by_staff_number, a.event.number, json_integer(line)));
    const enum gz_err e = staff_find_by_staff_number(x->change_context, &a, STAFF_CURRENT, &s);
    if (e != GZ_MISSING) return e == GZ_OK ? update_listed_staff(x, &s, &a, why) : e;
    return invite_listed_staff(x, &a, form_trim_whitespace(json_member_bytes(body, "name")).n > 0,
                               why);
}

/* Detects a row for an existing account that was created on the command line. An exported staff
 * list includes such accounts, which have no staff number. */
static bool is_row_of_cli_created_account(const struct staff_import *x, const json_t *body)
{
    struct staff_member s;
    return json_member_bytes(body, "number").n == 0 &&
           staff_account_get(x->change_context->db, json_member_bytes(body, "name"), &s) == GZ_OK &&
           s.lifecycle.state == ACCOUNT_NONE && json_member_is(body, "person", s.account.person);
}

static bool is_listed_as_departed(const json_t *body)
{
    static const char *const states[] = {"已注销", "已停用", "离职", "已离职", "退休", "已退休"};
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (bytes_eq(form_trim_whitespace(json_member_bytes(body, "state")), bytes_str(states[i])))
            return true;
    return false;
}

/* An import never closes an account, so it reports each person who is listed as departed but still
 * has one. */
static enum gz_err import_departed_staff_row(struct staff_import *x, const json_t *body,
                                             struct buf *why)
{
    const struct bytes        number = form_trim_whitespace(json_member_bytes(body, "number"));
    const struct bytes        person = form_trim_whitespace(json_member_bytes(body, "person"));
    struct staff_form_answers a = {0};
    struct staff_member       s;
    for (size_t i = 0; i < number.n && i < STAFF_NUMBER_MAX; i++)
        a.event.number[i] = (char)toupper(number.p[i]);
    if (person.n > 0 && person.n < sizeof a.person) memcpy(a.person, person.p, person.n);
    const enum gz_err e = staff_find_by_staff_number(x->change_context, &a, STAFF_CURRENT, &s);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_MISSING || (account_is_active_or_locked(&s.lifecycle) && s.account.is_disabled))
        return skip_departed_staff(x, json_member_str(body, "person"), why);
    x->unchanged++;
    return buf_add_all(why, "名单注明已离职或停用，但", s.account.person, "（工号 ",
                       s.lifecycle.number, "）的账号尚未注销：请核对后办理“离职注销”");
}

/* A cell that cannot be converted is left unchanged, so that the form reports its own error for
 * it. */
static enum gz_err convert_staff_cell(const struct row_cell   *cell,
                                      const struct conversion *conversion, struct arena *arena,
                                      struct bytes *out, struct buf *why)
{
    enum cell_defect defect = CELL_NONE;
    *out = cell->text;
    if (cell->defect == CELL_NONE)
        return conversion_apply(conversion, cell->text, arena, out, &defect);
    return refuse(why, GZ_MALFORMED, cell_defect_hint(cell->defect));
}

/* Returns whether the row is empty, a total, a line for signatures or the header again. */
static bool is_non_data_row(const struct row *row)
{
    const enum cell_defect defect = row->defects_n == 0 ? CELL_NONE : row->defects[0].what;
    return defect == CELL_EMPTY_ROW || defect == CELL_TOTAL || defect == CELL_SIGNATURE ||
           defect == CELL_HEADER_AGAIN;
}

/* Imports one row of the staff list. *why explains a refusal, and after GZ_OK may hold a note about
 * the row. */
static enum gz_err import_staff_row(struct staff_import *x, const struct row *row,
                                    struct arena *arena, struct buf *why)
{
    DEFER(json_unref) json_t *body = json_object();
    struct bytes              text;
    if (row->defects_n > 0)
        return refuse(why, GZ_MALFORMED, cell_defect_hint(row->defects[0].what));
    TRY(convert_staff_cell(&row->event, &x->mapping->event, arena, &text, why));
    json_member_set(body, "number", text);
    for (size_t i = 0; i < COUNT_OF(staff_keys); i++) {
        TRY(convert_staff_cell(&row->cells[i], &x->mapping->columns[i].conversion, arena, &text,
                               why));
        json_member_set(body, staff_keys[i], text);
    }
    if (bytes_ends(json_member_bytes(body, "person"), BYTES_LIT(EXAMPLE_MARK))) return GZ_OK;
    if (is_listed_as_departed(body)) return import_departed_staff_row(x, body, why);
    if (!is_row_of_cli_created_account(x, body))
        return invite_or_update_staff(x, row->line, body, why);
    x->unchanged++;
    return GZ_OK;
}

/* --- importing the whole staff file ----------------------------------------------------------- */

static enum gz_err refuse_staff_file(const char *cause, struct buf *why)
{
    return refuse_all(why, GZ_MALFORMED, "名单未导入：", cause);
}

static enum gz_err report_invalid_header_row(const struct batch_text *text, struct buf *why)
{
    struct batch_header_location head;
    TRY(batch_head_find_header_row(&text->mapping, text->rows, &head));
    TRY(buf_add_str(why, "名单未导入："));
    if (head.line == 0) TRY(buf_add_str(why, "未找到“工号”列。"));
    else if (head.defect == CELL_HEADER_MISSING)
        TRY(buf_add_all(why, "缺少“", head.error_column, "”列。"));
    else if (head.defect == CELL_HEADER_TWICE)
        TRY(buf_add_all(why, "“", head.error_column, "”列重复。"));
    return refuse(
        why, GZ_MALFORMED,
        "表头须有工号、姓名、角色、机构，可另有登录名、培训有效期；请修改表头，或使用名单模板");
}

static enum gz_err import_staff_rows(struct staff_import *x, struct row_reader *reader,
                                     struct buf *why)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct row                 row;
    TRY(buf_reserve(&memory, ROW_MEMORY));
    for (unsigned n = 0;;) {
        DEFER(buf_fini) struct buf message = {0};
        struct arena               arena = {.p = memory.p, .cap = ROW_MEMORY};
        enum gz_err                e = row_reader_next(reader, &arena, &row);
        if (e == GZ_MISSING) break;
        TRY(e);
        if (is_non_data_row(&row)) continue;
        if (n++ == STAFF_ROWS_MAX)
            return refusef(why, GZ_MALFORMED, "名单未导入：每次至多 %d 人，请分批导入",
                           STAFF_ROWS_MAX);
        e = import_staff_row(x, &row, &arena, &message);
        if (message.n == 0) TRY(e);
        else
            TRY(add_row_message(e == GZ_OK ? &x->notes : &x->errors, row.line,
                                buf_bytes(&message)));
    }
    if (x->errors.n > 0) {
        TRY(buf_addf(why, "名单未导入：%u 行有误，请更正后重新上传整份名单。", x->errors.n));
        return refusal_code_unless_append_failed(append_row_messages(&x->errors, why),
                                                 GZ_MALFORMED);
    }
    return x->invited + x->trained + x->unchanged + x->departed > 0
               ? GZ_OK
               : refuse_staff_file("表头下没有人员，请填写后重新上传", why);
}

static enum gz_err append_ignored_column_names(const struct saved_head *head, struct buf *out)
{
    const char *before = "\n已忽略的列：";
    for (size_t i = 0; head != NULL && i < head->header.passed_n; i++) {
        const struct bytes name = head->names[head->header.passed[i]];
        if (bytes_eq(name, BYTES_LIT(TEMPLATE_HELP))) continue;
        TRY(buf_add_str(out, before));
        if (name.n <= MAPPING_HEADER_MAX && !field_has_hidden(name)) TRY(buf_add(out, name));
        else TRY(buf_addf(out, "第 %zu 列", head->header.passed[i] + 1));
        before = "、";
    }
    return GZ_OK;
}

static enum gz_err append_import_summary(const struct staff_import *x, struct buf *out)
{
    const char *unit;
    json_t     *value;
    TRY(buf_addf(out, "申请开立 %u 人，更新培训 %u 人，%u 人已有账号或申请，未作改动。", x->invited,
                 x->trained, x->unchanged));
    if (x->departed > 0) TRY(buf_addf(out, "%u 人已离职或停用，已跳过。", x->departed));
    TRY(append_ignored_column_names(x->mapping->head, out));
    json_object_foreach(x->units, unit, value) {
        if (known_branches_is_in_contracts_or_config(x->organisation->units, bytes_str(unit)))
            continue;
        TRY(buf_add_byte(out, '\n'));
        TRY(known_branches_warn_if_unknown(x->organisation->units, bytes_str(unit), out));
    }
    return append_row_messages(&x->notes, out);
}

static enum gz_err append_skipped_data(const struct batch_text *text, struct bytes content,
                                       struct buf *out)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    char                                         sentence[SKIPPED_TEXT_SIZE];
    TRY(skipped_data_find(&(struct skipped_search){text, .content = content}, &skipped));
    for (size_t i = 0; i < skipped.n; i++)
        TRY(buf_add_all(out, "\n", skipped_data_describe(&skipped.all[i], sentence)));
    return GZ_OK;
}

enum gz_err staff_list_import_file(struct staff_change_context     *o,
                                   const struct staff_organisation *organisation,
                                   struct bytes content, struct buf *summary, struct buf *why)
{
    DEFER(batch_text_fini) struct batch_text     text = {0};
    DEFER(row_reader_close) struct row_reader   *reader = NULL;
    DEFER(staff_import_fini) struct staff_import x = {o, organisation, &text.mapping, json_object(),
                                                      .units = json_object()};
    struct mapping                               mapping = staff_mapping;
    struct batch_refusal                         refusal = {0};
    struct row_defect                            defect = {0};
    if (content.n == 0 || content.n > STAFF_FILE_MAX)
        return refuse_staff_file("请选择一个不超过 4 MB 的 Excel 或 CSV 文件", why);
    if (text_is_utf8(content)) mapping.charset = CHARSET_UTF8;
    enum gz_err e = batch_text_open(&mapping, content, &text, &refusal);
    if (e != GZ_OK) return refusal.hint == NULL ? e : refuse_staff_file(refusal.hint, why);
    e = row_reader_open(&text.mapping, text.rows, &reader, &defect);
    if (e == GZ_MALFORMED) return report_invalid_header_row(&text, why);
    TRY(e);
    TRY(import_staff_rows(&x, reader, why));
    TRY(append_import_summary(&x, summary));
    return append_skipped_data(&text, content, summary);
}
