/* Describes the form beside its paper for a page. */
#include "app/form/paper_form_fields.h"
#include "app/paper_outcome_json.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const char *describe_paper(const struct paper_form *f)
{
    if (f->is_equal) return "判项与文书主文一致";
    if (!f->has_paper) return "本案未上传文书：请对照纸质文书填写";
    if (!paper_form_is_readable(f)) return "文书为扫描件，或者其中未找到主文：请对照文书填写";
    if (f->is_recognised) return "文书主文由扫描件识别，可能有误：请对照文书逐项核对";
    if (paper_form_lacks_end(f))
        return "文书主文中未找到诉讼费一段，可能缺页：请对照文书补填空白的栏目";
    return decision_reading_is_whole(f->reading)
               ? "文书主文已全部读出：请核对后确认"
               : "文书主文有未读出的句子：请补填空白的栏目，并逐句说明";
}

static json_t *notes_json(const struct paper_form *f)
{
    DEFER(buf_fini) struct buf note = {0};
    DEFER(json_unref) json_t  *notes = f->notes == NULL ? json_array() : json_deep_copy(f->notes);
    if (f->standing != NULL && standing_orders_describe(f->standing, &note) == GZ_OK && note.n > 0)
        json_array_append_new(notes, json_of_bytes(buf_bytes(&note)));
    return json_array_size(notes) == 0 ? NULL : json_incref(notes);
}

/* --- the fields ------------------------------------------------------------------------------- */

static const char *state_code(const struct paper_form *f, const struct paper_field *field)
{
    static const char *const codes[] = {"empty", "read", "silent"};
    if (f->is_equal) return "equal";
    return f->earlier != NULL || paper_form_keeps(f, field) ? "earlier" : codes[field->read.state];
}

/* The form with the values that it proposes, or that its statement fills in. */
struct proposal {
    json_t               *request;
    struct form           form;
    struct operative_part part;
};

static void proposal_fini(struct proposal *p)
{
    form_fini(&p->form);
    json_decref(p->request);
}

static void read_proposal(const struct paper_form *f, const struct form *declared,
                          struct memory_pool *pool, struct proposal *out)
{
    out->form = (struct form){.body = out->request = json_object(), .today = declared->today};
    JSON_EACH(field, declared->fields)
        json_object_set(out->request, json_member_str(field, "key"),
                        json_object_get(field, "known"));
    operative_part_form_declare_fields(&out->form, f->form);
    out->part = operative_part_form_read(&out->form, f->form, pool);
}

/* A field opens if it was not read, or if its value is not the claimed one. */
static bool is_folded(const struct paper_form *f, const struct paper_field *field,
                      const struct proposal *proposed)
{
    const bool is_known =
        f->earlier != NULL || paper_form_keeps(f, field) || field->read.state != READING_EMPTY;
    const bool is_blank = json_object_get(proposed->request, field->key) == NULL;
    if (f->is_equal) return true;
    if (!is_known) return is_blank && field->rule->fold == FOLD_IF_BLANK;
    if (paper_form_differs_from_claim(f, field, &proposed->part)) return false;
    /* Instalments take the place of the days to pay. */
    if (field->rule->source == READ_DAYS_TO_PAY && proposed->part.instalments.n > 0) return true;
    return !is_blank || field->rule->fold != FOLD_NEVER;
}

static json_t *fields_json(const struct paper_form *f, const struct form *form,
                           const struct operative_part *typed, const struct proposal *proposed,
                           struct memory_pool *pool)
{
    const struct paper_fields fields = paper_form_fields(f, pool);
    json_t                   *by_key = json_object();
    POOL_EACH(field, fields) {
        const struct reading_spans spans = paper_form_words(field, pool);
        json_t                    *words = json_array();
        POOL_EACH(span, spans)
            json_array_append_new(words, json_of_bytes(paper_form_quote(f, *span)));
        json_object_set_new(by_key, field->key,
                            JSON_OBJECT_OF(PUT("state", state_code(f, field)), PUT("words", words),
                                           PUT("is_folded", is_folded(f, field, proposed)),
                                           PUT_IF(paper_form_needs(f, field, typed, form->body),
                                                  "is_needed", json_true())));
    }
    return by_key;
}

/* --- the orders, cut where a mark begins or ends ---------------------------------------------- */

/* Returns the span that holds the piece's first byte, or NULL, and ends the piece at any edge. */
static const struct reading_span *cut_at_spans(struct reading_spans spans,
                                               struct reading_span *piece)
{
    const struct reading_span *around = NULL;
    POOL_EACH(span, spans) {
        const size_t edge = span->from > piece->from ? span->from : span->to;
        if (edge > piece->from && edge < piece->to) piece->to = edge;
        if (span->from <= piece->from && piece->from < span->to) around = span;
    }
    return around;
}

