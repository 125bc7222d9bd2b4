#include "api/litigation/progress/defendant_documents_json.h"

#include "app/court/answer/statement_of_defence.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/motion/stored_motion.h"
#include "app/plaintiff_response_to_defendant.h"
#include "base/chinese_date.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/defence_deadline_extension.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/suit_field_schema.h"
#include "store/litigation/filing_todo.h"

static void append_labelled_text_if_set(json_t *list, const char *label, const char *text)
{
    if (text != NULL && text[0] != 0)
        json_array_append_new(list, json_pack("{s:s, s:s}", "name", label, "says", text));
}

/* Lists the defendant's objections, merging those with the same reason, because one answer by the
 * defendant can fill several rows of the defence form. */
static enum gz_err add_objections_from_defence_to_list(const struct statement_of_defence *d,
                                                       json_t                            *list)
{
    bool is_shown[DEFENCE_ROWS] = {0};
    for (size_t i = 0; i < DEFENCE_ROWS; i++) {
        DEFER(buf_fini) struct buf text = {0};
        const char                *reason = d->row_replies[i].text;
        if (d->row_replies[i].stance != DEFENCE_OBJECTS || is_shown[i]) continue;
        for (size_t k = i; k < DEFENCE_ROWS; k++) {
            if (d->row_replies[k].stance != DEFENCE_OBJECTS ||
                strcmp(d->row_replies[k].text, reason) != 0)
                continue;
            is_shown[k] = true;
            TRY(buf_add_all(&text, k == i ? "" : "、", defence_rows[k].label));
        }
        TRY(buf_add_all(&text, reason[0] == 0 ? "" : "：", reason));
        TRY(buf_add_byte(&text, 0));
        append_labelled_text_if_set(list, "异议", (const char *)text.p);
    }
    return GZ_OK;
}

/* Summarises a defendant's statement of defence. If it cannot be decoded it is skipped, since staff
 * can still open the document itself. */
static enum gz_err add_defence_summary_to_list(const json_t *answer, json_t *list)
{
    DEFER(defence_fini) struct statement_of_defence d = {0};
    if (answer == NULL || defence_decode(answer, &d) != GZ_OK) return GZ_OK;
    TRY(add_objections_from_defence_to_list(&d, list));
    if (d.acceleration_notice.stance == DEFENCE_AGREES)
        append_labelled_text_if_set(list, DEFENCE_NOTICE, "确认已送达");
    if (d.acceleration_notice.stance == DEFENCE_OBJECTS)
        append_labelled_text_if_set(list, "否认" DEFENCE_NOTICE,
                                    d.acceleration_notice.text[0] != 0 ? d.acceleration_notice.text
                                                                       : "未说明理由");
    for (size_t i = 0; i < d.alleged_repayments_n; i++) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        TRY(date_append_in_chinese(d.alleged_repayments[i].on, &text));
        TRY(buf_add_str(&text, "还款 "));
        TRY(money_add_grouped(d.alleged_repayments[i].amount, &text));
        TRY(buf_add_str(&text, " 元"));
        TRY(buf_add_byte(&text, 0));
        append_labelled_text_if_set(list, "主张已还", (const char *)text.p);
    }
    append_labelled_text_if_set(list, "其他抗辩", d.further_defences.text);
    append_labelled_text_if_set(list, "答辩依据", d.grounds);
    append_labelled_text_if_set(list, "其他说明", d.remarks);
    if (d.mediation == DEFENCE_MEDIATION_YES)
        append_labelled_text_if_set(list, "调解意愿", "愿意调解");
    if (d.mediation == DEFENCE_MEDIATION_NO)
        append_labelled_text_if_set(list, "调解意愿", "不愿调解");
    return GZ_OK;
}

static enum gz_err add_defendant_document_fields(const json_t *content, json_t *list)
{
    static const char *const members[][2] = {{"name", "证据名称"},   {"item", "本行证据序号"},
                                             {"months", "期数"},     {"monthly", "每月还款（元）"},
                                             {"relief", "上诉请求"}, {"text", "说明"}};
    char                     digits[TEXT_U64_SIZE];
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const json_t    *value = json_object_get(content, members[i][0]);
        const json_int_t n = json_integer_value(value);
        append_labelled_text_if_set(list, members[i][1],
                                    n > 0 ? text_of_u64((uint64_t)n, digits)
                                          : json_string_value(value));
    }
    return add_defence_summary_to_list(json_object_get(content, "answer"), list);
}

