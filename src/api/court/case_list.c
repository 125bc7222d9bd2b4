#include "api/court/case_list.h"

#include <stdlib.h>

#include "app/court/desk/listed_suit.h"
#include "app/court/desk/listed_work.h"
#include "base/beijing.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static const char *const groups[] = {"decide", "hearing", "others"};

struct gathering {
    struct suit_lister lister;
    bool               is_judge;
    json_t            *rows; /* {group: […]} */
};
static void gathering_fini(struct gathering *g)
{
    suit_lister_fini(&g->lister);
    json_decref(g->rows);
}

static enum gz_err add_listed(const struct gathering *g, const char *group, json_t *head,
                              json_t *next)
{
    json_t *row = json_copy(next);
    (void)json_object_del(row, "group");
    (void)json_object_del(row, "whose");
    (void)json_object_update(row, head);
    return json_array_append_new(json_object_get(g->rows, group), row) == 0 ? GZ_OK : GZ_MEMORY;
}

/* What another has to decide is somebody else's, and is said only where nothing else is. */
static enum gz_err add_case(const struct gathering *g, json_t *head, const json_t *rows)
{
    json_t *next, *waiting = NULL;
    size_t  i, shown = 0;
    json_array_foreach(rows, i, next) {
        const char *group = json_member_str(next, "group");
        if (strcmp(group, "hearing") != 0 &&
            !json_member_is(next, "whose", g->is_judge ? "judge" : "clerk")) {
            if (waiting == NULL) waiting = next;
            continue;
        }
        TRY(add_listed(g, group, head, next));
        shown++;
    }
    return shown > 0 || waiting == NULL ? GZ_OK : add_listed(g, "others", head, waiting);
}

static bool is_of_other_judge(const struct gathering *g, const json_t *head)
{
    const char *judge = json_member_str(head, "judge");
    return g->is_judge && judge[0] != 0 && strcmp(judge, g->lister.desk.who.person) != 0;
}

static enum gz_err gather_case(void *ctx, const struct desk_row *r)
{
    struct gathering         *g = ctx;
    DEFER(json_unref) json_t *kept = NULL;
    if (r->is_request || !listed_suit_is_case(r)) return GZ_OK;
    TRY(listed_suit_case(&g->lister, r, &kept));
    json_t *head = json_object_get(kept, "head");
    if (is_of_other_judge(g, head)) return GZ_OK;
    return add_case(g, head, json_object_get(kept, "rows"));
}

static enum gz_err gather_party_work(const struct gathering *g)
{
    DEFER(json_unref) json_t *work = NULL;
    json_t                   *row;
    size_t                    i;
    TRY(listed_work_read(&g->lister.desk, WORK_LIST_RULINGS, SIZE_MAX, &work));
    json_array_foreach(json_object_get(work, "rows"), i, row)
        if (!is_of_other_judge(g, row) &&
            json_array_append(json_object_get(g->rows, "decide"), row) != 0)
            return GZ_MEMORY;
    return GZ_OK;
}

/* Those without a day come last. */
static int compare_rows(const void *a, const void *b)
{
    static const char *const members[] = {"on", "at", "case_number", "reference"};
    const json_t *const     *x = a, *const *y = b;
    int order = (json_object_get(*x, "on") == NULL) - (json_object_get(*y, "on") == NULL);
    for (size_t i = 0; i < COUNT_OF(members) && order == 0; i++)
        order = strcmp(json_member_str(*x, members[i]), json_member_str(*y, members[i]));
    return order;
}

static json_t *case_list_group(const json_t *rows, size_t max)
{
    const size_t n = json_array_size(rows);
    json_t     **sorted = calloc(n + 1, sizeof *sorted);
    if (sorted == NULL) return NULL;
    json_t *shown = json_array();
    for (size_t i = 0; i < n; i++) sorted[i] = json_array_get(rows, i);
    qsort(sorted, n, sizeof *sorted, compare_rows);
    for (size_t i = 0; i < n && i < max; i++) (void)json_array_append(shown, sorted[i]);
    free(sorted);
    return json_pack("{s:I, s:o}", "total", (json_int_t)n, "rows", shown);
}

enum gz_err case_list(const struct court_desk *d, size_t group_max, json_t **out)
{
    DEFER(gathering_fini) struct gathering g = {.lister.desk = *d};
    const struct bytes                     court = permit_unit(&d->permit);
    const struct court_states              all = {COURT_RECEIVED, COURT_DEEMED_WITHDRAWN};
    const json_t                          *row;
    char                                   today[DATE_TEXT_SIZE];
    size_t                                 i;
    json_int_t                             hearings = 0;
    g.is_judge = account_may(&d->who, ACT_DESK_RULE);
    g.rows = json_pack("{s:[], s:[], s:[]}", groups[0], groups[1], groups[2]);
    TRY(suit_lister_begin(&g.lister, court));
    TRY(desk_row_each(d->db, court, all, gather_case, &g));
    if (g.is_judge) TRY(gather_party_work(&g));
    (void)date_encode(date_in_beijing(d->now), today);
    json_array_foreach(json_object_get(g.rows, "hearing"), i, row)
        hearings += json_member_is(row, "on", today);
    DEFER(json_unref) json_t *answer = json_pack("{s:I}", "today", hearings);
    for (i = 0; i < COUNT_OF(groups); i++)
        if (json_object_set_new(answer, groups[i],
                                case_list_group(json_object_get(g.rows, groups[i]), group_max)) !=
            0)
            return GZ_MEMORY;
    *out = json_incref(answer);
    return GZ_OK;
}
