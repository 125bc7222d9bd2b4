/* Passes the reason why OCR is stalled from the OCR thread to the HTTP handlers. */
#pragma once
#include <pthread.h>

#include "base/buf.h"

struct ocr_stall_reason {
    pthread_mutex_t lock;
    struct buf      why; /* text for users; empty: OCR is not stalled */
};
void ocr_stall_reason_init(struct ocr_stall_reason *h);
void ocr_stall_reason_fini(struct ocr_stall_reason *h); /* call after the last use by any thread */
/* Sets the reason. An empty `why` means that OCR is running again. */
void ocr_stall_reason_set(struct ocr_stall_reason *h, struct bytes why);
enum gz_err ocr_stall_reason_get(struct ocr_stall_reason *h,
                                 /* Appends to `why` the reason why OCR is stalled. */
                                 struct buf              *why);
