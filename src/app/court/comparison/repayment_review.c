#include "app/court/comparison/repayment_review.h"

#include <stdlib.h>

#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define UNCOVERED_WORDS "该期间无法排除遗漏"
#define RESTORE_REMARK  "原告从备份恢复时丢失过记录的，也会造成这一结果。"

enum { ALTERED_NAMED_MAX = 20 };

void repayment_review_fini(struct repayment_review *r)
{
    pool_fini(&r->pool);
}

static int64_t overclaimed_amount_in_fen(const struct repayment_review *r)
{
    return r->is_recalculated ? money_fen(r->claimed) - money_fen(r->recalculated) : 0;
}

bool repayment_review_contradicts_complaint(const struct repayment_review *r)
{
    return verdict_says_loan_records_are_faulty(r->completeness.verdict) || r->has_unreadable ||
           (r->has_unexplained && overclaimed_amount_in_fen(r) > 0) ||
           recorded_repayments_total(&r->repayments, REPAYMENT_OMITTED).n > 0;
}

/* --- describing the repayment review in words ------------------------------------------------- */

static enum gz_err append_repayment_total_of_one_kind(const struct repayment_review   *r,
                                                      enum repayment_relation_to_claim kind,
                                                      struct buf                      *out)
{
    const struct repayment_total total = recorded_repayments_total(&r->repayments, kind);
    if (total.n == 0) return GZ_OK;
    TRY(buf_add_str(out, "；"));
    return repayment_total_append_chinese_text(total, kind, out);
}

static enum gz_err append_over_or_underclaimed_amount(const struct repayment_review *r,
                                                      struct buf                    *out)
{
    const int64_t more = overclaimed_amount_in_fen(r);
    if (more == 0) return GZ_OK;
    TRY(buf_add_str(out, "；按全部记录重算，本息为"));
    TRY(money_add_grouped(r->recalculated, out));
    TRY(buf_add_str(out, more > 0 ? "元，起诉状多计" : "元，起诉状少计"));
    TRY(money_add_grouped(money_of_fen(llabs(more)), out));
    return buf_add_str(out, "元");
}

enum gz_err repayment_review_describe_summary(const struct repayment_review *r, struct buf *out)
{
    TRY(loan_records_completeness_append_text(&r->completeness, out));
    if (r->has_unreadable) TRY(buf_add_str(out, "；有还款记录无法读取，未能重算"));
    TRY(append_repayment_total_of_one_kind(r, REPAYMENT_OMITTED, out));
    TRY(append_over_or_underclaimed_amount(r, out));
    return append_repayment_total_of_one_kind(r, REPAYMENT_LATER, out);
}

static enum gz_err append_period_without_records(const struct period_without_records *p,
                                                 struct buf                          *out)
{
    return buf_addf(out, "%s至%s（%d天）", date_in_chinese(p->from).text,
                    date_in_chinese(p->to).text, p->length_days);
}

enum gz_err repayment_review_describe_record_gaps(const struct repayment_review *r, struct buf *out)
{
    for (size_t i = 0; i < r->completeness.periods_n; i++) {
        if (i > 0) TRY(buf_add_str(out, "、"));
        TRY(append_period_without_records(&r->completeness.periods_without_records[i], out));
    }
    return GZ_OK;
}

static enum gz_err describe_uncounted_repayments(const struct repayment_review *r, struct buf *out)
{
    size_t n = 0;
    POOL_EACH(one, r->repayments) {
        if (one->relation == REPAYMENT_IN_COMPLAINT || ++n > RECORDS_LISTED_MAX) continue;
        TRY(buf_addf(out, "%s：%s，", repayment_relation_label(one->relation),
                     date_in_chinese(one->paid.date).text));
        TRY(money_add_grouped(one->paid.amount, out));
        TRY(buf_add_str(out, "元。\n"));
    }
    if (n <= RECORDS_LISTED_MAX) return GZ_OK;
    return buf_addf(out, "另有%zu笔未逐笔列出。\n", n - RECORDS_LISTED_MAX);
}

enum gz_err repayment_review_describe_in_full(const struct repayment_review *r, struct buf *out)
{
    const struct loan_records_completeness *s = &r->completeness;
    TRY(repayment_review_describe_summary(r, out));
    TRY(buf_add_all(out, "。", s->verdict == CHAIN_CONTRADICTED ? RESTORE_REMARK : "", "\n"));
    for (size_t i = 0; i < s->periods_n; i++) {
        TRY(append_period_without_records(&s->periods_without_records[i], out));
        TRY(buf_add_str(out, "：" UNCOVERED_WORDS "。\n"));
    }
    TRY(describe_uncounted_repayments(r, out));
    return buf_addf(out, "法院持有的%zu条记录中，%zu条不用于计算欠款，只计条数。\n", s->entries_n,
                    s->non_claim_entries_n);
}

