/* Handles POST /control/court, the court staff's commands on the platform's local socket. Each call
 * carries a user and password; access to the socket alone grants nothing. */
#pragma once
#include <pthread.h>

#include "app/court/desk/staff_filing_actions.h"
#include "host/http_server.h"

enum { COURT_DESK_BODY_MAX = 32 * 1024 * 1024 }; /* Leaves space for a ruling's PDF in Base64. */

struct court_staff_api_context {
    const struct court *court;
    /* Serialises the actions of court staff and imports from the blockchain, so that they never
     * overlap. */
    pthread_mutex_t     action_lock;
    /* Serialises password checks, so that a failure is counted before the next attempt. */
    pthread_mutex_t     sign_in_lock;
    void               *ctx;
    /* Called when there may be new work to send to the court's case management system. */
    void (*on_case_system_work)(void *ctx);
    const char *(*publish_state)(void *ctx);
    /* Returns whether writing to the blockchain has stopped because the court platform's database
     * lacks entries that the chain has. */
    bool (*needs_chain_import)(void *ctx);
    void (*on_chain_imported)(void *ctx);
};
/* Carries out an authenticated staff member's action on a filing, and sets *answer to the filing's
 * new status. The caller must hold s->action_lock. */
enum gz_err court_staff_run_filing_action(struct court_staff_api_context    *s,
                                          struct court_staff_context        *d,
                                          const struct staff_action_request *o, json_t **answer,
                                          struct buf *why);
/* Reads a staff member's action on a filing from a JSON request, and carries it out. */
enum gz_err court_staff_run_action_from_json(struct court_staff_api_context *s,
                                             struct court_staff_context *d, const json_t *request,
                                             json_t **answer, struct buf *why);
/* Reports as JSON whether the court platform's database agrees with the blockchain:
 * - "stopped": whether filing receipts are no longer written to the chain.
 * - "wants_import": whether importing the platform's own submissions from the chain would fix that.
 * - "cases": this court's cases that a database restore lost (cases_lost_in_restore.h).
 * - "lost", "lost_since": how many of the platform's records exist only on the chain, and since
 * when. */
enum gz_err court_chain_sync_status_json(const struct court_staff_api_context *s,
                                         const struct permission_request *permit, json_t **answer);
enum gz_err court_staff_handle_command(void *ctx, const struct http_request *r,
                                       struct http_reply *reply);
