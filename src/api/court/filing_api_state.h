/* The state that the handlers of the courts' filing API share. */
#pragma once
#include <pthread.h>

#include "api/court/filing_api_routes.h"
#include "app/court/filer_encryption_key.h"

/* Limits the total bytes of all request bodies being received. */
enum { COURT_BODIES_MAX = 256 * 1024 * 1024 };

/* One organisation's request counts, for its rate and concurrency limits. An organisation with
 * several signing keys is counted at the array index of its first key. */
struct filer_request_counts {
    int64_t  current_second;
    unsigned requests_this_second, running_requests;
};
struct filing_api_state {
    struct filing_api_options    options;
    pthread_mutex_t              lock; /* Guards the request counts and the reserved bytes. */
    struct filer_request_counts *request_counts; /* The request counts for rate limiting, with one
                                                    element per registered signing key. */
    uint64_t                     reserved_body_bytes;
};

/* Counts a request. Returns false if the organisation exceeds its rate or concurrency limit. After
 * true, the caller must call filing_api_end_request. */
bool filing_api_admit_request(struct filing_api_state *s, const char *organisation,
                              struct time now);
void filing_api_end_request(struct filing_api_state *s, const char *organisation);
/* Reserves `size` bytes for a request body. Returns false if that would exceed COURT_BODIES_MAX. */
bool filing_api_reserve_body_memory(struct filing_api_state *s, size_t size);
void filing_api_release_body_memory(struct filing_api_state *s, size_t size);