static enum gz_err append_reversed_or_corrected_days(const struct repayment_review *r,
                                                     struct buf                    *out)
{
    if (r->altered_days.n == 0) return GZ_OK;
    for (size_t i = 0; i < r->altered_days.n && i < ALTERED_NAMED_MAX; i++)
        TRY(buf_add_all(out, i == 0 ? "原告对" : "、",
                        date_in_chinese(r->altered_days.all[i]).text));
    if (r->altered_days.n > ALTERED_NAMED_MAX) TRY(buf_addf(out, "等%zu天", r->altered_days.n));
    return buf_add_str(out, "的还款所作的冲正或更正是否属实；核对以冲正、更正后的记录为准。\n");
}

enum gz_err repayment_review_describe_doubts(const struct repayment_review *r, struct buf *out)
{
    const struct loan_records_completeness *s = &r->completeness;
    if (s->verdict == CHAIN_NONE) return buf_add_str(out, "原告提交的记录以外是否另有还款。\n");
    if (verdict_says_loan_records_are_faulty(s->verdict))
        TRY(buf_add_str(out, "已列出的还款是否就是原告存证的全部还款，是否已被冲正或更正。\n"));
    if (s->as_of.year != 0)
        TRY(buf_addf(out, "%s清点之后是否另有还款。\n", date_in_chinese(s->as_of).text));
    if (r->has_unexplained)
        TRY(buf_add_str(out,
                        "起诉状计入了哪些还款，因为利息计算表所依据的记录未全部作为证据提交。\n"));
    TRY(append_reversed_or_corrected_days(r, out));
    if (r->unmatched_n > 0)
        TRY(buf_addf(out, "借据号与放款记录不符的%zu条还款记录是否属于本案；重算未计入。\n",
                     r->unmatched_n));
    return buf_add_str(out,
                       "是否有原告从未存证、记在其他合同编号下，或自始记在另一套记录中的还款。\n"
                       "是否有还款在存证后8日内即被原告撤下；"
                       "在起诉状所载的逾期日之前存证的，这8日自该逾期日起算。\n"
                       "已披露的记录是否另有未披露的可选项目，因为未披露的项目连名称也不可见。\n");
}

/* --- encoding the review as JSON -------------------------------------------------------------- */

json_t *recorded_repayment_json(const struct recorded_repayment *r)
{
    return JSON_OBJECT_OF(PUT("key", r->key), PUT("on", r->paid.date),
                          PUT("amount", r->paid.amount),
                          PUT("kind", repayment_relation_name(r->relation)),
                          PUT("kind_label", repayment_relation_label(r->relation)),
                          PUT("is_counted", (bool)(r->ruling == REPAYMENT_COUNTED)));
}

static enum gz_err add_gaps_and_uncounted_repayments_to_json(const struct repayment_review *r,
                                                             json_t                        *out)
{
    DEFER(buf_fini) struct buf text = {0};
    json_t                    *repayments = json_object_get(out, "repayments");
    struct bytes               line;
    for (size_t i = 0; i < r->completeness.periods_n; i++) {
        const struct period_without_records *p = &r->completeness.periods_without_records[i];
        TRY(json_append(json_object_get(out, "uncovered"),
                        JSON_OBJECT_OF(PUT("from", p->from), PUT("to", p->to),
                                       PUT("days", json_integer(p->length_days)))));
    }
    POOL_EACH(one, r->repayments)
        if (one->relation != REPAYMENT_IN_COMPLAINT &&
            json_array_size(repayments) < RECORDS_LISTED_MAX)
            TRY(json_append(repayments, recorded_repayment_json(one)));
    TRY(repayment_review_describe_doubts(r, &text));
    for (struct bytes rest = buf_bytes(&text); bytes_take_line(&rest, &line);)
        TRY(json_append(json_object_get(out, "unproved"), json_of_bytes(line)));
    return GZ_OK;
}

json_t *repayment_review_json(const struct repayment_review *r)
{
    DEFER(buf_fini) struct buf              completeness_text = {0}, summary = {0};
    const struct loan_records_completeness *s = &r->completeness;
    if (loan_records_completeness_append_text(s, &completeness_text) != GZ_OK ||
        repayment_review_describe_summary(r, &summary) != GZ_OK)
        return NULL;
    DEFER(json_unref)
    json_t *out = JSON_OBJECT_OF(
        PUT("result", completeness_verdict_name(s->verdict)),
        PUT("words", buf_bytes(&completeness_text)), PUT("summary", buf_bytes(&summary)),
        PUT("is_green", loan_records_are_proved_complete(s)),
        PUT("is_mismatch", repayment_review_contradicts_complaint(r)),
        PUT_IF(s->verdict == CHAIN_CONTRADICTED, "remark", RESTORE_REMARK),
        PUT_IF_ANY("as_of", json_of_date_unless_unset(s->as_of)), PUT("entries", s->entries_n),
        PUT("other_entries", s->non_claim_entries_n), PUT("uncovered", json_array()),
        PUT_IF(s->periods_n > 0, "uncovered_words", UNCOVERED_WORDS), PUT("unproved", json_array()),
        PUT("repayments", json_array()),
        PUT_IF(r->is_recalculated, "recalculated", r->recalculated),
        PUT_IF(overclaimed_amount_in_fen(r) > 0, "overclaimed",
               money_of_fen(overclaimed_amount_in_fen(r))));
    return out != NULL && add_gaps_and_uncounted_repayments_to_json(r, out) == GZ_OK
               ? json_incref(out)
               : NULL;
}
