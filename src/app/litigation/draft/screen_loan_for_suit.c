#include "app/litigation/draft/screen_loan_for_suit.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/collected/find_conflicts_with_robot_data.h"
#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/collected/match_scan_to_party.h"
#include "app/litigation/deadline/screen_suit_for_expired_rights.h"
#include "app/litigation/draft/choice_of_basis.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/draft/screen_for_adverse_evidence.h"
#include "app/litigation/draft/screen_contract_signature.h"
#include "app/litigation/draft/screen_imported_loan.h"
#include "app/litigation/draft/earlier_suits_in_complaint.h"
#include "app/litigation/draft/add_loan_problems_to_screening.h"
#include "app/litigation/draft/suit_omissions.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/recorded_collateral.h"
#include "app/litigation/suit/answers_to_suit_draft_problems.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/robot/robot_collected_loan_data.h"
#include "store/robot/scanned_document.h"

void screened_loan_fini(struct screened_loan *s)
{
    screening_results_fini(&s->findings);
    json_decref(s->suit);
    json_decref(s->manual_edits);
    loan_history_free(&s->history);
    loan_claim_fini(&s->claim);
    loan_facts_fini(&s->facts);
    *s = (struct screened_loan){0};
}

/* Adds a blocking screening result if staff have recorded that the loan is pursued by another
 * route, such as arbitration. */
static enum gz_err screen_for_other_debt_recovery_route(const json_t         *answers,
                                                        struct screened_loan *s)
{
    const struct bytes action = json_member_bytes(json_object_get(answers, OPEN_ITEM_END), "did");
    return action.n == 0 ? GZ_OK
                         : screening_results_add(&s->findings, SCREENING_SCREEN_ENDED, &action);
}

/* Adds a blocking screening result if a repayment plan is running or was fulfilled. A pending suit
 * is exempt, because the court may ask for a supplement, which needs a new draft. */
static enum gz_err screen_repayment_plan(struct screened_loan *s, const char *suit)
{
    const enum instalment_plan_state state =
        agreed_plan_from_offers(&s->history->plan)->standing.state;
    if (suit_last_event_of_kinds(s->history, suit, ON(FILED)) != NULL &&
        suit_event_ending_without_judgment(s->history, suit) == NULL)
        return GZ_OK;
    if (state == INSTALMENT_PLAN_FULFILLED)
        return screening_results_add(&s->findings, SCREENING_SCREEN_SETTLEMENT_KEPT, NULL);
    if (state != INSTALMENT_PLAN_RUNNING) return GZ_OK;
    return screening_results_add(&s->findings, SCREENING_SCREEN_SETTLEMENT, NULL);
}

/* Checks for earlier suits on the loan, and names those that have ended in the complaint. Drafting
 * is blocked by another suit that was filed on paper and is still pending, or that appears only in
 * imported court records. */
static enum gz_err screen_earlier_suits(struct screened_loan *s, struct db *db)
{
    static const char *const     filed[] = {"case.complaint", "court.receipt", "court.decision"};
    DEFER(suit_fini) struct suit in_hand = {0};
    const enum gz_err e = remainder_suit_get_current(db, s->history, s->facts.matter_id, &in_hand);
    if (e != GZ_MISSING) TRY(e);
    TRY(remainder_suit_screen(s->history, &s->claim.calculation, &s->findings));
    POOL_EACH(suit, s->history->suits) /* LAW 民诉解释#336 */
        if (suit->course.appeal_result == RESULT_SUIT_WITHDRAWN)
            TRY(screening_results_add(&s->findings, SCREENING_SCREEN_WITHDRAWN_ON_APPEAL, NULL));
    TRY(screen_repayment_plan(s, in_hand.reference));
    TRY(earlier_suits_add_to_complaint(s->history, in_hand.reference, s->suit));
    bool is_sued = loan_has_other_suit_filed_on_paper(s->history, in_hand.reference);
    for (size_t i = 0; i < COUNT_OF(filed); i++)
        is_sued |= loan_newest_record_of_kind(&s->facts, filed[i], 0) != NULL;
    return is_sued ? screening_results_add(&s->findings, SCREENING_SCREEN_EARLIER_SUIT, NULL)
                   : GZ_OK;
}

