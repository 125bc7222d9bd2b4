/* Encodes a suit for its defendant's phone page. */
#include <string.h>

#include "api/people/customer_app_handlers.h"
#include "app/litigation/filing/debt_shown_to_defendant.h"
#include "app/litigation/filing/documents_served_on_defendant.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/loan_parties.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/people/customer_loans.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/settlement_request_replies.h"
#include "store/litigation/bank_sync_state_with_court.h"

void customer_loan_with_suit_fini(struct customer_loan_with_suit *s)
{
    suit_served_on_defendant_fini(&s->served);
    loan_customers_fini(&s->customers);
    loan_facts_fini(&s->facts);
    loan_history_free(&s->history);
    payment_instructions_fini(&s->payment_due);
    json_decref(s->debt);
    *s = (struct customer_loan_with_suit){0};
}

const char *customer_loan_role_name(enum loan_participant_role r)
{
    static const char *const names[] = {"", "borrower", "owner", "guarantor", "pledger"};
    return names[r];
}

static bool are_nonempty_and_equal(struct bytes a, struct bytes b)
{
    return a.n > 0 && bytes_eq(a, b);
}

/* Loads what the phone shows of a customer's loan and suit. If the loan's history cannot be
 * calculated, the suit and its deadlines are still loaded. */
enum gz_err customer_loan_with_suit_load(const struct customer_app_request *s, struct time now,
                                         struct loan_facts              *facts,
                                         const uint8_t                   person[PERSON_HASH_SIZE],
                                         struct customer_loan_with_suit *out)
{
    const struct litigation_context l = {
        .bank = s->bank, .db = s->db, .settings = s->suit_settings};
    *out = (struct customer_loan_with_suit){.facts = *facts};
    *facts = (struct loan_facts){0};
    TRY(loan_customers_read(s->bank, s->db, &out->facts, &out->customers));
    TRY(customer_find_role_in_loan(s->bank, s->db, &out->customers, person, &out->customer));
    struct person_viewing_suit who = suit_viewer_from_loan_party(&out->facts, &out->customer);
    who.today = date_in_beijing(now);
    enum gz_err e = loan_history_build_from_records(&l, &out->facts, who.today, &out->history);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    who.history = out->history;
    TRY(loan_facts_set_remainder(&out->facts, judgment_remainder_terms(out->history)));
    TRY(due_by_complaint_apply(out->history, &out->facts));
    e = find_suit_served_on_defendant(s->bank, s->db, out->facts.matter_id, &who, &out->served);
    out->is_status_unreadable = e == GZ_CORRUPT;
    if (e != GZ_MISSING && e != GZ_CORRUPT) TRY(e);
    const struct loan_as_seen_by_debtor loan = {s->suit_settings, &out->facts, &out->customer,
                                                out->is_status_unreadable ? NULL : out->history,
                                                &out->served};
    TRY(payment_instructions_calculate(&loan, &out->payment_due));
    if (out->served.suit == NULL) return GZ_OK;
    TRY(court_data_freshness_get(s->db, now, &out->freshness));
    TRY(mark_court_data_stale_if_updates_missing(s->db, out->facts.matter_id, &out->freshness));
    return defendant_debt_calculate_json(&l, &loan, &out->debt);
}

bool served_suit_is_pending(const struct suit_served_on_defendant *s)
{
    return s->on_file.status.progress.state == COURT_ACCEPTED;
}

/* Lists the defendants. A sole trader without a trade name appears under the proprietor's name. */
static json_t *defendants_json(const struct customer_loan_with_suit *p)
{
    const struct person_viewing_suit who = suit_viewer_from_loan_party(&p->facts, &p->customer);
    json_t                          *list = json_array();
    JSON_EACH(d, json_object_get(p->served.suit, "defendants")) {
        json_t *name = json_object_get(d, "name");
        if (name == NULL) name = json_object_get(json_object_get(d, "operator"), "name");
        json_array_append_new(list, json_pack("{s:O, s:O, s:O, s:b}", "name", name, "role",
                                              json_object_get(d, "role"), "kind",
                                              json_object_get(d, "kind"), "is_me",
                                              suit_viewer_is_defendant(&who, d)));
    }
    return list;
}

