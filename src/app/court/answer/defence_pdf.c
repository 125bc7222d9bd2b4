#include "app/court/answer/defence_pdf.h"

#include <assert.h>
#include <stdio.h>

#include "app/court/answer/filed_complaint_rendering.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/suit_field_schema.h"

enum { CHINA_MINUTES = 8 * 60, FORM_ROWS_MAX = 64 };

/* Sets the template value `name` to `text`, and empties `text` for the next value. */
static enum gz_err set_template_value(json_t *template_values, const char *name, struct buf *text)
{
    json_t *value = json_of_bytes(buf_bytes(text));
    text->n = 0;
    return json_put(template_values, name, value);
}

/* Appends a time such as "2026年12月26日 20:31". */
static enum gz_err append_chinese_date_time(struct time at, struct buf *out)
{
    char        text[TIME_TEXT_SIZE];
    struct date day;
    time_encode(at, CHINA_MINUTES, text);
    TRY(date_decode((struct bytes){(const uint8_t *)text, DATE_TEXT_SIZE - 1}, &day));
    TRY(date_append_in_chinese(day, out));
    return buf_addf(out, " %.5s", text + DATE_TEXT_SIZE);
}

/* Sets the placeholder values, such as case number and signing time, that all of a defendant's PDF
 * forms use (see defence-texts.txt). */
