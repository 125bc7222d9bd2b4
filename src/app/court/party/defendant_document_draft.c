#include "app/court/party/defendant_document_draft.h"

#include "app/court/party/settlement_reply_check.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/glyph.h"
#include "document/printed_text.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/case/appeal_right.h"
#include "store/court/defendant_case_data.h"

enum gz_err defendant_draft_read(const struct case_with_defendants *c, int party_position,
                                 json_t **out)
{
    DEFER(buf_fini) struct buf sealed = {0};
    const enum gz_err          e = defendant_draft_get(
        c->desk.db, (struct defendant_row_key){c->suit.id, party_position}, &sealed);
    if (e == GZ_OK)
        return case_decrypt_party_json(c, "draft", party_position, buf_bytes(&sealed), out);
    if (e != GZ_MISSING) return e;
    return json_assign_or_fail_if_null(out, json_object());
}

enum gz_err defendant_draft_save(const struct case_with_defendants *c, int party_position,
                                 const json_t *draft, struct buf *why)
{
    DEFER(buf_fini) struct buf sealed = {0};
    if (!json_is_object(draft)) return refuse(why, GZ_MALFORMED, "draft 须是一个 JSON 对象");
    TRY(case_encrypt_party_json(c, "draft", party_position, draft, &sealed));
    if (sealed.n > PARTY_DRAFT_MAX + VAULT_OVERHEAD)
        return refuse(why, GZ_LIMIT, "草稿过长，未能保存：请删减文字，较长的材料可作为 PDF 提交");
    DB_BEGIN(c->desk.db);
    TRY(defendant_draft_set(c->desk.db, (struct defendant_row_key){c->suit.id, party_position},
                            buf_bytes(&sealed)));
    return db_commit(c->desk.db);
}

enum gz_err defendant_draft_find_unprintable_chars(const json_t *draft, json_t **out)
{
    DEFER(glyphs_free) struct glyphs *glyphs = NULL;
    DEFER(wiped_buf_fini) struct buf  json = {0};
    DEFER(json_unref) json_t         *list = json_array(), *seen = json_object();
    const enum gz_err                 e = glyphs_new(NULL, &glyphs);
    if (e != GZ_MISSING) TRY(e);
    if (list == NULL || seen == NULL) return GZ_MEMORY;
    if (glyphs != NULL) TRY(json_add_text(draft, &json));
    const struct repertoire fonts = court_document_font_coverage(glyphs);
    const struct bytes      text = buf_bytes(&json);
    for (size_t at = 0, before = 0; at < text.n; before = at) {
        const char *one = (const char *)text.p + before;
        if (!printed_text_lacks_glyph(&fonts, text_next_rune(text, &at))) continue;
        if (json_object_getn(seen, one, at - before) != NULL) continue;
        if (json_object_setn_new(seen, one, at - before, json_true()) != 0 ||
            json_array_append_new(list, json_stringn(one, at - before)) != 0)
            return GZ_MEMORY;
    }
    *out = json_array_size(list) == 0 ? NULL : json_incref(list);
    return GZ_OK;
}

enum gz_err defendant_answer_parse_form(const json_t *form_input, struct date today,
                                        enum form_author author, json_t **out, struct buf *why)
{
    DEFER(defence_fini) struct statement_of_defence answer = {0};
    if (!json_is_object(form_input))
        return refuse(why, GZ_MALFORMED, "尚未填写答辩内容：请先回答问题");
    TRY(defence_parse_input(form_input, today, author, &answer, why));
    return json_assign_or_fail_if_null(out, defence_encode(&answer));
}

