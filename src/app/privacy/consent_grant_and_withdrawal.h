/* Shows, gives or withdraws a customer's consent, in the phone UI or at the bank's counter. */
#pragma once
#include "app/privacy/data_subject.h"

/* Performs the consent action that the request's field "act" names: show, give, foresee or
 * withdraw. "foresee" previews a withdrawal by listing its effects in *withdrawal_effects. The
 * caller then triggers publication of any new records. */
enum gz_err consent_run_requested_action(const struct privacy_request_context *x,
                                         const struct data_subject            *s,
                                         struct consent_event_side_effects    *withdrawal_effects);
