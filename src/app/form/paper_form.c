/* Reads what a request says beside the form's fields, and concludes from it. */
#include <stdio.h>

#include "app/form/paper_form_fields.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { FURTHER_ORDERS_MAX = 1900 /* characters */ };

const struct form_choice paper_form_sentence_answers[] = {
    {"已填入表中", "held"},
    {"不影响金额、期限、责任人和担保", "harmless"},
    {"另有判项", "further"},
    {0}};

bool paper_form_is_stated(const struct paper_form *f, const json_t *request)
{
    if (f->starts_unchecked && !paper_form_is_readable(f)) return true;
    return !paper_form_is_blank(json_object_get(request, "by_statement"));
}

/* --- the remarks ------------------------------------------------------------------------------ */

struct conclusion {
    const struct paper_form *f;
    const json_t            *request;
    struct memory_pool      *pool;
    struct operative_part   *part;
    struct form              answers; /* the reasons, and the answers for the sentences */
    struct buf               further; /* the paper's sentences that stop the sum */
};

static void conclusion_fini(struct conclusion *c)
{
    form_fini(&c->answers);
    wiped_buf_fini(&c->further);
}

static bool ends_sentence(struct bytes text)
{
    const size_t       n = strlen("。");
    const struct bytes last = bytes_slice(text, text.n < n ? 0 : text.n - n, text.n);
    return bytes_eq(last, BYTES_LIT("。")) || bytes_eq(last, BYTES_LIT("；"));
}

static struct bytes sentence_around(const struct paper_form *f, struct reading_span span)
{
    const struct bytes orders = f->reading->orders;
    while (span.from > 0 && !ends_sentence(bytes_slice(orders, 0, span.from))) span.from--;
    while (span.to < orders.n && !ends_sentence(bytes_slice(orders, 0, span.to))) span.to++;
    return paper_form_quote(f, span);
}

/* Two unread spans may lie in one sentence, which is quoted once. */
static enum gz_err quote_further_order(struct conclusion *c, struct reading_span span)
{
    const struct bytes sentence = sentence_around(c->f, span);
    const bool         is_quoted =
        c->further.n > 0 && memmem(c->further.p, c->further.n, sentence.p, sentence.n) != NULL;
    return is_quoted ? GZ_OK : buf_add(&c->further, sentence);
}

static const char *read_answer(struct conclusion *c, const struct form_field *field)
{
    form_read_field(&c->answers, field);
    return pool_copy_string(c->pool, json_member_bytes(c->answers.values, field->key));
}

static enum gz_err add_doubted_value(struct conclusion *c, const struct paper_doubt *doubt)
{
    struct paper_remark       remark = doubt->remark;
    DEFER(json_unref) json_t *key = json_sprintf("reason.%s", doubt->field.key);
    DEFER(json_unref) json_t *label = json_sprintf(
        "%s%s的理由", remark.label, remark.kind == REMARK_EXCEEDS ? "多于诉讼请求" : "与文书不同");
    if (key == NULL || label == NULL) return GZ_MEMORY;
    remark.reason =
        read_answer(c, &(struct form_field){json_string_value(key), json_string_value(label),
                                            TYPED_TEXT, .max = PAPER_TEXT_MAX});
    POOL_APPEND(c->pool, c->part->outcome.remarks, &remark);
    return GZ_OK;
}

static enum paper_remark_kind read_sentence_answer(struct conclusion *c, int number)
{
    char label[64];
    (void)snprintf(label, sizeof label, "未读出的第 %d 句", number);
    const struct party_form_field_key key = operative_part_form_key("sentence", number);
    const struct form_field           field = {key.key, label, TYPED_CHOICE,
                                               .choices = paper_form_sentence_answers};
    const char                       *code = read_answer(c, &field);
    for (int i = 0; paper_form_sentence_answers[i].word != NULL; i++)
        if (strcmp(paper_form_sentence_answers[i].code, code) == 0) return REMARK_HELD + i;
    return REMARK_UNANSWERED;
}

static struct paper_remark remark_on_sentence(const struct paper_form *f, struct reading_span span,
                                              enum paper_remark_kind kind, struct memory_pool *pool)
{
    const char *words = paper_form_shorten(paper_form_quote(f, span), PAPER_TEXT_MAX, pool);
    return (struct paper_remark){kind, "", "", words, ""};
}

static enum gz_err add_sentences(struct conclusion *c)
{
    const struct reading_spans sentences = paper_form_sentences(c->f, c->pool);
    POOL_EACH(span, sentences) {
        const enum paper_remark_kind kind =
            read_sentence_answer(c, (int)(span - sentences.all) + 1);
        const struct paper_remark remark = remark_on_sentence(c->f, *span, kind, c->pool);
        POOL_APPEND(c->pool, c->part->outcome.remarks, &remark);
        if (kind == REMARK_FURTHER) TRY(quote_further_order(c, *span));
    }
    return GZ_OK;
}

