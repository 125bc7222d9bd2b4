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
    const char *choice = json_member_str(reply, "choice");
    const bool  is_yes = strcmp(choice, "yes") == 0, is_unsure = strcmp(choice, "unsure") == 0;
    if (!is_yes && !is_unsure && strcmp(choice, "no") != 0)
        return reject_questionnaire_reply(q, "的回答无法识别：请重新选择", why);
    if (q->subject == QUESTION_MEDIATION) return json_put(answer, "mediation", json_string(choice));
    if (is_unsure) return GZ_OK;
    if (is_yes && !json_member_is(reply, "claim", q->full_bank_statement))
        return refuse_all(why, GZ_CONFLICT, "银行在“", q->text,
                          "”中的说法已经变更：请刷新页面后重新回答");
    if (q->rows_n > 0)
        return apply_reply_to_complaint_rows(q, reply, json_object_get(answer, "rows"), why);
    json_t *row = questionnaire_reply_to_complaint_row_reply(reply);
    return json_put(answer, q->subject == QUESTION_NOTICE ? "notice" : "other", row);
}

static bool is_denial(const json_t *replies, const char *key)
{
    return json_is_false(json_object_get(json_object_get(replies, key), "agrees"));
}

/* Removes the concession of a claim that rests on a fact which the defendant denies, or on a claim
 * which he has not conceded. For example, the total (B8) includes the costs (B5), and is wrong if a
 * repayment is missing (D8). A claim comes after those on which it rests. */
static void drop_unfounded_concessions(const struct defence_questionnaire *q, json_t *answer)
{
    static const char *const contract[] = {"D1", "D2", NULL};
    static const char *const breach[] = {"D1", "D2", "D4", "D7", "D9", NULL};
    static const char *const security[] = {"D1",  "D2",  "D10", "D11", "D12",
                                           "D13", "D14", "D15", "D16", NULL};
    static const char *const debt[] = {"D1", "D2", "D3", "D4",     "D5",    "D6",
                                       "D7", "D8", "D9", "notice", "other", NULL};
    static const struct {
        const char *row, *const *facts, *claims[3];
    } grounds[] = {{"B3", breach, {0}},  {"B4", security, {0}}, {"B5", contract, {0}},
                   {"B1", debt, {"B3"}}, {"B2", debt, {"B3"}},  {"B8", debt, {"B3", "B5"}}};
    json_t *rows = json_object_get(answer, "rows");
    for (size_t i = 0; i < COUNT_OF(grounds); i++) {
        bool is_open = false;
        for (const char *const *fact = grounds[i].facts; *fact != NULL; fact++)
            is_open |= is_denial(rows, *fact) || is_denial(answer, *fact);
        for (const char *const *claim = grounds[i].claims; *claim != NULL; claim++)
            is_open |= q->bank_statements[defence_find_complaint_row_index(*claim)] != NULL &&
                       !defence_json_admits_complaint_row(answer, *claim);
        if (is_open && defence_json_admits_complaint_row(answer, grounds[i].row))
            (void)json_object_del(rows, grounds[i].row);
    }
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
    DEFER(json_unref) json_t *answer =
        json_pack("{s:{}, s:O*, s:O*}", "rows", "grounds", json_object_get(input, "grounds"),
                  "remarks", json_object_get(input, "remarks"));
    if (answer == NULL) return GZ_MEMORY;
    json_object_foreach(replies, number, reply) {
        const struct defence_question *question = find_question(q, number);
        if (question == NULL)
            return reject_questionnaire_reply(NULL, "含有本案没有的问题：请刷新页面后重试", why);
        TRY(apply_reply_to_defence(question, reply, answer, why));
    }
    drop_unfounded_concessions(q, answer);
    *out = json_incref(answer);
    return GZ_OK;
}
