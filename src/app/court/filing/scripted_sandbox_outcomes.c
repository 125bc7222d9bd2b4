#include "app/court/filing/scripted_sandbox_outcomes.h"

#include "app/court/filing_file_storage.h"
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing/sandbox_acceptance_notice.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing_status.h"
#include "app/outage.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/court_fee.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/suit_evidence_comparison.h"

/* The text ("test environment") of every docket entry that a sandbox script makes. By this text a
 * script recognises which steps it has run, even after a restart. */
#define PLAYED "试验环境"

enum { FEE_DAYS = 7 };
enum script_step_parties {
    FOR_NOBODY,
    FOR_FIRST_DEFENDANT,
    FOR_DEFENDANTS,
    FOR_PLAINTIFFS,
    FOR_PARTIES
};

struct sandbox_script_step {
    const char              *code; /* the docket code to enter; NULL ends the script */
    enum script_step_parties target;
    const char              *fields_json; /* the entry's fields as JSON; NULL: none */
    int days; /* days from today to the entry's deadline or hearing; 0: no date */
};
#define ACCEPTED          {"accepted", FOR_NOBODY, "{\"result\":\"ordinary\"}", 0}
#define PLAIN(code, whom) {code, whom, NULL, 0}

static const struct sandbox_script_step accept[] = {ACCEPTED, {0}};
static const struct sandbox_script_step unpaid[] = {
    ACCEPTED, PLAIN("deemed_withdrawn", FOR_NOBODY), {0}};
static const struct sandbox_script_step conclude[] = {
    ACCEPTED, PLAIN("concluded", FOR_NOBODY), {0}};
static const struct sandbox_script_step life[] = {
    ACCEPTED,
    PLAIN("fee_paid", FOR_NOBODY),
    {"assigned", FOR_NOBODY, "{\"judge\":\"示例法官\"}", 0},
    {"preserved", FOR_NOBODY, "{\"thing\":\"1\",\"result\":\"deposit\"}", 364},
    PLAIN("service_failed", FOR_FIRST_DEFENDANT),
    PLAIN("served", FOR_DEFENDANTS),
    PLAIN("jurisdiction_objection", FOR_FIRST_DEFENDANT),
    PLAIN("jurisdiction_ruled", FOR_PARTIES),
    PLAIN("defence", FOR_FIRST_DEFENDANT),
    PLAIN("objection", FOR_FIRST_DEFENDANT),
    PLAIN("party_evidence", FOR_FIRST_DEFENDANT),
    PLAIN("party_request", FOR_FIRST_DEFENDANT),
    PLAIN("settlement_offer", FOR_FIRST_DEFENDANT),
    PLAIN("mediation", FOR_NOBODY),
    {"proof_due", FOR_NOBODY, NULL, 15},
    {"hearing", FOR_NOBODY, "{\"room\":\"第一法庭\",\"judge\":\"示例法官\"}", 30},
    {"decision", FOR_NOBODY, "{\"result\":\"judgment\",\"days\":10}", 0},
    {"finding", FOR_NOBODY, "{\"result\":\"proved\",\"rows\":[\"D5\"]}", 0},
    PLAIN("decision_served", FOR_PARTIES),
    PLAIN("appeal", FOR_FIRST_DEFENDANT),
    PLAIN("appeal_served", FOR_PLAINTIFFS),
    PLAIN("appeal_accepted", FOR_NOBODY),
    PLAIN("appeal_decision", FOR_NOBODY),
    PLAIN("final_served", FOR_PARTIES),
    PLAIN("concluded", FOR_NOBODY),
    {"effective", FOR_NOBODY, NULL, 10},
    PLAIN("enforcement", FOR_NOBODY),
    {"released", FOR_NOBODY, "{\"thing\":\"1\"}", 0},
    {"enforcement_ended", FOR_NOBODY, "{\"result\":\"paid\"}", 0},
    {0}};

