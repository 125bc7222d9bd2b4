#include "api/litigation/progress/deadline_view.h"

#include <string.h>

#include "api/litigation/progress/discrepancy_question_to_staff.h"
#include "api/litigation/progress/open_questions_about_suits.h"
#include "app/litigation/lists/motions_that_meet_deadlines.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/deadline/deadline_types.h"
#include "store/litigation/motion_row.h"
#include "api/litigation/progress/next_decision_on_suit_prompt.h"

static json_t *deadline_row_json(const struct loan_history *history, const struct deadline *row)
{
    DEFER(wiped_buf_fini) struct buf description = {0};
    const struct deadline_wording   *wording = row->wording;
    const bool                       has_party = row->party[0] != 0, has_asset = row->asset[0] != 0,
                                     has_suit = row->suit[0] != 0;
    if (deadline_describe(row, &description) != GZ_OK) return NULL;
    return JSON_OBJECT_OF(
        PUT("code", wording->api_name), PUT("who", deadline_owner_name(row->who)),
        PUT_IF(row->note[0] != 0, "note", row->note),
        PUT_IF(has_party, "party", manual_entry_party_label(history, row->party)),
        PUT_IF(has_suit, "suit", row->suit), PUT_IF(has_asset, "thing", row->asset_name),
        PUT_IF(row->from.year != 0, "from", row->from),
        PUT_IF(row->is_earliest, "is_earliest", json_true()),
        PUT_IF(row->last.year != 0, "last", row->last),
        PUT_IF(row->latest.year != 0, "latest", row->latest),
        PUT("state", deadline_state_name(row->state)), PUT_IF(row->time[0] != 0, "time", row->time),
        PUT("at_stake", row->rights_at_stake),
        PUT_IF_ANY("level", deadline_warning_level_name(row->level)),
        PUT("provisional", row->is_provisional), PUT("kind", wording->label),
        PUT("todo", deadline_todo_text(history, row)), PUT("loss", wording->consequence),
        PUT("law", wording->legal_source), PUT_IF(has_party, "party_name", row->party_name),
        PUT("says", buf_bytes(&description)),
        PUT_IF(row->rests_until.year != 0, "rests_until", row->rests_until),
        PUT_IF(row->waits_for_review, "waits_for_review", json_true()),
        PUT_IF(has_suit, "suit_name", suit_case_number_or_reference(history, row->suit)));
}

/* Returns the title and state of the motion drafted to meet this deadline, such as
 * "民事上诉状：待复核" (appeal: awaiting review), or NULL if there is none. */
static json_t *motion_status_text(struct db *db, const struct loan_history *history,
                                  const struct deadline *row)
{
    DEFER(suit_fini) struct suit          s = {0};
    DEFER(buf_fini) struct buf            heads = {0};
    const struct motion_to_meet_deadline *m = motion_that_meets_deadline(history, row);
    if (m == NULL || suit_get(db, bytes_str(deadline_suit_reference(row)), &s) != GZ_OK ||
        motion_heads_of_suit(db, s.id, &heads) != GZ_OK)
        return NULL;
    const struct latest_motion_states p = newest_motion_state_per_kind(&heads);
    const enum motion_state           state = motion_state_if_not_yet_filed(&p, m->kind);
    if (state != 0)
        return json_sprintf("%s：%s。以法院收件为准。", motion_kind_title(m->kind),
                            motion_state_label(state));
    return is_freeze_renewal_requested(&p, row) ? json_string("已提交保全申请，法院尚未告知续行。")
                                                : NULL;
}

static json_t *deadline_rows_json(struct db *db, const struct deadline_action_context *o)
{
    json_t *list = json_array();
    POOL_EACH(row, o->loan->rows) {
        json_t *shown = deadline_row_json(o->loan->history, row),
               *acts = actions_to_meet_or_extend_deadline(o, row);
        json_t *motion = motion_status_text(db, o->loan->history, row);
        /* If a motion has already been drafted for this deadline, the first button links to that
         * motion instead of to a blank form. */
        if (motion != NULL && account_role_allows(o->who, ACT_SUIT_DRAFT))
            json_object_update_new(
                json_array_get(acts, 0),
                JSON_OBJECT_OF(PUT("name", "查看申请"),
                               PUT("to", json_sprintf("/suits/%s?view=course",
                                                      deadline_suit_reference(row)))));
        json_object_set_new(shown, "acts", acts);
        json_object_set_new(shown, "motion", motion);
        json_array_append_new(list, shown);
    }
    return list;
}

