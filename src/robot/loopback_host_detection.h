/* Finds out whether a server is on this machine. */
#pragma once
#include "base/bytes.h"

/* Returns true for a loopback IP address in text form: 127.0.0.0/8 or ::1, also IPv4-mapped or in
 * brackets. */
bool is_loopback_ip_text(struct bytes address);
/* Returns true if the URL's host is a loopback address, localhost, or a name that resolves only to
 * loopback addresses. */
bool url_host_is_loopback(struct bytes url);
