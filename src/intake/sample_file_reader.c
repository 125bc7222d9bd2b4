#include "intake/sample_file_reader.h"

#include <string.h>

#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "intake/charset.h"
#include "intake/charset_sign.h"
#include "intake/row_reader.h"
#include "intake/workbook.h"

enum { SPARE_MEMORY = 8 * 1024 * 1024 };

void sample_fini(struct sample *s)
{
    s->memory.n = s->arena.n;
    wiped_buf_fini(&s->memory);
    wiped_buf_fini(&s->text);
}

/* Reads the sheet that has a contract number column, or else the first sheet. */
static enum gz_err read_sample_workbook(struct bytes content, struct sample *s, struct buf *why)
{
    struct mapping any = {.event_header = BYTES_LIT("合同编号"), .spreadsheet = true};
    const struct workbook_read_options wish = {.mapping = &any};
    enum cell_defect                   defect = CELL_NONE;
    enum gz_err                        e = workbook_read(content, &wish, &s->text, &defect);
    /* For the retry below, expect a column header that no sheet can have, so that no header row is
     * found. */
    any.event_header = BYTES_LIT("\x01");
    /* The workbook was rejected for merged cells, but they may just be part of a two-line header.
     * Read it again without looking for a header, which also skips the check for merged cells. */
    if (e == GZ_MALFORMED && defect == CELL_WORKBOOK_MERGED)
        e = workbook_read(content, &wish, &s->text, &defect);
    s->is_saved = true;
    s->charset = CHARSET_UTF8;
    return e == GZ_MALFORMED || e == GZ_LIMIT ? refuse(why, GZ_MALFORMED, cell_defect_hint(defect))
                                              : e;
}

/* Converts the sample to UTF-8 line by line, so that one invalid line does not spoil the others.
 * The dry run of the drafted mapping reports that line later. */
static enum gz_err decode_sample_lines(struct bytes rest, struct sample *s)
{
    DEFER(charset_close) struct charset_decoder *decoder = NULL;
    DEFER(wiped_buf_fini) struct buf             room = {0};
    const uint8_t end = bytes_find(rest, '\n') < rest.n ? '\n' : '\r';
    TRY(charset_open(s->charset, &decoder));
    while (rest.n > 0) {
        struct bytes line = bytes_slice(rest, 0, bytes_find(rest, end)), text;
        rest = bytes_slice(rest, line.n + (line.n < rest.n), rest.n);
        TRY(buf_reserve(&room, 2 * line.n + 64));
        if (charset_decode(decoder, line, &(struct arena){.p = room.p, .cap = room.cap}, &text) ==
            GZ_OK)
            TRY(buf_add(&s->text, text));
        TRY(buf_add_byte(&s->text, '\n'));
    }
    return GZ_OK;
}

static enum gz_err read_sample_text(struct bytes content, struct sample *s, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf wide = {0};
    size_t                           mark_n = 0;
    enum charset_sign                sign = charset_from_byte_order_mark(content, &mark_n);
    if (sign == SIGN_UTF16 && charset_from_utf16(content, &wide) == GZ_OK) {
        content = buf_bytes(&wide);
        s->is_saved = true;
    } else content = bytes_slice(content, mark_n, content.n);
    if (bytes_find(content, 0) < content.n || bytes_starts(content, BYTES_LIT("%PDF-")))
        return refuse(
            why, GZ_MALFORMED,
            "该文件不是文本，也不是 .xlsx 工作簿：压缩包请先解压，旧式 .xls 请另存为 .xlsx");
    s->is_ascii = sign == SIGN_NONE;
    for (size_t i = 0; i < content.n; i++) s->is_ascii &= content.p[i] < 0x80;
    if (sign == SIGN_NONE) TRY(charset_contradicts(CHARSET_UTF8, content, &sign));
    s->charset = sign == SIGN_GB18030 ? CHARSET_GB18030 : CHARSET_UTF8;
    return decode_sample_lines(content, s);
}

static uint8_t first_nonblank_byte(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] > ' ') return text.p[i];
    return 0;
}

enum gz_err sample_parse_file(struct bytes content, struct sample *out, struct buf *why)
{
    TRY(workbook_is_one(content) ? read_sample_workbook(content, out, why)
                                 : read_sample_text(content, out, why));
    TRY(buf_reserve(&out->memory,
                    4 * out->text.n + (SAMPLE_ROWS_MAX + 1) * sizeof *out->cells + SPARE_MEMORY));
    out->arena = (struct arena){.p = out->memory.p, .cap = out->memory.cap};
    out->cells = arena_array(&out->arena, SAMPLE_ROWS_MAX, sizeof *out->cells);
    out->has_header = true;
    switch (first_nonblank_byte(buf_bytes(&out->text))) {
    case 0: return refuse(why, GZ_MALFORMED, "文件为空：请提供包含若干行数据的样本");
    case '[': return refuse(why, GZ_MALFORMED, cell_defect_hint(CELL_JSON_LAYOUT));
    case '{': TRY(sample_parse_json_lines(out, why)); break;
    case '<': TRY(sample_parse_xml(out, why)); break;
    default: TRY(sample_parse_delimited(out, why));
    }
    return out->rows_n > 0
               ? GZ_OK
               : refuse(why, GZ_MALFORMED, "样本中无数据行：请提供包含若干行数据的样本");
}
