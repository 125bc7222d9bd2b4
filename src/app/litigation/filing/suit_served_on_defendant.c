#include "app/litigation/filing/suit_served_on_defendant.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/docket_shown_to_defendant.h"
#include "app/litigation/filing/case_updates_for_defendant.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/suit/filing_encryption.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/litigation/suit/suit_versions.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/website_filing.h"

enum { COURT_DATA_AGE_MS_MAX = 24 * 3600 * 1000 };

void suit_served_on_defendant_fini(struct suit_served_on_defendant *s)
{
    json_decref(s->suit);
    json_decref(s->case_updates);
    suit_as_filed_fini(&s->on_file);
    *s = (struct suit_served_on_defendant){0};
}

/* --- matching a person to defendants ---------------------------------------------------------- */

static bool party_has_identifier(const json_t *party, const char *field, struct bytes identifier)
{
    return identifier.n > 0 && bytes_eq(json_member_bytes(party, field), identifier);
}

struct person_viewing_suit suit_viewer_from_loan_party(const struct loan_facts          *f,
                                                       const struct person_role_in_loan *person)
{
    static const char *const roles[] = {"", "borrower", "borrower", "guarantor", "owner"};
    const struct bytes       code = person->firm_code.n > 0
                                        ? person->firm_code
                                        : loan_field_value(f, person->party, "credit_code");
    return (struct person_viewing_suit){
        .id_number = person->id_number, .defendant_role = roles[person->role], .credit_code = code};
}

bool suit_viewer_is_defendant(const struct person_viewing_suit *who, const json_t *defendant)
{
    return party_has_identifier(defendant, "id_number", who->id_number) ||
           party_has_identifier(json_object_get(defendant, "operator"), "id_number",
                                who->id_number) ||
           party_has_identifier(defendant, "credit_code", who->credit_code);
}

/* Returns the defendant's positions in the court's participant list, as a bit set. The list
 * identifies a person by identity number, and an organisation by credit code. */
static uint64_t defendant_participant_bitmask(
    const struct participant_list_as_filed *participant_list, const json_t *defendant)
{
    uint64_t bits = 0;
    for (size_t i = 0; i < participant_list->n && i < PARTY_PLACE_MAX; i++) {
        const struct bytes number = bytes_str(participant_list->all[i].id_number);
        const bool         is_match = party_has_identifier(defendant, "id_number", number) ||
                                      party_has_identifier(defendant, "credit_code", number);
        if (is_match && participant_list->all[i].role == ON_FILE_DEFENDANT)
            bits |= (uint64_t)1 << (i + 1);
    }
    return bits;
}

/* --- finding the suit whose complaint was served on a person ---------------------------------- */

struct served_suit_search {
    const struct bank                *bank;
    struct db                        *db;
    const struct person_viewing_suit *person;
    struct suit_served_on_defendant  *out;
};

/* The data loaded for one suit while checking whether it was served on a person. */
struct suit_data_for_service_check {
    const struct served_suit_search *search;
    struct loaded_suit               suit;
    const struct suit_filings       *filings;
    struct suit_as_filed             on_file;
    /* The decrypted JSON data of the bank's filings in this suit. This struct owns the array. */
    json_t                          *request_data;
};
static void suit_data_for_service_check_fini(struct suit_data_for_service_check *s)
{
    loaded_suit_fini(&s->suit);
    suit_as_filed_fini(&s->on_file);
    json_decref(s->request_data);
}

static enum gz_err load_suit_filings(struct suit_data_for_service_check *s)
{
    TRY(loaded_suit_get_filings(&s->suit, &s->filings));
    const struct loaded_filing *first = s->filings->first_instance;
    return first->row.status.n == 0 ||
                   json_is_array(json_object_get(first->status.stored, "docket"))
               ? GZ_OK
               : GZ_CORRUPT;
}

/* Adds one of the bank's filings to the list of requests that a defendant may see. A filing for
 * which the court has reported no status is still in transit, and is not disclosed. */
static enum gz_err add_filing_to_list_shown_to_defendant(struct suit_data_for_service_check *s,
                                                         const struct loaded_filing         *loaded,
                                                         struct bank_motions_at_court       *list)
{
    const struct filing             *f = &loaded->row;
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (f->status.n == 0 || !filing_kind_affects_defendant_updates(f->kind)) return GZ_OK;
    TRY(filing_decrypt_data(s->search->bank, s->search->db, f, &text));
    json_t *filing_data = json_parse(buf_bytes(&text));
    if (json_array_append_new(s->request_data, filing_data) != 0 || loaded->status.stored == NULL)
        return GZ_CORRUPT;
    const struct bank_motion_at_court request = {f->kind, loaded->status.progress.state,
                                                 loaded->status.received_on, filing_data};
    POOL_APPEND(&s->on_file.pool, *list, &request);
    return pool_check_for_failed_allocation(&s->on_file.pool);
}

