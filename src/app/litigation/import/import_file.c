#include "app/litigation/import/import_file.h"

#include <stdio.h>

#include "app/litigation/import/sheet_answer.h"
#include "app/litigation/import/sheet_assignment.h"
#include "app/litigation/import/sheet_debt_question.h"
#include "app/litigation/import/sheet_mapping.h"
#include "app/litigation/import/sheet_rows.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "intake/skipped_data.h"
#include "intake/table_row.h"

/* Titles and headings, which the limits on rows do not count. */
enum { HEAD_ROWS = BATCH_HEAD_ROWS + 3 };

static const struct mapping any_table = {.format = ROWS_CSV,
                                         .delimiter = {(const uint8_t *)",", 1},
                                         .corrects_field = -1,
                                         .spreadsheet = true,
                                         .ignores_unknown = true};

/* --- data outside the tables ------------------------------------------------------------------ */

static void name_skipped_part(struct import_file *f, const struct skipped_part *part)
{
    char        sentence[SKIPPED_TEXT_SIZE];
    const char *copy = pool_copy_string(&f->pool, bytes_str(skipped_data_describe(part, sentence)));
    POOL_APPEND(&f->pool, f->skipped, &copy);
}

/* A title has few cells, but a row that sorting has put above the headings fills most columns. */
static bool is_row_above_headings(const struct import_sheet *s, const struct skipped_part *part)
{
    enum { TITLE_CELLS_MAX = 2 };
    const size_t columns = s->layout->columns.n;
    if (part->place != SKIPPED_ABOVE_HEADER) return false;
    return part->widest >= columns ||
           (part->widest > TITLE_CELLS_MAX && 2 * part->widest > columns);
}

static void note_skipped_data(struct import_sheet *s, const struct skipped_data *skipped)
{
    char sentence[SKIPPED_TEXT_SIZE];
    POOL_EACH(part, *skipped)
        if (is_row_above_headings(s, part))
            import_sheet_block(s, NULL, "%s；否则请删去", skipped_data_describe(part, sentence));
        else name_skipped_part(s->file, part);
}

static enum gz_err name_hidden_sheets(struct import_file *f, struct bytes workbook)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    TRY(skipped_data_find_hidden(&any_table, workbook, &skipped));
    POOL_EACH(part, skipped) name_skipped_part(f, part);
    return GZ_OK;
}

/* A sheet that continues another has no headings, so its first row is taken for them. */
static bool has_data_for_headings(const struct import_sheet *s)
{
    const struct saved_head *head = s->layout->text.head;
    size_t                   values = 0;
    POOL_EACH(c, s->layout->columns) {
        if (sheet_assignment_knows(s->file->reading->source.kinds, bytes_str(c->name)))
            return false;
        values += table_cell_is_value(bytes_str(c->name));
    }
    return 4 * values >= s->layout->columns.n &&
           table_row_count_data(head->names, head->header.cells_n) > 0;
}

static enum gz_err check_top_of_sheet(struct import_sheet *s)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    TRY(skipped_data_find_above_header(&s->layout->text, &skipped));
    note_skipped_data(s, &skipped);
    if (has_data_for_headings(s))
        import_sheet_block(s, NULL, "本行是数据，不是列名：请在其上方补上列名行");
    return GZ_OK;
}

/* --- opening the sheets ----------------------------------------------------------------------- */

static bool has_sheet_named(const struct import_file *f, const char *name)
{
    POOL_EACH(s, f->sheets)
        if (s->name != NULL && strcmp(s->name, name) == 0) return true;
    return false;
}

static void name_sheet(struct import_sheet *s, struct bytes given)
{
    const char *own = sheet_layout_copy_heading(s->pool, given), *name = own;
    for (unsigned n = 2; has_sheet_named(s->file, name) && !s->pool->has_failed; n++) {
        char numbered[300];
        (void)snprintf(numbered, sizeof numbered, "%s（%u）", own, n);
        name = pool_copy_string(s->pool, bytes_str(numbered));
    }
    s->name = name;
}

static void release_sheet(struct import_sheet *s)
{
    if (s->layout == NULL) return;
    batch_text_fini(&s->layout->text);
    wiped_buf_fini(&s->layout->top);
    buf_fini(&s->layout->merges);
    if (s->layout->sample != NULL) sample_fini(s->layout->sample);
}

