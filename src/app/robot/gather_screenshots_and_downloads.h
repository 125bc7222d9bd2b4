/* Processes the screenshots and downloads of one loan's robot tasks. It finds out which files are
 * already recorded, and reads identity documents and contracts by OCR. */
#pragma once
#include "app/robot/collected_data_pdf.h"
#include "app/robot/queue_downloaded_scans.h"

struct gathered_files {
    size_t                 n, capacity, total_bytes;
    /* The screenshots that the collected data refers to, and the downloaded files that are not yet
     * recorded as evidence. */
    struct collected_file *files;
    /* The OCR results of the downloaded files that are not yet recorded as evidence. */
    json_t                *ocr_results;
};
void gathered_files_fini(struct gathered_files *f);

/* Adds the robots' files, and the data that OCR read from them, to r->collected_data. */
enum gz_err gather_screenshots_and_downloads(const struct robot_result_gathering_context *g,
                                             const struct merged_task_results            *r,
                                             struct gathered_files                       *out);