/* Adds a screening result whose text contains the count n. Adds nothing if n is 0. */
static enum gz_err add_screening_result_with_count(struct screened_loan       *s,
                                                   enum screening_finding_code id, uint64_t n)
{
    char text[TEXT_U64_SIZE];
    (void)snprintf(text, sizeof text, "%llu", (unsigned long long)n);
    const struct bytes fill = bytes_str(text);
    return n == 0 ? GZ_OK : screening_results_add(&s->findings, id, &fill);
}

/* Adds a screening result if RPA robots are still gathering the loan's data from other systems,
 * because the suit's documents would lack that data. */
static enum gz_err screen_unfinished_robot_tasks(struct screened_loan *s, struct db *db)
{
    DEFER(loan_data_collected_by_robots_fini) struct loan_data_collected_by_robots c = {0};
    bool                                                                           is_open = false;
    const enum gz_err e = loan_data_collected_by_robots_get(db, s->facts.matter_id, &c);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(robot_task_group_is_unfinished(db, c.task_group_id, &is_open));
    return is_open ? screening_results_add(&s->findings, SCREENING_SCREEN_COLLECTING, NULL) : GZ_OK;
}

/* Reports scans that OCR has not read yet or could not read reliably, because they may hold data
 * that the suit lacks. */
static enum gz_err screen_pending_scans(struct screened_loan *s, struct db *db)
{
    uint64_t open = 0, waiting = 0;
    TRY(scanned_document_count_in_state(db, s->facts.matter_id, SCANNED_OPEN, &open));
    TRY(scanned_document_count_in_state(db, s->facts.matter_id, SCANNED_WAITING, &waiting));
    TRY(add_screening_result_with_count(s, SCREENING_SCREEN_UNCONFIRMED, open));
    TRY(add_screening_result_with_count(s, SCREENING_SCREEN_UNREAD, waiting));
    if (!identity_scan_may_be_misread(&s->facts, IMAGE_OF_FIRM) &&
        !identity_scan_may_be_misread(&s->facts, IMAGE_OF_PERSON))
        return GZ_OK;
    return screening_results_add(&s->findings, SCREENING_SCREEN_MISREAD, NULL);
}

/* Adds a screening result for each outside system that the RPA robots could not read. Otherwise the
 * absence of conflicts with that system's data would look like a pass. */
static enum gz_err report_systems_robots_could_not_read(struct screened_loan *s,
                                                        const json_t         *collected)
{
    JSON_EACH(run, json_object_get(collected, "runs")) {
        char message[400];
        if (strcmp(json_string_value(json_object_get(run, "state")), "done") == 0) continue;
        (void)snprintf(message, sizeof message, "机器人未读取到%s",
                       json_string_value(json_object_get(run, "system")));
        TRY(screening_results_add_with_reason(&s->findings, SCREENING_SCREEN_COLLECTING,
                                              bytes_str(message),
                                              "请查看该任务的停止原因，处理后重新采集"));
    }
    return GZ_OK;
}

/* Turns the error message in *why into a screening result, and empties *why. The message already
 * tells staff how to fix the problem. */
static enum gz_err add_error_as_screening_result(struct screened_loan       *s,
                                                 enum screening_finding_code id, struct buf *why)
{
    const enum gz_err e = screening_results_add_with_reason(&s->findings, id, buf_bytes(why), "");
    why->n = 0;
    return e;
}

static bool is_error_in_loan_data(enum gz_err e)
{
    return e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_LIMIT;
}

/* Adds a blocking screening result for a loan that is too large to load. Reads only the loan's
 * contract, so that lists can name the loan. */
