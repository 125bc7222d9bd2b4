/* Processes the finished robot tasks that together collected one loan's data from the bank's
 * systems. Their results are merged, recorded as evidence (record kind case.collection), and stored
 * encrypted for drafting the suit. */
#pragma once
#include "app/robot/downloaded_document_ocr.h"
#include "app/robot/robot_task_control.h"
#include "document/font.h"

struct robot_result_gathering_context {
    /* The context for the robot functions. Only the calling thread may use its database
     * connection. */
    struct robot_task_context task_context;
    struct fonts             *fonts;
    struct document_ocr_reader
         *ocr_reader; /* OCR for images and contracts. The caller closes it. */
    void *ctx;
    /* Called after the collected data was recorded as evidence, to trigger submitting it to the
     * chain. */
    void (*on_recorded)(void *ctx);
};

/* Merges and stores the results of the next loan whose robot tasks have all ended. *found_loan says
 * whether there was one. GZ_BUSY: the clock is not trusted at the moment. */
enum gz_err merge_robot_results_of_next_loan(const struct robot_result_gathering_context *g,
                                             struct time now, bool *found_loan);