static enum gz_err add_sheet(struct import_file *f, struct import_sheet **out, struct buf *why)
{
    if (f->sheets.n == IMPORT_SHEETS_MAX) {
        TRY(buf_addf(why, "工作表超过 %d 张：请删去或隐藏无须导入的", IMPORT_SHEETS_MAX));
        return GZ_LIMIT;
    }
    *out = &f->sheets.all[f->sheets.n++];
    **out = (struct import_sheet){f, &f->pool,
                                  .layout = pool_alloc(&f->pool, sizeof(struct sheet_layout))};
    return (*out)->layout == NULL ? GZ_MEMORY : GZ_OK;
}

static bool is_blank_table(struct bytes rows)
{
    for (size_t i = 0; i < rows.n; i++)
        if (strchr("\", \r\n", rows.p[i]) == NULL) return false;
    return true;
}

static enum gz_err read_head_or_drop(struct import_sheet *s, struct bytes name, struct buf *why)
{
    name_sheet(s, name);
    if (!is_blank_table(s->layout->text.rows)) return sheet_layout_read_head(s, why);
    release_sheet(s);
    s->file->sheets.n--;
    return GZ_OK;
}

static enum gz_err refuse_workbook(enum gz_err e, struct buf *why)
{
    if (e == GZ_MALFORMED)
        return refuse_all(why, e, "表格无法读取。", cell_defect_hint(CELL_WORKBOOK));
    if (e != GZ_LIMIT) return e;
    return refuse(why, e,
                  "工作簿展开后过大，常见原因是大量空白行列设有格式："
                  "请将数据复制到新的工作簿，另存为 CSV，或拆分后导入");
}

static enum gz_err open_worksheet(struct import_file *f, struct workbook_reader *workbook,
                                  size_t index, struct buf *why)
{
    const struct worksheet_request top = {index, .rows_max = HEAD_ROWS + SAMPLED_ROWS};
    struct worksheet_result        result;
    struct import_sheet           *s = NULL;
    TRY(add_sheet(f, &s, why));
    struct sheet_layout *l = s->layout;
    l->workbook = workbook;
    l->index = index;
    TRY(refuse_workbook(workbook_sheets_read(workbook, &top, &l->top, &result), why));
    l->text = (struct batch_text){any_table, buf_bytes(&l->top), .sheet = result.info};
    l->text.mapping.charset = CHARSET_UTF8;
    l->text.mapping.is_sheet = true;
    return read_head_or_drop(s, bytes_str(result.info.name), why);
}

static enum gz_err open_upload(struct import_file *f, const struct import_upload *upload,
                               struct buf *why)
{
    if (!workbook_is_one(upload->content)) {
        struct batch_refusal refusal = {0};
        struct import_sheet *s = NULL;
        TRY(add_sheet(f, &s, why));
        const enum gz_err e =
            batch_text_decode(&any_table, upload->content, &s->layout->text, &refusal);
        TRY(import_sheet_refuse(&f->pool, e, &refusal, why));
        return read_head_or_drop(s, upload->name, why);
    }
    struct workbook_reader *workbook = NULL;
    const enum gz_err       e = workbook_sheets_open(upload->content, &workbook);
    f->reading->workbooks.all[f->reading->workbooks.n++] = workbook;
    TRY(refuse_workbook(e, why));
    bool has_hidden = false;
    for (size_t i = 0; i < workbook_sheets_count(workbook); i++)
        if (workbook_sheets_is_hidden(workbook, i)) has_hidden = true;
        else TRY(open_worksheet(f, workbook, i, why));
    return has_hidden ? name_hidden_sheets(f, upload->content) : GZ_OK;
}

/* An amount in yuan is rounded as it is shown. In 万元 that would lose whole yuan. */
static enum number_to_text_mode number_mode_of(const struct import_sheet *s,
                                               const struct file_column  *c)
{
    if (c->use.field >= KEPT_AS_TEXT) return SHEET_AS_TEXT;
    const enum field_type type = s->kind->columns[c->use.field].type;
    if (type == FIELD_TEXT) return SHEET_AS_TEXT;
    return type == FIELD_MONEY && c->power == 0 ? SHEET_AS_AMOUNT : SHEET_AS_VALUE;
}

