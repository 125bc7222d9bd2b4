#include "robot/website_url_origins.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { ORIGIN_SIZE = 300 };

struct bytes url_origin_part(struct bytes url)
{
    const uint8_t *host = memmem(url.p, url.n, "://", 3);
    if (host == NULL) return url;
    size_t end = (size_t)(host - url.p) + 3;
    while (end < url.n && strchr("/?#", url.p[end]) == NULL) end++;
    return bytes_slice(url, 0, end);
}

static bool append_normalised_url_origin(json_t *origins, struct bytes url)
{
    char               text[ORIGIN_SIZE];
    const struct bytes origin = url_origin_part(url);
    (void)snprintf(text, sizeof text, "%.*s", (int)origin.n, (const char *)origin.p);
    for (char *c = text; *c != 0; c++) *c = (char)tolower((unsigned char)*c);
    const bool is_secure = strncmp(text, "https://", strlen("https://")) == 0;
    if (!is_secure && strncmp(text, "http://", strlen("http://")) != 0) return false;
    const char *user = strrchr(text, '@');
    const char *host = user != NULL ? user + 1 : strstr(text, "//") + 2;
    char       *port = strrchr(text, ':');
    if (strcmp(port, is_secure ? ":443" : ":80") == 0) *port = 0;
    json_t *origin_text = json_sprintf("%s://%s", is_secure ? "https" : "http", host);
    return json_array_append_new(origins, origin_text) == 0;
}

/* Appends the origin of each URL in `url_list`. Returns false if any item is not an HTTP or HTTPS
 * URL. */
static bool append_origins_of_url_list(json_t *origins, const char *url_list)
{
    static const char between[] = " ,\n";
    bool              are_all = true;
    for (size_t n; *(url_list += strspn(url_list, between)) != 0; url_list += n) {
        n = strcspn(url_list, between);
        are_all &=
            append_normalised_url_origin(origins, (struct bytes){(const uint8_t *)url_list, n});
    }
    return are_all;
}

bool text_is_http_url_list(const char *text)
{
    DEFER(json_unref) json_t *origins = json_array();
    return strstr(text, "，") == NULL && append_origins_of_url_list(origins, text);
}

json_t *website_origins_of_robot_account(const json_t *account)
{
    const char *home = json_string_value(json_object_get(account, "地址"));
    const char *others = json_string_value(json_object_get(account, SITE_ADDRESS_OTHERS));
    json_t     *origins = json_array();
    if (home != NULL) (void)append_normalised_url_origin(origins, bytes_str(home));
    if (others != NULL) (void)append_origins_of_url_list(origins, others);
    return origins;
}

bool web_origin_is_in_list(const json_t *origin, const json_t *origins)
{
    JSON_EACH(item, origins)
        if (json_equal(origin, item)) return true;
    return false;
}
