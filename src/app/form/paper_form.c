/* Reads what a request says beside the form's fields, and concludes from it. */
#include <stdio.h>

#include "app/form/paper_form_fields.h"
#include "app/operative_part_fields.h"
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

bool paper_form_request_is_released(const json_t *request)
{
    return paper_form_is_blank(json_object_get(request, "beside_paper"));
}

bool paper_form_is_stated(const struct paper_form *f, const json_t *request)
{
    if (f->starts_unchecked && !paper_form_is_readable(f)) return true;
    return !paper_form_is_blank(json_object_get(request, "by_statement"));
}

json_t *paper_form_untouched_request(const json_t *fields, enum paper_request_age age)
{
    json_t *request = json_object();
    JSON_EACH(field, fields)
        if (age == REQUEST_IS_RELEASED || !json_member_bool(field, "is_superseded"))
            json_object_set(request, json_member_str(field, "key"),
                            json_object_get(field, "known"));
    return request;
}

/* --- completing a released request ------------------------------------------------------------ */

/* A sum of 0 is an answer, which the paper can contradict. */
static bool is_supplied(const json_t *request, const struct paper_field *field)
{
    const json_t *sent = json_object_get(request, field->key);
    const bool    is_empty = json_is_string(sent) && json_string_length(sent) == 0;
    const bool    is_left_out = sent == NULL || json_is_null(sent) || is_empty;
    return is_left_out && paper_form_request_is_released(request) &&
           field->rule->supply != SUPPLY_NEVER && field->read.state == READING_STATED;
}

static enum gz_err supply_from_paper(const struct paper_form *f, const json_t *request, json_t *to)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct paper_fields           fields = paper_form_fields(f, &pool);
    const struct operative_part         read = paper_form_read_part(f, &pool);
    DEFER(json_unref) json_t           *answers = paper_form_answers(f, &read);
    if (answers == NULL) return GZ_MEMORY;
    POOL_EACH(field, fields) {
        json_t *answer = json_object_get(answers, field->key);
        if (answer != NULL && is_supplied(request, field))
            TRY(json_put(to, field->key, json_incref(answer)));
    }
    return pool_check_for_failed_allocation(&pool);
}

