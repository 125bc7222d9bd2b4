/* The route table and the permission table as the program has them, for the scripts that compare
 * them with the documents and walk them. A line of JSON for each act, for each route at each of
 * its doors, for each budget, and for each key of the audit log's names. */
#include <inttypes.h>
#include <stdio.h>

#include "api/route.h"
#include "compliance/audit_name.h"

static void print_act(enum act act)
{
    static const char *const reaches[] = {[REACH_ANY] = "any",
                                          [REACH_HOUSE] = "house",
                                          [REACH_UNIT] = "unit",
                                          [REACH_OWN] = "own",
                                          [REACH_TIER] = "tier"};
    const struct permission *p = permission_of(act);
    const char              *comma = "";
    printf("{\"act\":\"%s\",\"reach\":\"%s\",\"refusal\":\"%s\",\"roles\":[", p->name,
           reaches[p->reach], permission_refusal(act));
    for (enum role r = ROLE_NOBODY; r < ROLES; r++) {
        if (!permission_names(act, r)) continue;
        printf("%s\"%s\"", comma, role_name(r));
        comma = ",";
    }
    printf("],\"code\":%d,\"reason\":%d}\n", (int)p->code, p->needs_reason);
}

static void print_route(const struct route *route)
{
    /* By the bits of enum route_door. */
    static const char *const doors[] = {"bank",         "phone",        "court",  "open",
                                        "push",         "calls",        "filing", "bank socket",
                                        "court socket", "robot socket", "party",  "tickets"};
    static const char *const asks[] = {
        [ASKS_ROLE] = "role", [ASKS_ROLE_WORDS] = "role, words", [ASKS_NOTHING] = "nothing"};
    assert(route->doors >> COUNT_OF(doors) == 0);
    for (size_t i = 0; i < COUNT_OF(doors); i++)
        if ((route->doors >> i & 1U) != 0)
            printf("{\"door\":\"%s\",\"name\":\"%s\",\"act\":\"%s\",\"asks\":\"%s\","
                   "\"budget\":\"%s\"}\n",
                   doors[i], route->name, permission_of(route->act)->name, asks[route->asks],
                   budget_of(route->budget)->name);
}

static void print_budget(const struct budget *b)
{
    printf("{\"name\":\"%s\",\"period_s\":%d,\"requests\":%d,\"requests_of_all\":%d,\"at_once\":%d,"
           "\"held_bytes\":%" PRId64 ",\"day_steps\":%" PRId64 ",\"day_bytes\":%" PRId64
           ",\"year_steps\":%" PRId64 ",\"year_bytes\":%" PRId64 "}\n",
           b->name, b->period_s, b->requests, b->requests_of_all, b->at_once, b->held_bytes,
           b->day.steps, b->day.bytes, b->year.steps, b->year.bytes);
}

int main(void)
{
    for (enum act act = ACT_NONE + 1; act < ACTS; act++) print_act(act);
    for (size_t i = 0; i < route_table_n; i++) print_route(&route_table[i]);
    for (enum budget_kind kind = BUDGET_NONE + 1; kind < BUDGET_KINDS; kind++)
        print_budget(budget_of(kind));
    for (size_t i = 0; i < audit_names_n; i++)
        for (const char *const *key = audit_names[i].keys; *key != NULL; key++)
            printf("{\"key\":\"%s\",\"label\":\"%s\"}\n", *key, audit_names[i].label);
    return 0;
}
