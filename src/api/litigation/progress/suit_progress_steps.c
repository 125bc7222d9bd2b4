#include "api/litigation/progress/suit_progress_steps.h"

#include <string.h>

#include "app/docket_text.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_field_schema.h"

/* This table says in which stage of a suit each step is shown. Its codes are those of docket
 * entries, of manually entered events and of waived deadlines. */
static const struct {
    const char *stage, *codes;
} staged_codes[] = {
    {"enforcement", "enforcement enforcement_statement enforcement_numbered measure "
                    "measure_lifted enforcement_ended "
                    "distribution distribution_served distribution_objected "
                    "enforce difference auction_ended"},
    {"appeal",
     "appeal appealed appeal_served appeal_accepted appeal_decision final_served "
     "appeal_decided retrial_asked retrial appeal_answer appeal_answered appeal_withdrawn sent_up"},
    {"judgment", "decided decision operative decision_served settlement_served finding effective "
                 "concluded correcting_ruling ruling_served"},
    {"ended", SUIT_ENDS " withdrawal refusal"},
    {"hearing", "hearing proof_due evidence party_evidence objection mediation settlement_offer "
                "party_request settlement settlement_reply settlement_consent amendment proof "
                "evidence_opinion heard"},
    {"preservation", "preservation preserved released renew"},
    {"service", "served service_failed defence answered joined dropped jurisdiction_objection "
                "jurisdiction_reply jurisdiction_withdrawn jurisdiction_decided jurisdiction_final "
                "jurisdiction_ruled domicile abroad"},
    {"fee", "fee_due fee_paid fee_voucher refunded fee refund"},
};

const char *suit_progress_stage_of_code(const char *code)
{
    for (size_t i = 0; code[0] != 0 && i < COUNT_OF(staged_codes); i++)
        if (spaced_list_contains_word(bytes_str(staged_codes[i].codes), bytes_str(code)))
            return staged_codes[i].stage;
    return "filing";
}

const char *docket_entry_party_key(const struct suit_progress_inputs *s,
                                   const struct docket_entry         *entry)
{
    const struct loan_history   *history = s->action_context.loan->history;
    const struct party_as_filed *p = suit_as_filed_party_of_docket_entry(s->court_record, entry);
    if (p == NULL) return "";
    const char *key =
        party_key_by_number_or_name(history, bytes_str(p->id_number), bytes_str(p->name));
    return key == NULL ? "" : key;
}

bool court_file_is_machine_readable(const char *file_type)
{
    return strcmp(file_type, PARTY_CONTENT_SLOT) == 0 || strcmp(file_type, OPERATIVE_SLOT) == 0;
}

/* Lists a docket entry's documents. A document that the bank has not fetched yet has no link. */
static json_t *docket_entry_documents_json(const struct suit_progress_inputs *s,
                                           const struct docket_entry         *entry)
{
    json_t *list = json_array();
    JSON_EACH(file, json_object_get(docket_entry_stored_json(s->court_record->status.stored, entry),
                                    "files")) {
        if (court_file_is_machine_readable(json_member_str(file, "slot"))) continue;
        const json_int_t number =
            json_member_int(s->document_numbers, json_member_str(file, "sm3"));
        const char *name = json_member_str(file, "name");
        json_t     *href =
            number == 0 ? NULL : json_sprintf("/api/filings/papers/%s/%lld", s->reference, number);
        json_t *pdf = json_member_is(file, "slot", "report")
                          ? json_sprintf("/api/filings/papers/%s/report.pdf", s->reference)
                          : NULL;
        json_array_append_new(list,
                              json_pack("{s:s, s:o*, s:o*}", "name", name[0] == 0 ? "文书" : name,
                                        "href", href, "report_pdf", pdf));
    }
    return list;
}

/* Returns whether the court scheduled another hearing before this one's date. */
static bool is_hearing_moved(const struct suit_progress_inputs *s,
                             const struct docket_entry         *hearing)
{
    DOCKET_EACH(e, &s->docket)
        if (e > hearing && e->code == DOCKET_HEARING)
            return date_to_days(e->recorded_on) < date_to_days(hearing->occurs_on);
    return false;
}

/* Dates a hearing's step by the day of the hearing, which may be in the future, and adds the time
 * and courtroom. */
static void set_hearing_time(const struct suit_progress_inputs *s, const struct docket_entry *entry,
                             json_t *step)
{
    const struct date on = entry->occurs_on;
    const char       *room = entry->room;
    char              text[TIME_TEXT_SIZE];
    if (on.year != 0) json_object_set_new(step, "on", json_of_date_or_null(on));
    json_object_set_new(step, "what",
                        json_sprintf("%s%s%s",
                                     is_hearing_moved(s, entry) ? "原定开庭（已改期）" : "排定开庭",
                                     room[0] == 0 ? "" : "，", room));
    if (on.year != 0 && entry->has_occurs_at)
        json_object_set_new(
            step, "hour",
            json_stringn(time_encode(entry->occurs_at, BEIJING_MINUTES, text) + 11, 5));
}

/* Returns the stage of the suit under which a docket entry is shown. If the suit ended without a
 * judgment, the court's decisions are only procedural rulings, and are shown under the stage
 * "ended". */
const char *suit_progress_stage_of(const struct suit_progress_inputs *s,
                                   const struct docket_entry         *entry)
{
    const struct loan_history *history = s->action_context.loan->history;
    const char                *code =
        entry->code == DOCKET_OTHER ? entry->code_name : docket_code_name(entry->code);
    const char *stage = suit_progress_stage_of_code(code);
    if (entry->is_interlocutory) return "service";
    if (strcmp(stage, "judgment") != 0 || suit_has_known_decision(history, s->reference))
        return stage;
    return suit_event_ending_without_judgment(history, s->reference) != NULL ? "ended" : stage;
}

json_t *suit_progress_step_json(const struct suit_progress_inputs *s,
                                const struct docket_entry         *entry)
{
    const char   *label = docket_entry_label(s->labels, entry);
    const json_t *roster = suit_as_filed_participants_at(s->court_record, entry)->stored;

    json_t *step = JSON_OBJECT_OF(
        PUT_IF_ANY("on", json_of_date_unless_unset(entry->on)),
        PUT("what", label[0] != 0 ? label : entry->code_name),
        PUT("says", docket_entry_details(s->court_record->status.stored, entry, roster)),
        PUT_IF(entry->code == DOCKET_RECORDS, "is_records_check", json_true()),
        PUT("papers", docket_entry_documents_json(s, entry)));
    if (entry->code == DOCKET_HEARING) set_hearing_time(s, entry, step);
    return step;
}

json_t *suit_progress_step_key_json(const struct docket_entry *entry)
{
    return json_sprintf("docket-%zu", entry->index);
}
