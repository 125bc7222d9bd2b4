/* Which addresses are a system's: those of its account, 地址 and 其他地址 (with blanks or commas
 * between several). */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

#define SITE_ADDRESS_OTHERS "其他地址"

/* Can it stand under that name? */
bool         site_address_is_list(const char *text);
/* http://host:port of an address, as it is written there. */
struct bytes site_address_origin(struct bytes address);
/* The origins of the account as a browser writes them: small letters, no user, no port that goes
 * without saying. A new list; what is no address of HTTP or HTTPS is left out. */
json_t      *site_address_origins(const json_t *account);
bool         site_address_is_among(const json_t *origin, const json_t *origins);