/* Reads the version of the suit that the court has. That may be the previous one, if a supplement
 * was drafted but not received. */
static enum gz_err read_suit_version_at_court(struct loaded_suit *s, json_t **out)
{
    DEFER(filed_version_fini) struct filed_version filed = {0};
    struct bytes                                   text;
    TRY(suit_versions_open_filed(s, &filed));
    TRY(loaded_suit_get_json_text(filed.suit, &text));
    *out = json_parse(text);
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}

/* Adds the person to the defendants in the suit's JSON if an amendment has made that person a
 * defendant. Such a defendant is in the court's participant list, but not in the stored suit. */
static enum gz_err add_defendant_joined_by_amendment(
    const struct suit_data_for_service_check *candidate, json_t *suit)
{
    const struct person_viewing_suit *who = candidate->search->person;
    json_t                           *defendants = json_object_get(suit, "defendants");
    JSON_EACH(defendant, defendants)
        if (suit_viewer_is_defendant(who, defendant)) return GZ_OK;
    POOL_EACH(p, *suit_as_filed_participants_at(&candidate->on_file, NULL)) {
        const struct bytes number = bytes_str(p->id_number);
        const bool         is_person = bytes_eq(number, who->id_number);
        if (p->role != ON_FILE_DEFENDANT || number.n == 0 ||
            (!is_person && !bytes_eq(number, who->credit_code)))
            continue;
        json_t *joined =
            json_pack("{s:s, s:s*, s:s, s:s, s:b}", "name", p->name, "role", who->defendant_role,
                      "kind", is_person ? "person" : "firm",
                      is_person ? "id_number" : "credit_code", p->id_number, "is_joined", true);
        if (json_array_append_new(defendants, joined) != 0) return GZ_CORRUPT;
    }
    return GZ_OK;
}

/* Finds the person's positions in the court's numbered list of participants. Returns false if the
 * person is not a defendant. The positions come from the filings that the court has received, not
 * from a later draft. */
static bool find_person_participant_numbers(const struct suit_data_for_service_check    *candidate,
                                            const json_t                                *suit,
                                            struct participant_numbers_of_one_defendant *out)
{
    const json_t *defendants = json_object_get(suit, "defendants");
    bool          is_against = false;
    *out =
        (struct participant_numbers_of_one_defendant){.defendants_n = json_array_size(defendants)};
    JSON_EACH(defendant, defendants) {
        if (!suit_viewer_is_defendant(candidate->search->person, defendant)) continue;
        is_against = true;
        out->party_mask |= defendant_participant_bitmask(
            suit_as_filed_participants_at(&candidate->on_file, NULL), defendant);
    }
    return is_against;
}

/* Adds the case updates and deadlines to *out, a defendant's view of a suit. The suit's JSON and
 * the defendant's status must already be set there. */
static enum gz_err fill_defendant_view_of_suit(struct suit_data_for_service_check *candidate,
                                               const struct suit *s, uint64_t defendant_bits,
                                               struct suit_served_on_defendant *out)
{
    const struct served_suit_search *x = candidate->search;
    memcpy(out->reference, s->reference, sizeof s->reference);
    struct inputs_for_updates_shown_to_defendant file = {
        .suit = out->suit,
        .suit_on_file = &candidate->on_file,
        .defendant_bits = defendant_bits,
        .docket = &candidate->on_file.status.progress.docket};
    candidate->request_data = json_array();
    POOL_EACH(f, *candidate->filings)
        TRY(add_filing_to_list_shown_to_defendant(candidate, f, &file.requests));
    TRY(case_updates_for_defendant_json(&file, &out->party_status, &out->case_updates));
    out->participant_bits = defendant_bits;
    TRY(defendant_deadlines_calculate(&candidate->on_file, defendant_bits, &out->party_status,
                                      x->person->today, &out->deadlines));
    out->on_file = candidate->on_file;
    candidate->on_file = (struct suit_as_filed){0};
    return GZ_OK;
}

static bool is_any_defendant_served(const struct suit_data_for_service_check *candidate,
                                    const struct suit                        *s)
{
    const struct loan_history *history = candidate->search->person->history;
    const struct docket       *docket = &candidate->filings->first_instance->status.progress.docket;
    return docket_find_last_entry(docket, DOCKET_BIT(SERVED), 0) != NULL ||
           (history != NULL && suit_last_event_of_kinds(history, s->reference, ON(SERVED)) != NULL);
}

/* A callback for each of the loan's suits, newest first. Stores the newest suit that was served on
 * the person as the search result. For the served suit before that, stores only the date of service
 * and the person's status. */
