#include "app/court/answer/questionnaire_to_defence.h"

#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static enum gz_err reject_questionnaire_reply(const struct defence_question *q, const char *message,
                                              struct buf *why)
{
    return refuse_all(why, GZ_MALFORMED, "“", q == NULL ? "答辩内容" : q->text, "”", message);
}

static const struct defence_question *find_question(const struct defence_questionnaire *all,
                                                    const char                         *number)
{
    char digits[TEXT_U64_SIZE];
    for (const struct defence_question *q = all->list; q < all->list + all->n; q++)
        if (strcmp(number, text_of_u64((uint64_t)q->number, digits)) == 0) return q;
    return NULL;
}

static bool is_complaint_row_selected(const json_t *selected_keys, int row_index)
{
    JSON_EACH(item, selected_keys) {
        const char *key = json_string_value(item);
        if (key != NULL && strcmp(key, defence_rows[row_index].key) == 0) return true;
    }
    return false;
}

/* Converts a defendant's questionnaire reply into a reply to one row of the complaint. Any
 * explanation is copied even with a "yes", so that later validation can reject the admission as
 * conditional. */
static json_t *questionnaire_reply_to_complaint_row_reply(const json_t *reply)
{
    return json_pack("{s:b, s:O*, s:O*}", "agrees", json_member_is(reply, "choice", "yes"), "text",
                     json_object_get(reply, "text"), "paid", json_object_get(reply, "paid"));
}

static enum gz_err apply_reply_to_complaint_rows(const struct defence_question *q,
                                                 const json_t *reply, json_t *rows, struct buf *why)
{
    const json_t *chosen = json_object_get(reply, "rows");
    size_t        filled = 0;
    for (size_t i = 0; i < q->rows_n; i++) {
        if (json_array_size(chosen) > 0 && !is_complaint_row_selected(chosen, q->rows[i])) continue;
        TRY(json_put(rows, defence_rows[q->rows[i]].key,
                     questionnaire_reply_to_complaint_row_reply(reply)));
        filled++;
    }
    if (chosen == NULL || (json_is_array(chosen) && json_array_size(chosen) <= filled))
        return GZ_OK;
    return reject_questionnaire_reply(q, "没有所选的项目：请刷新页面后重新回答", why);
}

static enum gz_err apply_reply_to_defence(const struct defence_question *q, const json_t *reply,
                                          json_t *answer, struct buf *why)
{
    const bool is_yes = json_member_is(reply, "choice", "yes");
    const bool is_unsure = json_member_is(reply, "choice", "unsure");
    if (!is_yes && !is_unsure && !json_member_is(reply, "choice", "no"))
        return reject_questionnaire_reply(q, "的回答无法识别：请重新选择", why);
    if (q->subject == QUESTION_MEDIATION)
        return json_object_set(answer, "mediation", json_object_get(reply, "choice")) == 0
                   ? GZ_OK
                   : GZ_MEMORY;
    if (is_unsure) return GZ_OK;
    if (is_yes && !json_member_is(reply, "claim", q->full_bank_statement))
        return refuse_all(why, GZ_CONFLICT, "银行在“", q->text,
                          "”中的说法已经变更：请刷新页面后重新回答");
    if (q->rows_n > 0)
        return apply_reply_to_complaint_rows(q, reply, json_object_get(answer, "rows"), why);
    json_t *row = questionnaire_reply_to_complaint_row_reply(reply);
    return json_put(answer, q->subject == QUESTION_NOTICE ? "notice" : "other", row);
}

/* Removes a defendant's admission of an amount if the defendant has not admitted the claim on which
 * it rests. For example, admitting the total would otherwise concede the loan's acceleration (row
 * B3) and the costs (row B5). */
static void drop_sums_admitted_without_their_claims(const struct defence_questionnaire *q,
                                                    json_t                             *answer)
{
    static const struct {
        const char *row, *rests_on;
    } pairs[] = {{"B1", "B3"}, {"B2", "B3"}, {"B8", "B3"}, {"B8", "B5"}};
    for (size_t i = 0; i < COUNT_OF(pairs); i++)
        if (q->bank_statements[defence_find_complaint_row_index(pairs[i].rests_on)] != NULL &&
            !defence_json_admits_complaint_row(answer, pairs[i].rests_on) &&
            defence_json_admits_complaint_row(answer, pairs[i].row))
            (void)json_object_del(json_object_get(answer, "rows"), pairs[i].row);
}

enum gz_err defence_from_questionnaire_replies(const struct defence_questionnaire *q, json_t *input,
                                               json_t **out, struct buf *why)
{
    static const char *const filled[] = {"rows", "notice", "other", "mediation"};
    json_t                  *replies = json_object_get(input, "replies"), *reply;
    const char              *number;
    if (replies == NULL) {
        *out = json_incref(input);
        return GZ_OK;
    }
    if (!json_is_object(replies))
        return reject_questionnaire_reply(NULL, "无法识别：请刷新页面后重试", why);
    for (size_t i = 0; i < COUNT_OF(filled); i++)
        if (json_object_get(input, filled[i]) != NULL)
            return reject_questionnaire_reply(NULL, "不能既回答问题又逐项填写：请只用其中一种",
                                              why);
    DEFER(json_unref)
    json_t *answer =
        json_pack("{s:{}, s:O*, s:O*}", "rows", "grounds", json_object_get(input, "grounds"),
                  "remarks", json_object_get(input, "remarks"));
    if (answer == NULL) return GZ_MEMORY;
    json_object_foreach(replies, number, reply) {
        const struct defence_question *question = find_question(q, number);
        if (question == NULL)
            return reject_questionnaire_reply(NULL, "含有本案没有的问题：请刷新页面后重试", why);
        TRY(apply_reply_to_defence(question, reply, answer, why));
    }
    drop_sums_admitted_without_their_claims(q, answer);
    *out = json_incref(answer);
    return GZ_OK;
}
