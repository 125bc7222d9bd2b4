#include "host/handwritten_json.h"

#include <string.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_line_number.h"
#include "host/saved_text.h"

/* Returns the closing quote for an opening quote, or 0 if rune is not a quote. Microsoft Word turns
 * straight quotes into curly ones. */
static uint32_t closing_quote_for(uint32_t rune)
{
    return rune == '"'                                               ? '"'
           : rune == 0x201c || rune == 0x201d /* curly quotes “ ” */ ? 0x201d
           : rune == 0xff02 /* full-width quote ＂ */                ? 0xff02
                                                                     : 0;
}

/* Maps a full-width character, Chinese punctuation mark or special space to ASCII. This is safe
 * outside strings, where JSON allows only ASCII. */
static uint32_t ascii_equivalent(uint32_t rune)
{
    enum { WIDE = 0xff01, WIDE_END = 0xff5e, WIDER = WIDE - '!' };
    static const struct {
        uint32_t typed, meant;
    } all[] = {{0x3001, ','}, {0x3010, '['}, {0x3011, ']'}, {0x3000, ' '},
               {0x00a0, ' '}, {0x2002, ' '}, {0x2003, ' '}, {0xfeff, ' '}};
    if (rune >= WIDE && rune <= WIDE_END) return rune - WIDER;
    for (size_t i = 0; i < COUNT_OF(all); i++)
        if (all[i].typed == rune) return all[i].meant;
    return rune;
}

static enum gz_err append_rune_as_utf8(uint32_t rune, struct buf *out)
{
    uint8_t      bytes[4];
    const size_t n = text_put_rune(rune, bytes);
    return buf_add(out, (struct bytes){bytes, n});
}

/* Copies a JSON string to `out`, enclosed in ASCII quotes. *at moves from after the string's
 * opening quote to after its closing quote, `closing_quote`. */
static enum gz_err append_string_with_ascii_quotes(struct bytes text, size_t *at,
                                                   uint32_t closing_quote, struct buf *out)
{
    TRY(buf_add_byte(out, '"'));
    while (*at < text.n) {
        const uint32_t rune = text_next_rune(text, at);
        if (rune == closing_quote) return buf_add_byte(out, '"');
        if (rune == '"') TRY(buf_add_byte(out, '\\'));
        TRY(append_rune_as_utf8(rune, out));
        if (rune == '\\' && *at < text.n) TRY(append_rune_as_utf8(text_next_rune(text, at), out));
    }
    return GZ_OK;
}

static bool is_trailing_comma(struct bytes text, size_t at)
{
    while (at < text.n) {
        const uint32_t rune = ascii_equivalent(text_next_rune(text, &at));
        if (rune != ' ' && rune != '\t' && rune != '\r' && rune != '\n')
            return rune == ']' || rune == '}';
    }
    return false;
}

/* Returns the end of the line if a comment or a Markdown code fence starts at `at`, or else
 * `at`. */
static size_t skip_comment(struct bytes text, size_t at)
{
    static const char *const lines[] = {"//", "#", "```"};
    const struct bytes       rest = bytes_slice(text, at, text.n);
    for (size_t i = 0; i < COUNT_OF(lines); i++)
        if (bytes_starts(rest, bytes_str(lines[i]))) return at + bytes_find(rest, '\n');
    return at;
}

static enum gz_err repair_json(struct bytes text, struct buf *out)
{
    for (size_t at = 0; at < text.n;) {
        at = skip_comment(text, at);
        if (at == text.n) break;
        const uint32_t typed = text_next_rune(text, &at), end = closing_quote_for(typed);
        const uint32_t meant = ascii_equivalent(typed);
        if (end != 0) TRY(append_string_with_ascii_quotes(text, &at, end, out));
        else if (meant != ',' || !is_trailing_comma(text, at)) TRY(append_rune_as_utf8(meant, out));
    }
    return GZ_OK;
}

static const char *json_error_in_chinese(const json_error_t *at)
{
    switch (json_error_code(at)) {
    case json_error_premature_end_of_input: return "内容不完整：缺少结尾的 }、] 或引号";
    case json_error_end_of_input_expected: return "内容结束后有多余的内容";
    case json_error_duplicate_key: return "同一项重复";
    case json_error_numeric_overflow: return "数字过大";
    default:
        return "不符合 JSON 格式：很可能缺少逗号、冒号或引号，文本中的引号和换行须写作 \\\" 和 \\n";
    }
}

enum gz_err handwritten_json_parse(const char *path, struct bytes text, json_t **out,
                                   struct buf *why)
{
    DEFER(buf_fini) struct buf utf8_buffer = {0}, repaired = {0};
    json_error_t               at;
    const enum gz_err          e = saved_text(text, &utf8_buffer, &text);
    if (e == GZ_MALFORMED)
        TRY(buf_addf(why, "%s: 文件既不是 UTF-8 也不是 GB 18030：请另存为 UTF-8\n", path));
    TRY(e);
    *out = json_loadb((const char *)text.p, text.n, JSON_REJECT_DUPLICATES, &at);
    if (*out != NULL) return GZ_OK;
    TRY(repair_json(text, &repaired));
    *out = json_loadb((const char *)repaired.p, repaired.n, JSON_REJECT_DUPLICATES, &at);
    if (*out != NULL) return GZ_OK;
    return refusef(why, GZ_MALFORMED, "%s:%d: %s (%s)\n", path, at.line, json_error_in_chinese(&at),
                   at.text);
}

enum gz_err handwritten_json_read_file(const char *path, size_t max, json_t **out, struct buf *why)
{
    DEFER(buf_fini) struct buf text = {0};
    const enum gz_err          e = file_read(path, max, &text);
    char                       error_text[ERROR_TEXT_SIZE];
    if (e != GZ_OK) TRY(buf_addf(why, "%s: %s\n", path, error_text_of_file(e, max, error_text)));
    TRY(e);
    return handwritten_json_parse(path, buf_bytes(&text), out, why);
}

/* --- Adding line numbers to error messages about JSON fields ---------------------------------- */

enum gz_err json_errors_add_line_numbers(const char *path, struct bytes text, struct bytes lines,
                                         struct buf *out)
{
    DEFER(buf_fini) struct buf utf8_buffer = {0}, repaired = {0};
    size_t                     errors_reported = 0;
    if (saved_text(text, &utf8_buffer, &text) == GZ_OK) TRY(repair_json(text, &repaired));
    for (struct bytes line; bytes_take_line(&lines, &line); errors_reported++) {
        const struct bytes member = bytes_slice(line, 0, bytes_find(line, ':'));
        const unsigned     at = errors_reported < JSON_NUMBERED_ERRORS_MAX
                                    ? json_field_line_number(buf_bytes(&repaired), member)
                                    : 0;
        TRY(at == 0 ? buf_addf(out, "%s: ", path) : buf_addf(out, "%s:%u: ", path, at));
        TRY(buf_add(out, line));
        TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}