/* --- the conclusion --------------------------------------------------------------------------- */

/* Unknown days are not zero days. Days that were read are compared like any other value. */
static bool lacks_days(const struct paper_form *f, const struct operative_part *p)
{
    const bool is_read = f->is_equal || paper_form_field(f, "days").read.state != READING_EMPTY;
    return p->document_kind == DECIDED_BY_JUDGMENT && awarded_sums_total(p->sums) > 0 &&
           p->days_to_pay < 0 && !is_read;
}

/* Sureties with the same limit often share it. Only wholly read orders show that they do not. */
static bool lacks_use_of_limit(const struct paper_form *f, const json_t *request,
                               const struct operative_part *p)
{
    struct operative_part sharing = *p;
    sharing.is_limit_shared = true;
    if (f->is_equal || !paper_form_is_blank(json_object_get(request, "limit_use")) ||
        (paper_form_is_readable(f) && decision_reading_is_whole(f->reading)))
        return false;
    POOL_EACH(a, p->liable)
        POOL_EACH(b, p->liable)
            if (a != b && operative_part_shares_limit(&sharing, a, b)) return true;
    return false;
}

static enum gz_err check_nothing_is_assumed(const struct paper_form *f, const json_t *request,
                                            const struct operative_part *p, struct buf *why)
{
    if (lacks_days(f, p))
        return refuse(why, GZ_MALFORMED, "“履行天数”未填写：请照文书填写；须立即履行的，请填 0");
    if (lacks_use_of_limit(f, request, p))
        return refuse(why, GZ_MALFORMED,
                      "“相同的最高额”未选择：几名担保人的最高额相同，请照文书选择是否合计适用");
    return GZ_OK;
}

enum gz_err paper_form_check_open_principal(const struct paper_form     *f,
                                            const struct operative_part *p, struct buf *why)
{
    if (!f->may_leave_principal_open || p->not_due >= 0) return GZ_OK;
    return refuse(
        why, GZ_MALFORMED,
        "“未到期本金”未填写：本金少于请求，请填写因尚未到期而未处理的部分；没有的，请填 0");
}

static void require_needed_fields(struct conclusion *c)
{
    const struct paper_fields fields = paper_form_fields(c->f, c->pool);
    POOL_EACH(field, fields)
        if (paper_form_needs(c->f, field, c->part, c->request))
            form_read_field(&c->answers,
                            &(struct form_field){field->key, field->label, .type = TYPED_TEXT});
}

/* Values that nobody has seen beside the paper count as checked only as far as it was read. */
static enum paper_mark mark_of(const struct paper_form *f, const json_t *request,
                               struct paper_outcome outcome)
{
    if (f->is_equal) return MARK_EQUAL;
    if (!f->has_paper && !paper_form_is_readable(f)) return MARK_UNCOMPARED;
    if (!paper_form_is_stated(f, request)) return MARK_CHECKED;
    if (!paper_form_is_readable(f) || paper_form_lacks_end(f)) return MARK_UNCOMPARED;
    return outcome.remarks.n > 0 ? MARK_UNCOMPARED : MARK_CHECKED;
}

enum gz_err paper_form_conclude(const struct paper_form *f, const json_t *request,
                                struct memory_pool *pool, struct operative_part *p, struct buf *why)
{
    DEFER(conclusion_fini) struct conclusion c = {f, request, pool, p, .answers.body = request};
    TRY(check_nothing_is_assumed(f, request, p, why));
    require_needed_fields(&c);
    p->outcome = (struct paper_outcome){0};
    const struct paper_doubts doubts = paper_form_doubts(f, p, pool);
    POOL_EACH(doubt, doubts) TRY(add_doubted_value(&c, doubt));
    TRY(add_sentences(&c));
    TRY(form_finish_and_report_errors(&c.answers, why));
    p->outcome.mark = mark_of(f, request, p->outcome);
    p->further_orders = paper_form_shorten(buf_bytes(&c.further), FURTHER_ORDERS_MAX, pool);
    return pool_check_for_failed_allocation(pool);
}

struct paper_outcome paper_form_inspect(const struct paper_form *f, const struct operative_part *p,
                                        struct memory_pool *pool)
{
    struct paper_outcome       found = {0};
    const struct paper_doubts  doubts = paper_form_doubts(f, p, pool);
    const struct reading_spans sentences = paper_form_sentences(f, pool);
    POOL_EACH(doubt, doubts) {
        struct paper_remark remark = doubt->remark;
        if (remark.kind != REMARK_CONTRADICTED) continue;
        remark.kind = REMARK_UNEXPLAINED;
        POOL_APPEND(pool, found.remarks, &remark);
    }
    POOL_EACH(span, sentences) {
        const struct paper_remark remark = remark_on_sentence(f, *span, REMARK_UNANSWERED, pool);
        POOL_APPEND(pool, found.remarks, &remark);
    }
    return found;
}
