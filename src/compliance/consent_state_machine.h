/* The state machine for one person's consents on one loan, and for that person's requests about
 * personal data. No I/O. */
#pragma once
#include "compliance/consent.h"
#include "compliance/state_machine_common.h"

enum { CONSENT_SHOWN_S = 30 * 60 };

/* Stands for the loan contract in enum agreement, by reusing the enum's "none" value. */
#define AGREEMENT_CONTRACT AGREEMENT_NONE
/* The agreements' names, indexed by enum agreement; ends with NULL. */
extern const char *const agreement_keys[];
const char              *agreement_title(enum agreement a);

struct consent_items {
    struct bytes *all;
    size_t        n;
};
bool consent_items_contain(struct consent_items items, struct bytes item);

/* One approved version of an agreement's text, such as a consent to credit inquiries. */
struct agreement_version {
    enum agreement       agreement;
    struct bytes         version, sm3;
    struct date          effective_on;
    struct consent_items required_items, optional_items;
};
struct published_agreement_versions {
    struct agreement_version *all;
    size_t                    n;
};
/* Returns the agreement's version that took effect most recently, or NULL if none has. Of versions
 * with the same start date, the last in the list wins. */
const struct agreement_version *agreement_version_in_force(
    struct published_agreement_versions versions, enum agreement a, struct date today);

enum consent_grant_state { GRANT_NONE, GRANT_LIVE, GRANT_WITHDRAWN, GRANT_OVER };
extern const char *const grant_state_keys[];
struct consent_grant_status {
    enum consent_grant_state state;
    struct date  until; /* The consent's last day; year 0 means that it does not expire. */
    struct bytes shown_version;
    /* When the customer was last shown the agreement's text, and the effects of withdrawing
     * consent. Zero means never. */
    struct time  shown_at, withdrawal_previewed_at;
};

/* What a customer can request about their personal data. The database stores these numbers, and
 * those of the requests' results, so add new values only at the end. */
enum personal_data_request_type {
    DATA_REQUEST_COPY,
    DATA_REQUEST_CORRECT,
    DATA_REQUEST_CREDIT,
    DATA_REQUEST_ERASE,
    DATA_REQUEST_EXPLAIN
};
enum personal_data_request_outcome { DATA_REQUEST_DONE, DATA_REQUEST_PARTLY, DATA_REQUEST_REFUSED };
enum personal_data_request_stage {
    DATA_REQUEST_UNASKED,
    DATA_REQUEST_PENDING,
    DATA_REQUEST_CLOSED
};
extern const char *const data_request_type_keys[], *const data_request_result_keys[];
struct personal_data_request_status {
    enum personal_data_request_stage state;
    enum personal_data_request_type  request_type;
    struct date                      asked_on;
};
/* Returns the deadline for the bank's answer to a customer's personal data request. */
struct date personal_data_request_deadline(const struct personal_data_request_status *w);

struct customer_consents {
    struct published_agreement_versions texts;
    bool                                is_contract_active;
    struct time                         last_event_at; /* time of the last accepted event */
    struct consent_grant_status         of[AGREEMENTS];
    /* The personal data request that the next event concerns. The caller sets it. */
    struct personal_data_request_status request;
};

/* The events that change a customer's consents and data requests. Each event's comment names the
 * fields of consent_event that it uses, and the STEP_ codes with which it may be refused. */
enum consent_event_kind {
    /* Shows the customer an agreement's text (fields agreement, version, sm3). Refused if that
     * version is not in force (STEP_TEXT). */
    CONSENT_SHOW,
    /* Gives consent to an agreement. Refused if:
     * - the agreement is the loan contract (STEP_CONTRACT), or was not just shown (STEP_NOT_SHOWN);
     * - the chosen purposes do not fit it (STEP_ITEMS), or the end date has passed (STEP_PAST). */
    CONSENT_GIVE,
    CONSENT_PREVIEW_WITHDRAWAL, /* Shows what withdrawing `agreement` would stop. */
    /* Withdraws consent (field agreement). Refused unless the customer was just shown the
     * consequences (STEP_NOT_SHOWN). */
    CONSENT_WITHDRAW,
    /* Expires the consent to `agreement`. Refused until after its last day (STEP_EARLY). */
    CONSENT_EXPIRE,
    CONSENT_OPEN_REQUEST, /* Opens a customer's personal data request (field request_type). */
    /* Answers a data request (fields outcome, has_ground). A full or partial denial is refused
     * unless it gives a reason (STEP_GROUND). */
    CONSENT_ANSWER_REQUEST,
};
extern const struct state_machine_event_rule consent_rows[];

struct consent_event {
    enum consent_event_kind            kind;
    struct event_actor                 by;
    enum agreement                     agreement;
    struct bytes                       version, sm3;
    struct consent_items               items;
    struct date                        until;
    enum personal_data_request_type    request_type;
    enum personal_data_request_outcome outcome;
    bool                               has_ground;
};
enum event_refusal consent_handle_event(struct customer_consents *c, const struct consent_event *e,
                                        struct consent_event_side_effects *effects);
/* Lists the uses of personal data, such as credit inquiries, that a withdrawal would stop. */
void consent_list_effects_of_withdrawal(const struct customer_consents *c, enum agreement a,
                                        struct consent_event_side_effects *effects);
