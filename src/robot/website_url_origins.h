/* The URLs of the website that a robot's account may use. They come from the account's fields 地址
 * (address) and 其他地址 (other addresses, separated by spaces or commas). */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

#define SITE_ADDRESS_OTHERS "其他地址"

/* Returns true if the text is a list of HTTP or HTTPS URLs, as the account's 其他地址 (other
 * addresses) requires. */
bool         text_is_http_url_list(const char *text);
/* Returns the http://host:port part of a URL, without normalising it. */
struct bytes url_origin_part(struct bytes url);
/* Returns a new array of the account's origins as a browser writes them: lower case, without a user
 * name or a default port. Anything but HTTP and HTTPS URLs is left out. */
json_t      *website_origins_of_robot_account(const json_t *account);
bool         web_origin_is_in_list(const json_t *origin, const json_t *origins);
