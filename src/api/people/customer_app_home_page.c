/* GET home lists the customer's loans and the suits that have been served on the customer. */
#include "api/people/customer_app_handlers.h"
#include "app/litigation/filing/known_case.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/customer_loan_summary.h"
#include "app/people/customer_loans.h"
#include "app/record/intake_closed.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "store/evidence/matter.h"
#include "store/evidence/record.h"
#include "store/people/customer_message.h"
#include "store/people/exit_customer.h"
#include "store/people/procedure_row.h"

enum { INDEX_LATE_S = 600 };

struct customer_home_page_builder {
    const struct customer_app_request *context;
    struct time                        now;
    struct date                        today;
    struct court_data_freshness        freshness;
    json_t                            *suits, *loans, *ledger_loans, *imported_cases;
    size_t unreadable_count; /* The number of loans that cannot be shown now. */
};

/* Returns the borrower's name, for a customer such as a guarantor who is not the borrower. */
static struct bytes borrower_name_of(const struct customer_loan_with_suit *loan)
{
    POOL_EACH(p, loan->customers)
        if ((p->role == PERSON_BORROWER || p->role == PERSON_OWNER) &&
            !record_names_conflicting_borrower(&loan->facts, p->party))
            return p->name;
    return (struct bytes){0};
}

static json_t *debtor_details_json(const struct customer_loan_with_suit *p)
{
    const struct person_role_in_loan *me = &p->customer;
    if (me->role == PERSON_BORROWER) return json_null();
    return json_of_bytes_or_null(me->role == PERSON_OWNER ? me->name : borrower_name_of(p));
}

static json_t *home_suit_row_json(const struct customer_loan_with_suit *p)
{
    const struct suit_served_on_defendant *s = &p->served;
    const json_t *plaintiff = json_object_get(json_object_get(s->suit, "plaintiff"), "name");
    const json_t *total = json_object_get(s->case_updates, "total");
    json_t       *debtor = debtor_details_json(p);
    return JSON_OBJECT_OF(PUT("reference", s->reference), PUT("plaintiff", plaintiff),
                          PUT("role", customer_loan_role_name(p->customer.role)),
                          PUT("debtor", debtor), PUT("total", total),
                          PUT("answer_by", s->party_status.answer_by.date),
                          PUT("has_one_day", s->party_status.is_service_date_certain),
                          PUT("is_open", served_suit_is_pending(s)),
                          PUT("standing", customer_app_suit_status_json(p)),
                          PUT("guarantee", customer_app_guarantee_json(p)));
}

static enum gz_err add_served_suit_to_home(struct customer_home_page_builder    *h,
                                           const struct customer_loan_with_suit *p)
{
    if (p->served.suit == NULL) return GZ_OK;
    json_t *row = home_suit_row_json(p);
    return json_array_append_new(h->suits, row) == 0 ? customer_app_add_amount_due(p, row)
                                                     : GZ_CORRUPT;
}

static json_t *home_loan_row_json(const struct customer_home_page_builder *h,
                                  const struct customer_loan_summary *l, const char *role,
                                  json_t *debtor)
{
    const int64_t late =
        l->overdue_since.year == 0 ? 0 : date_to_days(h->today) - date_to_days(l->overdue_since);
    return JSON_OBJECT_OF(
        PUT("borrowed_on", l->borrowed_on), PUT("is_drawn", l->is_drawn), PUT("role", role),
        PUT("debtor", debtor), PUT("left", l->outstanding_principal),
        PUT("overdue_days", l->lacks_default_day && late < 1 ? 1 : late),
        PUT_IF(intake_is_closed(), "has_service_ended", json_true()),
        PUT_IF(l->lacks_default_day, "lacks_default_day", json_true()),
        PUT("next_due", json_of_date_or_null(l->next_due)), PUT("reaches_today", l->is_up_to_date));
}

static bool is_judged_on_merits(const struct defendant_case_status *status)
{
    return status->may_see_decision && status->stage != PARTY_WITHDRAWN &&
           status->stage != PARTY_DEEMED_WITHDRAWN && status->stage != PARTY_DROPPED &&
           status->stage != PARTY_DISMISSED;
}

