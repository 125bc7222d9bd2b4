#include "app/court/desk/judgment_questions.h"

#include <stdlib.h>

#include "app/form/operative_part_form.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define NO_ORDERS "无"
#define FEE_HINT  "按受理费的比例分担。未收取的填 0。"

static const struct form_choice verdicts[] = {{"支持", "yes"}, {"不予支持", "no"}, {0}};
static const struct form_choice sequences[] = {
    {"先就借款人的担保物受偿", "yes"}, {"不分先后", "no"}, {0}};
static const struct form_choice day_bases[] = {{"360", "360"}, {"365", "365"}, {0}};

/* An operative part holds its other orders as one line, without the final mark. */
static enum gz_err join_other_orders(struct form_value *v)
{
    DEFER(wiped_buf_fini) struct buf joined = {0};
    const size_t                     mark = strlen("。");
    for (struct bytes rest = json_string_bytes(v->json), line; form_next_line(&rest, &line);) {
        while (line.n >= mark && (memcmp(line.p + line.n - mark, "。", mark) == 0 ||
                                  memcmp(line.p + line.n - mark, "；", mark) == 0))
            line.n -= mark;
        if (joined.n > 0 && line.n > 0) TRY(buf_add_str(&joined, "；"));
        TRY(buf_add(&joined, line));
    }
    return form_set_value(v, json_of_bytes(buf_bytes(&joined)));
}

static const struct form_field fields[] = {
    [QUESTION_LIMIT] = {"max", "最高额", TYPED_MONEY, .may_be_zero = true,
                        .hint = "系统未能读取，请照保证合同填写。没有最高额的填 0。"},
    [QUESTION_PRINCIPAL_LIMIT] = {"max_principal", "本金最高额", TYPED_MONEY, true,
                                  .hint = "最高额仅限本金、利息和费用另计的，请改填此项。"},
    [QUESTION_DAY_BASE] = {"day_base", "一年的计息天数", TYPED_CHOICE, .choices = day_bases,
                           .hint = "系统未能从起诉状读取，或与重算所用的不同。仅用于此后的利息。"},
    [QUESTION_PRIORITY] =
        {"priority", "优先受偿权", TYPED_CHOICE, .choices = verdicts,
         .hint = "现有的认定不足以确定。有共有人不承担责任的，仅及于其余共有人的份额。"},
    [QUESTION_RECOURSE] = {"recourse", "实现担保的顺序", TYPED_CHOICE, .choices = sequences,
                           .hint = "合同没有约定或约定不明确的，先就借款人的担保物受偿"
                                   "（民法典第三百九十二条）。"},
    [QUESTION_TERMINATION] = {"termination", "解除合同", TYPED_CHOICE, .choices = verdicts,
                              .hint = "现有的认定不足以确定。"},
    [QUESTION_OTHER] = {"other", "其他判项", TYPED_LONG, .check = join_other_orders,
                        .hint = "原样写入主文，每项一行。均不予支持的，填“" NO_ORDERS "”。"},
    [QUESTION_PRESERVATION_FEE] = {"fee_preservation", "保全费", TYPED_MONEY, .may_be_zero = true,
                                   .hint = FEE_HINT},
    [QUESTION_PUBLICATION_FEE] = {"fee_publication", "公告费", TYPED_MONEY, .may_be_zero = true,
                                  .hint = "被告负担的部分径付原告。" FEE_HINT},
};

/* Takes ownership of `text`. */
static const char *keep_in_pool(struct memory_pool *pool, json_t *text)
{
    DEFER(json_unref) json_t *owned = text;
    pool->has_failed |= owned == NULL;
    return pool_copy_string(pool, json_string_bytes(owned));
}

