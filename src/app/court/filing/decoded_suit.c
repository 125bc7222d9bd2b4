#include "app/court/filing/decoded_suit.h"

#include "app/court/filing/merge_later_filings.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "litigation/case/appeal_status.h"

enum gz_err decoded_suit_init(struct decoded_suit *c, const struct court_staff_context *d,
                              const struct filing_row *suit)
{
    *c = (struct decoded_suit){.desk = d, .suit = suit, .today = date_in_beijing(d->now)};
    TRY(merged_filing_decode(d, suit, &c->filing));
    TRY(court_status_parse(buf_bytes(&suit->status), c->filing.participants_json, &c->status));
    if (c->status.progress.state == 0) return GZ_CORRUPT;
    TRY(evidence_results_decode(c->status.stored, &c->results));
    return case_status_compute_for_day(
        &(struct case_status_input){.court_record = &c->status.progress}, c->today,
        &c->case_status);
}

void decoded_suit_fini(struct decoded_suit *c)
{
    evidence_results_fini(&c->results);
    court_status_fini(&c->status);
    filing_content_fini(&c->filing);
}

const char *decoded_suit_party_name(const struct decoded_suit *c, json_int_t party_position)
{
    return party_position >= 1 && (size_t)party_position <= c->filing.parties.n
               ? c->filing.parties.all[party_position - 1].label
               : "";
}

const char *decoded_suit_plaintiff_name(const struct decoded_suit *c)
{
    const struct filed_party *plaintiff = filing_content_first_party(&c->filing, CASE_PLAINTIFF);
    return plaintiff == NULL ? "" : plaintiff->name;
}

const char *decoded_suit_decision_label(const struct decoded_suit *c)
{
    if (c->status.progress.appeal_result == RESULT_SETTLED) return "调解书";
    if (case_decisions_ends_suit(c->status.progress.appeal_result)) return "裁定";
    if (!docket_entry_has_code(c->status.progress.decision, DOCKET_BIT(DECISION))) return "裁定";
    return c->status.progress.decision->result == RESULT_MEDIATION ? "调解书" : "判决";
}

struct bytes decoded_suit_appeal_court_name(const struct decoded_suit *c)
{
    const struct court_filing_rules *rules =
        court_rules_in_force_on(c->desk->court->rules, c->today);
    const struct bytes        code = bytes_str(c->suit->court);
    struct filing_rules_court row;
    if (filing_rules_find_appeal_court(rules, code, &row)) return row.name;
    const bool is_high = filing_rules_find_high_court(rules, &row) && bytes_eq(row.code, code);
    return bytes_str(is_high ? "中华人民共和国最高人民法院" : "");
}

struct appeal_citation decoded_suit_cite_appeal(const struct decoded_suit *c)
{
    const struct docket       *d = &c->status.progress.docket;
    const struct docket_entry *sent_up = appeal_find_referral_to_higher_court(d);
    return sent_up == NULL ? (struct appeal_citation){.court = ""}
                           : case_decisions_cite_appeal(d, sent_up);
}

bool decoded_suit_is_appeal_contradicted(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    if (progress->appeal_result != RESULT_UNKNOWN || progress->decision == NULL) return false;
    DOCKET_EACH(e, &progress->docket)
        if (e->is_contradicted && e->trial == progress->decision->trial) return true;
    return false;
}

enum gz_err decoded_suit_summary_json(const struct decoded_suit *c, json_t **out)
{
    const struct docket_entry *assigned =
        docket_find_last_entry(&c->status.progress.docket, DOCKET_BIT(ASSIGNED), 0);
    *out = JSON_OBJECT_OF(
        PUT("organisation", c->desk->filer->name), PUT("reference", c->suit->reference),
        PUT_IF(c->status.case_number[0] != 0, "case_number", c->status.case_number),
        PUT("defendants", filing_content_party_names(&c->filing, CASE_DEFENDANT)),
        PUT_IF(c->filing.amount[0] != 0, "amount", c->filing.amount),
        PUT_IF(staff_court_is_appeal_court_for(c->desk, c->suit), "is_above", json_true()),
        PUT_IF_ANY("judge", json_member_as_const(
                                docket_entry_stored_json(c->status.stored, assigned), "judge")));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
