#include "app/paper_outcome_json.h"

#include "base/wiped_buf.h"
#include "host/json_object_builder.h"

enum { REMARKS_MAX = 1000 };

static const char *const mark_codes[] = {"", "equal", "checked", "uncompared", NULL};
static const char *const kind_codes[] = {"contradicted", "exceeds",  "held",
                                         "harmless",     "further",  "unexplained",
                                         "unanswered",   "supplied", NULL};

const char *paper_outcome_label(const struct operative_part *p)
{
    if (p->is_compared) return "与文书主文一致";
    /* A part of an older release can have a value that nobody has held against the paper. */
    if (paper_outcome_has(p->outcome, REMARK_UNEXPLAINED) ||
        paper_outcome_has(p->outcome, REMARK_SUPPLIED))
        return "未经比对";
    const enum paper_mark mark = p->outcome.mark;
    return mark == MARK_CHECKED || mark == MARK_EQUAL ? "已人工核对" : "未经比对";
}

static enum gz_err add_field(const struct paper_remark *remark, struct buf *out)
{
    TRY(buf_add_all(out, "“", remark->label, "”"));
    return remark->value[0] == 0 ? GZ_OK : buf_add_all(out, "（", remark->value, "）");
}

static enum gz_err add_contradiction(const struct paper_remark *remark, struct buf *out)
{
    TRY(add_field(remark, out));
    if (remark->paper[0] == 0) return buf_add_str(out, "与文书不同：文书没有判令此项。");
    return buf_add_all(out, "与文书不同：文书写的是“", remark->paper, "”。");
}

static enum gz_err add_sentence(const struct paper_remark *remark, const char *answer,
                                struct buf *out)
{
    return buf_add_all(out, "系统未读出“", remark->paper, "”，", answer, "。");
}

static enum gz_err add_finding(const struct paper_remark *remark, struct buf *out)
{
    switch (remark->kind) {
    case REMARK_CONTRADICTED:
    case REMARK_UNEXPLAINED: return add_contradiction(remark, out);
    case REMARK_EXCEEDS: TRY(add_field(remark, out)); return buf_add_str(out, "多于诉讼请求。");
    case REMARK_HELD: return add_sentence(remark, "核对人确认已填入判项", out);
    case REMARK_HARMLESS:
        return add_sentence(remark, "核对人确认不影响金额、期限、责任人和担保", out);
    case REMARK_FURTHER: return add_sentence(remark, "核对人确认属于另有判项", out);
    case REMARK_UNANSWERED: return add_sentence(remark, "也无人说明其影响", out);
    case REMARK_SUPPLIED: break;
    }
    TRY(add_field(remark, out));
    return buf_add_all(out, "由系统按文书中的“", remark->paper, "”补入，尚未经人核对。");
}

enum gz_err paper_outcome_add_remark(const struct paper_remark *remark, struct buf *out)
{
    TRY(add_finding(remark, out));
    return remark->reason[0] == 0 ? GZ_OK : buf_add_all(out, "理由：", remark->reason);
}

static json_t *remark_json(const struct paper_remark *remark)
{
    DEFER(wiped_buf_fini) struct buf says = {0};
    if (paper_outcome_add_remark(remark, &says) != GZ_OK) return NULL;
    return JSON_OBJECT_OF(PUT("kind", kind_codes[remark->kind]),
                          PUT_IF(remark->label[0] != 0, "label", remark->label),
                          PUT_IF(remark->value[0] != 0, "value", remark->value),
                          PUT_IF(remark->paper[0] != 0, "paper", remark->paper),
                          PUT_IF(remark->reason[0] != 0, "reason", remark->reason),
                          PUT("says", buf_bytes(&says)));
}

json_t *paper_outcome_encode(struct paper_outcome outcome)
{
    json_t *remarks = json_array();
    POOL_EACH(remark, outcome.remarks) json_array_append_new(remarks, remark_json(remark));
    return JSON_OBJECT_OF(PUT("mark", mark_codes[outcome.mark]), PUT("remarks", remarks));
}

static const char *copy_text(const json_t *row, const char *name, struct memory_pool *pool)
{
    return pool_copy_string(pool, json_member_bytes(row, name));
}

bool paper_outcome_decode(const json_t *json, struct memory_pool *pool, struct paper_outcome *out)
{
    const json_t *rows = json_object_get(json, "remarks");
    *out = (struct paper_outcome){
        .mark = index_in_string_list(mark_codes, json_member_str(json, "mark"))};
    if (json == NULL) return true;
    if (out->mark == MARK_UNSTATED || json_array_size(rows) > REMARKS_MAX) return false;
    JSON_EACH(row, rows) {
        const char               *code = json_member_str(row, "kind");
        const struct paper_remark remark = {
            index_in_string_list(kind_codes, code), copy_text(row, "label", pool),
            copy_text(row, "value", pool), copy_text(row, "paper", pool),
            copy_text(row, "reason", pool)};
        if (strcmp(code, kind_codes[remark.kind]) != 0) return false;
        POOL_APPEND(pool, out->remarks, &remark);
    }
    return true;
}