static struct judgment_answer decode_answer(const struct form_field *field, const char *text)
{
    struct judgment_answer answer = {.is_given = text[0] != 0, .text = text};
    struct money           sum;
    if (field->type == TYPED_MONEY && money_decode(bytes_str(text), &sum) == GZ_OK)
        answer.number = money_fen(sum);
    if (field->type == TYPED_LONG) answer.is_yes = answer.is_given && strcmp(text, NO_ORDERS) != 0;
    for (const struct form_choice *c = field->choices; c != NULL && c->word != NULL; c++)
        if (strcmp(text, c->code) == 0)
            answer = (struct judgment_answer){true, c == field->choices, strtol(text, NULL, 10),
                                              c->word};
    return answer;
}

struct judgment_answer judgment_questions_ask(struct judgment_questions *list,
                                              struct judgment_question   q)
{
    const struct form_field *field = &fields[q.kind];
    struct memory_pool      *pool = &list->pool;
    q.key = field->key;
    q.label = field->label;
    if (q.number > 0) {
        q.key = pool_copy_string(pool, bytes_str(operative_part_form_key(q.key, q.number).key));
        q.label = keep_in_pool(pool, json_sprintf("%s的%s", q.name, q.label));
    }
    q.pleaded = q.pleaded == NULL ? "" : pool_copy_string(pool, bytes_str(q.pleaded));
    q.stored_key =
        keep_in_pool(pool, json_sprintf("%s|%s|%s", q.key, q.number > 0 ? q.name : "", q.pleaded));
    q.answer = decode_answer(field, json_member_str(list->stored, q.stored_key));
    POOL_APPEND(pool, *list, &q);
    return q.answer;
}

bool judgment_questions_is_open(const struct judgment_question *q)
{
    if (q->answer.is_given || q->kind == QUESTION_PRINCIPAL_LIMIT) return false;
    return q->kind != QUESTION_LIMIT || !q[1].answer.is_given;
}

static struct form_field field_of_question(const struct judgment_question *q)
{
    struct form_field field = fields[q->kind];
    field.key = q->key;
    field.label = q->label;
    field.initial_value = q->answer.text;
    return field;
}

json_t *judgment_questions_json(const struct judgment_questions *list)
{
    json_t *out = json_array();
    POOL_EACH(q, *list) {
        struct form_field         field = field_of_question(q);
        DEFER(json_unref) json_t *hint = json_sprintf("%s起诉状载明：%s", field.hint, q->pleaded);
        if (q->pleaded[0] != 0 && !field.is_optional) field.hint = json_string_value(hint);
        (void)json_array_append_new(out, form_field_to_json(&field));
    }
    return out;
}

enum gz_err judgment_questions_read(const struct judgment_questions *list, const json_t *answers,
                                    json_t **out, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = answers};
    DEFER(json_unref) json_t    *stored =
        list->stored == NULL ? json_object() : json_deep_copy(list->stored);
    size_t asked_n = 0;
    if (answers != NULL && !json_is_object(answers))
        return refuse(why, GZ_MALFORMED, "“待决定的判项”（answers）须为对象");
    POOL_EACH(q, *list) {
        struct form_field field = field_of_question(q);
        if (json_object_get(answers, q->key) == NULL) continue;
        asked_n++;
        field.is_optional = true;
        form_read_field(&form, &field);
        json_t *value = json_object_get(form.values, q->key);
        if (value == NULL) (void)json_object_del(stored, q->stored_key);
        else TRY(json_put(stored, q->stored_key, json_incref(value)));
    }
    TRY(form_finish_and_report_errors(&form, why));
    if (asked_n < json_object_size(answers))
        return refuse(why, GZ_MALFORMED, "所填的事项中有本案不涉及的：请刷新页面后重新填写");
    POOL_EACH(q, *list)
        if (q->kind == QUESTION_LIMIT && json_object_get(stored, q->stored_key) != NULL &&
            json_object_get(stored, q[1].stored_key) != NULL)
            return refuse_all(why, GZ_MALFORMED, "“", q->label, "”和“", q[1].label,
                              "”只能填写一项");
    return json_assign_or_fail_if_null(out, json_incref(stored));
}
