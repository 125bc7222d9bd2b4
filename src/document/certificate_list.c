#include "document/certificate_list.h"

#include <stdio.h>

#include "base/base32.h"
#include "base/beijing.h"
#include "base/text.h"
#include "core/self_signed.h"
#include "document/paper_head.h"

enum { TITLE_SIZE = 256, PAGES_PT = 48, TIME_PT = 88 };

/* An exhibit's title, or else one file. */
struct listed_line {
    char title[TITLE_SIZE], pages[48], digests[320], time[96];
};

void certificate_list_fini(struct certificate_list *list)
{
    buf_fini(&list->lines);
    buf_fini(&list->witnesses);
}

static enum gz_err add_line(struct certificate_list *list, const struct listed_line *line)
{
    return buf_add(&list->lines, (struct bytes){(const uint8_t *)line, sizeof *line});
}

enum gz_err certificate_list_add_exhibit(struct certificate_list *list, struct bytes title)
{
    struct listed_line line = {0};
    if (title.n >= TITLE_SIZE) title.n = text_utf8_front(bytes_slice(title, 0, TITLE_SIZE - 1));
    memcpy(line.title, title.p, title.n);
    return add_line(list, &line);
}

static enum gz_err name_witnesses(const struct listed_certificate *file, struct buf *out)
{
    const struct policy *policy = file->report->version->policy;
    out->n = 0;
    for (size_t i = 0; i < policy_count_witnesses(policy); i++) {
        if (file->report->witness_times[i] == 0) continue;
        const struct bytes witness = bytes_str(policy_witness(policy, i, NULL)->name);
        TRY(buf_add_str(out, out->n > 0 ? "、" : ""));
        TRY(buf_add(out, directory_name(file->directory, witness)));
    }
    return GZ_OK;
}

enum gz_err certificate_list_add_file(struct certificate_list         *list,
                                      const struct listed_certificate *file)
{
    const struct verify_report *r = file->report;
    const uint64_t              stated = verify_stated_time(r);
    const struct time  at = {(int64_t)verify_time_shown(r, stated != 0 ? stated : r->proven_time),
                             0};
    struct listed_line line = {0};
    char sm3[2 * HASH_SIZE + 1], code[BASE32_LENGTH(HASH_SIZE) + 1], time[TIME_TEXT_SIZE];
    char lookup[32] = "";
    text_to_hex(BYTES_OF(file->sm3.b), sm3);
    base32_encode(BYTES_OF(r->fingerprint.b), code);
    (void)time_encode(at, BEIJING_MINUTES, time);
    (void)snprintf(line.pages, sizeof line.pages, "%s", file->pages);
    if (stated == 0)
        (void)snprintf(lookup, sizeof lookup, "  %.4s-%.4s-%.4s-%.4s", code, code + 4, code + 8,
                       code + 12);
    (void)snprintf(line.digests, sizeof line.digests, "%.*s%s\n%s%s%.*s", (int)r->entry.id.n,
                   (const char *)r->entry.id.p, lookup, sm3,
                   file->corrected_by.n > 0 ? "\n此后被更正，见 " : "", (int)file->corrected_by.n,
                   file->corrected_by.n > 0 ? (const char *)file->corrected_by.p : "");
    (void)snprintf(line.time, sizeof line.time, "%.10s %.5s\n%s", time, time + DATE_TEXT_SIZE,
                   stated != 0 ? "本行自称" : "机构共签");
    list->has_self_signed |= stated != 0;
    list->policy = r->version->policy;
    if (stated == 0) TRY(name_witnesses(file, &list->witnesses));
    return add_line(list, &line);
}

/* --- the pages -------------------------------------------------------------------------------- */