static enum gz_err add_loan_row_to_home(struct customer_home_page_builder    *h,
                                        const struct customer_loan_with_suit *p)
{
    const struct loan_facts         *f = &p->facts;
    const struct customer_loan_query ask = {
        f, suit_settings_interest_rules(h->context->suit_settings, f), h->today,
        p->payment_due.settled_notes};
    struct customer_loan_summary loan;
    TRY(customer_loan_summary_calculate(&ask, &loan));
    json_t *row = home_loan_row_json(h, &loan, customer_loan_role_name(p->customer.role),
                                     debtor_details_json(p));
    TRY(json_append(h->loans, row));
    TRY(json_put(row, "id", json_string(f->matter)));
    TRY(customer_app_add_amount_due(p, row));
    if (customer_may_negotiate_settlement(f, &p->customer))
        TRY(customer_app_add_settlement_summary(h->context, f, loan.overdue_since.year != 0, row));
    if (p->served.suit != NULL) TRY(json_put(row, "suit", json_string(p->served.reference)));
    if (!is_judged_on_merits(&p->served.party_status)) return GZ_OK;
    if (p->history != NULL && judgment_remainder_is_all_left(
                                  loan_history_suit_by_reference(p->history, p->served.reference)))
        return GZ_OK;
    /* After a judgment, show the debt under the judgment, not the principal in the bank's books. */
    json_t *judged = json_pack("{s:O?}", "owed", json_path_get(p->debt, "owed/today"));
    return json_put(row, "judged", judged);
}

/* Names the loan and whom to ask, for a customer who has no record in it. */
static enum gz_err add_ledger_loan_to_home(struct customer_home_page_builder    *h,
                                           const struct customer_loan_with_suit *p)
{
    const struct loan_facts     *f = &p->facts;
    const struct voucher_record *ledger = p->customer.party;
    const struct bytes branch = loan_field_value(f, ledger, "sub_branch"),
                       phone = suit_settings_repayment_account(h->context->suit_settings, f).phone;
    return json_append(
        h->ledger_loans,
        JSON_OBJECT_OF(PUT("contract_no", loan_field_value(f, ledger, "contract_no")),
                       PUT("role", customer_loan_role_name(p->customer.role)),
                       PUT_IF(branch.n > 0, "branch", branch), PUT_IF(phone.n > 0, "call", phone)));
}

static enum gz_err add_imported_case_to_home(struct customer_home_page_builder    *h,
                                             const struct customer_loan_with_suit *p)
{
    const struct litigation_context l = {
        .bank = h->context->bank, .db = h->context->db, .settings = h->context->suit_settings};
    const struct suit_in_history *known = NULL;
    if (p->history != NULL) TRY(known_case_find(&l, &p->facts, p->history, &p->customer, &known));
    if (known == NULL) return GZ_OK;
    return json_append(h->imported_cases, JSON_OBJECT_OF(PUT("court", known->court),
                                                         PUT("case_number", known->case_number)));
}

static enum gz_err load_and_add_loan_to_home(struct customer_home_page_builder *h,
                                             const uint8_t person[PERSON_HASH_SIZE],
                                             int64_t       matter_id)
{
    DEFER(loan_facts_fini) struct loan_facts                           f = {0};
    DEFER(customer_loan_with_suit_fini) struct customer_loan_with_suit p = {0};
    struct matter                                                      m;
    const char                                                        *why;
    TRY(matter_get_id(h->context->db, matter_id, &m));
    TRY(loan_facts_read(h->context->bank, h->context->db, false, bytes_str(m.handle), &f, &why));
    const enum gz_err e = customer_loan_with_suit_load(h->context, h->now, &f, person, &p);
    /* A correction may have removed the customer from the loan since it was indexed. */
    if (e != GZ_OK) return e == GZ_MISSING && p.customer.party == NULL ? GZ_OK : e;
    TRY(mark_court_data_stale_if_updates_missing(h->context->db, matter_id, &h->freshness));
    TRY(add_served_suit_to_home(h, &p));
    TRY(add_imported_case_to_home(h, &p));
    if (p.customer.has_no_record) return add_ledger_loan_to_home(h, &p);
    /* Hide the loan if an unrelated borrower's records carry the same contract number, because the
     * amounts could then be that other person's. */
    const bool has_stranger = loan_has_conflicting_borrowers(&p.facts);
    if (!has_stranger) TRY(add_loan_row_to_home(h, &p));
    h->unreadable_count += has_stranger || p.is_status_unreadable;
    return GZ_OK;
}