static enum gz_err unpack_worksheet(struct import_sheet *s, struct buf *why)
{
    struct sheet_layout           *l = s->layout;
    enum number_to_text_mode       modes[BATCH_CELLS_MAX] = {0};
    struct worksheet_result        result;
    const struct worksheet_request all = {l->index,
                                          sheet_rows_left(s) + HEAD_ROWS,
                                          l->text.mapping.titles,
                                          l->text.head->header.cells_n,
                                          modes,
                                          &l->merges};
    POOL_EACH(c, l->columns) modes[c->cell] = number_mode_of(s, c);
    TRY(refuse_workbook(workbook_sheets_read(l->workbook, &all, &l->text.made, &result), why));
    if (result.is_cut) return sheet_rows_refuse_too_many(s, why);
    if (result.defect != CELL_NONE)
        import_sheet_block(s, NULL, "%s", cell_defect_hint(result.defect));
    l->text.rows = row_cut_end(&l->text.mapping, buf_bytes(&l->text.made));
    l->text.sheet = result.info;
    l->hidden_rows = result.hidden_rows;
    return GZ_OK;
}

/* --- reading as a person chose ---------------------------------------------------------------- */

/* Notes what keeps the rows from being read at all. */
static enum gz_err check_assignment(struct import_sheet *s, bool *is_usable)
{
    DEFER(buf_fini) struct buf missing = {0};
    const size_t               faults = s->file->faults.n;
    bool                       has_any = false;
    POOL_EACH(c, s->layout->columns) {
        if (c->use.field >= KEPT_AS_TEXT) continue;
        const struct file_column *first = s->layout->of_field[c->use.field];
        has_any = true;
        if (first != c && s->kind->columns[c->use.field].type != FIELD_MONEY)
            import_sheet_block(s, c, "与“%s”列都指定为“%s”：请只指定一列", first->heading,
                               s->kind->columns[c->use.field].heading);
    }
    TRY(sheet_assignment_list_missing(s, &missing));
    if (missing.n > 0 || !has_any)
        import_sheet_block(s, NULL, "缺少%s：请指定对应的列，或不导入该表",
                           missing.n > 0 ? pool_copy_string(s->pool, buf_bytes(&missing))
                                         : s->kind->columns[0].heading);
    *is_usable = s->file->faults.n == faults;
    return GZ_OK;
}

/* The page sends back as confirmed whatever needed no confirmation, so a unit below the rows must
 * be found before they can be read. Too many rows are no refusal yet: the kind may be a bad guess.
 */
static enum gz_err check_units_of_unusable_sheet(struct import_sheet *s)
{
    DEFER(buf_fini) struct buf why = {0};
    struct batch_text         *text = &s->layout->text;
    const struct bytes         first_rows = text->rows;
    const enum gz_err          e = unpack_worksheet(s, &why);
    if (e != GZ_LIMIT && e != GZ_MALFORMED) TRY(e);
    TRY(sheet_layout_check_units(s));
    text->rows = first_rows;
    wiped_buf_fini(&text->made);
    return GZ_OK;
}

static enum gz_err check_units_of_whole_sheet(struct import_sheet *s, bool is_usable,
                                              struct buf *why)
{
    if (s->layout->workbook == NULL) return sheet_layout_check_units(s);
    if (!is_usable) return check_units_of_unusable_sheet(s);
    TRY(unpack_worksheet(s, why));
    return sheet_layout_check_units(s);
}

static void block_by_unconfirmed_debt(struct import_sheet *s)
{
    const struct debt_question *q = s->layout->debt->question;
    if (q == NULL) {
        s->file->awaits_confirmation = true;
        import_sheet_block(s, NULL, "待确认：请核对欠款由哪几列相加，以及它们的单位");
        return;
    }
    s->file->awaits_typed_debt = true;
    import_sheet_block(s, NULL,
                       s->layout->debt->differing.n > 0
                           ? "待确认：所填的 %s 的欠款与表中各项之和不符，请改选各列，或写明理由"
                           : "待确认：请按本行系统填写 %s 在余额基准日的欠款合计",
                       q->loan);
}

