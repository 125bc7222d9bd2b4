#include "app/court/answer/defence_questionnaire.h"

#include <assert.h>

#include "app/court/answer/filed_complaint_rendering.h"
#include "app/pleaded_declaration.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { NUMBER_OF_OTHER = 8, NUMBER_OF_MEDIATION = 9, NUMBER_OF_NOTICE = 11, NUMBER_MAX = 99 };

void defence_questionnaire_fini(struct defence_questionnaire *q)
{
    pool_fini(&q->pool);
    *q = (struct defence_questionnaire){0};
}

/* --- reading the questions from their template ------------------------------------------------ */

static enum defence_question_subject classify_question_subject(const struct defence_question *q)
{
    if (q->number == NUMBER_OF_OTHER) return QUESTION_OTHER;
    if (q->number == NUMBER_OF_MEDIATION) return QUESTION_MEDIATION;
    if (q->number == NUMBER_OF_NOTICE) return QUESTION_NOTICE;
    return q->rows_n > 0 && defence_row_is_claim_for_relief(q->rows[0]) ? QUESTION_CLAIM
                                                                        : QUESTION_FACT;
}

/* Parses one question of the questionnaire template, starting at row *row_index, with the complaint
 * rows that it covers. Advances *row_index to the next question. */
static enum gz_err read_question_from_form(const struct paper *form, size_t *row_index,
                                           struct defence_questionnaire *all)
{
    DEFER(buf_fini) struct buf claim = {0};
    const struct bytes        *cells = form->rows[(*row_index)++].cells;
    uint64_t                   number = 0;
    TRY(text_to_u64(bytes_slice(cells[0], 1, cells[0].n), NUMBER_MAX, &number));
    struct defence_question q = {(int)number, .text = pool_copy_string(&all->pool, cells[1]),
                                 .bank_statement = pool_copy_string(&all->pool, cells[2])};
    TRY(buf_add(&claim, cells[2]));
    for (; *row_index < form->rows_n; ++*row_index) {
        const int row = defence_find_complaint_row_index(
            pool_copy_string(&all->pool, form->rows[*row_index].cells[0]));
        if (row < 0) break;
        assert(all->bank_statements[row] == NULL);
        assert(q.rows_n == 0 ||
               defence_row_is_claim_for_relief(row) == defence_row_is_claim_for_relief(q.rows[0]));
        q.rows[q.rows_n++] = row;
        all->bank_statements[row] = pool_copy_string(&all->pool, form->rows[*row_index].cells[1]);
        TRY(buf_add_all(&claim, claim.n > 0 ? "\n" : "", all->bank_statements[row]));
    }
    q.subject = classify_question_subject(&q);
    q.full_bank_statement = pool_copy_string(&all->pool, buf_bytes(&claim));
    assert(all->n < DEFENCE_QUESTIONS_MAX);
    if (q.subject != QUESTION_FACT || q.rows_n > 0) all->list[all->n++] = q;
    return pool_check_for_failed_allocation(&all->pool);
}

static enum gz_err collect_questions_from_form(void *ctx, const struct paper *form,
                                               const struct paper *)
{
    struct defence_questionnaire *all = ctx;
    all->jurisdiction_statement = pool_copy_string(&all->pool, form->head);
    for (size_t at = 0; at < form->rows_n;) TRY(read_question_from_form(form, &at, all));
    return GZ_OK;
}

enum gz_err defence_questionnaire_build(const struct filed_suit_defendant_view *s,
                                        const char *addressee, struct defence_questionnaire *out)
{
    const bool is_declared = pleaded_declaration_exists(
        pleaded_declaration_read(json_object_get(s->filing_json, "elements")));
    DEFER(json_unref) json_t *template_values =
        json_pack("{s:s, s:s, s:s, s:o}", "role", filed_suit_defendant_role(s), "who", addressee,
                  "by_complaint", is_declared ? "是" : "", "notice_day",
                  filed_suit_acceleration_notice_day_json(s));
    if (template_values == NULL) return GZ_MEMORY;
    const struct form_filled_from_complaint form = {.template_name = "forms/defence-questions",
                                                    .extra_values = template_values,
                                                    .on_filled = collect_questions_from_form,
                                                    .ctx = out};
    return fill_other_form_from_filed_complaint(&(struct filed_complaint){s->filing_json, s->court},
                                                &form);
}

/* --- encoding the questions as JSON ----------------------------------------------------------- */

/* Appends `item` to the JSON array *list. If memory runs out, frees the array and sets *list to
 * NULL. */
static void append_or_free_json_array(json_t **list, json_t *item)
{
    if (json_array_append_new(*list, item) == 0) return;
    json_decref(*list);
    *list = NULL;
}

static json_t *complaint_row_json(const struct defence_questionnaire *q, int row)
{
    return json_pack("{s:s, s:s, s:s}", "row", defence_rows[row].key, "what",
                     defence_rows[row].label, "bank",
                     q->bank_statements[row] == NULL ? "" : q->bank_statements[row]);
}

static json_t *question_json(const struct defence_questionnaire *all,
                             const struct defence_question      *q)
{
    static const char *const subjects[] = {"fact", "claim", "notice", "other", "mediation"};
    json_t                  *rows = json_array();
    for (size_t i = 0; i < q->rows_n; i++)
        append_or_free_json_array(&rows, complaint_row_json(all, q->rows[i]));
    return JSON_OBJECT_OF(
        PUT("number", json_integer(q->number)),
        PUT("kind", q->subject < QUESTION_OTHER ? "rows" : subjects[q->subject]),
        PUT("subject", subjects[q->subject]), PUT("asks", q->text), PUT("bank", q->bank_statement),
        PUT("claim", q->full_bank_statement),
        PUT_IF(q->rows_n > 0, "topic", json_integer(defence_rows[q->rows[0]].dispute_topic)),
        PUT("rows", rows));
}

json_t *defence_questionnaire_json(const struct defence_questionnaire *q)
{
    json_t *list = json_array();
    for (size_t i = 0; i < q->n; i++)
        append_or_free_json_array(&list, question_json(q, &q->list[i]));
    return json_pack("{s:s, s:o}", "jurisdiction", q->jurisdiction_statement, "questions", list);
}

size_t defence_list_complaint_rows_on_topic(const struct defence_questionnaire *q, int topic,
                                            int rows[DEFENCE_ROWS])
{
    size_t n = 0;
    for (const struct defence_question *one = q->list; one < q->list + q->n; one++)
        for (size_t i = 0; i < one->rows_n; i++)
            if (defence_rows[one->rows[i]].dispute_topic == topic) rows[n++] = one->rows[i];
    return n;
}

json_t *defence_conceded_claims_json(const struct defence_questionnaire *q, const json_t *answer)
{
    json_t *list = json_array();
    for (int row = 0; row < DEFENCE_ROWS; row++)
        if (defence_row_is_claim_for_relief(row) &&
            defence_json_admits_complaint_row(answer, defence_rows[row].key))
            append_or_free_json_array(&list, complaint_row_json(q, row));
    return list;
}
