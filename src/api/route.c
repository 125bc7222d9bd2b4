#include "api/route.h"

#include <string.h>

#include "api/audit_request.h"
#include "host/json_member.h"

/* In a route's name, either of these characters ends the path and begins a condition on the JSON
 * body, as in "POST /x:drop". */
static const char body_marks[] = ":(";

static bool path_matches_template(struct bytes template, struct bytes path, struct bytes *values);

/* Matches a path against a route template that begins with a {placeholder}. The placeholder takes
 * the shortest value that lets the rest of the path match. */
/* NOLINTNEXTLINE(misc-no-recursion): once for each brace of a template of ours */
static bool path_matches_template_at_placeholder(struct bytes template, struct bytes path,
                                                 struct bytes *values)
{
    const size_t       close = bytes_find(template, '}');
    const struct bytes behind = bytes_slice(template, close + 1, template.n);
    const bool         is_any = template.p[close - 1] == '*';
    const size_t       segment = bytes_find(path, '/');
    if (!is_any && segment == 0) return false;
    for (size_t n = is_any ? 0 : segment; n <= (is_any ? path.n : segment); n++) {
        values[0] = bytes_slice(path, 0, n);
        if (path_matches_template(behind, bytes_slice(path, n, path.n), values + 1)) return true;
    }
    return false;
}

/* NOLINTNEXTLINE(misc-no-recursion): as above */
static bool path_matches_template(struct bytes template, struct bytes path, struct bytes *values)
{
    const size_t open = bytes_find(template, '{');
    if (open == template.n) return bytes_eq(template, path);
    return bytes_starts(path, bytes_slice(template, 0, open)) &&
           path_matches_template_at_placeholder(bytes_slice(template, open, template.n),
                                                bytes_slice(path, open, path.n), values);
}

/* Returns whether the JSON body meets a route's condition. "" always matches. ":drop" requires the
 * field `act` to be "drop", and "(all)" requires a field `all` that is not null or false.
 * ":file(task)" combines both kinds. */
static bool body_matches_condition(struct bytes condition, const json_t *body)
{
    const size_t open = bytes_find(condition, '(');
    if (open > 0 && !bytes_eq(bytes_slice(condition, 1, open), json_member_bytes(body, "act")))
        return false;
    if (open == condition.n) return true;
    const struct bytes name = bytes_slice(condition, open + 1, condition.n - 1);
    const json_t      *member = json_object_getn(body, (const char *)name.p, name.n);
    return member != NULL && !json_is_null(member) && !json_is_false(member);
}

enum gz_err route_find(enum route_listener listener, const struct http_request *r,
                       const json_t *body, struct routed *out)
{
    const size_t method = strlen(r->method);
    for (const struct route *route = route_table; route < route_table + route_table_n; route++) {
        if ((route->doors & listener) == 0 || strncmp(route->name, r->method, method) != 0 ||
            route->name[method] != ' ')
            continue;
        const char        *path = route->name + method + 1;
        const struct bytes template = {(const uint8_t *)path, strcspn(path, body_marks)};
        struct routed      found = {.route = route};
        if (!path_matches_template(template, r->path, found.names) ||
            !body_matches_condition(bytes_str(path + template.n), body))
            continue;
        *out = found;
        audit_request_set_route(listener, r, body, out);
        return GZ_OK;
    }
    return GZ_MISSING;
}

bool route_is(const struct route *route, const char *name)
{
    const size_t n = strlen(name);
    return strncmp(route->name, name, n) == 0 &&
           (route->name[n] == 0 || strchr(body_marks, route->name[n]) != NULL);
}

bool route_admits(const struct route *route, enum role role)
{
    if (route->asks == ASKS_NOTHING) return true;
    return permission_names(route->act, role);
}

enum gz_err route_enter(enum route_listener listener, const struct http_request *r, enum role role,
                        struct routed *out)
{
    TRY(route_find(listener, r, NULL, out));
    return route_admits(out->route, role) ? GZ_OK : GZ_DENIED;
}

http_handler route_handler_of(const struct route *route, const struct route_handler *list, size_t n)
{
    size_t i = 0;
    while (i < n && !route_is(route, list[i].route)) i++;
    assert(i < n);
    return list[i].handler;
}
