#include "app/court/answer/defence_questions.h"

#include <stdio.h>

#include "app/court/answer/defence.h"
#include "app/court/answer/filed_complaint.h"
#include "host/json_ref.h"

enum { QUESTION_OTHER = 8 }; /* the only later question is about mediation */

static json_t *cell_json(struct bytes text)
{
    return json_stringn(text.n == 0 ? "" : (const char *)text.p, text.n);
}

static enum gz_err add_rows(const struct paper *form, int number, json_t *rows)
{
    char key[8];
    for (size_t i = 0; i < form->rows_n; i++) {
        const struct bytes *cells = form->rows[i].cells;
        (void)snprintf(key, sizeof key, "%.*s", (int)cells[0].n, (const char *)cells[0].p);
        const int at = defence_row_find(key);
        if (at < 0 || defence_rows[at].question != number) continue;
        json_t *row = json_pack("{s:s, s:s, s:o}", "row", key, "what", defence_rows[at].what,
                                "bank", cell_json(cells[1]));
        if (json_array_append_new(rows, row) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err add_question(const struct paper *form, const struct bytes *cells, json_t *list)
{
    DEFER(json_unref) json_t *rows = json_array();
    const int                 number = cells[0].p[1] - '0';
    const char               *kind = number == QUESTION_OTHER ? "other" : "mediation";
    TRY(add_rows(form, number, rows));
    if (number < QUESTION_OTHER && json_array_size(rows) == 0) return GZ_OK;
    json_t *question = json_pack("{s:i, s:s, s:o, s:o, s:O}", "number", number, "kind",
                                 number < QUESTION_OTHER ? "rows" : kind, "asks",
                                 cell_json(cells[1]), "bank", cell_json(cells[2]), "rows", rows);
    return json_array_append_new(list, question) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err collect_questions(void *ctx, const struct paper *form,
                                     const struct paper *complaint)
{
    DEFER(json_unref) json_t *list = json_array();
    json_t                  **out = ctx;
    (void)complaint;
    for (size_t i = 0; i < form->rows_n; i++)
        if (bytes_starts(form->rows[i].cells[0], BYTES_LIT("Q")))
            TRY(add_question(form, form->rows[i].cells, list));
    *out = json_pack("{s:o, s:O}", "jurisdiction", cell_json(form->head), "questions", list);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err defence_questions(const struct filed_suit *s, json_t **out)
{
    DEFER(json_unref) json_t *words = json_pack("{s:s}", "role", filed_suit_role(s));
    if (words == NULL) return GZ_MEMORY;
    const struct filed_form form = {
        .name = "forms/defence-questions", .words = words, .use = collect_questions, .ctx = out};
    return filed_form_fill(&(struct filed_complaint){s->line, s->court}, &form);
}