static enum gz_err screen_oversized_loan(const struct litigation_context     *l,
                                         const struct loan_screening_request *asked,
                                         const char *sentence, struct screened_loan *out)
{
    DEFER(screened_loan_fini) struct screened_loan s = {.is_too_large = true};
    TRY(loan_facts_read_contract(l->bank, l->db, asked->is_contract_number, asked->loan, &s.facts));
    TRY(screening_results_add_with_reason(&s.findings, SCREENING_SCREEN_TOO_LARGE,
                                          bytes_str(sentence), ""));
    *out = s;
    s = (struct screened_loan){0};
    return GZ_OK;
}

static enum gz_err calculate_claim_for_screening(const struct litigation_context     *l,
                                                 const struct loan_screening_request *request,
                                                 const json_t *answers, struct screened_loan *s,
                                                 struct buf *why)
{
    const struct date today = request->today;
    const json_t     *answered = json_object_get(request->typed_fields, "costs");
    if (answered == NULL)
        answered = json_object_get(suit_settings_for_loan(l->settings, &s->facts), "costs");
    DEFER(json_unref) json_t *costs = suit_manual_edits_apply_to_costs(s->manual_edits, answered);
    if (costs == NULL) return GZ_MEMORY;
    TRY(remainder_suit_narrow_facts(l, request->loaded_suit, "", today, &s->facts));
    loan_claim_drop_judged_costs(&s->facts, costs);
    const struct interest_rules rules = suit_settings_interest_rules(l->settings, &s->facts);
    enum gz_err                 e =
        loan_claim_calculate_and_encode_json(&s->facts, rules, today, costs, &s->claim, why);
    if (e == GZ_OK)
        s->facts.basis.rule =
            choice_of_basis_find(&s->claim.calculation, request->override_reasons, answers);
    if (s->facts.basis.rule != LOAN_BASIS_USUAL) {
        loan_claim_fini(&s->claim);
        e = loan_claim_calculate_and_encode_json(&s->facts, rules, today, costs, &s->claim, why);
    }
    s->is_too_large = e == GZ_LIMIT;
    return is_error_in_loan_data(e)
               ? add_error_as_screening_result(s, SCREENING_SCREEN_RECORDS, why)
               : e;
}

static enum gz_err screen_earlier_suits_and_time_limits(
    const struct litigation_context *l, const struct loan_screening_request *request,
    struct screened_loan *s)
{
    TRY(loan_history_build_for_claim(l, request->loaded_suit, &s->facts, &s->claim, &s->history));
    TRY(screen_earlier_suits(s, l->db));
    return screen_expired_rights(s->history, s->suit, request->today, &s->findings);
}

/* A mortgage on land or buildings arises only with its registration. One on movables arises
 * without, and no record tells the two apart. LAW 民法典#402 */
static enum gz_err screen_unregistered_mortgages(const struct loan_obligations *o,
                                                 struct screened_loan          *s)
{
    POOL_EACH(one, o->securities) {
        if (one->kind != SECURED_BY_MORTGAGE || one->state != SECURITY_CLAIMED) continue;
        const struct bytes object = bytes_str(one->object);
        if (!one->may_be_registered && recorded_collateral_is_unregistered(&s->facts, object))
            TRY(screening_results_add(&s->findings, SCREENING_SCREEN_UNREGISTERED, &object));
    }
    return GZ_OK;
}

static enum gz_err screen_omissions(const struct litigation_context     *l,
                                    const struct loan_screening_request *asked,
                                    const json_t *collected, struct screened_loan *s)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    const struct suit_staff_input input = {asked->typed_fields, .edits = s->manual_edits};
    TRY(suit_compose_obligations(&s->facts, l->settings, collected, input, &o));
    TRY(screen_unregistered_mortgages(&o, s));
    return suit_omissions_screen(&o, &s->findings);
}

