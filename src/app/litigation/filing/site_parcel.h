/* What a robot hands in on a court's site with one filing: the fields, and the papers as PDF files
 * that a site takes, few and small. */
#pragma once
#include "app/litigation/filing/site_application.h"
#include "app/litigation/litigation.h"
#include "store/litigation/suit.h"

struct site_paper {
    const char *slot; /* 起诉状: where it goes, as flows/words.yaml calls it */
    char        name[64];
    struct buf  pdf;
};
struct site_parcel {
    struct buf         contract_no;
    json_t            *application; /* owned */
    size_t             n;
    struct site_paper *papers;
};
void        site_parcel_fini(struct site_parcel *p); /* for DEFER */
/* GZ_CONFLICT: a site would not take it as it is; *why says what is missing. */
enum gz_err site_parcel_make(const struct litigation *l, struct opened_suit *s,
                             const struct suit *stored, struct site_parcel *out, struct buf *why);
