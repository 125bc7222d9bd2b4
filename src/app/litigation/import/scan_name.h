/* Reads from a scan's file name whose it is. app/loan/paper_name.h then reads what it is. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"
#include "base/err.h"

struct scan_name_query {
    const char *path; /* with its folders */
    struct date today;
    /* It is asked about each part of the path that could be a whole number. */
    enum gz_err (*is_contract)(void *ctx, struct bytes text, bool *out);
    void *ctx;
};
/* The texts point into the path. At least one is there, unless the scan is unusable. */
struct scan_name {
    struct bytes contract_no, person; /* an identity number or a credit code */
    const char  *unusable_because;    /* cause and remedy in Chinese, or NULL */
};
enum gz_err scan_name_read(const struct scan_name_query *q, struct scan_name *out);
