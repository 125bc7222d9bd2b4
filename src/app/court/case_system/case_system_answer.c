#include "app/court/case_system/case_system_answer.h"

#include <strings.h>

#include "app/court/case_system/case_system_protocol.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_field_schema.h"
#include "store/court/case_lost_in_restore.h"

enum { REASON_MAX = 600, HTTP_TIMEOUT = 408, HTTP_TOO_LARGE = 413, HTTP_TOO_MANY = 429 };

#define UNKNOWN "办案系统的答复无法识别，"

/* Returns the member that the mapping's `answer` names, or else one with a usual name. */
static json_t *answer_member(const struct case_system_config *s, json_t *object, const char *name,
                             const char *usual_names)
{
    const char *mapped = case_system_translate_name(s, "answer", name), *key;
    json_t     *value;
    if (mapped[0] != 0) return json_object_get(object, mapped);
    json_object_foreach(object, key, value)
        if (spaced_list_contains_word(bytes_str(usual_names), bytes_str(key))) return value;
    return NULL;
}

json_t *case_system_answer_data(const struct case_system_config *s, const json_t *body)
{
    return json_object_get(body, case_system_translate_name(s, "answer", "data"));
}

uint64_t case_system_answer_number(const json_t *value)
{
    struct bytes digits = json_string_bytes(value);
    uint64_t     n = 0;
    if (json_integer_value(value) > 0) return (uint64_t)json_integer_value(value);
    while (digits.n > 1 && digits.p[0] == '0') digits = bytes_slice(digits, 1, digits.n);
    return text_to_u64(digits, INT64_MAX, &n) == GZ_OK ? n : 0;
}

const char *case_system_answer_case_number(const json_t *value)
{
    const char *text = json_string_value(value);
    if (text == NULL || strlen(text) > CASE_NUMBER_MAX) return NULL;
    return strpbrk(text, "123456789") != NULL && strstr(text, CASE_SYSTEM_GARBLED) == NULL ? text
                                                                                           : NULL;
}

/* Replaces what no JSON reader accepts in a text: broken UTF-8 and the character NUL. */
static enum gz_err replace_garbled_bytes(struct bytes text, struct buf *out)
{
    static const struct bytes nul = BYTES_LIT("\\u0000");
    while (text.n > 0) {
        const size_t good = text_utf8_front(text);
        size_t       n = 0;
        while (n < good && !bytes_starts(bytes_slice(text, n, good), nul))
            n += text.p[n] == '\\' && n + 1 < good ? 2 : 1;
        TRY(buf_add(out, bytes_slice(text, 0, n)));
        if (n == text.n) break;
        TRY(buf_add_str(out, CASE_SYSTEM_GARBLED));
        text = bytes_slice(text, n + (n < good ? nul.n : 1), text.n);
    }
    return GZ_OK;
}

enum gz_err case_system_answer_read(const struct case_system_config *s, const struct http_answer *a,
                                    json_t **body, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf mended = {0};
    if (a->status == HTTP_TIMEOUT || a->status == HTTP_TOO_MANY || a->status >= 500)
        return refusef(why, GZ_BUSY, "办案系统暂时不可用（HTTP %d）", a->status);
    *body = json_parse(buf_bytes(&a->body));
    if (*body == NULL) {
        TRY(replace_garbled_bytes(buf_bytes(&a->body), &mended));
        *body = json_parse(buf_bytes(&mended));
    }
    const json_t *code = answer_member(s, *body, "code", "");
    const json_t *done = json_object_get(json_object_get(s->mapping, "answer"), "done");
    if (a->status / 100 == 2 && json_equal(code, done)) return GZ_OK;
    /* A code of another type, such as "200" for 200, may well mean success. */
    if (a->status / 100 == 2 &&
        (code == NULL || json_is_null(code) || json_is_string(code) != json_is_string(done)))
        return refuse(why, GZ_MALFORMED, UNKNOWN "其中没有约定的结果代码");
    log_line(LOG_ERROR, "court", "the case system refuses code=%lld status=%d",
             (long long)json_integer_value(code), a->status);
    struct bytes reason = json_string_bytes(answer_member(s, *body, "text", ""));
    if (reason.n > REASON_MAX) reason.n = text_utf8_front(bytes_slice(reason, 0, REASON_MAX));
    if (reason.n > 0) return refusef(why, GZ_DENIED, "%.*s", (int)reason.n, (const char *)reason.p);
    if (a->status == HTTP_TOO_LARGE) return refuse(why, GZ_DENIED, "文件超过办案系统的大小限制");
    return refusef(why, GZ_DENIED, "办案系统未说明原因（HTTP %d）", a->status);
}

