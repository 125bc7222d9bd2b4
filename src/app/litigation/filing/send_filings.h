/* Sends queued filings to the court's API. It uploads their files, sends the filings in batches
 * with one line of JSON each, and asks for the status of those whose response was lost. Each
 * filing's state is stored before its request is sent, so a crash can leave the outcome unknown but
 * never files a suit twice. Use from one thread only. */
#pragma once
#include "app/bank.h"
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/litigation_context_pool.h"
#include "host/request_pacer.h"
#include "store/litigation/filing.h"

enum { SEND_TOGETHER_MAX = 1000 };

struct filing_sender {
    const struct bank      *bank;
    struct db              *db;
    /* Used to ask the gate before sending (waiting_filing.h). If NULL, that is skipped. */
    struct litigation_pool *litigation_pool;
    struct court_client     client;
    struct court_limits     limits;
    /* The platform lacks a capability (court_api_capabilities.h), so queued filings wait. */
    bool                    is_court_outdated;
    struct request_pacer    upload_pacer;
    /* When to fetch the court's filing rules again (clock_monotonic_ms) */
    int64_t                 next_rules_fetch_ms;
    /* No requests are sent until this time, because the court is failing or refusing them. */
    int64_t                 paused_until_ms;
    /* Set if a response from the court may not have been stored.
     * filings_mark_in_flight_as_unanswered must then run before anything more is sent. */
    bool                    may_have_lost_responses;
    /* Stops an outdated motion from being sent. This is a callback because this module may not
     * depend on the module for motions. Set it whenever `litigation_pool` is set. */
    enum gz_err (*hold_motion_if_outdated)(const struct litigation_context *l,
                                           const struct filing             *f);
};

/* Marks the requests that were in flight when the process ended as unanswered. Call this before the
 * first filings_send. */
enum gz_err filings_mark_in_flight_as_unanswered(struct db *db);
/* Sends or queries the filings that are due. A paused sender does nothing. */
enum gz_err filings_send(struct filing_sender *s);
/* Pauses the sender or updates alarms if a response shows that the court is failing or refusing.
 * Call this after each request to the court. */
void        filing_sender_update_backoff(struct filing_sender *s, const struct court_answer *a);
bool        filing_sender_is_paused(const struct filing_sender *s);
