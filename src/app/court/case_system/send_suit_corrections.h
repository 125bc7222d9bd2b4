/* Sends a suit's data to the case system again after a correction or a granted amendment. The
 * request replaces all values, so it is safe to repeat. If the mapping file has no `update_path`,
 * or the case system refuses the request, a clerk gets the task of correcting the data there by
 * hand. */
#pragma once
#include "app/court/case_system/file_exchange_job.h"
#include "store/court/case_system_sync_state.h"

/* Computes a keyed hash of the suit's values, by which a later change to them is detected. */
enum gz_err suit_hash_values_sent_to_case_system(const struct case_system_config *s,
                                                 const struct filing_row         *suit,
                                                 const struct filing_content     *content,
                                                 struct hash                     *out);
/* Takes the next changed suit and sends its new data to the case system. If the case system does
 * not accept updates, a clerk must enter the change by hand. GZ_MISSING: no suit is waiting.
 * GZ_BUSY: the case system did not answer. */
enum gz_err suit_correction_send_next_to_case_system(const struct file_exchange_job *c);
/* Records that the clerk has corrected the suit in the case system by hand. `seen_change_count` is
 * the number of changes to the suit when the clerk opened the task. GZ_CONFLICT, with *why: there
 * is no such task, or the suit has changed again. */
enum gz_err suit_correction_confirm_done_by_hand(const struct court_staff_context *d,
                                                 int64_t suit_id, int64_t seen_change_count,
                                                 struct buf *why);
/* Records that the clerk has marked the suit's file `file_number` in the case system as not to be
 * served on defendants. The case system had received the file without that mark. GZ_CONFLICT, with
 * *why: there is no such task. */
enum gz_err case_file_record_marked_do_not_serve(const struct court_staff_context *d,
                                                 int64_t suit_id, int64_t file_number,
                                                 struct buf *why);
