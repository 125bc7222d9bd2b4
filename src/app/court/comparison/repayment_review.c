#include "app/court/comparison/repayment_review.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define UNCOVERED_WORDS "该期间无法排除遗漏"
#define RESTORE_REMARK  "原告从备份恢复时丢失过记录的，也会造成这一结果。"

static const struct {
    const char *name, *words;
} causes[] = {
    [REPAYMENT_AS_RECORDED] = {"", ""},
    [REPAYMENT_REVERSED] = {"reversed", "登记冲正"},
    [REPAYMENT_CORRECTED] = {"corrected", "更正记录，减去该金额"},
    [REPAYMENT_MOVED] = {"moved", "改记到其他借据"},
    [REPAYMENT_REDATED] = {"redated", "改记为其他日期的还款"},
    [REPAYMENT_SPLIT] = {"split", "改记所还的本金、利息或罚息"},
    [REPAYMENT_UNKNOWN_NOTE] = {"unknown_note", "借据号与本案的放款记录不符"},
    [REPAYMENT_UNREADABLE] = {"unreadable", "记录不全或无法读取"},
    [REPAYMENT_UNCITED] = {"uncited", "无法核对起诉状是否计入"},
};

void repayment_review_fini(struct repayment_review *r)
{
    pool_fini(&r->pool);
}

/* Only a known channel is kept, because any other text might name a person. */
struct recorded_repayment repayment_review_read(struct repayment_review     *r,
                                                const struct voucher        *rows,
                                                const struct voucher_record *record,
                                                struct claim_payment         paid)
{
    static const char *const  channels[] = {"手机银行", "网上银行", "柜面",      "自动扣款",
                                            "代偿",     "减免",     "法院执行款"};
    const struct bytes        channel = voucher_value(rows, record, "channel").text;
    const struct bytes        payer = voucher_value(rows, record, "party.name").text;
    struct recorded_repayment one = {.paid = paid};
    char                      day[DATE_TEXT_SIZE], amount[MONEY_TEXT_SIZE];
    (void)snprintf(one.key, sizeof one.key, "%.*s/%s/%s", (int)record->id.n,
                   (const char *)record->id.p, date_encode(paid.date, day),
                   money_encode(paid.amount, amount));
    for (size_t i = 0; i < COUNT_OF(channels); i++)
        if (bytes_eq(channel, bytes_str(channels[i]))) one.channel = bytes_str(channels[i]);
    if (payer.n > 0) one.payer = bytes_str(pool_copy_string(&r->pool, payer));
    one.number =
        bytes_str(pool_copy_string(&r->pool, voucher_value(rows, record, "transaction_no").text));
    one.note = bytes_str(pool_copy_string(&r->pool, voucher_value(rows, record, "note_no").text));
    return one;
}

bool repayment_review_is_empty(const struct repayment_review *r)
{
    POOL_EACH(one, r->repayments)
        if (one->relation != REPAYMENT_IN_COMPLAINT) return false;
    return r->completeness.verdict == CHAIN_NONE;
}

bool repayment_review_has_uncounted(const struct repayment_review *r)
{
    return recorded_repayments_total(&r->repayments, REPAYMENT_UNCOUNTED).n > 0;
}

