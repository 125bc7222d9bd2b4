/* Check 7 of a certificate, against the authorities whose certificates were given. */
#pragma once
#include "core/verify.h"
#include "document/signature/timestamp_token.h"

/* What tokens that hold say. */
struct seen_timestamps {
    size_t           n;
    struct timestamp list[CERTIFICATE_TIMESTAMPS_MAX];
};
/* The report must not be invalid. GZ_MEMORY. */
enum gz_err check_timestamps(const struct signature_roots *authorities, struct verify_report *r,
                             struct seen_timestamps *out);
