/* Sends follow-up filings (motions, appeals and so on) to the courts' case system, each exactly
 * once, after the suit has a case number. The case system reports its ruling in an event, and is
 * also polled because events can be lost. If court staff rule here as well, the first ruling
 * counts. Only the kinds of filing configured in the mapping file ("requests", "request_path") are
 * sent. If withdrawals are not among them, each becomes a clerk's task. */
#pragma once
#include "app/court/case_system/case_system_sync.h"
#include "app/court/filing_status.h"

/* Sends the next motion or other follow-up filing that is due to the case system, or polls for its
 * ruling. *was_due is set if there was one. */
enum gz_err motion_send_or_poll_next(const struct court *c, const struct case_system_config *s,
                                     struct db *db, struct http_client *http, bool *was_due);

struct case_motion_ruling {
    /* the receipt ID of the motion or other follow-up filing that is ruled on */
    const char *receipt_id;
    enum court_filing_state
                new_state; /* the ruling: COURT_ACCEPTED (motion granted) or COURT_REFUSED */
    const char *when;      /* the time of the ruling; NULL if not reported */
    /* true if the case system did not report the ruling itself, only a procedural step that implies
     * it */
    bool        is_implied;
};
/* Translates the case system's code for a ruling, `code`, into COURT_ACCEPTED or COURT_REFUSED.
 * Returns false if the mapping does not list the code as a ruling. */
bool        case_system_parse_ruling_code(const struct case_system_config *s, const json_t *code,
                                          enum court_filing_state *out);
/* Applies the case system's ruling on a motion or other follow-up filing of this suit. Call inside
 * a transaction. The suit may change, so the caller must read it again. */
enum gz_err motion_apply_case_system_ruling(const struct court *c, struct db *db, int64_t suit_id,
                                            const struct case_motion_ruling *a);
/* Sets *out if `asset_number` is higher than every asset number in the suit's motions to freeze
 * assets. *out is false if the suit has no such motion. */
enum gz_err asset_number_exceeds_freeze_motions(const struct court *c, struct db *db,
                                                const struct filing_row *suit,
                                                uint64_t asset_number, bool *out);
