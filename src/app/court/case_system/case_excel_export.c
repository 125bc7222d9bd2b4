#include "app/court/case_system/case_excel_export.h"

#include "app/court/case_system/case_request_builder.h"
#include "base/beijing.h"
#include "base/text.h"
#include "document/spreadsheet.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { CELL_BYTES_MAX = 32767 }; /* An Excel cell holds at most this many characters. */

struct sheet_column {
    const char                  *name;
    enum spreadsheet_column_type type;
};
struct sheet_layout {
    const char                *title;
    const struct sheet_column *columns;
    size_t                     columns_n;
};

static enum gz_err begin_sheet(const struct case_dossier *c, struct sheet_layout layout,
                               struct bytes download_note, struct spreadsheet **out)
{
    DEFER(buf_fini) struct buf title = {0};
    TRY(buf_add_all(&title, c->court_case.decoded.status.case_number, " ", layout.title));
    struct spreadsheet_heading head = {buf_bytes(&title), download_note,
                                       .columns_n = layout.columns_n};
    for (size_t i = 0; i < layout.columns_n; i++) {
        head.columns[i].name = bytes_str(layout.columns[i].name);
        head.columns[i].type = layout.columns[i].type;
    }
    return spreadsheet_begin(&head, out);
}

/* --- the sheet that indexes the case's files (目录) ---------------------------------------------
 */

/* Returns the status that the index sheet shows for a file. An appellate court is not shown whether
 * the first-instance court has sent or imported the file into its case system. */
static const char *file_status_label(const struct case_dossier       *c,
                                     const struct case_file_item_row *r)
{
    if (r->number == 0) return "来自办案系统";
    if (r->is_struck_out) return "登记已撤销，未打包";
    return case_dossier_is_at_users_court(&c->court_case.desk, &c->court_case.suit)
               ? case_file_item_state_label(r->state)
               : "已入卷";
}

static enum gz_err add_file_to_index_sheet(struct spreadsheet *s, const struct case_dossier *c,
                                           const struct file_index_entry *f)
{
    const struct case_file_item_row *r = &f->item->row;
    const struct bytes               folder = bytes_str(f->folder);
    char number[TEXT_U64_SIZE], evidence[TEXT_U64_SIZE], size[TEXT_U64_SIZE];
    char day[DATE_TEXT_SIZE], sm3[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(r->file.sm3.b), sm3);
    const struct bytes cells[] = {
        bytes_str(r->number == 0 ? "" : text_of_u64((uint64_t)r->number, number)),
        bytes_str(f->item->name),
        bytes_slice(folder, 0, folder.n > 0 ? folder.n - 1 : 0),
        bytes_str(case_dossier_file_type_label(c, r->slot)),
        bytes_str(r->evidence_number == 0 ? ""
                                          : text_of_u64((uint64_t)r->evidence_number, evidence)),
        bytes_str(case_dossier_submitter_name(c, r->submitter_position)),
        bytes_str(date_encode(date_in_beijing((struct time){r->added_ms / 1000, 0}), day)),
        bytes_str(file_status_label(c, r)),
        bytes_str(text_of_u64(r->file.size, size)),
        bytes_str(sm3)};
    return spreadsheet_add_row(s, cells);
}

enum gz_err case_excel_write_file_index(const struct case_dossier *c,
                                        struct file_index_entries files, struct bytes download_note,
                                        struct buf *out)
{
    static const struct sheet_column columns[] = {
        {"序号", SPREADSHEET_NUMBER},         {"文件名", SPREADSHEET_TEXT},
        {"文件夹", SPREADSHEET_TEXT},         {"材料类别", SPREADSHEET_TEXT},
        {"证据号", SPREADSHEET_NUMBER},       {"提交人", SPREADSHEET_TEXT},
        {"入卷日期", SPREADSHEET_DATE},       {"状态", SPREADSHEET_TEXT},
        {"大小（字节）", SPREADSHEET_NUMBER}, {"哈希值（SM3）", SPREADSHEET_TEXT}};
    DEFER(spreadsheet_free) struct spreadsheet *s = NULL;
    TRY(begin_sheet(
        c, (struct sheet_layout){"卷宗目录（本目录不得送达被告）", columns, COUNT_OF(columns)},
        download_note, &s));
    POOL_EACH(f, files) TRY(add_file_to_index_sheet(s, c, f));
    return spreadsheet_finish_to_buffer(s, out);
}

/* --- the sheet of parties and complaint fields (当事人和要素)
 * --------------------------------------- */

struct case_data_sheet_writer {
    const struct case_dossier *dossier;
    struct spreadsheet        *sheet;
    const char                *section_label, *party_name;
};

