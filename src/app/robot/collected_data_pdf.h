/* Renders the data that robots collected as a PDF for a court, showing the web page that each value
 * came from. Attached are the same data as JSON, the screenshots, and the downloaded files that are
 * not yet recorded as evidence. */
#pragma once
#include <jansson.h>

#include "base/time.h"
#include "document/font.h"

struct collected_file {
    struct buf name, content; /* The file's name and content, which this struct owns. */
    /* A screenshot's ID, by which the collected data refers to it. 0: a downloaded file. */
    int64_t    screenshot_id;
};
void collected_files_free(struct collected_file *list, size_t n);

/* Appends a PDF of the data that robots collected about a loan. `collected` has the format of
 * app/record/robot_collected_data.h. */
enum gz_err collected_data_render_pdf(struct fonts *fonts, const json_t *collected,
                                      const struct collected_file *files, size_t n, struct time now,
                                      struct buf *out);
