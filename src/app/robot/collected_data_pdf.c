#include "app/robot/collected_data_pdf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/record/robot_collected_data.h"
#include "base/content_type.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "document/pdf_archive.h"
#include "host/json_type_conversions.h"

enum { NAME_SIZE = 48, TEXT_SIZE = 64 };

static const char *const labels[] = {
    [CARD_LOAN] = "借款合同",      [CARD_NOTE] = "借据",       [CARD_REPAYMENT] = "还款",
    [CARD_GUARANTOR] = "保证人",   [CARD_NOTICE] = "催收",     [CARD_CUSTOMER] = "客户",
    [CARD_ADDRESS] = "客户地址",   [CARD_IDENTITY] = "身份证", [CARD_LICENCE] = "营业执照",
    [CARD_GUARANTEE] = "保证条款",
};

void collected_files_free(struct collected_file *list, size_t n)
{
    for (size_t i = 0; list != NULL && i < n; i++) {
        wiped_buf_fini(&list[i].name);
        wiped_buf_fini(&list[i].content);
    }
    free(list);
}

/* --- the PDF's table of collected data -------------------------------------------------------- */

struct pdf_table_row_text {
    char       number[TEXT_SIZE], screenshot_label[TEXT_SIZE];
    struct buf values, source;
};

static const char *collected_item_type_label(const json_t *item)
{
    for (int i = 0; i < COLLECTED_CARDS_N; i++)
        if (collected_item_has_type(item, (enum collected_item_type)i)) return labels[i];
    return "";
}

static enum gz_err format_collected_item_as_row(const json_t *item, size_t number,
                                                struct pdf_table_row_text *out)
{
    const char   *name;
    json_t       *value;
    const int64_t picture = json_member_int(item, "picture");
    (void)snprintf(out->number, sizeof out->number, "%zu", number);
    if (picture != 0)
        (void)snprintf(out->screenshot_label, sizeof out->screenshot_label, "图%lld",
                       (long long)picture);
    json_object_foreach(json_object_get(item, "values"), name, value) {
        const char *text = json_string_value(value);
        if (text == NULL || text[0] == 0) continue;
        if (out->values.n > 0) TRY(buf_add_str(&out->values, "；"));
        TRY(buf_add_all(&out->values, name, "：", text));
    }
    TRY(buf_add_all(&out->source, json_member_str(item, "system"), "\n",
                    json_member_str(item, "page")));
    /* The time at which the page was read, such as 2026-12-21T21:40:05. It is printed on two
     * lines. */
    const char *at = json_member_str(item, "at");
    return strlen(at) < 19 ? GZ_OK : buf_addf(&out->source, "\n%.10s\n%.8s", at, at + 11);
}

static void free_table_row_texts(struct pdf_table_row_text *rows, size_t n)
{
    for (size_t i = 0; rows != NULL && i < n; i++) {
        wiped_buf_fini(&rows[i].values);
        wiped_buf_fini(&rows[i].source);
    }
    free(rows);
}

static enum gz_err render_collected_items_as_table(struct fonts              *fonts,
                                                   const json_t              *collected_items,
                                                   struct pdf_table_row_text *row_texts,
                                                   struct court_document_row *rows, struct buf *out)
{
    const size_t n = json_array_size(collected_items);
    for (size_t i = 0; i < n; i++) {
        const json_t *card = json_array_get(collected_items, i);
        TRY(format_collected_item_as_row(card, i + 1, &row_texts[i]));
        rows[i] = (struct court_document_row){
            .cells_n = 5,
            .cells = {bytes_str(row_texts[i].number), bytes_str(collected_item_type_label(card)),
                      buf_bytes(&row_texts[i].values), buf_bytes(&row_texts[i].source),
                      bytes_str(row_texts[i].screenshot_label)}};
    }
    const struct paper p = {
        .kind = PAPER_ELEMENTS,
        .title = BYTES_LIT("起诉信息采集表"),
        .foot = BYTES_LIT(
            "以上内容由机器人从所列系统的页面读取，读取时的页面截图和原始数据附在本文件内。"),
        .rows_n = n,
        .rows = rows,
        .columns = {.cells_n = 5,
                    .cells = {BYTES_LIT("序号"), BYTES_LIT("项目"), BYTES_LIT("内容"),
                              BYTES_LIT("来源"), BYTES_LIT("截图")}}};
    return court_document_render_pdf(fonts, &p, out);
}

static enum gz_err render_collected_data_table(struct fonts *fonts, const json_t *collected_items,
                                               struct buf *out)
{
    const size_t               n = json_array_size(collected_items);
    struct pdf_table_row_text *lines = calloc(n + 1, sizeof *lines);
    struct court_document_row *rows = calloc(n + 1, sizeof *rows);
    const enum gz_err          e =
        lines == NULL || rows == NULL
            ? GZ_MEMORY
            : render_collected_items_as_table(fonts, collected_items, lines, rows, out);
    free_table_row_texts(lines, n);
    free(rows);
    return e;
}

/* --- attaching files to the PDF --------------------------------------------------------------- */

/* Attachment names are ASCII and sorted, as a PDF's list of attachments requires: 001-data.json,
 * 002-picture-17.png. */
static void make_pdf_attachment_name(const struct collected_file *f, size_t index,
                                     char out[NAME_SIZE])
{
    const char *type = content_type_of(buf_bytes(&f->content));
    const char *slash = strchr(type, '/');
    if (f->screenshot_id != 0)
        (void)snprintf(out, NAME_SIZE, "%03zu-picture-%lld.%s", index, (long long)f->screenshot_id,
                       slash == NULL ? "bin" : slash + 1);
    else (void)snprintf(out, NAME_SIZE, "%03zu-file.%s", index, slash == NULL ? "bin" : slash + 1);
}

static enum gz_err attach_files_to_pdf(struct bytes table_pdf, struct bytes data_json,
                                       const struct collected_file *files, size_t n,
                                       struct time now, struct buf *out)
{
    struct pdf_attachment *list = calloc(n + 1, sizeof *list);
    char (*names)[NAME_SIZE] = calloc(n + 1, NAME_SIZE);
    enum gz_err e = list == NULL || names == NULL ? GZ_MEMORY : GZ_OK;
    if (e == GZ_OK)
        list[0] = (struct pdf_attachment){"001-data.json", "application/json", "采集的原始数据",
                                          data_json, now.s};
    for (size_t i = 0; e == GZ_OK && i < n; i++) {
        const char *type = content_type_of(buf_bytes(&files[i].content));
        make_pdf_attachment_name(&files[i], i + 2, names[i]);
        list[i + 1] = (struct pdf_attachment){
            names[i], type[0] == 0 ? "application/octet-stream" : type,
            (const char *)files[i].name.p, buf_bytes(&files[i].content), now.s};
    }
    if (e == GZ_OK) e = pdf_attach(table_pdf, list, n + 1, out);
    free(list);
    free(names);
    return e;
}

enum gz_err collected_data_render_pdf(struct fonts *fonts, const json_t *collected,
                                      const struct collected_file *files, size_t n, struct time now,
                                      struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf table = {0};
    TRY(render_collected_data_table(fonts, json_object_get(collected, "cards"), &table));
    char *data = json_dumps(collected, JSON_INDENT(1));
    if (data == NULL) return GZ_MEMORY;
    const enum gz_err e =
        attach_files_to_pdf(buf_bytes(&table), bytes_str(data), files, n, now, out);
    explicit_bzero(data, strlen(data));
    free(data);
    return e;
}
