#include "api/people/audit_log_filter_choices.h"

#include <string.h>

#include "api/route.h"
#include "compliance/audit_name.h"

enum {
    COURT_LISTENERS =
        AT_COURT_PAGES | AT_COURT_SOCKET | AT_PARTY_PAGES | AT_FILING_API | AT_TICKET_API
};

json_t *audit_filter_actions_json(void)
{
    /* These commands work directly on the database and have no row in the permission table. */
    static const char *const commands[][2] = {{"account.begin", "建立首批管理员"},
                                              {"account.rescue", "双人恢复账号"},
                                              {"account.change", "用命令变更账号"},
                                              {"reference.load", "导入节假日安排和 LPR"}};
    json_t                  *list = json_array();
    for (enum act act = ACT_NONE + 1; act < ACTS; act++) {
        const struct permission *p = permission_of(act);
        if (act == ACT_OPEN) continue;
        (void)json_array_append_new(list, json_pack("{ss ss}", "name", p->name, "label", p->what));
    }
    for (size_t i = 0; i < COUNT_OF(commands); i++)
        (void)json_array_append_new(
            list, json_pack("{ss ss}", "name", commands[i][0], "label", commands[i][1]));
    return list;
}

static bool is_route_served_by_listeners(const char *key, unsigned listeners)
{
    const size_t n = strcspn(key, ":(#");
    for (const struct route *route = route_table; route < route_table + route_table_n; route++)
        if ((route->doors & listeners) != 0 && strncmp(route->name, key, n) == 0 &&
            strcspn(route->name, ":(") == n)
            return true;
    return false;
}

static bool action_can_occur_on_server(const struct audit_action_display_name *name, bool is_court)
{
    /* Of the audited actions that have no HTTP route, only those about sign-in and accounts, and
     * the load of reference data, also occur at a court. */
    const bool     is_shared = name->group == AUDIT_GROUP_SIGN_IN ||
                               name->group == AUDIT_GROUP_ACCOUNT ||
                               strcmp(name->keys[0], "reference.load") == 0;
    const unsigned listeners = is_court ? COURT_LISTENERS : ~(unsigned)COURT_LISTENERS;
    /* Actions on suits occur only at the bank. The route check below would miss this for suit
     * handovers, whose route also exists at courts. */
    if (is_court && name->group == AUDIT_GROUP_CASE) return false;
    for (const char *const *key = name->keys; *key != NULL; key++)
        if (strchr(*key, '/') != NULL ? is_route_served_by_listeners(*key, listeners)
                                      : is_shared || !is_court)
            return true;
    return false;
}

json_t *audit_filter_action_groups_json(bool is_court)
{
    json_t *groups = json_array();
    for (enum audit_action_category group = 0; group < AUDIT_GROUPS_N; group++) {
        json_t *names = json_array();
        for (size_t i = 0; i < audit_names_n; i++)
            if (audit_names[i].group == group &&
                action_can_occur_on_server(&audit_names[i], is_court))
                (void)json_array_append_new(names, json_string(audit_names[i].label));
        if (json_array_size(names) > 0)
            (void)json_array_append_new(
                groups,
                json_pack("{ss sO}", "label", audit_action_category_label(group), "names", names));
        json_decref(names);
    }
    return groups;
}