static json_t *account_holder_name_json(struct db *db, const char *account)
{
    struct account a;
    return json_string(account_get(db, bytes_str(account), &a) == GZ_OK ? a.person : "");
}

/* Finds the deadline that a waiver refers to (borrowed). NULL: the deadline no longer exists, or
 * its period has restarted since. */
static const struct deadline *find_waived_deadline(const struct deadline_rows *rows,
                                                   const struct manual_entry  *entry)
{
    DEFER(pool_fini) struct memory_pool texts = {0};
    const struct loan_event             waiver = manual_entry_to_event(entry->field_values, &texts);
    POOL_EACH(row, *rows)
        if (pool_check_for_failed_allocation(&texts) == GZ_OK &&
            deadline_matches_event_in_period(row, &waiver))
            return row;
    return NULL;
}

enum gz_err manual_entry_describe_fields(const struct loan_history *history,
                                         const struct manual_entry *entry, struct buf *out)
{
    struct bytes rest = bytes_str(entry->form->field_list);
    if (entry->on.year == 0)
        TRY(buf_add_str(out, entry->kind == EVENT_EFFECTIVE ? "日期不详（尚未生效的请撤销）"
                                                            : "日期不详"));
    for (struct manual_form_field_spec at; manual_entry_form_next_field(&rest, &at);) {
        const char               *key = at.definition->key;
        DEFER(json_unref) json_t *wording =
            manual_entry_value_text(history, entry->field_values, at.definition);
        const bool is_suit = strcmp(key, "suit") == 0;
        if (wording == NULL && strcmp(key, "buyer") == 0)
            TRY(buf_add_all(out, out->n == 0 ? "" : "，", "未写明受让人"));
        if (wording == NULL || strcmp(key, "on") == 0 || strcmp(key, "code") == 0) continue;
        if (is_suit && history->suits.n < 2) continue;
        TRY(buf_add_all(out, out->n == 0 ? "" : "，", is_suit ? "诉讼" : at.label, " ",
                        is_suit ? suit_case_number_or_reference(history, json_string_value(wording))
                                : json_string_value(wording)));
    }
    return GZ_OK;
}

json_t *manual_entry_title_json(const struct manual_entry *entry)
{
    const char        *title = entry->form->title;
    enum deadline_code code;
    if (manual_entry_moves_fee(entry)) return json_string(FEE_MOVE_TITLE);
    return deadline_code_find(bytes_str(entry->code), &code)
               ? json_sprintf("%s：%s", title, deadline_wording(code)->label)
               : json_string(title);
}

json_t *deadline_view_entry_json(struct db *db, const struct deadline_action_context *o,
                                 const struct manual_entry *entry)
{
    static const char *const states[] = {"counts", "replaced", "taken_back", "waits", "sent_back"};
    DEFER(wiped_buf_fini) struct buf description = {0}, misfit = {0};
    DEFER(json_unref) json_t        *read = NULL;
    if (manual_entry_describe_fields(o->loan->history, entry, &description) != GZ_OK) return NULL;
    const bool fits =
        parse_stored_manual_entry(o->loan->history, entry->field_values, &read, &misfit) == GZ_OK;
    return JSON_OBJECT_OF(
        PUT("record", entry->record), PUT("on", json_string(iso_date_text_of(entry->on).text)),
        PUT("title", manual_entry_title_json(entry)), PUT("says", buf_bytes(&description)),
        PUT("state", states[entry->state]), PUT_IF(entry->reason[0] != 0, "reason", entry->reason),
        PUT("by", account_holder_name_json(db, entry->entered_by)),
        PUT_IF(entry->scan_record[0] != 0, "scan", entry->scan_record),
        PUT_IF_ANY("misfit", fits ? NULL : json_stringn((const char *)misfit.p, misfit.n)),
        PUT_IF(entry->answered_by != NULL, "answer",
               json_pack("{s:o, s:s}", "by", account_holder_name_json(db, entry->answered_by),
                         "reason", entry->answer_reason)),
        PUT("acts", actions_on_manually_entered_event_json(o, entry)));
}

