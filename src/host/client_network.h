/* What counts as one client where clients are told apart by their address. */
#pragma once
#include "base/bytes.h"

/* A number for an IPv4 address, or for the /64 of an IPv6 address, since one subscriber holds all
 * of that. An IPv4 address may have a port. 0: the text is empty or is no address. */
uint64_t client_network_of(struct bytes address);
