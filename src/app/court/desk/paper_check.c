#include "app/court/desk/paper_check.h"

#include "app/court/desk/ancillary_orders.h"
#include "app/operative_part_json.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_object_builder.h"

#define WORDING_ONLY   "仅文字不同"
#define FURTHER_ORDERS "另有判项"
#define REASON_LABEL   "未与文书核对一致的理由"
enum { REASON_MAX = 200, FURTHER_ORDERS_MAX = 1900 }; /* Both are in characters. */

static const char *describe_verdict(enum orders_verdict verdict, const struct operative_part *p)
{
    switch (verdict) {
    case ORDERS_EQUAL: return "判项与文书主文一致";
    case ORDERS_DIFFER_IN_WORDING: return "文书主文与判项的文字不同，请核对标出之处";
    case ORDERS_DIFFER_MATERIALLY:
        return "文书主文与判项不同，可能涉及金额、期限、当事人或责任等内容";
    case ORDERS_REWRITTEN: return "文书主文未采用草稿的写法，无法核对";
    case ORDERS_NOT_FOUND:
        return p->document_kind == DECIDED_BY_SETTLEMENT ? "文书中未找到“达成如下协议”，无法核对"
                                                         : "文书中未找到“判决如下”，无法核对";
    case ORDERS_UNREADABLE: break;
    }
    return p->pdf_hash[0] == 0 ? "本案未上传文书，无法核对" : "文书为扫描件或无法读取，无法核对";
}

static bool names_amount_or_rate(const char *text, struct memory_pool *pool)
{
    const struct orders_words words =
        orders_words_split(bytes_str(text), (struct orders_names){0}, pool);
    POOL_EACH(word, words)
        if (word->kind == WORD_NUMBER && word->unit != NUMBER_PLAIN) return true;
    return false;
}

/* A 调解书 often has side terms with figures, such as a repayment that it has allowed for. */
static bool may_change_debt(const char *own, enum decision_document_kind kind,
                            struct memory_pool *pool)
{
    if (kind == DECIDED_BY_SETTLEMENT)
        return names_amount_or_rate(own, pool) &&
               words_any_in(bytes_str(own), WORDS("付", "承担", "负担", "赔偿", "免"));
    return names_amount_or_rate(own, pool) ||
           words_any_in(bytes_str(own), WORDS("付", "偿还", "履行", "息", "驳回", "不承担", "免"));
}

/* Copying an order on the debt into 其他判项 makes the texts equal, but nobody calculates with it.
 */
enum gz_err paper_check_make(const struct case_with_defendants *c, const struct operative_part *p,
                             struct bytes pdf_text, struct memory_pool *pool,
                             struct paper_check *out)
{
    struct orders_comparison *comparison = &out->comparison;
    const char               *own = ancillary_orders_own_words(c, p);
    TRY(decision_orders_compare(c, p, pdf_text, pool, comparison));
    out->says = describe_verdict(comparison->verdict, p);
    if (comparison->verdict >= ORDERS_DIFFER_IN_WORDING &&
        may_change_debt(own, p->document_kind, pool)) {
        const struct orders_piece piece = {PIECE_MATERIAL, (int)comparison->differences.n, "",
                                           pool_copy_string(pool, bytes_str(own))};
        POOL_APPEND(pool, comparison->differences, &piece);
        comparison->verdict = ORDERS_DIFFER_MATERIALLY;
        out->has_debt_in_other = true;
        out->says = "“其他判项”不参与欠款的计算，其中的金额、期限或责任须填入对应的栏目";
    }
    return pool_check_for_failed_allocation(pool);
}

void paper_check_allow_for_correction(struct paper_check *check)
{
    if (check->has_debt_in_other) return;
    check->comparison.verdict = ORDERS_REWRITTEN;
    check->says = "本案有补正裁定，判项以补正后的为准，系统无法核对";
}

