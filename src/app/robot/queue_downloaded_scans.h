/* Queues the scanned documents that robots downloaded, so that they are read by OCR and recorded as
 * evidence. */
#pragma once
#include "app/robot/gather_task_results.h"

/* The merged results of the robot tasks that were requested together for one loan. */
struct merged_task_results {
    int64_t      matter_id;
    struct bytes contract_no;
    json_t *collected_data; /* The data that the robots read (format: robot_collected_data.h). */
    json_t *ocr_results; /* The OCR results of unrecorded files, keyed by each file's SM3 hash. */
};

/* Queues the downloaded scans that are not yet recorded as evidence, each with its OCR result. Call
 * it in a transaction, before the downloads are deleted. */
enum gz_err queue_downloaded_scans(const struct robot_result_gathering_context *g,
                                   const struct merged_task_results *r, struct time now);