static json_t *sentence_key(struct reading_spans sentences, const struct reading_span *one)
{
    return json_string(operative_part_form_key("sentence", (int)(one - sentences.all) + 1).key);
}

static json_t *orders_json(const struct paper_form *f, struct paper_fields fields,
                           struct reading_spans sentences)
{
    json_t      *pieces = json_array();
    const size_t n = paper_form_is_readable(f) ? f->reading->orders.n : 0;
    for (struct reading_span piece = {0, n}; piece.from < n;
         piece = (struct reading_span){piece.to, n}) {
        DEFER(json_unref) json_t  *keys = json_array();
        const struct reading_span *unread = cut_at_spans(sentences, &piece);
        POOL_EACH(field, fields)
            if (cut_at_spans(field->read.words, &piece) != NULL)
                json_array_append_new(keys, json_string(field->key));
        json_array_append_new(
            pieces,
            JSON_OBJECT_OF(PUT("text", paper_form_quote(f, piece)),
                           PUT_IF(json_array_size(keys) > 0, "keys", json_incref(keys)),
                           PUT_IF(unread != NULL, "sentence", sentence_key(sentences, unread))));
    }
    return pieces;
}

/* --- the questions ---------------------------------------------------------------------------- */

/* The field `runs` stands for the rows of `periods` too. */
static bool is_invalid(const struct form *form, const struct paper_field *field)
{
    const bool has_invalid_rows = json_object_get(form->errors, "periods") != NULL;
    return json_object_get(form->errors, field->key) != NULL ||
           (field->rule->source == READ_PERIODS && has_invalid_rows);
}

static json_t *reasons_json(const struct form *form, struct paper_doubts doubts)
{
    json_t *rows = json_array();
    POOL_EACH(doubt, doubts) {
        DEFER(wiped_buf_fini) struct buf says = {0};
        const struct paper_field        *field = &doubt->field;
        if (is_invalid(form, field) || paper_outcome_add_remark(&doubt->remark, &says) != GZ_OK)
            continue;
        json_array_append_new(rows,
                              JSON_OBJECT_OF(PUT("key", json_sprintf("reason.%s", field->key)),
                                             PUT("field", field->key), PUT("label", field->label),
                                             PUT("says", buf_bytes(&says))));
    }
    return rows;
}

static json_t *sentences_json(const struct paper_form *f, struct reading_spans sentences)
{
    json_t *rows = json_array();
    POOL_EACH(span, sentences)
        json_array_append_new(rows, JSON_OBJECT_OF(PUT("key", sentence_key(sentences, span)),
                                                   PUT("text", paper_form_quote(f, *span))));
    return rows;
}

static json_t *choices_json(void)
{
    json_t *rows = json_array();
    for (const struct form_choice *c = paper_form_sentence_answers; c->word != NULL; c++)
        json_array_append_new(rows, JSON_OBJECT_OF(PUT("code", c->code), PUT("label", c->word)));
    return rows;
}

json_t *paper_form_json(const struct paper_form *f, const struct form *form,
                        const struct operative_part *typed)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct paper_fields           fields = paper_form_fields(f, &pool);
    const struct reading_spans          sentences = paper_form_sentences(f, &pool);
    const struct paper_doubts           doubts =
        typed == NULL ? (struct paper_doubts){0} : paper_form_doubts(f, typed, &pool);
    const bool is_readable = paper_form_is_readable(f);
    const bool is_stated =
        !f->is_equal && !is_readable && f->earlier == NULL && f->statement != NULL;
    const char                          *state = is_readable ? "read" : "unreadable";
    DEFER(proposal_fini) struct proposal proposed = {0};
    read_proposal(f, form, &pool, &proposed);
    DEFER(json_unref) json_t *json = JSON_OBJECT_OF(
        PUT("state", f->is_equal ? "equal" : state), PUT("says", describe_paper(f)),
        PUT_IF(f->is_recognised, "is_recognised", json_true()),
        PUT_IF(is_stated, "statement", f->statement_label), PUT_IF_ANY("notes", notes_json(f)),
        PUT("orders", orders_json(f, fields, sentences)),
        PUT("fields", fields_json(f, form, typed, &proposed, &pool)),
        PUT("summary", typed == NULL ? paper_form_summary(f, &proposed.form, &proposed.part)
                                     : paper_form_summary(f, form, typed)),
        PUT("reasons", reasons_json(form, doubts)), PUT("sentences", sentences_json(f, sentences)),
        PUT("choices", choices_json()));
    return pool_check_for_failed_allocation(&pool) == GZ_OK ? json_incref(json) : NULL;
}
