/* Reports whether a flow step that must run only once, such as submitting a filing, has left a
 * duplicate on the website. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

enum duplicate_submission_outcome {
    FLOW_DUPLICATE_NONE,     /* There is no duplicate, so nothing is reported. */
    FLOW_DUPLICATE_FOUND,    /* The site has a duplicate. */
    FLOW_DUPLICATE_UNCHECKED /* It is unknown whether the site has a duplicate. */
};
/* Sets *worst to the worst result of the duplicate checks on a robot's submissions (`submissions`
 * may be NULL). Adds a sentence to *why for each submission that has a duplicate or could not be
 * checked. */
enum gz_err flow_report_duplicate_submissions(const json_t                      *submissions,
                                              enum duplicate_submission_outcome *worst,
                                              struct buf                        *why);
