#include "compliance/audit_name.h"

#include <string.h>

#include "base/err.h"

#define NAME(group, label, ...)                                                                    \
    {AUDIT_GROUP_##group, (label), (const char *const[]){__VA_ARGS__, NULL}},
const struct audit_action_display_name audit_names[] = {
#include "compliance/audit_names_bank.tbl"
#include "compliance/audit_names_both.tbl"
#include "compliance/audit_names_court.tbl"
};
const size_t audit_names_n = COUNT_OF(audit_names);

#define GROUP_LABEL(name, label) (label),
const char *audit_action_category_label(enum audit_action_category group)
{
    static const char *const labels[] = {AUDIT_GROUPS(GROUP_LABEL)};
    assert(group < AUDIT_GROUPS_N);
    return labels[group];
}

/* The parts of an API request's route, or of a route pattern that gives requests their name in the
 * audit log. */
struct route_pattern_parts {
    struct bytes path, event, member;
    const char  *detail;
};

static struct bytes take_route_pattern_part(const char **rest, char prefix, const char *terminators)
{
    if (**rest != prefix) return BYTES_LIT("");
    const struct bytes part = {(const uint8_t *)*rest + 1, strcspn(*rest + 1, terminators)};
    *rest += 1 + part.n;
    return part;
}

static struct route_pattern_parts split_route_pattern(const char *pattern)
{
    struct route_pattern_parts parts = {
        .path = {(const uint8_t *)pattern, strcspn(pattern, ":(#")}};
    const char *rest = pattern + parts.path.n;
    parts.event = take_route_pattern_part(&rest, ':', "(#");
    parts.member = take_route_pattern_part(&rest, '(', "#");
    parts.detail = rest + (*rest == '#');
    return parts;
}

static struct route_pattern_parts split_request_route(const char *route, const char *event)
{
    struct route_pattern_parts parts = split_route_pattern(route);
    if (parts.event.n == 0) parts.event = bytes_str(event);
    return parts;
}

/* Returns true if the route pattern matches the request, ignoring any condition after '#' in the
 * pattern. */
static bool pattern_matches_request(const char *pattern, const struct route_pattern_parts *request,
                                    struct route_pattern_parts *out)
{
    if (strncmp(pattern, (const char *)request->path.p, request->path.n) != 0) return false;
    *out = split_route_pattern(pattern);
    return out->path.n == request->path.n &&
           (out->event.n == 0 || bytes_eq(out->event, request->event)) &&
           (out->member.n == 0 || bytes_eq(out->member, request->member));
}

/* Returns 0 if the route pattern does not match the request, and otherwise a rank that is higher
 * for a more specific pattern. */
static int route_pattern_specificity(const char *pattern, const struct route_pattern_parts *request,
                                     const char *detail)
{
    struct route_pattern_parts parts;
    if (!pattern_matches_request(pattern, request, &parts)) return 0;
    if (parts.detail[0] != 0 && strcmp(parts.detail, detail) != 0) return 0;
    return 1 + (parts.event.n > 0) + (parts.member.n > 0) + (parts.detail[0] != 0);
}

const struct audit_action_display_name *audit_action_find_display_name(struct logged_action_key act)
{
    const struct route_pattern_parts        request = split_request_route(act.route, act.event);
    const struct audit_action_display_name *best = NULL;
    int                                     best_rank = 0;
    for (const struct audit_action_display_name *name = audit_names;
         name < audit_names + audit_names_n; name++)
        for (const char *const *key = name->keys; *key != NULL; key++) {
            const int rank = route_pattern_specificity(*key, &request, act.detail);
            if (rank <= best_rank) continue;
            best = name;
            best_rank = rank;
        }
    return best;
}

static bool request_matches_condition(struct bytes condition,
                                      struct bytes (*value_of)(void *ctx, struct bytes source),
                                      void *ctx)
{
    const size_t       equals = bytes_find(condition, '=');
    const struct bytes value = value_of(ctx, bytes_slice(condition, 0, equals));
    const struct bytes wanted = bytes_slice(condition, equals + 1, condition.n);
    if (value.p == NULL) return false;
    if (!bytes_ends(wanted, BYTES_LIT("*"))) return bytes_eq(value, wanted);
    return value.n > 0 && bytes_starts(value, bytes_slice(wanted, 0, wanted.n - 1));
}

const char *audit_find_condition_met_by_request(const char *route, const char *event,
                                                struct bytes (*value_of)(void        *ctx,
                                                                         struct bytes source),
                                                void *ctx)
{
    const struct route_pattern_parts request = split_request_route(route, event);
    struct route_pattern_parts       parts;
    for (const struct audit_action_display_name *name = audit_names;
         name < audit_names + audit_names_n; name++)
        for (const char *const *key = name->keys; *key != NULL; key++)
            if (pattern_matches_request(*key, &request, &parts) && parts.detail[0] != 0 &&
                request_matches_condition(bytes_str(parts.detail), value_of, ctx))
                return parts.detail;
    return "";
}