/* Returns a new object that says which kind of response the bank can give to a defendant's
 * document, and whether it has done so. NULL if no response was given and none is possible now. */
static json_t *response_to_defendant_document_json(struct defendant_document_docket_entry f,
                                                   const json_t *given_responses)
{
    const enum plaintiff_response_kind kind = plaintiff_response_kind_for_document(f);
    const bool                         is_given =
        defendant_document_ref_find(given_responses, defendant_document_ref_from_docket(f)) != NULL;
    if (kind == RESPONSE_KINDS || (!is_given && !forwarded_document_awaits_response(f)))
        return NULL;
    return json_pack("{s:s, s:b}", "kind", plaintiff_response_kind_code(kind), "is_given",
                     is_given);
}

static enum gz_err add_task_kind_to_bitmask(void *tasks, const struct filing_todo *t)
{
    *(filing_task_set *)tasks |= FILING_TASK_BIT_OF(t->task);
    return GZ_OK;
}

/* Returns whether a defendant's document reached the court late. This is recalculated where
 * possible, because the court's own flag can be outdated: the court may later enter the defendant's
 * domicile, which changes the time limit. */
static bool is_defendant_document_late(const struct suit_progress_inputs *s,
                                       const struct docket_entry *e, const json_t *stored)
{
    const struct docket_entry *served =
        docket_find_last_entry(&s->docket, DOCKET_BIT(SERVED), e->party);
    struct date came_on;
    if (!docket_entry_has_code(e, DOCKET_BIT(DEFENCE) | DOCKET_BIT(JURISDICTION_OBJECTION)) ||
        served == NULL || served->on.year == 0 ||
        date_decode(json_member_bytes(stored, "came_on"), &came_on) != GZ_OK)
        return json_member_bool(stored, "late");
    return date_to_days(came_on) >
           date_to_days(defence_deadline_of_party(&s->docket, e->party, served->on).date);
}

enum gz_err defendant_documents_json(const struct litigation_context *l, const struct suit *suit,
                                     const struct suit_progress_inputs *s, json_t **out)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(json_unref) json_t        *list = json_array(), *given = NULL;
    filing_task_set                  tasks = 0;
    DOCKET_EACH(e, &s->docket) {
        const json_t *status = s->court_record->status.stored;
        if (!docket_entry_is_defendant_document(status, e)) continue;
        const json_t             *stored = docket_entry_stored_json(status, e);
        DEFER(json_unref) json_t *content = NULL, *statements = json_array();
        if (f.id == 0) TRY(filing_get(l->db, bytes_str(s->reference), &f));
        TRY(read_defendant_submitted_text(l->bank, l->db, &f, json_object_get(stored, "files"),
                                          &content));
        TRY(add_defendant_document_fields(content, statements));
        if (e->code == DOCKET_SETTLEMENT_REPLY &&
            e != settlement_find_party_reply(&s->docket, e->party))
            append_labelled_text_if_set(statements, "效力", "已被此后的申请或答复取代");
        if (given == NULL) TRY(motion_list_filed_responses(l, suit, &given));
        json_t *paper = json_pack(
            "{s:o, s:o, s:b, s:O, s:o*}", "key", suit_progress_step_key_json(e), "step",
            suit_progress_step_json(s, e), "is_late", is_defendant_document_late(s, e, stored),
            "statements", statements, "response",
            response_to_defendant_document_json(
                (struct defendant_document_docket_entry){status, &s->docket, e}, given));
        if (json_array_insert_new(list, 0, paper) != 0) return GZ_MEMORY;
    }
    if (f.id == 0) return GZ_OK;
    TRY(filing_todo_list(l->db, f.id, add_task_kind_to_bitmask, &tasks));
    *out = json_pack("{s:b, s:b, s:b, s:O}", "is_settlement_declined",
                     (tasks >> FILING_TASK_SETTLEMENT_DECLINED & 1) != 0, "is_unread",
                     (tasks >> FILING_TASK_PARTY_PAPER & 1) != 0, "is_response_due",
                     (tasks >> FILING_TASK_RESPONSE_DUE & 1) != 0, "papers", list);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