enum gz_err loan_screen_facts(const struct litigation_context     *l,
                              const struct loan_screening_request *asked, struct screened_loan *s,
                              struct buf *why)
{
    DEFER(json_unref) json_t *answers = NULL;
    TRY(read_answers_to_suit_draft_problems(l, s->facts.matter_id, &answers));
    TRY(screen_for_other_debt_recovery_route(answers, s));
    TRY(add_screening_result_with_count(s, SCREENING_SCREEN_UNPUBLISHED,
                                        s->facts.rows.unpublished));
    TRY(suit_manual_edits_read(l->bank, l->db, s->facts.matter_id, &s->manual_edits));
    TRY(calculate_claim_for_screening(l, asked, answers, s, why));
    DEFER(json_unref) json_t *collected = NULL;
    TRY(loan_collected_data_read(l, &s->facts, &collected));
    if (s->claim.notes_n > 0) {
        const enum gz_err e =
            suit_compose(&s->facts, &s->claim, l->settings, collected,
                         &(struct suit_staff_input){asked->typed_fields, .edits = s->manual_edits},
                         asked->today, &s->suit, why);
        if (e != GZ_OK && !is_error_in_loan_data(e)) return e;
        if (e != GZ_OK) TRY(add_error_as_screening_result(s, SCREENING_SCREEN_SETTINGS, why));
    }
    TRY(loan_screening_results_add(&s->claim, s->suit, &s->findings));
    if (s->suit != NULL) {
        TRY(screen_earlier_suits_and_time_limits(l, asked, s));
        TRY(screen_omissions(l, asked, collected, s));
        TRY(screen_imported_loan(l->settings, s));
        TRY(screen_contract_signatures(&s->facts, &s->claim, &s->findings));
        TRY(screen_adverse_records(&s->facts, &s->claim, s->suit, &s->findings));
        TRY(find_conflicts_with_robot_data(&s->facts, &s->claim.calculation, s->suit, collected,
                                           &s->findings));
        TRY(screen_unfinished_robot_tasks(s, l->db));
        TRY(screen_pending_scans(s, l->db));
        TRY(report_systems_robots_could_not_read(s, collected));
    }
    return GZ_OK;
}

enum gz_err loan_screen_for_suit(const struct litigation_context     *l,
                                 const struct loan_screening_request *asked,
                                 struct screened_loan *out, struct buf *why)
{
    DEFER(screened_loan_fini) struct screened_loan s = {0};
    const char                                    *sentence = "";
    const enum gz_err e = loan_facts_read(l->bank, l->db, asked->is_contract_number, asked->loan,
                                          &s.facts, &sentence);
    if (e == GZ_LIMIT) return screen_oversized_loan(l, asked, sentence, out);
    if (e != GZ_OK) (void)buf_add_str(why, sentence);
    TRY(e);
    TRY(loan_screen_facts(l, asked, &s, why));
    *out = s;
    s = (struct screened_loan){0};
    return GZ_OK;
}

bool screened_loan_is_in_default(const struct screened_loan *s)
{
    if (s->claim.calculation.default_status != LOAN_UNKNOWN)
        return s->claim.calculation.default_status == LOAN_IN_DEFAULT;
    /* The records do not show whether the loan is in default. Count it as in default if no claim
     * could be calculated, or if the bank has sent the debtor a notice. */
    return s->claim.calculation.day.year == 0 ||
           loan_newest_record_of_kind(&s->facts, "loan.notice", 0) != NULL;
}

void screened_loan_add_contract_and_borrower_json(const struct screened_loan *s, json_t *row)
{
    static const char *const     members[][2] = {{"contract_no", "contract_no"},
                                                 {"borrower", "borrower.name"}};
    const struct voucher_record *contract =
        loan_newest_record_of_kind(&s->facts, "loan.contract", 0);
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const struct bytes text = loan_field_value(&s->facts, contract, members[i][1]);
        if (json_object_get(row, members[i][0]) == NULL)
            json_object_set_new(row, members[i][0], json_of_bytes(text));
    }
}
