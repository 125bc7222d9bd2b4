/* Recognises a manual entry that is sent a second time, as after a lost answer. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

/* Finds the entry in force that has every value of the request's form. The source (`reason`) may
 * differ, and the suit must be named by its reference. An entry about property may be on another
 * loan of the case (property_naming.h). *out is its evidence number, or NULL if the request is new,
 * a correction or invalid. GZ_CONFLICT: the request brings a proof that the entry lacks. */
enum gz_err repeated_entry_find(const struct deadline_action_request *x, const char **out);