static enum gz_err generate_defence_pdf(const struct filed_suit_defendant_view *suit,
                                        const struct case_defendant *d, const json_t *stored,
                                        const struct defence_submitter *by, struct buf *out)
{
    DEFER(defence_fini) struct statement_of_defence answer = {0};
    DEFER(wiped_buf_fini) struct buf                exhibits = {0};
    TRY(defence_decode(stored, &answer));
    for (size_t i = 0; i < d->papers_n; i++)
        if (d->papers[i].machine_state.kind == PARTY_PAPER_EVIDENCE)
            TRY(buf_add_all(&exhibits, exhibits.n > 0 ? "\n" : "", d->papers[i].exhibit, "：",
                            d->papers[i].content.name));
    if (exhibits.n > 0) TRY(buf_add_byte(&exhibits, 0));
    return defence_render_statement_pdf(suit, &answer, (const char *)exhibits.p, by, out);
}

static enum gz_err generate_appeal_pdf(const struct case_with_defendants       *c,
                                       const struct case_defendant             *d,
                                       const struct submitted_document_content *content,
                                       const struct defence_submitter *by, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf       others = {0};
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, d->position);
    const struct appeal_right right = appeal_right_of(&c->decoded.status.progress, d->position);
    assert(right.obstacle == NULL);
    for (const struct case_defendant *o = c->defendants; o < c->defendants + c->defendants_n; o++)
        if (o->position != d->position &&
            court_case_has_party(&c->decoded.status.progress, o->position))
            TRY(buf_add_all(&others, others.n > 0 ? "\n" : "", o->participant->label));
    const struct defence_document letter = {
        .kind = DEFENCE_APPEAL,
        .text = content->text,
        .appeal = {content->relief, content->against, docket_entry_event_date(right.decision),
                   decoded_suit_appeal_court_name(&c->decoded), buf_bytes(&others)}};
    return defence_render_document_pdf(&suit, &letter, by, out);
}

enum gz_err defendant_document_generate_pdf(const struct case_with_defendants *c,
                                            const struct case_defendant       *d,
                                            const struct submitted_document   *p,
                                            const struct defence_submitter *by, struct buf *out)
{
    static const enum defence_document_kind kinds[] = {
        [PARTY_PAPER_CHALLENGE] = DEFENCE_JURISDICTION_CHALLENGE,
        [PARTY_PAPER_DISPUTE] = DEFENCE_EVIDENCE_OPINION,
        [PARTY_PAPER_OFFER] = DEFENCE_MEDIATION_OFFER,
        [PARTY_PAPER_REQUEST] = DEFENCE_REQUEST,
        [PARTY_PAPER_ADDRESS] = DEFENCE_ADDRESS,
        [PARTY_PAPER_SETTLEMENT] = DEFENCE_SETTLEMENT};
    const struct filed_suit_defendant_view   suit = case_data_for_defence_form(c, d->position);
    const struct submitted_document_content *content = &p->content;
    if (p->machine_state.kind == PARTY_PAPER_ANSWER)
        return generate_defence_pdf(&suit, d, content->answer, by, out);
    if (p->machine_state.kind == PARTY_PAPER_APPEAL)
        return generate_appeal_pdf(c, d, content, by, out);
    DEFER(wiped_buf_fini) struct buf terms = {0};
    if (p->machine_state.kind == PARTY_PAPER_SETTLEMENT)
        TRY(settlement_reply_append_terms(c, &terms));
    const struct defence_document letter = {
        .kind = kinds[p->machine_state.kind],
        .text = content->text,
        .evidence_number = content->evidence_item,
        .denies_authenticity = (content->dispute_grounds & STEP_BIT(DISPUTE_AUTHENTICITY)) != 0,
        .denies_legality = (content->dispute_grounds & STEP_BIT(DISPUTE_LEGALITY)) != 0,
        .denies_relevance = (content->dispute_grounds & STEP_BIT(DISPUTE_RELEVANCE)) != 0,
        .request_type = json_member_str(content->json, "what"),
        .months = content->months,
        .monthly = content->monthly,
        .contact = content->contact,
        .terms = buf_bytes(&terms),
        .agrees = content->agrees};
    return defence_render_document_pdf(&suit, &letter, by, out);
}
