/* Shows, gives or withdraws a customer's consent, in the phone UI or at the bank's counter. */
#pragma once
#include "app/privacy/data_subject.h"

/* Performs the consent action named in the request's field "act": show, give, withdraw, or foresee
 * (note that the effects of a withdrawal were shown). The caller then triggers submitting
 * any new evidence records to the chain. */
enum gz_err consent_run_requested_action(const struct privacy_request_context *x,
                                         const struct data_subject            *s);
