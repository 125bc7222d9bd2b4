/* Groups IP addresses into clients, for code that identifies a client by its address. */
#pragma once
#include "base/bytes.h"

/* Returns a number that identifies an IPv4 address, or the /64 of an IPv6 address, because one
 * subscriber owns a whole /64. An IPv4 address may include a port. Returns 0 if the text is empty
 * or not an address. */
uint64_t client_ip_network_id(struct bytes address);
