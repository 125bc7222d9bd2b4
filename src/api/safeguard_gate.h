/* The routers' check of training, reason and one-time code (compliance/safeguard.h). A client that
 * is refused with `reason` or `code` repeats its request with the header X-Reason or X-Code. */
#pragma once
#include "api/page_site.h"
#include "app/people/assurance.h"
#include "store/db/db_pool.h"

/* Needs the call's request, body, permit, time and reply. Only named accounts are checked.
 * GZ_DENIED: the refusal is written. */
enum gz_err safeguard_gate_pass(struct db_pool *pool, struct page_call *call,
                                struct assurance *assurance);
/* Writes the refusal of a verdict from VERDICT_SAME_PERSON on. */
enum gz_err safeguard_gate_refuse(struct page_call *call, enum verdict verdict, const char *detail);