static const struct sandbox_script_step *script_selected_by_filing(const json_t *filing_json)
{
    static const struct {
        const char                       *batch;
        const struct sandbox_script_step *steps;
    } fates[] = {{"sandbox:accept", accept},
                 {"sandbox:fee_unpaid", unpaid},
                 {"sandbox:conclude", conclude},
                 {"sandbox:life", life}};
    for (size_t i = 0; i < COUNT_OF(fates); i++)
        if (json_member_is(filing_json, "batch", fates[i].batch)) return fates[i].steps;
    return NULL;
}

/* --- choosing a sandbox script's next step ---------------------------------------------------- */

static bool script_step_has_run(const struct decoded_suit *c, const char *code, json_int_t party)
{
    const struct docket *d = &c->status.progress.docket;
    for (const struct docket_entry *e = d->stored_entries;
         e < d->stored_entries + d->stored_entries_n; e++)
        if (strcmp(e->code_name, code) == 0 && e->party == party && strcmp(e->text, PLAYED) == 0)
            return true;
    return false;
}

/* Whether the step has yet to run. *party is the position of the next party that it applies to, or
 * 0 if the step names no party. */
static bool is_step_pending(const struct decoded_suit *c, const struct sandbox_script_step *step,
                            json_int_t *party)
{
    const enum case_party_role wanted =
        step->target == FOR_PLAINTIFFS ? CASE_PLAINTIFF : CASE_DEFENDANT;
    *party = 0;
    if (step->target == FOR_NOBODY) return !script_step_has_run(c, step->code, 0);
    for (*party = 1; (size_t)*party <= c->filing.parties.n; ++*party) {
        const enum case_party_role role = c->status.progress.roles[*party - 1];
        if (step->target == FOR_PARTIES ? role == CASE_NO_PARTY : role != wanted) continue;
        if (!script_step_has_run(c, step->code, *party)) return true;
        if (step->target == FOR_FIRST_DEFENDANT) break;
    }
    return false;
}

/* --- running a step of a sandbox script ------------------------------------------------------- */

static json_t *script_step_entry_fields(const struct decoded_suit        *c,
                                        const struct sandbox_script_step *step, json_int_t party)
{
    json_t *members = json_loads(step->fields_json != NULL ? step->fields_json : "{}", 0, NULL);
    char    day[DATE_TEXT_SIZE];
    (void)date_encode(date_of_days(date_to_days(c->today) + step->days), day);
    if (party != 0) (void)json_object_set_new(members, "party", json_integer(party));
    if (strcmp(step->code, "hearing") == 0)
        (void)json_object_set_new(members, "when", json_sprintf("%sT09:30:00.000+08:00", day));
    else if (step->days > 0) (void)json_object_set_new(members, "until", json_string(day));
    return members;
}