static enum gz_err read_chosen_sheet(struct import_sheet *s, struct buf *why)
{
    bool is_usable;
    TRY(sheet_layout_map(s));
    TRY(sheet_answer_settle_all(s));
    TRY(check_top_of_sheet(s));
    TRY(check_assignment(s, &is_usable));
    TRY(check_units_of_whole_sheet(s, is_usable, why));
    POOL_EACH(c, s->layout->columns) {
        if (!c->needs_confirmation || sheet_debt_is_part(s, c)) continue;
        s->file->awaits_confirmation = true;
        if (sheet_layout_has_unclear_role(s, c))
            import_sheet_block(s, c, "待确认：" SHEET_UNCLEAR_ROLE);
        else
            import_sheet_block(s, c, "待确认：请核对本列是否为“%s”，以及它的单位",
                               s->kind->columns[c->use.field].heading);
    }
    if (!is_usable) return GZ_OK;
    TRY(sheet_debt_begin(s));
    TRY(sheet_rows_read(s, why));
    TRY(sheet_debt_question_settle(s));
    if (sheet_debt_needs_confirmation(s->layout->debt)) block_by_unconfirmed_debt(s);
    return GZ_OK;
}

static void record_sheet_choices(const struct import_sheet *s, struct sheet_choices *out)
{
    struct sheet_choice sheet = {s->name, .kind = s->kind == NULL ? USE_NONE : s->kind->name};
    POOL_EACH(c, s->layout->columns) {
        const struct column_choice column = {c->heading, sheet_assignment_use_name(s, c), c->unit,
                                             c->stated, !c->needs_confirmation};
        POOL_APPEND(&out->pool, sheet.columns, &column);
    }
    const struct sheet_debt *debt = s->layout->debt;
    sheet.total = sheet_debt_decided_total(s);
    sheet.is_untested = debt == NULL || debt->is_untested;
    if (debt != NULL) sheet.reason = debt->reason;
    if (debt != NULL && debt->question != NULL && debt->question->typed.amount != NULL)
        POOL_APPEND(&out->pool, out->debts, &debt->question->typed);
    POOL_EACH(answer, s->layout->answers) POOL_APPEND(&out->pool, sheet.fields, &answer->choice);
    POOL_APPEND(&out->pool, out->sheets, &sheet);
}

static enum gz_err read_as_chosen(struct import_file *f, struct buf *why)
{
    const struct sheet_source *source = &f->reading->source;
    bool                       has_kind = false;
    for (size_t i = 0; i < source->files_n; i++) TRY(open_upload(f, &source->files[i], why));
    if (f->sheets.n == 0) return refuse(why, GZ_MALFORMED, "表格为空：请重新选择文件");
    TRY(sheet_assignment_make_all(f));
    POOL_EACH(s, f->sheets) {
        if (s->kind != NULL) TRY(read_chosen_sheet(s, why));
        record_sheet_choices(s, &f->choices);
        has_kind |= s->kind != NULL;
    }
    if (!has_kind)
        import_sheet_block(f->sheets.all, NULL,
                           "没有可导入的表：请指定各表的内容，列名须在前 20 行内");
    POOL_EACH(noted, f->reading->words) {
        const struct word_choice word = {noted->column->key, noted->word, noted->means};
        if (word.means != NULL) POOL_APPEND(&f->choices.pool, f->choices.words, &word);
    }
    return pool_check_for_failed_allocation(&f->choices.pool);
}

/* --- reading by a mapping file ---------------------------------------------------------------- */

/* A mapping chooses its own sheet and unpacks it whole, so the rows are counted beforehand. */
static enum gz_err count_rows_of_workbook(struct import_sheet *s, struct bytes content,
                                          struct buf *why)
{
    DEFER(workbook_sheets_close) struct workbook_reader *workbook = NULL;
    TRY(refuse_workbook(workbook_sheets_open(content, &workbook), why));
    for (size_t i = 0; i < workbook_sheets_count(workbook); i++) {
        DEFER(wiped_buf_fini) struct buf csv = {0};
        const struct worksheet_request   all = {i, .rows_max = IMPORT_ROWS_MAX + HEAD_ROWS};
        struct worksheet_result          result;
        if (workbook_sheets_is_hidden(workbook, i)) continue;
        TRY(refuse_workbook(workbook_sheets_read(workbook, &all, &csv, &result), why));
        if (result.is_cut) return sheet_rows_refuse_too_many(s, why);
    }
    return GZ_OK;
}