/* Adds each of the customer's loans. An unreadable loan is counted and does not hide the others. */
static enum gz_err add_customer_loans_to_home(struct customer_home_page_builder *h,
                                              const uint8_t person[PERSON_HASH_SIZE])
{
    struct customer_loans list;
    TRY(customer_loans_list(h->context->db, person, &list));
    for (size_t i = 0; i < list.n; i++) {
        const enum gz_err e = load_and_add_loan_to_home(h, person, list.ids[i]);
        if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
        if (e == GZ_OK || e == GZ_ERASED) continue;
        log_line(LOG_ERROR, "phone", "a loan cannot be shown: %s", err_name(e));
        h->unreadable_count++;
    }
    return GZ_OK;
}

/* Sets *is_behind if the index from people to their loans lags by more than INDEX_LATE_S seconds,
 * as it does while it is first built. The page must then not claim that the customer has no loan or
 * suit. */
static enum gz_err check_if_customer_loan_index_lags(struct db *db, struct time now,
                                                     bool *is_behind)
{
    DEFER(record_fini) struct record r = {0};
    struct party_change              change;
    const enum gz_err                e = person_index_next_change(db, &change);
    *is_behind = false;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (change.record_id == 0) return GZ_OK;
    TRY(record_get_head(db, change.record_id, &r));
    *is_behind = now.s - r.received_ms / 1000 > INDEX_LATE_S;
    return GZ_OK;
}

static enum gz_err add_service_shutdown_notice_flag(struct db *db, const uint8_t *person,
                                                    json_t *home)
{
    struct shutdown_notice_counts customer_counts;
    const enum gz_err             e = procedure_row_of_exit(db, &(struct procedure_row){0});
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(count_customers_by_shutdown_notice_state(db, person, &customer_counts));
    if (customer_counts.unsent == customer_counts.customers_n) return GZ_OK;
    return json_put(home, "has_exit_notice", json_true());
}

/* Sets "has_warning" if the bank has sent this customer a warning about an incident. The home page
 * shows the warning too, in case the notification never arrived. */
static enum gz_err add_flag_if_customer_warned_of_incident(struct db *db, const uint8_t *person,
                                                           json_t *home)
{
    const enum gz_err e = customer_message_check_exists(db, person, MESSAGE_INCIDENT);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return json_put(home, "has_warning", json_true());
}

enum gz_err customer_app_get_home_page(const struct customer_app_request *s, struct page_call *call,
                                       json_t **answer)
{
    DEFER(json_unref) json_t         *suits = json_array();
    DEFER(json_unref) json_t         *loans = json_array();
    DEFER(json_unref) json_t         *ledger_loans = json_array();
    DEFER(json_unref) json_t         *imported_cases = json_array();
    struct customer_home_page_builder h = {.context = s,
                                           .now = call->now,
                                           .today = date_in_beijing(call->now),
                                           .suits = suits,
                                           .loans = loans,
                                           .ledger_loans = ledger_loans,
                                           .imported_cases = imported_cases};
    uint8_t                           person[PERSON_HASH_SIZE];
    bool                              is_behind;
    TRY(customer_identity_hash_of_account(&call->who, person));
    TRY(check_if_customer_loan_index_lags(s->db, call->now, &is_behind));
    TRY(court_data_freshness_get(s->db, call->now, &h.freshness));
    TRY(add_customer_loans_to_home(&h, person));
    *answer = json_pack("{s:O, s:O, s:I, s:b, s:o}", "suits", suits, "loans", loans, "unread",
                        (json_int_t)h.unreadable_count, "is_behind", is_behind, "court_news",
                        customer_app_court_sync_status_json(&h.freshness));
    if (*answer == NULL) return GZ_MEMORY;
    if (json_array_size(ledger_loans) > 0)
        TRY(json_put(*answer, "ledger_loans", json_incref(ledger_loans)));
    if (json_array_size(imported_cases) > 0)
        TRY(json_put(*answer, "imported_cases", json_incref(imported_cases)));
    if (intake_is_closed()) TRY(json_put(*answer, "has_service_ended", json_true()));
    TRY(add_flag_if_customer_warned_of_incident(s->db, person, *answer));
    return add_service_shutdown_notice_flag(s->db, person, *answer);
}
