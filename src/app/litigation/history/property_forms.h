/* The forms (manual_event_forms.h) in which staff add to a loan's property (case_property.h). Their
 * entries are no events, and change no period. manual_event_forms.c defines them. */
#pragma once
#include "app/litigation/history/manual_event_forms.h"

#define AUCTION_SOLD_WORD "成交" /* Records store it. */

enum { PROPERTY_FORM_VALUE, PROPERTY_FORM_OUTCOME, PROPERTY_FORM_SAME, PROPERTY_FORMS };
extern const struct manual_entry_form property_forms[PROPERTY_FORMS];
bool manual_entry_form_is_about_property(const struct manual_entry_form *form);