json_t *paper_check_json(const struct paper_check *check)
{
    const enum orders_verdict verdict = check->comparison.verdict;
    json_t                   *choices = json_array();
    if (verdict == ORDERS_DIFFER_IN_WORDING)
        json_array_append_new(choices, json_string(WORDING_ONLY));
    if (verdict != ORDERS_EQUAL) json_array_append_new(choices, json_string(FURTHER_ORDERS));
    return JSON_OBJECT_OF(
        PUT("is_matching", (bool)(verdict == ORDERS_EQUAL)), PUT("says", check->says),
        PUT("differences", orders_differences_encode(check->comparison.differences)),
        PUT("choices", choices), PUT("needs_reason", (bool)(verdict <= ORDERS_REWRITTEN)));
}

void paper_check_declare_fields(struct form *form, bool needs_reason)
{
    const struct form_field reason = {
        "uncompared_reason", REASON_LABEL,
        TYPED_TEXT,          !needs_reason,
        .max = REASON_MAX,   .hint = "系统无法核对的，请对照文书逐项核对后填写。"};
    const struct form_field difference = {
        "difference",
        "差异的性质",
        TYPED_CHOICE,
        true,
        .choices = FORM_CHOICES({WORDING_ONLY, NULL}, {FURTHER_ORDERS, NULL}),
        .hint = "文书的内容无法填入各栏目的，请选择另有判项。被告的页面将不显示金额。"};
    form_declare_and_read_field(form, &reason, NULL);
    form_declare_and_read_field(form, &difference, NULL);
}

/* Appends the paper's differing sentences, and names those that the paper lacks. */
static enum gz_err quote_paper(struct orders_differences list, struct buf *out)
{
    size_t end = 0;
    for (size_t i = 0; i < list.n; i++) {
        const struct orders_piece *piece = &list.all[i];
        const bool                 is_whole = (i == 0 || piece[-1].sentence != piece->sentence) &&
                              (i + 1 == list.n || piece[1].sentence != piece->sentence);
        TRY(is_whole && piece->paper[0] == 0 ? buf_add_all(out, "（文书没有“", piece->data, "”）")
                                             : buf_add_str(out, piece->paper));
    }
    for (int n = 0; n < FURTHER_ORDERS_MAX && end < out->n; n++)
        (void)text_next_rune(buf_bytes(out), &end);
    if (end == out->n) return GZ_OK;
    out->n = end;
    return buf_add_str(out, "……（其余见文书）");
}

/* Older programs send only a reason. For a material difference it counts as 另有判项. */
enum gz_err paper_check_conclude(const struct paper_check *check, const struct form *form,
                                 struct memory_pool *pool, struct operative_part *p,
                                 struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf quoted = {0};
    const enum orders_verdict        verdict = check->comparison.verdict;
    const char                      *reason = json_member_str(form->values, "uncompared_reason");
    const char                      *declared = json_member_str(form->values, "difference");
    p->is_text_compared = true;
    p->is_compared = verdict == ORDERS_EQUAL;
    if (p->is_compared) return GZ_OK;
    if (verdict <= ORDERS_REWRITTEN && reason[0] == 0)
        return refuse_all(why, GZ_MALFORMED, check->says,
                          "：请对照文书核对，并填写“" REASON_LABEL "”");
    if (verdict != ORDERS_DIFFER_IN_WORDING && strcmp(declared, WORDING_ONLY) == 0)
        return refuse_all(why, GZ_MALFORMED, check->says, "，不属于" WORDING_ONLY "：请按文书更正");
    if (reason[0] == 0 && declared[0] == 0)
        return refuse_all(why, GZ_MALFORMED, check->says,
                          "：以文书为准，请更正；无法更正的，请选择“差异的性质”");
    p->reason = reason[0] != 0 ? reason : declared;
    p->differences = check->comparison.differences;
    if (verdict != ORDERS_DIFFER_MATERIALLY && strcmp(declared, FURTHER_ORDERS) != 0) return GZ_OK;
    TRY(quote_paper(p->differences, &quoted));
    p->further_orders = quoted.n == 0 ? "见文书" : pool_copy_string(pool, buf_bytes(&quoted));
    return pool_check_for_failed_allocation(pool);
}