static enum gz_err assign_case_number(const struct decoded_suit *c)
{
    struct money amount;
    char         fee[MONEY_TEXT_SIZE];
    TRY(money_decode(bytes_str(c->filing.amount), &amount));
    const int64_t due = money_fen(amount) == 0
                            ? 0
                            : (int64_t)court_fee_for_claim_amount(money_fen(amount)).full_fee;
    json_t       *given = json_pack(
        "{s:o, s:{s:s, s:o, s:o, s:s}}", "case_number",
        json_sprintf("（%d）%s民初%lld号", c->today.year, c->suit->court, (long long)c->suit->id),
        "fee", "amount", money_encode(money_of_fen(due), fee), "due_by",
        json_of_date(date_of_days(date_to_days(c->today) + FEE_DAYS)), "payment_code",
        json_sprintf("9999%012lld", (long long)c->suit->id), "paid", "0.00");
    return json_object_update_new(c->status.stored, given) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err attach_sample_acceptance_notice(const struct decoded_suit *c, json_t **files)
{
    DEFER(buf_fini) struct buf                   pdf = {0};
    DEFER(court_status_fini) struct court_status numbered = {0};
    TRY(court_status_decode(c->status.stored, NULL, &numbered));
    TRY(sandbox_notice_write_pdf(&numbered, &pdf));
    return court_document_link_to_filing(c->desk->court, c->desk->db, c->suit,
                                         court_file_from_content(buf_bytes(&pdf)), "notice",
                                         SANDBOX_NOTICE_NAME, files);
}

/* Adds the scripted docket entry to the suit. GZ_CONFLICT: somebody else has changed the suit's
 * state, which ends its script. */
static enum gz_err run_script_step(const struct decoded_suit *c, struct filing_row *suit,
                                   const struct sandbox_script_step *step, json_int_t party)
{
    DEFER(json_unref) json_t *members = script_step_entry_fields(c, step, party);
    json_t                   *fee = json_object_get(c->status.stored, "fee");
    enum court_filing_state   to;
    const bool                is_ruling = strcmp(step->code, "deemed_withdrawn") == 0;
    struct docket_entry_draft e = {.by = is_ruling ? BY_JUDGE : BY_CASE_SYSTEM,
                                   .code = step->code,
                                   .at = c->desk->now,
                                   .text = PLAYED,
                                   .extra_fields = members};
    if (members == NULL) return GZ_MEMORY;
    if (court_filing_state_from_name(step->code, &to) == GZ_OK)
        TRY(court_filing_state_transition(&suit->state, e.by, to));
    if (strcmp(step->code, "accepted") == 0) TRY(assign_case_number(c));
    if (strcmp(step->code, "fee_paid") == 0)
        (void)json_object_set(fee, "paid", json_object_get(fee, "amount"));
    TRY(suit_accept_requests_fulfilled_by_entry(c->desk->court, c->desk->db, suit, &e));
    if (strcmp(step->code, "accepted") == 0) TRY(attach_sample_acceptance_notice(c, &e.files));
    TRY(filing_status_apply_change(suit, c->status.stored, &e));
    TRY(filing_row_update(c->desk->db, suit));
    return status_webhook_enqueue_for_filing(c->desk->db, suit, e.at);
}

static enum gz_err run_next_script_step_of_suit(const struct court *court, struct db *db,
                                                int64_t id)
{
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    json_int_t                                   party = 0;
    DB_BEGIN(db);
    const struct court_staff_context desk = {.court = court, .db = db, .now = clock_now()};
    TRY(filing_row_get_by_id(db, id, &suit));
    TRY(decoded_suit_init(&c, &desk, &suit));
    const struct sandbox_script_step *step = script_selected_by_filing(c.filing.stored);
    if (step == NULL || !court_filing_state_bars_new_suit(suit.state)) return GZ_OK;
    while (step->code != NULL && !is_step_pending(&c, step, &party)) step++;
    if (step->code == NULL) return GZ_OK;
    const enum gz_err e = run_script_step(&c, &suit, step, party);
    if (e != GZ_OK) return e == GZ_CONFLICT ? GZ_OK : e;
    TRY(db_commit(db));
    court->changed(court->ctx);
    return GZ_OK;
}

/* Runs at most one script step per suit. Running a step marks the suit as changed, so the next call
 * picks it up for the following step. */
enum gz_err sandbox_script_run_next_steps(const struct court *c, struct db *db,
                                          uint64_t *change_cursor)
{
    uint64_t last = 0;
    if (!court_rules_in_force_on(c->rules, date_in_beijing(clock_now()))->is_sandbox) return GZ_OK;
    TRY(filing_row_max_change_number(db, &last));
    for (;;) {
        uint64_t          next = *change_cursor;
        int64_t           id = 0;
        const enum gz_err e = next_changed_suit_id(db, &next, &id);
        if (e == GZ_MISSING || (e == GZ_OK && next > last)) return GZ_OK;
        TRY(e);
        const enum gz_err played = run_next_script_step_of_suit(c, db, id);
        if (!outage_explains(played)) *change_cursor = next;
        TRY(played);
    }
}
