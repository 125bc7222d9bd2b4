/* Showing, giving and withdrawing an authorisation, on the phone or at the counter. */
#pragma once
#include "app/privacy/data_subject.h"

/* Carries out the body's `act`: show, give, foresee or withdraw. After foresee, *stops has what a
 * withdrawal would stop. The caller has new records published. */
enum gz_err consent_act(const struct privacy_call *x, const struct data_subject *s,
                        struct consent_effects *stops);