static enum gz_err write_list_head(struct writing *w, const struct certificate_list *list,
                                   const json_t *directory)
{
    const struct page_row title = {
        .cells_n = 1, .cells = {{BYTES_LIT("存证证书打印件"), PAGE_TITLE, PAGE_CENTER, 0}}};
    const char *address = court_verification_page_url(directory);
    TRY(sheet_add(w->sheet, &title));
    TRY(write_paragraph(w, PAGE_BODY,
                        "本册证据是合并而成的副本，不带电子签名。各文件的原件及其证书（.gzcert）"
                        "在“原件”文件夹中，电子签名和存证以其为准。"));
    if (list->has_self_signed) TRY(write_paragraph(w, PAGE_STRONG, SELF_SIGNED_LABEL "。"));
    TRY(write_labelled_text_row(w, "存证方式",
                                bytes_str(describe_who_operates_ledger(list->policy))));
    if (list->witnesses.n > 0)
        TRY(write_labelled_text_row(w, "见证机构", buf_bytes(&list->witnesses)));
    if (list->witnesses.n > 0 && address[0] != 0)
        TRY(write_labelled_text_row(w, "核验网址", bytes_str(address)));
    TRY(write_labelled_text_row(
        w, "核验方法",
        bytes_str(list->witnesses.n > 0
                      ? "将证书和原件放入法院的核验页面，所得编号和 SM3 须与下表相同。"
                      : "向本行索取信任策略文件，用核验程序核对证书和原件，"
                        "所得编号和 SM3 须与下表相同。")));
    return write_labelled_text_row(
        w, "不证明", BYTES_LIT("内容在存证前即属真实，以及此后无其他记录。纸质件本身无法核验。"));
}

static enum gz_err write_column_heads(struct writing *w, const struct certificate_list *list)
{
    const char     *digests = list->witnesses.n > 0 ? "存证编号、查询码和 SM3" : "存证编号和 SM3";
    struct page_row head = {.cells_n = 3, .above_pt = 8, .tinted = true, .kept = true};
    head.cells[0] = (struct page_cell){BYTES_LIT("页码"), PAGE_LABEL, PAGE_LEFT, PAGES_PT};
    head.cells[1] = (struct page_cell){bytes_str(digests), PAGE_LABEL, PAGE_LEFT, 0};
    head.cells[2] = (struct page_cell){BYTES_LIT("存证时间"), PAGE_LABEL, PAGE_RIGHT, TIME_PT};
    return sheet_add(w->sheet, &head);
}

static enum gz_err write_listed_line(struct writing *w, const struct listed_line *line)
{
    DEFER(buf_fini) struct buf title = {0};
    struct page_row            row = {.cells_n = 3, .ruled = true, .under = true};
    row.cells[0] = (struct page_cell){bytes_str(line->pages), PAGE_SMALL, PAGE_LEFT, PAGES_PT};
    row.cells[1] = (struct page_cell){bytes_str(line->digests), PAGE_MONO, PAGE_LEFT, 0};
    row.cells[2] = (struct page_cell){bytes_str(line->time), PAGE_SMALL, PAGE_RIGHT, TIME_PT};
    TRY(fonts_add_text(w->fonts, bytes_str(line->title), &title));
    if (title.n > 0)
        row = (struct page_row){.cells_n = 1,
                                .cells = {{buf_bytes(&title), PAGE_BODY, PAGE_LEFT, 0}},
                                .kept = true,
                                .under = true};
    return sheet_add(w->sheet, &row);
}

enum gz_err certificate_list_write(const struct certificate_list *list, struct fonts *fonts,
                                   const json_t *directory, struct buf *out)
{
    DEFER(sheet_free) struct sheet *sheet = NULL;
    const struct listed_line       *lines = (const void *)list->lines.p;
    TRY(sheet_new(fonts, BYTES_LIT("存证证书打印件"), &sheet));
    struct writing w = {fonts, sheet};
    TRY(write_list_head(&w, list, directory));
    TRY(write_column_heads(&w, list));
    for (size_t i = 0; i < list->lines.n / sizeof *lines; i++)
        TRY(write_listed_line(&w, &lines[i]));
    return sheet_draw(sheet, out);
}
