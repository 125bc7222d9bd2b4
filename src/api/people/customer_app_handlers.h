/* The request handlers of the customers' mobile app, and their shared helpers. The routes are in
 * customer_app_routes.h. */
#pragma once
#include "api/people/customer_app_routes.h"
#include "app/litigation/filing/payment_instructions.h"
#include "app/loan/loan_party_roles.h"

/* The bank, database session and settings that one request from the customers' mobile app uses. */
struct customer_app_request {
    const struct bank *bank;
    struct db         *db;
    const json_t      *suit_settings; /* The bank's litigation settings; may be NULL. */
};

/* What the phone pages know about one customer's loan, and about its suit if one was served on the
 * customer. */
struct customer_loan_with_suit {
    struct suit_served_on_defendant served; /* served.suit is NULL if no suit was served. */
    /* True if the status stored from the court is unreadable, so that a suit may or may not
     * exist. */
    bool                            is_status_unreadable;
    struct loan_facts               facts;
    struct loan_customers           customers;
    struct person_role_in_loan      customer; /* one of them */
    struct loan_history        *history; /* The loan's history; NULL if it cannot be calculated. */
    struct payment_instructions payment_due;
    /* How current the data from the court are. Set only if a suit was served. */
    struct court_data_freshness freshness;
    /* The debt as shown to the defendant (debt_shown_to_defendant.h). Set only if a suit was
     * served. */
    json_t                     *debt;
};
void customer_loan_with_suit_fini(struct customer_loan_with_suit *s);

/* Finds the person's role in the loan, and loads its history, the suit served on him (if any) and
 * the amount owed. Takes ownership of *facts. *out must start as {0}. GZ_MISSING: he is no party.
 */
enum gz_err customer_loan_with_suit_load(const struct customer_app_request *s, struct time now,
                                         struct loan_facts              *facts,
                                         const uint8_t                   person[PERSON_HASH_SIZE],
                                         struct customer_loan_with_suit *out);
/* Adds to a response the amount that the customer should pay now (`pay`), its ground
 * (`pay_ground`), and any `instalments` under a mediation statement (调解书). */
enum gz_err customer_app_add_amount_due(const struct customer_loan_with_suit *p, json_t *answer);
/* Decodes the hash that identifies a customer. It is stored as the name of the customer's
 * account. */
enum gz_err customer_identity_hash_of_account(const struct account *who,
                                              uint8_t               out[PERSON_HASH_SIZE]);
/* Returns whether the case is still pending, so that the defendant can still respond. */
bool        served_suit_is_pending(const struct suit_served_on_defendant *s);
/* These three return new JSON values for the customers' mobile app:
 * - the suit's stage, with dates and amounts;
 * - the customer's guarantee as the complaint states it, or null;
 * - when the data were last fetched from the court. */
json_t     *customer_app_suit_status_json(const struct customer_loan_with_suit *p);
json_t     *customer_app_guarantee_json(const struct customer_loan_with_suit *p);
json_t     *customer_app_court_sync_status_json(const struct court_data_freshness *freshness);
/* Returns "borrower", "owner", "guarantor" or "pledger". */
const char *customer_loan_role_name(enum loan_participant_role r);

enum gz_err customer_app_get_home_page(const struct customer_app_request *s, struct page_call *call,
                                       json_t **answer);
enum gz_err customer_app_suit_json(const struct customer_app_request    *s,
                                   const struct customer_loan_with_suit *p, json_t **answer);
enum gz_err customer_app_claim_calculation_json(const struct customer_loan_with_suit *p,
                                                json_t                              **answer);
/* Sends evidence item n, counting from 1, or its certificate. GZ_DENIED: it is another person's
 * identity document. */
enum gz_err customer_app_send_evidence_item(const struct customer_app_request    *s,
                                            const struct customer_loan_with_suit *p,
                                            size_t item_number, bool is_certificate,
                                            struct page_call *call);
/* Returns how long after its event an evidence item was recorded on the chain, as a new JSON
 * reference, or NULL if that is unknown. */
json_t     *customer_app_evidence_recording_delay_json(const struct customer_app_request    *s,
                                                       const struct customer_loan_with_suit *p,
                                                       const json_t *evidence_item);
/* Returns whether the item is another person's identity document. A defendant can see such a
 * document only at the court. */
bool evidence_is_others_id_document(const struct customer_loan_with_suit *p, const json_t *item);

/* Returns whether this person may negotiate a settlement for the borrower. */
bool        customer_may_negotiate_settlement(const struct loan_facts          *f,
                                              const struct person_role_in_loan *customer);
/* Adds the state of the settlement negotiations to a loan's row on the customer's home page, if
 * negotiations have begun or the loan is overdue. */
enum gz_err customer_app_add_settlement_summary(const struct customer_app_request *v,
                                                const struct loan_facts *f, bool is_overdue,
                                                json_t *loan);
/* These two show a loan's settlement offers and act on them. `site` is a struct
 * customer_app_context *. */
enum gz_err customer_app_get_settlement(void *site, struct page_call *call, json_t **answer);
enum gz_err customer_app_post_settlement_action(void *site, struct page_call *call,
                                                json_t **answer);
