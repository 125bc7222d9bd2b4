/* Uploads the files of each suit (case_file_list.h) to the courts' case system. Before each attempt
 * the platform asks whether the case system already has the file, so none is sent twice. */
#pragma once
#include "app/court/case_system/file_exchange_job.h"
#include "app/court/file_list/case_file_list.h"

/* Returns why the case system's interface cannot take this file, so that a clerk must import it by
 * hand. Returns NULL if the file can be sent. */
const char *case_file_unsendable_reason(const struct case_system_config *s,
                                        const struct case_file_item_row *item);
/* Queues the files that were left for manual import but can now be sent, and those that the case
 * system had refused. Call once at start-up, since the configuration may have changed. Sending
 * starts only after a delay, because an upload by the previous process may still be under way. */
enum gz_err case_files_requeue_at_startup(const struct file_exchange_job *c);
/* Sends the next file that is due to the case system. GZ_MISSING: no file is due. GZ_BUSY: the case
 * system did not answer. */
enum gz_err case_files_send_next_to_case_system(struct file_exchange_job *c);
