/* Looks for records that do not find their loan, while intake rests. */
#pragma once
#include "app/bank.h"

struct stray_job_options {
    const struct bank *bank;
    int                files_in_minute; /* as of strays_told_until */
    const char        *done;            /* the watched folder's results; "": there is none */
};
struct stray_job;
enum gz_err stray_job_open(const struct stray_job_options *o, struct stray_job **out);
void        stray_job_close(struct stray_job **j); /* for DEFER */
