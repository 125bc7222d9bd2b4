/* Document time stamps of a PDF (ETSI.RFC3161, ISO 32000-2 section 12.8.5): an authority says that
 * all before one was there at its time. */
#pragma once
#include "document/signature/pdf_signature_list.h"
#include "document/signature/timestamp_token.h"

struct pdf_timestamps {
    unsigned n;       /* all of them */
    unsigned altered; /* of other bytes than these */
    unsigned valid;   /* by a trusted authority: they stand in list */
    struct {
        size_t      behind; /* the bytes before this place were there */
        struct time time;
    } list[PDF_SIGNATURES_MAX];
};
/* Verifies those that the list has and takes them out of it. GZ_MEMORY. */
enum gz_err pdf_timestamps_check(struct bytes pdf, struct pdf_signature_list *all,
                                 const struct signature_roots *roots, struct time now,
                                 struct pdf_timestamps *out);
/* The earliest time at which the bytes up to end were there. False: none proves it. */
bool        pdf_timestamps_prove(const struct pdf_timestamps *t, size_t end, struct time *out);
