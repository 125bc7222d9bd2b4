#include "litigation/filing_precheck.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/json_tree.h"
#include "litigation/court_filing_rules.h"

enum { MB = 1024 * 1024 };

/* Returns false if the text is no complete set of rules. *out lives in `memory`. */
static bool decode_rules(struct bytes text, struct buf *memory, struct court_filing_rules *out)
{
    DEFER(buf_fini) struct buf why = {0};
    const size_t               size = filing_rules_decode_arena_size(text.n);
    if (text.n == 0 || buf_reserve(memory, size) != GZ_OK) return false;
    struct arena arena = {.p = memory->p, .cap = size};
    return filing_rules_decode(text, &arena, out, &why) == GZ_OK;
}

bool filing_precheck_accepts_type(struct bytes rules, struct bytes court, const char *media_type)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct court_filing_rules  decoded;
    struct filing_rules_court  found;
    if (media_type[0] == 0) return false;
    if (!decode_rules(rules, &memory, &decoded) ||
        !filing_rules_find_court(&decoded, court, &found))
        return true;
    return filing_rules_accept_media_type(&decoded, court, media_type);
}

/* --- wording the platform's errors ------------------------------------------------------------ */

/* Removes and returns the first step of a JSON pointer. */
static struct bytes take_step(struct bytes *pointer)
{
    if (pointer->n == 0) return *pointer;
    const struct bytes rest = bytes_slice(*pointer, 1, pointer->n);
    const size_t       end = bytes_find(rest, '/');
    *pointer = bytes_slice(rest, end, rest.n);
    return bytes_slice(rest, 0, end);
}

static const char *label_of_member(struct bytes member)
{
    static const char *const labels[][2] = {
        {"name", "名称"},           {"id_number", "证件号码"}, {"address", "住所"},
        {"phone", "电话"},          {"source", "来源"},        {"proves", "证明目的"},
        {"subject", "借据编号"},    {"cause", "案由"},         {"earlier_suit", "前案说明"},
        {"participants", "当事人"}, {"evidence", "证据"},      {"documents", "起诉材料"},
        {"elements", "案件要素"}};
    for (size_t i = 0; i < COUNT_OF(labels); i++)
        if (bytes_eq(member, bytes_str(labels[i][0]))) return labels[i][1];
    return "起诉内容";
}

/* Appends where the error is, such as 证据3的证明目的. */
static enum gz_err append_place(const struct filing *f, struct bytes pointer, struct buf *out)
{
    const struct bytes member = take_step(&pointer);
    uint64_t           i = 0;
    const bool         is_item = text_to_u64(take_step(&pointer), UINT16_MAX, &i) == GZ_OK;
    const struct bytes field = take_step(&pointer);
    if (!is_item || field.n == 0) return buf_add_str(out, label_of_member(member));
    char number[TEXT_U64_SIZE];
    if (bytes_eq(member, BYTES_LIT("participants")) && f->parties[i].name.n > 0)
        TRY(buf_add(out, f->parties[i].name));
    else TRY(buf_add_all(out, label_of_member(member), text_of_u64(i + 1, number)));
    return buf_add_all(out, "的", label_of_member(field));
}

static bool has_power_of_attorney(const struct filing *f)
{
    for (size_t i = 0; i < f->documents_n; i++)
        if (bytes_eq(f->documents[i].document_type, BYTES_LIT("authority"))) return true;
    return false;
}

/* The drafted values have the right form, so the error `format` means that there is too much. */
static enum gz_err append_sentence(const struct filing *f, const struct filing_validation_error *e,
                                   struct buf *out)
{
    const bool is_format = strcmp(e->code, "format") == 0;
    if (strcmp(e->code, "slot_missing") == 0)
        return buf_add_str(out, has_power_of_attorney(f)
                                    ? "法院要求的起诉材料中，有系统不能生成的种类"
                                    : "未设置委托诉讼代理人，缺少法院要求的授权委托书");
    if (is_format && bytes_eq(e->pointer, BYTES_LIT("/elements")))
        return buf_add_str(out, "借据或担保过多，案件要素的项数超过法院在线接收的上限");
    TRY(append_place(f, e->pointer, out));
    if (strcmp(e->code, "required") == 0) return buf_add_str(out, "未填写，法院要求必填");
    return buf_add_str(out, is_format ? "超过法院在线接收的长度或数量上限"
                                      : "有法院的受理规则未列出的内容");
}

static bool has_line(struct bytes lines, struct bytes wanted)
{
    for (struct bytes line; bytes_take_line(&lines, &line);)
        if (bytes_eq(line, wanted)) return true;
    return false;
}

static enum gz_err append_errors(const struct filing                  *f,
                                 const struct filing_validation_error *first, struct buf *out)
{
    for (const struct filing_validation_error *e = first; e != NULL; e = e->next) {
        DEFER(wiped_buf_fini) struct buf sentence = {0};
        TRY(append_sentence(f, e, &sentence));
        if (has_line(buf_bytes(out), buf_bytes(&sentence))) continue;
        TRY(buf_add(out, buf_bytes(&sentence)));
        TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}

static enum gz_err append_excess_of_files(const struct court_filing_rules *rules, struct bytes code,
                                          uint64_t files_bytes, struct buf *out)
{
    struct filing_rules_court court;
    char                      size[TEXT_U64_SIZE], limit[TEXT_U64_SIZE];
    if (!filing_rules_find_court(rules, code, &court) || files_bytes <= court.max_filing_bytes)
        return GZ_OK;
    return buf_add_all(out, "证据文件合计 ", text_of_u64((files_bytes + MB - 1) / MB, size),
                       " MB，法院在线每案仅接收 ", text_of_u64(court.max_filing_bytes / MB, limit),
                       " MB\n");
}

enum gz_err filing_precheck_list_refusals(const struct filing_precheck *in, struct buf *out)
{
    DEFER(buf_fini) struct buf rules_memory = {0}, memory = {0};
    struct court_filing_rules  rules;
    struct filing              f;
    const bool                 has_rules = decode_rules(in->rules, &rules_memory, &rules);
    if (in->filing.n > (has_rules ? rules.limits.line_bytes : FILING_LINE_MAX))
        return buf_add_str(out, "起诉状和证据清单的文字总量超过法院在线接收的上限\n");
    const size_t size = filing_decode_arena_size(in->filing.n);
    TRY(buf_reserve(&memory, size));
    struct arena                    arena = {.p = memory.p, .cap = size};
    struct filing_validation_errors errors = {.arena = &arena};
    TRY(filing_decode_json(in->filing, &errors, &f));
    if (has_rules && f.root != NULL) TRY(filing_rules_check_filing(&rules, &f, &errors));
    TRY(append_errors(&f, errors.first, out));
    return has_rules ? append_excess_of_files(&rules, f.court, in->files_bytes, out) : GZ_OK;
}