static enum gz_err keep_newest_suit_served_on_person(void *ctx, const struct suit *s)
{
    struct served_suit_search                                                 *x = ctx;
    DEFER(suit_data_for_service_check_fini) struct suit_data_for_service_check candidate = {
        .search = x, .suit = loaded_suit_init(x->bank, x->db, s)};

    DEFER(json_unref) json_t                   *suit = NULL;
    struct participant_numbers_of_one_defendant party_numbers;
    struct case_status                          status;

    if (x->out->earlier_served_on.year != 0) return GZ_OK;
    TRY(load_suit_filings(&candidate));
    if (!is_any_defendant_served(&candidate, s)) return GZ_OK;
    enum gz_err e = suit_as_filed_read(&candidate.suit, &candidate.on_file);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const struct docket *docket = &candidate.filings->first_instance->status.progress.docket;
    if (x->person->history != NULL)
        TRY(defendant_docket_add_staff_entries(&candidate.on_file, docket, x->person->history));

    TRY(read_suit_version_at_court(&candidate.suit, &suit));
    TRY(add_defendant_joined_by_amendment(&candidate, suit));
    if (!find_person_participant_numbers(&candidate, suit, &party_numbers)) return GZ_OK;

    const struct case_status_input facts = {.court_record = &candidate.on_file.status.progress,
                                            .defendant = &party_numbers};
    e = case_status_compute_for_day(&facts, x->person->today, &status);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : GZ_CORRUPT;
    if (x->out->suit != NULL) {
        x->out->earlier_served_on = status.party.served_on;
        x->out->earlier_stage = status.party.stage;
        return GZ_OK;
    }
    *x->out =
        (struct suit_served_on_defendant){.suit = json_incref(suit), .party_status = status.party};
    return fill_defendant_view_of_suit(&candidate, s, party_numbers.party_mask, x->out);
}

enum gz_err find_suit_served_on_defendant(const struct bank *bank, struct db *db, int64_t matter_id,
                                          const struct person_viewing_suit *who,
                                          struct suit_served_on_defendant  *out)
{
    DEFER(suit_served_on_defendant_fini) struct suit_served_on_defendant found = {0};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    struct served_suit_search x = {.bank = bank, .db = db, .person = who, .out = &found};
    TRY(suit_list_of_loan(db, matter_id, keep_newest_suit_served_on_person, &x));
    if (found.suit == NULL) return GZ_MISSING;
    *out = found;
    found = (struct suit_served_on_defendant){0};
    return GZ_OK;
}

/* --- checking whether the bank's data from the courts is up to date --------------------------- */

enum gz_err court_data_freshness_get(struct db *db, struct time now,
                                     struct court_data_freshness *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    *out = (struct court_data_freshness){.is_current = llabs(time_to_ms(now) - feed.synced_ms) <=
                                                       COURT_DATA_AGE_MS_MAX,
                                         .last_sync_ms = feed.synced_ms};
    return GZ_OK;
}

struct court_data_freshness_check {
    struct db                   *db;
    struct court_data_freshness *freshness;
};

/* Marks the bank's data from the court as outdated if the staff task `t` shows that the court's
 * reports on the suit are being rejected or not understood. */
static enum gz_err mark_stale_if_task_reports_sync_failure(void *ctx, const struct filing_todo *t)
{
    struct court_data_freshness *freshness = ctx;
    if (t->task == FILING_TASK_RECEIPT || t->task == FILING_TASK_VANISHED ||
        t->task == FILING_TASK_UNKNOWN_STATE || t->task == FILING_TASK_CONFLICT)
        freshness->is_current = false;
    return GZ_OK;
}

/* Marks the bank's data from the court as outdated if the bank gets no updates about this suit.
 * That is so for an accepted suit that was filed on a court's website, because the website reports
 * nothing after it has assigned the case number. */
static enum gz_err mark_stale_if_court_sends_no_updates(void *ctx, const struct suit *s)
{
    const struct court_data_freshness_check     *x = ctx;
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    struct website_filing_row                    on_site;
    TRY(suit_filings_load_without_statuses(x->db, s->id, &filings));
    TRY(suit_filings_decode_statuses(&filings, 1u << FILING_OF_SUIT));
    const struct loaded_filing *f = filings.first_instance;
    if (f == &no_filing) return GZ_OK;
    const enum gz_err e = website_filing_get(x->db, f->row.id, &on_site);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK && f->status.progress.state == COURT_ACCEPTED) x->freshness->is_current = false;
    return filing_todo_list(x->db, f->row.id, mark_stale_if_task_reports_sync_failure,
                            x->freshness);
}

enum gz_err mark_court_data_stale_if_updates_missing(struct db *db, int64_t loan_id,
                                                     struct court_data_freshness *freshness)
{
    struct court_data_freshness_check x = {db, freshness};
    return suit_list_of_loan(db, loan_id, mark_stale_if_court_sends_no_updates, &x);
}
