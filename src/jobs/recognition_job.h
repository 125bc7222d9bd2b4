/* The thread that reads scanned papers, one page at a time and behind all other work of the
 * process. The engine takes 300 MB: it is opened when a paper waits, and closed once none has for
 * some minutes. */
#pragma once
#include "app/litigation/brought/scan_halt.h"
#include "app/litigation/filing/seal_pile.h"
#include "app/litigation/litigation.h"

struct recognition_options {
    const char        *engine; /* as recognition_open */
    const char        *rules;  /* a file in place of data/recognition/papers.yaml; "" none */
    struct seal_piles *piles;  /* of stamped papers, which go first: a person waits for them */
};
struct recognition_job;
/* l: without db. The texts of o are the caller's until close. halt: says why papers wait, while it
 * tries again. */
enum gz_err recognition_job_open(const struct litigation *l, const struct recognition_options *o,
                                 struct scan_halt *halt, struct recognition_job **out);
void        recognition_job_close(struct recognition_job **j); /* for DEFER; ends the thread */