json_t *deadline_waiver_json(struct db *db, const struct deadline_action_context *o,
                             const struct manual_entry *entry)
{
    const struct loan_history *history = o->loan->history;
    const bool                 is_status = entry->requested_record != NULL;
    const struct deadline     *row = is_status ? NULL : find_waived_deadline(&o->loan->rows, entry);
    const struct optional_amount owed = debt_total_owed_on_day(history, NULL, history->day);
    return json_pack("{s:s, s:s, s:o*, s:o, s:o*, s:b}", "loan", o->loan->facts.matter, "borrower",
                     history->borrower, "total", owed.is_known ? json_of_money(owed.sum) : NULL,
                     "entry", deadline_view_entry_json(db, o, entry), "row",
                     row == NULL ? NULL : deadline_row_json(history, row), "is_status", is_status);
}

/* Maps each suit that ended without a judgment to the date and manner of its end. */
static json_t *suits_ended_without_judgment_json(const struct loan_history *history)
{
    json_t *ends = json_object();
    POOL_EACH(suit, history->suits) {
        const char              *reference = suit->reference;
        const struct loan_event *end = suit_event_ending_without_judgment(history, reference);
        if (end == NULL) continue;
        json_object_set_new(ends, reference,
                            json_pack("{s:s, s:s}", "on", iso_date_text_of(end->on).text, "title",
                                      suit_end_title(end)));
    }
    return ends;
}

enum gz_err deadline_view_json(const struct litigation_context *l, struct loaded_suit *s,
                               const struct deadline_action_context *o,
                               const struct todo_list *todos, json_t **out)
{
    DEFER(pool_fini) struct memory_pool    pool = {0};
    DEFER(buf_fini) struct buf             events = {0};
    const struct unresolved_suit_questions questions =
        list_unresolved_suit_questions(o->loan, &pool);
    json_t *next = NULL;
    TRY(pool_check_for_failed_allocation(&pool));
    TRY(append_possible_event_names(o, &events));
    if (s != NULL)
        TRY(prompt_for_next_decision_on_suit_json(
            &(struct next_decision_context){l, s, o, &questions, todos}, &next));
    json_t *asks = json_array(), *entered = json_array(), *possible = json_array();
    POOL_EACH(q, questions) json_array_append_new(asks, question_to_staff_about_suit_json(o, q));
    POOL_EACH(entry, o->loan->manual_entries)
        json_array_append_new(entered, deadline_view_entry_json(l->db, o, entry));
    json_t *acts = buttons_to_enter_all_loan_events_json(o, buf_bytes(&events), possible);
    if (!o->loan->history->built->ledger_questions.is_open &&
        json_array_append_new(acts, discrepancy_question_offer_assignment(o)) == 0)
        (void)json_array_append_new(possible, json_string("assign"));
    *out = JSON_OBJECT_OF(
        PUT("loan", o->loan->facts.matter), PUT("rows", deadline_rows_json(l->db, o)),
        PUT("asks", asks), PUT("ends", suits_ended_without_judgment_json(o->loan->history)),
        PUT("suits", loan_suit_list_json(l->db, o->loan)), PUT("entered", entered),
        PUT("acts", acts), PUT("possible", possible), PUT_IF_ANY("next", next));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err deadlines_if_withdrawn_json(const struct loan_deadlines *loan, const char *suit,
                                        json_t **out)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    const struct loan_event more = {EVENT_WITHDRAWN, loan->today, .suit = bytes_str(suit)};
    TRY(deadline_rows_calculate(loan->history, loan->today, &more, &rows));
    json_t *list = json_array();
    POOL_EACH(row, rows)
        if (row->who == DEADLINE_OF_BANK)
            json_array_append_new(list, deadline_row_json(loan->history, row));
    const bool is_frozen = deadline_rows_find(&rows, LAST_DAY_RENEW, NULL) != NULL;
    *out = json_pack("{s:o, s:s*, s:s*}", "rows", list, "stop",
                     suit_judgment_is_appealed(loan->history, suit) ? suit_progress_stop : NULL,
                     "says", is_frozen ? "撤诉后，" LIFT_FREEZE : NULL);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
