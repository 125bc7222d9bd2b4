#include "litigation/json_input_error.h"

#include "base/text.h"
#include "core/json.h"

static const struct json_error_name_and_message {
    const char *name, *detail;
} texts[] = {
    [REFUSAL_JSON] = {"json", "不是可以读取的 JSON：请用 UTF-8 编码，全文不超过 1 MiB，嵌套不超过 "
                              "100 层，数字不超过 100 个字符，文字里没有 U+0000 和半个代理对"},
    [REFUSAL_DUPLICATE_MEMBER] = {"duplicate_member", "同一个名称写了不止一次：请只保留一处"},
    [REFUSAL_UNKNOWN_MEMBER] = {"unknown_member", "这里没有这个名称：请核对拼写和位置，或者删去"},
    [REFUSAL_REQUIRED] = {"required", "缺少这一项：请补上"},
    [REFUSAL_TYPE] = {"type", "类型有误"},
    [REFUSAL_LENGTH] = {"length", "长度有误"},
    [REFUSAL_MONEY] = {"money", "请写成以元为单位的金额，整数部分最多 12 位，小数最多两位，"
                                "不带符号、逗号和多余的零，例如 \"500000.00\""},
    [REFUSAL_RATE] = {"rate", "请写成 0 至 100 的年利率百分数，小数最多六位，不带百分号和多余的零，"
                              "例如 \"4.35\""},
    [REFUSAL_DATE] = {"date", "请写成 1990 年至 2099 年间确有的日期，例如 \"2024-03-21\""},
    [REFUSAL_TIME] = {"time", "请写成两位的时和分，例如 \"09:00\""},
    [REFUSAL_POSITIVE] = {"positive", "金额必须大于零：请改正，或者删去这一笔"},
    [REFUSAL_ENUM] = {"enum", "不在可选的值之中"},
    [REFUSAL_ORDER] = {"order", "日期顺序有误"},
    [REFUSAL_SUM] = {"sum", "合计有误"},
    [REFUSAL_CONFLICT] = {"conflict", "与另一项冲突"},
};

/* Appends a key as part of a JSON pointer, with ~ and / escaped. */
static enum gz_err append_json_pointer_key(struct bytes key, struct buf *out)
{
    for (size_t i = 0; i < key.n; i++) {
        if (key.p[i] == '~') TRY(buf_add_str(out, "~0"));
        else if (key.p[i] == '/') TRY(buf_add_str(out, "~1"));
        else TRY(buf_add_byte(out, key.p[i]));
    }
    return GZ_OK;
}

enum gz_err json_location_to_pointer(const struct json_location *at, struct buf *out)
{
    char digits[TEXT_U64_SIZE];
    if (at == NULL) return GZ_OK;
    TRY(json_location_to_pointer(at->parent,
                                 out)); /* JSON inputs are shallow, so recursion is safe */
    TRY(buf_add_byte(out, '/'));
    if (at->name.p == NULL) return buf_add_str(out, text_of_u64(at->index, digits));
    return append_json_pointer_key(at->name, out);
}

enum gz_err json_input_errors_add(struct json_input_errors *errors, const struct json_location *at,
                                  enum json_input_error_code code, const char *detail)
{
    DEFER(buf_fini) struct buf pointer = {0};
    struct json_input_error   *new = arena_alloc(errors->arena, sizeof *new);
    if (new == NULL) return GZ_MEMORY;
    TRY(json_location_to_pointer(at, &pointer));
    uint8_t *p = arena_alloc(errors->arena, pointer.n);
    if (p == NULL) return GZ_MEMORY;
    if (pointer.n > 0) memcpy(p, pointer.p, pointer.n);
    *new = (struct json_input_error){.code = code,
                                     .pointer = {p, pointer.n},
                                     .detail = detail != NULL ? detail : texts[code].detail};
    if (errors->first == NULL) errors->first = new;
    else errors->last->next = new;
    errors->last = new;
    errors->n++;
    return GZ_OK;
}

enum gz_err json_input_errors_encode(const struct json_input_errors *r, struct buf *out)
{
    TRY(buf_add_str(out, "{\"errors\":["));
    for (const struct json_input_error *x = r->first; x != NULL; x = x->next) {
        TRY(buf_add_str(out, x == r->first ? "{\"pointer\":" : ",{\"pointer\":"));
        TRY(json_add_string(x->pointer, out));
        TRY(buf_add_all(out, ",\"code\":\"", texts[x->code].name, "\",\"detail\":"));
        TRY(json_add_string(bytes_str(x->detail), out));
        TRY(buf_add_byte(out, '}'));
    }
    return buf_add_str(out, "]}");
}