json_t *paper_form_complete_request(const struct paper_form *f, const json_t *request)
{
    DEFER(json_unref)
    json_t *copy = json_is_object(request) ? json_deep_copy(request) : json_object();
    if (paper_form_request_is_released(request)) {
        if (paper_form_is_readable(f) && supply_from_paper(f, request, copy) != GZ_OK) return NULL;
        return json_incref(copy);
    }
    (void)json_object_del(copy, "fee_direct");
    for (const struct form_field *old = operative_part_undated_fields; old->key != NULL; old++)
        (void)json_object_del(copy, old->key);
    return json_incref(copy);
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

/* A released bank knows no remarks, so the court sends each cause of a stop as a further order. */
static bool is_further_order(const struct paper_form *f, enum paper_remark_kind kind)
{
    const bool is_unchecked =
        kind == REMARK_UNEXPLAINED || kind == REMARK_UNANSWERED || kind == REMARK_SUPPLIED;
    return kind == REMARK_FURTHER || (f->is_at_court && is_unchecked);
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

/* `words` is NULL where the paper is silent. */
static enum gz_err add_remark(struct conclusion *c, struct paper_remark remark,
                              const struct reading_span *words)
{
    POOL_APPEND(c->pool, c->part->outcome.remarks, &remark);
    if (!is_further_order(c->f, remark.kind)) return GZ_OK;
    if (words == NULL) return buf_add_all(&c->further, "（文书没有判令“", remark.label, "”一项）");
    const struct bytes sentence = sentence_around(c->f, *words);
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
    struct paper_remark remark = doubt->remark;
    if (paper_form_request_is_released(c->request)) {
        if (doubt->is_estimate) return GZ_OK;
        if (remark.kind == REMARK_CONTRADICTED) remark.kind = REMARK_UNEXPLAINED;
        return add_remark(c, remark, doubt->field.read.words.all);
    }
    DEFER(json_unref) json_t *key = json_sprintf("reason.%s", doubt->field.key);
    DEFER(json_unref)
    json_t *label = json_sprintf("%s%s的理由", remark.label,
                                 remark.kind == REMARK_EXCEEDS ? "多于诉讼请求" : "与文书不同");
    if (key == NULL || label == NULL) return GZ_MEMORY;
    remark.reason =
        read_answer(c, &(struct form_field){json_string_value(key), json_string_value(label),
                                            TYPED_TEXT, .max = PAPER_TEXT_MAX});
    return add_remark(c, remark, NULL);
}

static enum gz_err add_supplied_values(struct conclusion *c)
{
    const struct paper_fields fields = paper_form_fields(c->f, c->pool);
    DEFER(json_unref) json_t *answers = paper_form_answers(c->f, c->part);
    POOL_EACH(field, fields) {
        if (field->rule->supply != SUPPLY_AND_STOP || !is_supplied(c->request, field)) continue;
        struct paper_remark remark = paper_form_remark(c->f, field, REMARK_SUPPLIED, c->pool);
        remark.value = pool_copy_string(c->pool, json_member_bytes(answers, field->key));
        TRY(add_remark(c, remark, field->read.words.all));
    }
    return GZ_OK;
}

static enum paper_remark_kind read_sentence_answer(struct conclusion *c, int number)
{
    char label[64];
    if (paper_form_request_is_released(c->request)) return REMARK_UNANSWERED;
    (void)snprintf(label, sizeof label, "未读出的第 %d 句", number);
    const struct party_form_field_key key = operative_part_form_key("sentence", number);
    const struct form_field           field = {key.key, label, TYPED_CHOICE,
                                               .choices = paper_form_sentence_answers};
    const char                       *code = read_answer(c, &field);
    for (int i = 0; paper_form_sentence_answers[i].word != NULL; i++)
        if (strcmp(paper_form_sentence_answers[i].code, code) == 0) return REMARK_HELD + i;
    return REMARK_UNANSWERED;
}

static enum gz_err add_sentences(struct conclusion *c)
{
    const struct reading_spans sentences = paper_form_sentences(c->f, c->pool);
    POOL_EACH(span, sentences) {
        const struct paper_remark remark = {
            read_sentence_answer(c, (int)(span - sentences.all) + 1), "", "",
            paper_form_shorten(paper_form_quote(c->f, *span), PAPER_TEXT_MAX, c->pool), ""};
        TRY(add_remark(c, remark, span));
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

/* Pages of earlier releases send `beside_paper` as 1, and did not ask for these fields. */
static void require_needed_fields(struct conclusion *c)
{
    if (!json_member_is(c->request, "beside_paper", "2")) return;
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
    const bool is_statement = paper_form_is_stated(f, request);
    if (f->is_equal) return MARK_EQUAL;
    if (!f->has_paper && !paper_form_is_readable(f)) return MARK_UNCOMPARED;
    if (!is_statement && !paper_form_request_is_released(request)) return MARK_CHECKED;
    if (!paper_form_is_readable(f) || paper_form_lacks_end(f)) return MARK_UNCOMPARED;
    return is_statement && outcome.remarks.n > 0 ? MARK_UNCOMPARED : MARK_CHECKED;
}

enum gz_err paper_form_conclude(const struct paper_form *f, const json_t *request,
                                struct memory_pool *pool, struct operative_part *p, struct buf *why)
{
    DEFER(conclusion_fini) struct conclusion c = {f, request, pool, p, .answers.body = request};
    if (!paper_form_request_is_released(request)) TRY(check_nothing_is_assumed(f, request, p, why));
    require_needed_fields(&c);
    p->outcome = (struct paper_outcome){0};
    const struct paper_doubts doubts = paper_form_doubts(f, p, pool);
    POOL_EACH(doubt, doubts) TRY(add_doubted_value(&c, doubt));
    TRY(add_supplied_values(&c));
    TRY(add_sentences(&c));
    TRY(form_finish_and_report_errors(&c.answers, why));
    p->outcome.mark = mark_of(f, request, p->outcome);
    p->further_orders = paper_form_shorten(buf_bytes(&c.further), FURTHER_ORDERS_MAX, pool);
    return pool_check_for_failed_allocation(pool);
}