bool repayment_review_has_late_admission(const struct repayment_review *r)
{
    POOL_EACH(one, r->repayments)
        if (one->is_admitted_late) return true;
    return false;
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

bool repayment_review_is_complete(const struct repayment_review *r)
{
    return loan_records_are_proved_complete(&r->completeness) && r->books_on.year == 0;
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
    if (r->books_on.year != 0)
        TRY(buf_add_all(out, "；原告按账面余额起诉，", date_in_chinese(r->books_on).text,
                        "及此前的还款未经核对"));
    if (repayment_review_has_late_admission(r))
        TRY(buf_add_str(out, "；原告起诉后补录了余额日或此前的还款，重算未再扣减"));
    if (r->has_unreadable) TRY(buf_add_str(out, "；有还款记录无法读取，未能重算"));
    TRY(append_repayment_total_of_one_kind(r, REPAYMENT_OMITTED, out));
    TRY(append_over_or_underclaimed_amount(r, out));
    TRY(append_repayment_total_of_one_kind(r, REPAYMENT_UNCOUNTED, out));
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

struct repayment_words repayment_review_describe_cause(const struct recorded_repayment *r)
{
    struct repayment_words out;
    if (r->changed_on.year == 0)
        (void)snprintf(out.text, sizeof out.text, "%s", causes[r->cause].words);
    else
        (void)snprintf(out.text, sizeof out.text, "原告于%s%s", date_in_chinese(r->changed_on).text,
                       causes[r->cause].words);
    return out;
}

static const char *label_of_repayment(const struct recorded_repayment *r)
{
    return r->is_admitted_late ? "起诉后补录，不晚于余额日" : repayment_relation_label(r->relation);
}

static enum gz_err describe_uncounted_repayments(const struct repayment_review *r, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct recorded_repayments    payments = recorded_repayments_join(&r->repayments, &pool);
    size_t                              n = 0;
    TRY(pool_check_for_failed_allocation(&pool));
    POOL_EACH(one, payments) {
        const bool is_news = one->relation != REPAYMENT_IN_COMPLAINT || one->is_admitted_late;
        if (!is_news || ++n > RECORDS_LISTED_MAX) continue;
        TRY(buf_addf(out, "%s：%s，", label_of_repayment(one),
                     date_in_chinese(one->paid.date).text));
        TRY(money_add_grouped(one->paid.amount, out));
        TRY(buf_add_str(out, "元"));
        if (one->channel.n > 0)
            TRY(buf_addf(out, "（%.*s）", (int)one->channel.n, (const char *)one->channel.p));
        if (one->parts.n > 0) TRY(buf_addf(out, "，按借据分%zu笔入账", one->parts.n));
        const struct repayment_words cause = repayment_review_describe_cause(one);
        TRY(buf_add_all(out, cause.text[0] == 0 ? "" : "，", cause.text, "。\n"));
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
    if (s->verdict == CHAIN_NONE) return GZ_OK;
    return buf_addf(out, "法院持有的%zu条记录中，%zu条不用于计算欠款，只计条数。\n", s->entries_n,
                    s->non_claim_entries_n);
}

enum gz_err repayment_review_describe_doubts(const struct repayment_review *r, struct buf *out)
{
    const struct loan_records_completeness *s = &r->completeness;
    if (r->books_on.year != 0) TRY(buf_add_str(out, "账面余额是否已计入此前的全部还款。\n"));
    if (s->verdict == CHAIN_NONE) return buf_add_str(out, "原告提交的记录以外是否另有还款。\n");
    if (verdict_says_loan_records_are_faulty(s->verdict))
        TRY(buf_add_str(out, "已列出的还款是否就是原告存证的全部还款，是否已被冲正或更正。\n"));
    if (s->as_of.year != 0)
        TRY(buf_addf(out, "%s清点之后是否另有还款。\n", date_in_chinese(s->as_of).text));
    if (r->has_unexplained)
        TRY(buf_add_str(out,
                        "起诉状计入了哪些还款，因为利息计算表所依据的记录未全部作为证据提交。\n"));
    return buf_add_str(out,
                       "是否有原告从未存证、记在其他合同或借据下、记为其他类别，"
                       "或自始记在另一套记录中的还款。\n"
                       "是否有还款在存证后8日内即被原告撤下；"
                       "在起诉状所载的逾期日之前存证的，这8日自该逾期日起算。\n"
                       "已披露的记录是否另有未披露的可选项目，因为未披露的项目连名称也不可见。\n");
}

/* --- encoding the review as JSON -------------------------------------------------------------- */

/* The status is stored in plain text, so it has no note's number. */
static json_t *amounts_of_parts_json(const struct recorded_repayment *r)
{
    json_t *list = r->parts.n == 0 ? NULL : json_array();
    POOL_EACH(part, r->parts)
        (void)json_array_append_new(list, JSON_OBJECT_OF(PUT("amount", part->paid.amount)));
    return list;
}

json_t *recorded_repayment_json(const struct recorded_repayment *r)
{
    const bool                   is_uncounted = r->relation == REPAYMENT_UNCOUNTED;
    const struct repayment_words cause = repayment_review_describe_cause(r);
    return JSON_OBJECT_OF(
        PUT("key", r->key), PUT("on", r->paid.date), PUT("amount", r->paid.amount),
        PUT("kind", repayment_relation_name(r->relation)), PUT("kind_label", label_of_repayment(r)),
        PUT("is_counted", (bool)(r->ruling == REPAYMENT_COUNTED)),
        PUT_IF(r->channel.n > 0, "channel", r->channel),
        PUT_IF_ANY("parts", amounts_of_parts_json(r)),
        PUT_IF(is_uncounted, "cause", causes[r->cause].name),
        PUT_IF(is_uncounted, "cause_words", cause.text),
        PUT_IF_ANY("changed_on", json_of_date_unless_unset(r->changed_on)),
        PUT_IF(is_uncounted, "needs_ruling", r->needs_ruling));
}

static enum gz_err add_gaps_and_uncounted_repayments_to_json(const struct repayment_review *r,
                                                             json_t                        *out)
{
    DEFER(buf_fini) struct buf          text = {0};
    DEFER(json_unref) json_t           *repayments = json_array(), *uncounted = json_array();
    DEFER(json_unref) json_t           *uncovered = json_array(), *unproved = json_array();
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct recorded_repayments    payments = recorded_repayments_join(&r->repayments, &pool);
    struct bytes                        line;
    TRY(pool_check_for_failed_allocation(&pool));
    for (size_t i = 0; i < r->completeness.periods_n; i++) {
        const struct period_without_records *p = &r->completeness.periods_without_records[i];
        TRY(json_append(uncovered, JSON_OBJECT_OF(PUT("from", p->from), PUT("to", p->to),
                                                  PUT("days", json_integer(p->length_days)))));
    }
    POOL_EACH(one, payments) {
        json_t *list = one->relation == REPAYMENT_UNCOUNTED ? uncounted : repayments;
        if (one->relation != REPAYMENT_IN_COMPLAINT && json_array_size(list) < RECORDS_LISTED_MAX)
            TRY(json_append(list, recorded_repayment_json(one)));
    }
    TRY(json_put(out, "repayments", json_incref(repayments)));
    if (json_array_size(uncounted) > 0) TRY(json_put(out, "uncounted", json_incref(uncounted)));
    TRY(repayment_review_describe_doubts(r, &text));
    for (struct bytes rest = buf_bytes(&text); bytes_take_line(&rest, &line);)
        TRY(json_append(unproved, json_of_bytes(line)));
    TRY(json_put(out, "uncovered", json_incref(uncovered)));
    return json_put(out, "unproved", json_incref(unproved));
}

json_t *repayment_review_json(const struct repayment_review *r)
{
    DEFER(buf_fini) struct buf              completeness_text = {0}, summary = {0};
    const struct loan_records_completeness *s = &r->completeness;
    if (loan_records_completeness_append_text(s, &completeness_text) != GZ_OK ||
        repayment_review_describe_summary(r, &summary) != GZ_OK)
        return NULL;
    DEFER(json_unref) json_t *out = JSON_OBJECT_OF(
        PUT("result", completeness_verdict_name(s->verdict)),
        PUT("words", buf_bytes(&completeness_text)), PUT("summary", buf_bytes(&summary)),
        PUT("is_green",
            (bool)(repayment_review_is_complete(r) && !repayment_review_has_uncounted(r))),
        PUT("is_mismatch", repayment_review_contradicts_complaint(r)),
        PUT_IF(s->verdict == CHAIN_CONTRADICTED, "remark", RESTORE_REMARK),
        PUT_IF_ANY("books_on", json_of_date_unless_unset(r->books_on)),
        PUT_IF_ANY("as_of", json_of_date_unless_unset(s->as_of)), PUT("entries", s->entries_n),
        PUT("other_entries", s->non_claim_entries_n),
        PUT_IF(s->periods_n > 0, "uncovered_words", UNCOVERED_WORDS),
        PUT_IF(r->is_recalculated, "recalculated", r->recalculated),
        PUT_IF(overclaimed_amount_in_fen(r) > 0, "overclaimed",
               money_of_fen(overclaimed_amount_in_fen(r))));
    return out != NULL && add_gaps_and_uncounted_repayments_to_json(r, out) == GZ_OK
               ? json_incref(out)
               : NULL;
}