void case_system_rows_fini(struct case_system_rows *rows)
{
    json_decref(rows->all);
    json_decref(rows->seen);
}

static enum gz_err add_distinct_row(struct case_system_rows *rows, json_t *row)
{
    DEFER(free_secret_text) char *text = json_dumps(row, JSON_SORT_KEYS | JSON_ENCODE_ANY);
    if (text == NULL) return GZ_MEMORY;
    TRY(json_put(rows->seen, text, json_true()));
    return json_object_size(rows->seen) > json_array_size(rows->all)
               ? json_append(rows->all, json_incref(row))
               : GZ_OK;
}

/* Whether an answer without a list says that there is nothing. Rows under a name that we do not
 * know must not pass for that. `page` is the data if it is an object, and otherwise the body. */
static bool is_empty_answer(json_t *page, const json_t *data, const json_t *total)
{
    const bool is_blank =
        json_is_null(data) || (json_is_string(data) && json_string_length(data) == 0);
    const char *key;
    json_t     *value;
    json_object_foreach(page, key, value)
        if (json_array_size(value) > 0 || (!is_blank && json_object_size(value) > 0)) return false;
    if (!json_is_object(data)) return is_blank || data == NULL;
    return json_object_size(data) == 0 || json_is_integer(total) ||
           bytes_eq(json_string_bytes(total), BYTES_LIT("0"));
}

enum gz_err case_system_answer_add_rows(const struct case_system_config *s, json_t *body,
                                        const char *key, struct case_system_rows *rows,
                                        struct buf *why)
{
    json_t *data = case_system_answer_data(s, body), *page = json_is_object(data) ? data : body;
    if (rows->all == NULL)
        *rows = (struct case_system_rows){.all = json_array(), .seen = json_object()};
    rows->pages_n++;
    const json_t *list = json_is_array(data)
                             ? data
                             : answer_member(s, page, "rows", "list rows records items content");
    const json_t *total = answer_member(s, page, "total", "total totalCount totalElements");
    /* A page may repeat the query's parameters, so they alone do not make it a row. */
    if (list == NULL && total == NULL &&
        (case_system_get_field_by_platform_name(s, data, key) != NULL ||
         case_system_get_field_by_platform_name(s, data, "file_sm3") != NULL))
        return add_distinct_row(rows, data);
    rows->total = case_system_answer_number(total);
    JSON_EACH(row, list) TRY(add_distinct_row(rows, row));
    rows->is_partial = rows->total > json_array_size(rows->all);
    const bool is_known = json_is_array(list) || is_empty_answer(page, data, total);
    if (is_known && (rows->total == 0 || json_array_size(rows->all) > 0)) return GZ_OK;
    return refuse(why, GZ_MALFORMED, UNKNOWN "其中没有约定的记录列表");
}

void case_system_answer_keep_own(const struct case_system_config *s, const char *key,
                                 const char *receipt_id, struct case_system_rows *rows)
{
    for (size_t i = json_array_size(rows->all); i-- > 0;) {
        const char *named = json_string_value(
            case_system_get_field_by_platform_name(s, json_array_get(rows->all, i), key));
        if (named != NULL && strcasecmp(named, receipt_id) == 0) continue;
        (void)json_array_remove(rows->all, i);
        /* A server that ignores the query may also cut its list short without saying so. */
        if (rows->total == 0) rows->is_partial = true;
    }
}