static enum gz_err set_common_template_values(const struct filed_suit_defendant_view *s,
                                              const struct defence_submitter         *by,
                                              json_t *template_values)
{
    DEFER(buf_fini) struct buf text = {0};
    const bool                 is_agent = by != NULL && by->agent != NULL && by->agent[0] != 0;
    const char                *powers = is_agent && by->has_special_powers ? "special" : "general";
    if (by != NULL) TRY(append_chinese_date_time(by->at, &text));
    TRY(set_template_value(template_values, "signed_at", &text));
    json_t *more =
        json_pack("{s:s?, s:s?, s:s?, s:s}", "case_number", s->case_number, "agent",
                  is_agent ? by->agent : NULL, "agent_powers", is_agent ? powers : NULL,
                  "signed_with", by != NULL && by->signed_in_with_code ? "code" : "identity");
    return json_object_update_new(template_values, more) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err render_form_as_pdf(void *out, const struct paper *form, const struct paper *)
{
    DEFER(fonts_close) struct fonts *fonts = NULL;
    TRY(fonts_open(NULL, &fonts, NULL));
    return court_document_render_pdf(fonts, form, out);
}

static enum gz_err render_defence_form(const struct filed_suit_defendant_view *s,
                                       const struct defence_submitter         *by,
                                       struct form_filled_from_complaint       form)
{
    const struct filed_complaint c = {s->filing_json, s->court};
    form.defendant = filed_suit_defendant(s);
    TRY(set_common_template_values(s, by, form.extra_values));
    return fill_other_form_from_filed_complaint(&c, &form);
}

/* --- rendering the defendant's answer as PDF -------------------------------------------------- */

static const struct court_document_row *find_document_row_by_key(const struct paper *p,
                                                                 const char         *key)
{
    for (size_t i = 0; i < p->rows_n; i++)
        if (bytes_eq(p->rows[i].cells[0], bytes_str(key))) return &p->rows[i];
    return NULL;
}

/* Renders the defendant's answer as a PDF. After each reply, it quotes the complaint's row that the
 * reply concerns. */
static enum gz_err render_defence_pdf_with_complaint_quotes(void *out, const struct paper *form,
                                                            const struct paper *complaint)
{
    struct court_document_row rows[FORM_ROWS_MAX];
    struct paper              quoted = *form;
    assert(form->rows_n <= FORM_ROWS_MAX);
    quoted.rows = memcpy(rows, form->rows, form->rows_n * sizeof *rows);
    for (size_t i = 0; i < DEFENCE_ROWS; i++) {
        const struct court_document_row *claim =
            find_document_row_by_key(complaint, defence_rows[i].key);
        const struct court_document_row *reply =
            find_document_row_by_key(form, defence_rows[i].key);
        if (claim == NULL || reply == NULL) continue;
        struct court_document_row *row = &rows[reply - form->rows];
        row->cells[row->cells_n++] = claim->cells[2];
    }
    return render_form_as_pdf(out, &quoted, complaint);
}

static enum gz_err set_row_reply_template_value(const struct statement_of_defence        *d,
                                                const char                               *row_key,
                                                const struct defence_reply_to_allegation *reply,
                                                json_t *template_values)
{
    static const char *const boxes[] = {
        [DEFENCE_SILENT] = "无□ 有□", [DEFENCE_AGREES] = "无☑ 有□", [DEFENCE_OBJECTS] = "无□ 有☑"};
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             name[16];
    TRY(buf_add_all(&text, boxes[reply->stance], " 事实和理由："));
    for (size_t i = 0; i < d->alleged_repayments_n && strcmp(row_key, DEFENCE_PAID_ROW) == 0; i++) {
        TRY(date_append_in_chinese(d->alleged_repayments[i].on, &text));
        TRY(buf_add_str(&text, "还款"));
        TRY(money_add_grouped(d->alleged_repayments[i].amount, &text));
        TRY(buf_add_str(&text, "元没有计入。"));
    }
    if (reply->text != NULL) TRY(buf_add_str(&text, reply->text));
    (void)snprintf(name, sizeof name, "reply_%s", row_key);
    return set_template_value(template_values, name, &text);
}

enum gz_err defence_render_statement_pdf(const struct filed_suit_defendant_view *s,
                                         const struct statement_of_defence *d, const char *exhibits,
                                         const struct defence_submitter *by, struct buf *out)
{
    static const char *const stances[] = {
        [DEFENCE_SILENT] = "silent", [DEFENCE_AGREES] = "agrees", [DEFENCE_OBJECTS] = "objects"};
    DEFER(json_unref) json_t *template_values = JSON_OBJECT_OF(
        PUT("paper", "answer"), PUT_OR_NULL("grounds", d->grounds),
        PUT_OR_NULL("remarks", d->remarks), PUT_OR_NULL("exhibits", exhibits),
        PUT_OR_NULL("mediation", defence_mediation_code(d->mediation)),
        PUT("term", stances[d->row_replies[defence_find_complaint_row_index("D4")].stance]),
        PUT("notice", stances[d->acceleration_notice.stance]),
        PUT_OR_NULL("notice_text", d->acceleration_notice.text),
        PUT("notice_day", filed_suit_acceleration_notice_day_json(s)));
    const struct form_filled_from_complaint form = {
        .template_name = "forms/defence",
        .extra_values = template_values,
        .on_filled =
            s->filing_json == NULL ? render_form_as_pdf : render_defence_pdf_with_complaint_quotes,
        .ctx = out};
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        TRY(set_row_reply_template_value(d, defence_rows[i].key, &d->row_replies[i],
                                         template_values));
    TRY(set_row_reply_template_value(d, "other", &d->further_defences, template_values));
    return render_defence_form(s, by, form);
}

/* --- rendering a defendant's other documents as PDF ------------------------------------------- */

/* The template names of a defendant's documents, in the order of enum defence_document_kind,
 * followed by one extra template, "evidence". */
static const char *const letter_names[] = {"dispute", "challenge", "request",          "offer",
                                           "address", "authority", "settlement_reply", "appeal",
                                           "evidence"};

static enum gz_err append_evidence_label(const struct filed_suit_defendant_view *s, int64_t number,
                                         struct buf *out)
{
    TRY(buf_addf(out, "证据%lld", (long long)number));
    JSON_EACH(item, json_object_get(s->filing_json, "evidence"))
        if (json_member_int(item, "number") == number)
            return buf_add_all(out, "：", json_member_str(item, "name"));
    return GZ_OK;
}

static enum gz_err set_contact_template_values(const struct defence_contact *c,
                                               json_t                       *template_values)
{
    json_t *more = json_pack("{s:s?, s:s?, s:s?, s:s?}", "own_address", c->address, "own_receiver",
                             c->receiver, "own_phone", c->phone, "own_employer", c->employer);
    return json_object_update_new(template_values, more) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err set_agent_template_values(const struct defence_agent *a, json_t *template_values)
{
    DEFER(buf_fini) struct buf until = {0};
    if (a->name != NULL) TRY(date_append_in_chinese(a->until, &until));
    TRY(set_template_value(template_values, "appointed_until", &until));
    const char *powers = a->has_special_powers ? "special" : "general";
    json_t *more = json_pack("{s:s?, s:s?, s:s?, s:s?}", "appointed", a->name, "appointed_number",
                             a->number, "appointed_relation", a->relation, "appointed_powers",
                             a->name == NULL ? NULL : powers);
    return json_object_update_new(template_values, more) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err set_appeal_template_values(const struct defence_appeal *a,
                                              json_t                      *template_values)
{
    json_t *more = JSON_OBJECT_OF(
        PUT_OR_NULL("relief", a->relief), PUT_OR_NULL("against", a->decision_kind),
        PUT("decided_on", a->decision_kind == NULL ? "" : date_in_chinese(a->decided_on).text),
        PUT("above", a->court), PUT("other_defendants", a->other_defendants));
    return json_object_update_new(template_values, more) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err render_defence_document(const char                             *template_name,
                                           const struct filed_suit_defendant_view *s,
                                           const struct defence_document          *l,
                                           const struct defence_submitter *by, struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    DEFER(json_unref) json_t  *template_values = json_pack(
        "{s:s, s:s?, s:s?, s:s, s:s, s:s}", "paper", template_name, "text", l->text, "what",
        l->request_type, "denies_true", l->denies_authenticity ? "是" : "", "denies_lawful",
        l->denies_legality ? "是" : "", "denies_relevant", l->denies_relevance ? "是" : "");
    const struct form_filled_from_complaint form = {.template_name = "forms/defence-letters",
                                                    .extra_values = template_values,
                                                    .on_filled = render_form_as_pdf,
                                                    .ctx = out};
    if (l->evidence_number > 0) TRY(append_evidence_label(s, l->evidence_number, &text));
    TRY(set_template_value(template_values, "item", &text));
    if (l->months > 0) TRY(buf_addf(&text, "%lld", (long long)l->months));
    TRY(set_template_value(template_values, "months", &text));
    TRY(money_add_grouped(l->monthly, &text));
    TRY(set_template_value(template_values, "monthly", &text));
    TRY(json_put(template_values, "terms", json_of_bytes(l->terms)));
    TRY(json_put(template_values, "stance",
                 json_string(l->terms.n == 0 ? ""
                             : l->agrees     ? "agrees"
                                             : "objects")));
    TRY(set_appeal_template_values(&l->appeal, template_values));
    TRY(set_contact_template_values(&l->contact, template_values));
    TRY(set_agent_template_values(&l->agent, template_values));
    return render_defence_form(s, by, form);
}

enum gz_err defence_render_document_pdf(const struct filed_suit_defendant_view *s,
                                        const struct defence_document          *document,
                                        const struct defence_submitter *by, struct buf *out)
{
    return render_defence_document(letter_names[document->kind], s, document, by, out);
}

enum gz_err defence_render_blank_form_pdf(const char                             *form_name,
                                          const struct filed_suit_defendant_view *s,
                                          struct buf                             *out)
{
    static const struct filed_suit_defendant_view no_suit = {.court = ""};
    if (s == NULL) s = &no_suit;
    if (strcmp(form_name, "answer") == 0)
        return defence_render_statement_pdf(s, &(struct statement_of_defence){0}, NULL, NULL, out);
    for (size_t i = 0; i < COUNT_OF(letter_names); i++)
        if (strcmp(form_name, letter_names[i]) == 0)
            return render_defence_document(form_name, s, &(struct defence_document){0}, NULL, out);
    return GZ_MALFORMED;
}