/* Adds a row with a label and its value to the sheet. A value that is too long for one cell
 * continues in the next row. */
static enum gz_err add_labelled_value_to_sheet(const struct case_data_sheet_writer *v,
                                               struct bytes label, const char *value)
{
    for (struct bytes rest = bytes_str(value); rest.n > 0;) {
        const size_t       n = rest.n <= CELL_BYTES_MAX
                                   ? rest.n
                                   : text_utf8_front(bytes_slice(rest, 0, CELL_BYTES_MAX));
        const struct bytes cells[] = {bytes_str(v->section_label), bytes_str(v->party_name), label,
                                      bytes_slice(rest, 0, n)};
        TRY(spreadsheet_add_row(v->sheet, cells));
        rest = bytes_slice(rest, n, rest.n);
    }
    return GZ_OK;
}

/* Adds a row for one field of the complaint. A key such as "principal.2" means the second value of
 * the field "principal". */
static enum gz_err add_complaint_field_to_sheet(const struct case_data_sheet_writer *v,
                                                const json_t *rule, const char *key,
                                                const char *value)
{
    DEFER(buf_fini) struct buf label = {0};
    const char                *dot = strchr(key, '.');
    TRY(buf_add_str(&label, json_member_str(rule, "label")));
    if (json_member_is(rule, "type", "money")) TRY(buf_add_str(&label, "（元）"));
    if (json_member_is(rule, "type", "rate")) TRY(buf_add_str(&label, "（%）"));
    if (dot != NULL) TRY(buf_add_all(&label, " 第 ", dot + 1, " 项"));
    return add_labelled_value_to_sheet(v, buf_bytes(&label), value);
}

/* Adds a row for each field of the complaint, in the order of the court's filing rules, which is
 * also the complaint's order. */
static enum gz_err add_complaint_fields_to_sheet(const struct case_data_sheet_writer *v,
                                                 json_t                              *values)
{
    JSON_EACH(rule, json_object_get(v->dossier->rules, "elements")) {
        const struct bytes name = json_member_bytes(rule, "name");
        const char        *key;
        json_t            *value;
        json_object_foreach(values, key, value)
            if (bytes_eq(bytes_slice(bytes_str(key), 0, strcspn(key, ".")), name))
                TRY(add_complaint_field_to_sheet(v, rule, key, json_member_str(values, key)));
    }
    return GZ_OK;
}

static const char *party_role_label(const json_t *party)
{
    if (json_member_is(party, "role", "plaintiff")) return "原告";
    if (json_member_is(party, "role", "defendant")) return "被告";
    return json_member_is(party, "role", "agent") ? "委托诉讼代理人" : "第三人";
}

static enum gz_err add_party_to_sheet(struct case_data_sheet_writer v, json_t *party)
{
    const bool is_person = json_member_is(party, "type", "person");
    v.section_label = party_role_label(party);
    v.party_name = json_member_str(party, "name");
    TRY(add_labelled_value_to_sheet(&v, bytes_str(is_person ? "姓名" : "名称"), v.party_name));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("主体类型"),
                                    is_person ? "自然人" : "法人或非法人组织"));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("证件号码"),
                                    json_member_str(party, "id_number")));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("住所地"), json_member_str(party, "address")));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("联系电话"), json_member_str(party, "phone")));
    return add_complaint_fields_to_sheet(&v, party);
}

enum gz_err case_excel_write_parties_and_fields(const struct case_dossier *c,
                                                struct bytes download_note, struct buf *out)
{
    static const struct sheet_column columns[] = {
        {.name = "类别"}, {.name = "当事人"}, {.name = "项目"}, {.name = "内容"}};
    const struct sheet_layout layout = {"当事人和要素", columns, COUNT_OF(columns)};
    DEFER(spreadsheet_free) struct spreadsheet *s = NULL;
    DEFER(json_unref) json_t                   *values =
        filing_parties_and_fields_json(&c->court_case.decoded.filing);
    if (values == NULL) return GZ_MEMORY;
    TRY(begin_sheet(c, layout, download_note, &s));
    const struct case_data_sheet_writer v = {c, s, "案件", ""};
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("案号"),
                                    c->court_case.decoded.status.case_number));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("法院"), c->court_case.court_name));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("案由"), json_member_str(values, "cause")));
    TRY(add_labelled_value_to_sheet(&v, BYTES_LIT("标的额（元）"),
                                    json_member_str(values, "amount")));
    JSON_EACH(party, json_object_get(values, "parties")) TRY(add_party_to_sheet(v, party));
    TRY(add_complaint_fields_to_sheet(&(struct case_data_sheet_writer){c, s, "要素", ""},
                                      json_object_get(values, "elements")));
    return spreadsheet_finish_to_buffer(s, out);
}