/* Returns the customer's guarantee as the complaint states it. A guarantor who was added to the
 * suit later gets JSON null, because the complaint does not state that guarantee. */
json_t *customer_app_guarantee_json(const struct customer_loan_with_suit *p)
{
    const struct person_viewing_suit who = suit_viewer_from_loan_party(&p->facts, &p->customer);
    JSON_EACH(d, json_object_get(p->served.suit, "defendants")) {
        const json_t *g = json_object_get(d, "guarantee");
        if (!bytes_eq(json_member_bytes(d, "role"), BYTES_LIT("guarantor")) ||
            !suit_viewer_is_defendant(&who, d) || json_object_get(d, "is_joined") != NULL)
            continue;
        return json_pack("{s:o, s:O?, s:o}", "mode",
                         json_of_bytes_or_null(json_member_bytes(g, "mode")), "months",
                         json_object_get(g, "months"), "limit",
                         json_of_bytes_or_null(json_member_bytes(g, "max")));
    }
    return json_null();
}

/* Returns the court's contact details from its filing rules, which the bank fetches regularly. */
static enum gz_err court_details_json(const struct customer_app_request    *s,
                                      const struct customer_loan_with_suit *p, json_t **out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    const struct bytes code = bytes_str(p->served.on_file.status.court);
    TRY(court_sync_state_get(s->db, &feed));
    DEFER(json_unref) json_t *policy = json_parse(buf_bytes(&feed.court_rules));
    JSON_EACH(row, json_object_get(policy, "courts")) {
        if (!are_nonempty_and_equal(json_member_bytes(row, "code"), code)) continue;
        *out = json_pack("{s:o, s:o, s:o, s:s*}", "name",
                         json_of_bytes_or_null(json_member_bytes(row, "name")), "address",
                         json_of_bytes_or_null(json_member_bytes(row, "address")), "phone",
                         json_of_bytes_or_null(json_member_bytes(row, "phone")), "party_page",
                         json_string_value(json_object_get(policy, "party_page")));
        return *out == NULL ? GZ_MEMORY : GZ_OK;
    }
    *out = json_pack("{s:o, s:n, s:n}", "name",
                     json_of_bytes_or_null(json_member_bytes(p->served.suit, "court")), "address",
                     "phone");
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

json_t *customer_app_court_sync_status_json(const struct court_data_freshness *freshness)
{
    const struct time read = {.s = freshness->last_sync_ms / 1000};
    char              text[TIME_TEXT_SIZE];
    return json_pack("{s:b, s:s?}", "is_current", freshness->is_current, "read_at",
                     freshness->last_sync_ms == 0 ? NULL
                                                  : time_encode(read, BEIJING_MINUTES, text));
}

/* Converts an exclusive end date, as a claim stores it, to the inclusive last day that people
 * expect. */
static json_t *inclusive_end_date_json(struct bytes end)
{
    struct date d;
    return date_decode(end, &d) != GZ_OK ? json_null()
                                         : json_of_date(date_of_days(date_to_days(d) - 1));
}

/* Adds the principal drawn and repaid over all loan notes in the suit. */
static enum gz_err add_principal_drawn_and_repaid(const json_t *suit, json_t *claim)
{
    struct money drawn = {0}, repaid = {0};
    JSON_EACH(note, json_object_get(suit, "notes")) {
        TRY(money_add(drawn, json_member_money(note, "amount"), &drawn));
        TRY(money_add(repaid, json_member_money(json_object_get(note, "paid"), "principal"),
                      &repaid));
    }
    json_object_set_new(claim, "drawn", json_of_money(drawn));
    json_object_set_new(claim, "repaid", json_of_money(repaid));
    return GZ_OK;
}

static void append_payments_json(const json_t *source, json_t *list)
{
    JSON_EACH(payment, json_object_get(source, "payments"))
        json_array_append_new(list, json_pack("{s:O, s:O}", "on", json_object_get(payment, "date"),
                                              "amount", json_object_get(payment, "amount")));
}

/* Lists the payments made after the first missed due date. The claim already deducts them. */
static json_t *payments_deducted_from_claim_json(const json_t *suit)
{
    const json_t *claim = json_object_get(suit, "claim");
    json_t       *list = json_array();
    append_payments_json(claim, list);
    JSON_EACH(note, json_object_get(claim, "notes")) append_payments_json(note, list);
    books_claim_append_split_payments(claim, list);
    return list;
}

/* Returns the first day that bears penalty interest, or null. */
static json_t *penalty_start_date_json(const json_t *suit)
{
    const json_t *first = NULL;
    JSON_EACH(step, json_object_get(json_object_get(suit, "result"), "steps")) {
        const char *from = json_string_value(json_object_get(step, "from"));
        if (!bytes_eq(json_member_bytes(step, "kind"), BYTES_LIT("penalty")) || from == NULL)
            continue;
        if (first == NULL || strcmp(from, json_string_value(first)) < 0)
            first = json_object_get(step, "from");
    }
    return first == NULL ? json_null() : json_copy((json_t *)(uintptr_t)first);
}

/* Returns the date since which the daily penalty interest has been at its current amount. Returns
 * JSON null if the amount changes on the last day of the claim's calculation. */
static json_t *current_daily_penalty_since_json(const json_t *suit)
{
    const char   *cutoff = json_member_str(json_object_get(suit, "claim"), "cutoff"), *since = "";
    const json_t *result = json_object_get(suit, "result"), *note;
    const json_t *notes = json_object_get(result, "notes");
    size_t        i;
    int64_t       overdue = 0, bearing = 0;
    json_array_foreach(notes, i, note) overdue += money_fen(json_member_money(note, "overdue"));
    JSON_EACH(step, json_object_get(result, "steps")) {
        if (!json_member_is(step, "kind", "penalty")) continue;
        const json_t *parts = json_object_get(step, "parts");
        const json_t *last = json_array_get(parts, json_array_size(parts) - 1);
        const bool    is_running = json_member_is(last, "to", cutoff);
        const char   *change = json_member_str(last, is_running ? "from" : "to");
        if (strcmp(change, since) > 0) since = change;
        note = json_array_get(notes, (size_t)json_member_int(step, "note") - 1);
        if (is_running && json_member_is(last, "rate", json_member_str(note, "penalty_rate")))
            bearing += money_fen(json_member_money(last, "base"));
    }
    return bearing > 0 && bearing == overdue ? json_string(since) : json_null();
}

static enum gz_err claim_amounts_json(const json_t *suit, json_t **out)
{
    static const char *const parts[] = {"principal", "interest", "penalty",
                                        "compound",  "costs",    "total"};
    const json_t            *result = json_object_get(suit, "result");
    json_t                  *claim = json_object();
    struct money             daily;
    *out = claim;
    if (claim == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < COUNT_OF(parts); i++)
        json_object_set(claim, parts[i], json_object_get(result, parts[i]));
    TRY(claim_calculate_daily_penalty(suit, &daily));
    TRY(add_principal_drawn_and_repaid(suit, claim));
    json_object_set_new(claim, "daily", json_of_money(daily));
    json_object_set_new(claim, "daily_from", current_daily_penalty_since_json(suit));
    json_object_set_new(claim, "daily_all",
                        claim_calculate_daily_interest(suit, &daily) == GZ_OK ? json_of_money(daily)
                                                                              : json_null());
    json_object_set_new(
        claim, "until",
        inclusive_end_date_json(json_member_bytes(json_object_get(suit, "claim"), "cutoff")));
    json_object_set_new(claim, "penalty_from", penalty_start_date_json(suit));
    json_object_set_new(claim, "payments", payments_deducted_from_claim_json(suit));
    json_object_set_new(claim, "books", books_claim_encode_for_defendant(suit));
    return GZ_OK;
}

enum gz_err customer_app_claim_calculation_json(const struct customer_loan_with_suit *p,
                                                json_t                              **answer)
{
    const json_t *result = json_object_get(p->served.suit, "result");
    json_t       *list = json_array();
    JSON_EACH(step, json_object_get(result, "steps")) {
        const struct bytes from = json_member_bytes(step, "from"),
                           on = json_member_bytes(step, "date");
        const struct bytes printed = json_member_bytes(step, "printed_formula");
        const char        *plain = json_member_is(step, "kind", "books") ? "name" : "formula";
        const struct bytes formula = printed.n > 0 ? printed : json_member_bytes(step, plain);
        json_array_append_new(
            list,
            json_pack("{s:O, s:o, s:o, s:I, s:O, s:o}", "kind", json_object_get(step, "kind"),
                      "from", json_of_bytes_or_null(from.n > 0 ? from : on), "until",
                      inclusive_end_date_json(json_member_bytes(step, "to")), "days",
                      json_member_int(step, "days"), "amount", json_object_get(step, "amount"),
                      "formula", json_of_bytes_or_null(formula)));
    }
    return json_assign_or_fail_if_null(answer, json_pack("{s:o}", "steps", list));
}

static json_t *evidence_list_json(const struct customer_app_request    *s,
                                  const struct customer_loan_with_suit *p)
{
    const json_t *title = json_object_get(json_object_get(p->served.suit, "contract"), "title");
    json_t       *list = json_array();
    const json_t *item;
    size_t        i;
    DEFER(json_unref) json_t *items = suit_evidence_list_items(p->served.suit);
    DEFER(json_unref) json_t *books = books_claim_encode_for_defendant(p->served.suit);
    json_array_foreach(items, i, item) {
        const char *kind = json_member_str(item, "kind");
        json_t     *name = strcmp(kind, "contract") == 0 ? json_copy((json_t *)(uintptr_t)title)
                           : strcmp(kind, "calculation") == 0 && books != NULL
                               ? json_string(BOOKS_CLAIM_TITLE)
                               : json_null();
        json_array_append_new(
            list,
            JSON_OBJECT_OF(
                PUT("number", (json_int_t)i + 1), PUT("kind", json_member_as_const(item, "kind")),
                PUT("title", name),
                PUT("about", json_of_bytes_or_null(json_member_bytes(item, "about"))),
                PUT("on", json_member_as_const(item, "on")),
                PUT("pages", json_member_as_const(item, "pages")),
                PUT("is_private", evidence_is_others_id_document(p, item)),
                PUT_IF_ANY("is_copy", json_member_as_const(item, "is_copy")),
                PUT_IF_ANY("annex", json_member_as_const(item, "annex")),
                PUT_IF_ANY("fixing", customer_app_evidence_recording_delay_json(s, p, item))));
    }
    return list;
}

static bool settlement_awaits_defendant_reply(const struct suit_served_on_defendant *v)
{
    for (int place = 1; place <= PARTY_PLACE_MAX && served_suit_is_pending(v); place++)
        if ((v->participant_bits >> place & 1) != 0 &&
            settlement_awaits_party_reply(&v->on_file.status.progress, place))
            return true;
    return false;
}

/* Returns the suit while it can still burden the customer, or else NULL. */
static const struct suit_in_history *find_live_suit(const struct customer_loan_with_suit *p)
{
    const char *reference = p->served.reference;
    if (p->history == NULL || p->served.party_status.stage == PARTY_DROPPED ||
        suit_event_ending_without_judgment(p->history, reference) != NULL)
        return NULL;
    const struct suit_in_history *suit = loan_history_suit_by_reference(p->history, reference);
    return suit == NULL || suit->paid_on.year != 0 ? NULL : suit;
}

/* Returns NULL unless the complaint declares the loan due. A decision may find otherwise. */
static json_t *declaration_json(const struct customer_loan_with_suit *p)
{
    const struct suit_in_history *suit = find_live_suit(p);
    if (suit == NULL || suit->declaration.notes.n == 0 || p->served.party_status.is_decided)
        return NULL;
    const struct date due_on = due_by_complaint_service_day(p->history, suit->reference);
    return JSON_OBJECT_OF(PUT_IF(due_on.year != 0, "due_on", due_on));
}

/* Returns the served decision's order on an item of the collateral, or NULL if that is unknown. */
static const struct collateral_priority *find_priority(const struct customer_loan_with_suit *p,
                                                       const struct suit_in_history *suit, int item)
{
    if (!p->served.party_status.may_see_decision || suit->part == NULL ||
        suit_judgment_is_in_doubt(suit))
        return NULL;
    POOL_EACH(one, suit->part->priorities)
        if (one->item == item) return one;
    return NULL;
}

/* Returns what the bank asks to have sold, unless the court has refused it; NULL if that leaves
 * nothing. */
static json_t *collateral_json(const struct customer_loan_with_suit *p)
{
    const struct suit_in_history *suit = find_live_suit(p);
    if (suit == NULL) return NULL;
    DEFER(json_unref) json_t *things = json_array();
    int                       item = 0;
    bool                      is_granted = true;
    JSON_EACH(asset, json_object_get(p->served.suit, "collateral")) {
        const struct collateral_priority *order = find_priority(p, suit, ++item);
        if (order != NULL && !order->is_granted) continue;
        is_granted &= order != NULL;
        json_array_append_new(things,
                              json_string(loan_obligations_decode_collateral(asset).object));
    }
    if (json_array_size(things) == 0) return NULL;
    return JSON_OBJECT_OF(PUT("things", json_incref(things)), PUT("is_granted", is_granted));
}

enum gz_err customer_app_suit_json(const struct customer_app_request    *s,
                                   const struct customer_loan_with_suit *p, json_t **answer)
{
    const bool may_settle = customer_may_negotiate_settlement(&p->facts, &p->customer);
    const bool has_plan = p->history != NULL && agreed_plan_is_in_force(&p->history->plan);
    const struct suit_served_on_defendant *v = &p->served;
    const json_t                          *plaintiff = json_object_get(v->suit, "plaintiff");
    const json_t                          *service = json_object_get(plaintiff, "service");
    DEFER(json_unref) json_t              *claim = NULL;
    DEFER(json_unref) json_t              *court = NULL;
    TRY(claim_amounts_json(v->suit, &claim));
    TRY(court_details_json(s, p, &court));
    *answer = JSON_OBJECT_OF(
        PUT("reference", v->reference), PUT("plaintiff", json_member_as_const(plaintiff, "name")),
        PUT("plaintiff_phone", json_of_bytes_or_null(json_member_bytes(service, "phone"))),
        PUT("role", customer_loan_role_name(p->customer.role)),
        PUT("defendants", defendants_json(p)), PUT("court", json_incref(court)),
        PUT("case_number", json_of_bytes_or_null(bytes_str(v->on_file.status.case_number))),
        PUT("served_on", v->party_status.served_on),
        PUT("answer_by", v->party_status.answer_by.date),
        PUT("has_one_day", v->party_status.is_service_date_certain),
        PUT("is_open", served_suit_is_pending(v)),
        PUT("news", json_member_as_const(v->case_updates, "steps")),
        PUT("claim", json_incref(claim)), PUT("evidence", evidence_list_json(s, p)),
        PUT("standing", customer_app_suit_status_json(p)),
        PUT("court_news", customer_app_court_sync_status_json(&p->freshness)),
        PUT("guarantee", customer_app_guarantee_json(p)),
        PUT_IF_ANY("declaration", declaration_json(p)),
        PUT_IF_ANY("collateral", collateral_json(p)),
        PUT("has_decision_paper", served_decision_has_document(v)),
        PUT_IF(may_settle, "settlement", p->facts.matter), PUT_IF(may_settle, "has_plan", has_plan),
        PUT_IF(settlement_awaits_defendant_reply(v), "awaits_reply", json_true()));
    return *answer == NULL ? GZ_CORRUPT : customer_app_add_amount_due(p, *answer);
}
