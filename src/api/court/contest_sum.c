#include "api/court/contest_sum.h"

#include "app/court/comparison/comparison.h"
#include "base/date_text.h"
#include "host/json_object_of.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/input_value.h"

static json_t *fen_json(fen amount)
{
    char text[FEN_TEXT_SIZE];
    return json_string(fen_encode(amount, text));
}

static json_t *positive_fen_json(fen amount)
{
    return amount > 0 ? fen_json(amount) : NULL;
}

static json_t *parts_json(const struct found_claim *claim)
{
    const struct claim_split *p = &claim->parts;
    return json_pack("{s:o, s:o, s:o, s:o, s:o, s:o}", "principal", fen_json(p->principal),
                     "interest", fen_json(p->interest), "penalty", fen_json(p->penalty), "compound",
                     fen_json(p->compound), "costs", fen_json(p->costs), "total",
                     fen_json(claim->total));
}

static struct money money_or_zero(const char *text)
{
    struct money amount = {0};
    (void)input_money_decode(bytes_str(text), &amount);
    return amount;
}

static json_t *sum_json(const struct filed_line *line, const struct found_claim *recorded,
                        const struct found_claim *found)
{
    const fen claimed = money_fen(money_or_zero(line->amount));
    if (found->has_earlier_repayment)
        return json_pack("{s:o}", "obstacle",
                         json_sprintf("认定的还款早于欠息起算日（%s），可能改变逾期日期。"
                                      "请责令原告计入该笔还款后重新提交利息计算表。",
                                      date_in_chinese(found->first).text));
    return JSON_OBJECT_OF(
        PUT("result",
            JSON_OBJECT_OF(PUT("from", found->first), PUT("until", found->last),
                           PUT("recorded", parts_json(recorded)), PUT("found", parts_json(found)),
                           PUT_IF_ANY("below_claim", positive_fen_json(claimed - found->total)),
                           PUT_IF_ANY("above_claim", positive_fen_json(found->total - claimed)),
                           PUT_IF_ANY("repaid_later", positive_fen_json(found->repaid_later)),
                           PUT_IF_ANY("overpaid", positive_fen_json(found->overpaid)),
                           PUT("is_penalty_assumed", found->is_penalty_assumed))));
}

enum gz_err contest_sum(const struct contest *c, const struct contest_evidence *evidence,
                        const struct found_facts *facts, json_t **out)
{
    DEFER(json_unref) json_t  *claim = NULL;
    DEFER(buf_fini) struct buf question = {0};
    const struct filed_line   *line = &c->of.open.line;
    const struct money         costs = money_or_zero(json_member_str(line->elements, "costs"));
    struct found_claim         recorded, found;
    TRY(comparison_recalculate(line->stored, &evidence->proved, c->of.desk.court->recalculate,
                               &claim));
    if (claim == NULL) {
        *out = json_pack(
            "{s:s}", "obstacle",
            "通过核验的记录不足，或本案涉及多份合同。请查阅利息计算表，或责令原告补充记录。");
        return *out == NULL ? GZ_MEMORY : GZ_OK;
    }
    TRY(json_add_text(json_object_get(claim, "question"), &question));
    TRY(found_claim_calculate(buf_bytes(&question), costs, &(struct found_facts){0}, &recorded));
    TRY(found_claim_calculate(buf_bytes(&question), costs, facts, &found));
    return json_keep(out, sum_json(line, &recorded, &found));
}
