/* Where a customer can complain: at the bank, and at the industry's association. */
#pragma once
#include <jansson.h>

/* Sets the counter's address at startup. The text must outlive all readers. */
void    complaint_address_set(const char *address);
/* Returns a new array of {name, phone, says}. */
json_t *complaint_channels_json(void);