static enum gz_err read_by_mapping(struct import_file *f, struct buf *why)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    struct file_reading                         *r = f->reading;
    const struct mapping                        *own = &r->own_mapping.mapping;
    const struct bytes                           content = r->source.files[0].content;
    struct batch_refusal                         refusal = {0};
    struct import_sheet                         *s = NULL;
    TRY(add_sheet(f, &s, why));
    s->kind = r->source.kinds[0];
    r->own_kind = (struct kind_file){
        .kind = sheet_layout_fields(&f->pool, s->kind, NAMED_BY_HEADING), .usable = true};
    TRY(pool_check_for_failed_allocation(&f->pool));
    TRY(mapping_file_decode(r->source.mapping, "映射", &r->own_kind, 1, &r->own_mapping, why));
    if (!r->own_mapping.usable) return GZ_MALFORMED;
    if (!own->spreadsheet || own->control.from != CONTROL_NONE)
        return refuse(why, GZ_MALFORMED, "台账的映射须有 spreadsheet: true，且不能有 control");
    if (workbook_is_one(content)) TRY(count_rows_of_workbook(s, content, why));
    TRY(import_sheet_refuse(&f->pool, batch_text_open(own, content, &s->layout->text, &refusal),
                            &refusal, why));
    name_sheet(s, bytes_str(s->layout->text.sheet.name));
    TRY(sheet_layout_follow_mapping(s));
    TRY(skipped_data_find(&(struct skipped_search){&s->layout->text, .content = content},
                          &skipped));
    note_skipped_data(s, &skipped);
    TRY(sheet_debt_begin(s));
    TRY(sheet_rows_read(s, why));
    record_sheet_choices(s, &f->choices);
    return pool_check_for_failed_allocation(&f->choices.pool);
}

/* --- the file --------------------------------------------------------------------------------- */

static enum gz_err begin_reading(const struct sheet_source *source, struct import_file *f,
                                 struct buf *why)
{
    size_t size = 0;
    for (size_t i = 0; i < source->files_n; i++) size += source->files[i].content.n;
    if (size == 0) return refuse(why, GZ_MALFORMED, "表格未上传或为空：请重新选择文件");
    if (size + source->mapping.n > IMPORT_FILE_MAX)
        return refuse(why, GZ_LIMIT, IMPORT_FILE_TOO_LARGE);
    if (source->files_n > (source->mapping.n > 0 ? 1 : IMPORT_SHEETS_MAX))
        return refuse(why, GZ_LIMIT, "文件过多：请分别导入");
    struct file_reading *r = f->reading = pool_alloc(&f->pool, sizeof *f->reading);
    f->sheets.all = pool_alloc(&f->pool, IMPORT_SHEETS_MAX * sizeof *f->sheets.all);
    if (r == NULL || f->sheets.all == NULL) return GZ_MEMORY;
    r->source = *source;
    r->source.kinds = r->kinds;
    if (source->mapping.n > 0) r->source.remembered = NULL;
    for (size_t i = 0; source->kinds[i] != NULL; i++) {
        assert(i + 1 < COUNT_OF(r->kinds));
        r->kinds[i] = source->kinds[i];
    }
    return GZ_OK;
}

/* A mistyped heading must not switch the comparison with the total off. */
static void check_total_of_file(struct import_file *f)
{
    const char *named = f->reading->source.choices->total;
    if (named == NULL || named[0] == 0) return;
    POOL_EACH(sheet, f->choices.sheets)
        if (sheet->total != NULL && strcmp(sheet->total, named) == 0) return;
    f->differs_from_total = true;
    import_sheet_block(f->sheets.all, NULL, "没有可作欠款合计的“%s”列：请核对列名", named);
}

enum gz_err import_file_read(const struct sheet_source *source, struct import_file *out,
                             struct buf *why)
{
    TRY(begin_reading(source, out, why));
    const enum gz_err e =
        source->mapping.n > 0 ? read_by_mapping(out, why) : read_as_chosen(out, why);
    for (size_t i = 0; i < out->reading->workbooks.n; i++)
        workbook_sheets_close(&out->reading->workbooks.all[i]);
    TRY(e);
    check_total_of_file(out);
    return pool_check_for_failed_allocation(&out->pool);
}

void import_file_fini(struct import_file *f)
{
    POOL_EACH(s, f->sheets) release_sheet(s);
    if (f->reading != NULL) mapping_file_fini(&f->reading->own_mapping);
    sheet_choices_fini(&f->choices);
    pool_fini(&f->pool);
    *f = (struct import_file){0};
}
