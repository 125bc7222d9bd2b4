/* Handles the plaintiff's requests in an existing suit. A judge grants or refuses a request to
 * withdraw, to amend or to freeze assets. An appeal or a request for enforcement is only
 * registered. A request has the state `received` until it is decided. */
#pragma once
#include "app/court/filing_status.h"

/* Whether a filing of this kind about this suit has to wait for a ruling. */
bool        suit_request_needs_ruling(const struct filing_row *suit, struct bytes kind);
/* Whether the request is an appeal, or is about enforcement. The court merely registers these,
 * whereas a judge grants other requests. */
bool        suit_request_is_for_clerk(const struct filing_row *request);
/* A statement of payments (履行情况说明) is registered, and cannot be refused. */
bool        suit_request_is_statement(const struct filing_row *request);
/* Updates a suit after the court has granted, registered or refused one of the plaintiff's
 * requests. request->state must already hold that outcome. The details for the suit's docket entry
 * are borrowed from `ruling`. Call inside a transaction. GZ_CONFLICT: the suit has already ended in
 * another way. */
enum gz_err suit_request_apply_ruling(const struct court *c, struct db *db,
                                      const struct filing_row         *request,
                                      const struct docket_entry_draft *ruling);
/* Marks a plaintiff's pending request as accepted when a new docket entry shows that it was carried
 * out: its asset was frozen, its appeal was accepted, or enforcement has begun. Call inside a
 * transaction. */
enum gz_err suit_accept_requests_fulfilled_by_entry(const struct court *c, struct db *db,
                                                    const struct filing_row         *suit,
                                                    const struct docket_entry_draft *docket_step);
/* Whether the filing requests a mediation statement (调解书). */
bool        suit_request_is_settlement(const struct filing_row *request);
/* If `request` asks for a mediation statement (调解书), withdraws any earlier such request that is
 * still pending. Call inside a transaction. */
enum gz_err withdraw_older_settlement_requests(struct db *db, const struct filing_row *request,
                                               struct time now);
/* Grants the suit's pending withdrawal requests, after a judge has allowed the withdrawal. Call
 * inside a transaction. */
enum gz_err suit_grant_pending_withdrawal_requests(struct db *db, const struct filing_row *suit,
                                                   const struct docket_entry_draft *ruling);
/* Moves the pending requests of a transferred suit to its new court. Call inside a transaction. */
enum gz_err suit_requests_move_to_new_court(struct db *db, const struct filing_row *suit,
                                            const struct docket_entry_draft *transfer);
