/* Optional features of the courts' filing API that were added after its first release. The court
 * platform announces them as `capabilities` in GET /v1/policy. They depend on the platform's
 * software version, so they are not part of a court's filing rules. Pure.
 *
 * To add one, add a value here and a row in court_api_capabilities.c, and list the name in
 * docs/api/filing.md. A released name never changes. */
#pragma once
#include "base/bytes.h"

enum court_capability {
    /* The court platform understands records that give only an event's date, without a time, when
     * it checks whether evidence was recorded late. */
    COURT_CAN_READ_DAY_FIELDS,
    /* The court accepts filings that respond to the defendants' documents. */
    COURT_CAN_TAKE_RESPONSES,
    /* The court accepts a payment plan in a request for a court-approved settlement (调解书), and
     * lets a new request replace an earlier one. */
    COURT_CAN_TAKE_PLANS,
    /* The court accepts several small files in one request, POST /v1/files. */
    COURT_CAN_TAKE_SMALL_FILES,
    /* The court accepts the elements of award_elements.h. */
    COURT_CAN_TAKE_AWARD_ELEMENTS,
    /* The court accepts the elements about a complaint that declares the loan due. */
    COURT_CAN_READ_DUE_BY_COMPLAINT,
    /* The court repeats a calculation that starts from the bank's books. */
    COURT_CAN_READ_BOOKS,
    COURT_CAPABILITIES,
};
/* The limits of POST /v1/files: the most files in one request, and the most bytes in each. */
enum { COURT_SMALL_FILES_MAX = 128, COURT_SMALL_FILE_BYTES = 16 * 1024 };

/* The set of optional API features that a court supports. {0} is the empty set. */
struct court_capabilities {
    uint32_t bits;
};

const char *court_capability_api_name(enum court_capability c);
/* Returns the Chinese warning to show if the court platform lacks this API feature, or NULL if none
 * is needed. A missing feature with a warning also raises the alarm court_outdated. */
const char *court_capability_missing_warning(enum court_capability c);

bool court_capabilities_have(struct court_capabilities set, enum court_capability c);
void court_capabilities_add(struct court_capabilities *set, enum court_capability c);
/* Adds the capability with this name to the set. An unknown name comes from a newer platform, and
 * is ignored. */
void court_capabilities_add_named(struct court_capabilities *set, struct bytes name);
