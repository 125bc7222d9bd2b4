/* The channels through which a customer can complain: the bank and the industry association. */
#pragma once
#include <jansson.h>

/* Sets the address of the bank's complaints counter at startup. The string must outlive all
 * readers. */
void    complaint_address_set(const char *address);
/* Returns the channels for complaints as a new array of {"name", "phone", "says"}, where "says" is
 * a text for the customer. The bank's "phone" is empty while its hotline is unknown. */
json_t *complaint_channels_json(void);
