#include "api/litigation/lists/today_dashboard_page.h"

#include <string.h>

#include "api/litigation/lists/case_steps.h"
#include "api/litigation/lists/filed_suits_page.h"
#include "api/litigation/lists/dashboard_json.h"
#include "app/litigation/lists/reassign_todos.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/operation/table_change_counter.h"
#include "store/operation/work_item_deadline.h"

/* Reads into `l` the to-do list of the user l->viewer, who defaults to the signed-in user. */
static enum gz_err read_todos(const struct litigation_pages_context *p, struct db *db,
                              struct page_call *call, struct todo_list *l)
{
    TRY(litigation_pages_require_feature_available(p, call));
    if (l->viewer == NULL) l->viewer = &call->who;
    l->today = date_in_beijing(call->now);
    l->assignees.context = (struct assignee_lookup_context){p->bank, db, call->permit.head_branch};
    return todo_list_read(l, p->board, p->days, &call->permit);
}

/* --- building, caching and serving the Today dashboard ---------------------------------------- */

struct dashboard_request {
    struct litigation_pages_context *page;
    struct page_call                *call;
    struct db                       *db;
    struct dashboard_inputs          sources;
};

/* Hashes a pending task's deadline into the dashboard's cache version, so that a changed deadline
 * invalidates the cache. Pending tasks are few enough to hash on every request. */
static enum gz_err add_task_deadline_to_cache_version(void                            *version,
                                                      const struct work_item_deadline *due)
{
    const struct bytes texts[] = {due->list_name, due->item_key, due->due_action};
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        cache_version_add_number(version, texts[i].n);
        hasher_add(version, texts[i]);
    }
    cache_version_add_number(version, (uint64_t)due->loan_id);
    cache_version_add_number(version, due->roles);
    cache_version_add_number(version, (uint64_t)due->due_at.s);
    cache_version_add_number(version, due->has_time_of_day);
    return GZ_OK;
}

/* Computes a hash that changes whenever the dashboard's data change, so that an outdated cached
 * copy is detected. It must cover everything that the dashboard reads. test_today_page.c fails if
 * the dashboard reads a table whose changes are not tracked. */
static enum gz_err compute_dashboard_cache_version(void *ctx, struct hasher *version)
{
    struct dashboard_request        *x = ctx;
    struct litigation_pages_context *p = x->page;
    const struct date                today = date_in_beijing(x->call->now);
    struct loan_access_checker loans = {.bank = p->bank, .db = x->db, .permit = x->sources.permit};
    struct suit_list_change_counters suits;
    uint64_t                         days, todos;
    TRY(suit_list_cache_version(p->board, &suits));
    TRY(deadline_cache_version(p->days, today, &days));
    TRY(table_change_count_get(x->db, CHANGES_OF_TODOS, &todos));
    TRY(robot_pending_work_counts_get(&p->answers, &loans, &x->sources.robots));
    cache_version_add_number(version, suits.load_count);
    cache_version_add_number(version, days);
    cache_version_add_number(version, todos);
    cache_version_add_number(version, (uint64_t)date_to_days(today));
    cache_version_add_number(version, p->site->wants_import(p->site->ctx));
    hasher_add(version,
               (struct bytes){(const uint8_t *)&x->sources.robots, sizeof x->sources.robots});
    return work_item_deadlines_visit_all(x->db, add_task_deadline_to_cache_version, version);
}

/* Serialises the dashboard for the cache as two JSON objects separated by a NUL: the progress of
 * background jobs, and everything else. The progress can then be updated without parsing the large
 * remainder. */
static enum gz_err serialize_dashboard_for_cache(json_t *answer, struct buf *out)
{
    DEFER(json_unref) json_t *moving = dashboard_extract_job_progress_fields(answer);
    TRY(json_add_text(moving, out));
    TRY(buf_add_byte(out, 0));
    return json_add_text(answer, out);
}

static enum gz_err reply_from_cached_dashboard(struct bytes                         cached,
                                               const struct dashboard_job_progress *progress,
                                               struct http_reply                   *reply)
{
    const size_t              n = bytes_find(cached, 0);
    DEFER(json_unref) json_t *moving = json_loadb((const char *)cached.p, n, JSON_ALLOW_NUL, NULL);
    if (moving == NULL) return GZ_MEMORY;
    dashboard_add_background_job_progress(progress, moving);
    TRY(page_write_json(reply, 200, moving));
    reply->body.p[reply->body.n - 1] = ',';
    return buf_add(&reply->body, bytes_slice(cached, n + 1 + strlen("{"), cached.n));
}

static enum gz_err build_dashboard_for_cache(void *ctx, struct account_id_filter *account_filter,
                                             struct buf *out)
{
    const struct dashboard_request *x = ctx;
    struct account                  nobody = x->call->who;
    /* A dashboard that is cached for all users must hold nothing personal, so build it for a dummy
     * user who has the caller's role. */
    nobody.id = INT64_MAX;
    DEFER(todo_list_fini) struct todo_list l = {.viewer = account_filter == NULL ? NULL : &nobody,
                                                .dependent_accounts = account_filter};
    DEFER(json_unref) json_t              *answer = NULL;
    TRY(read_todos(x->page, x->db, x->call, &l));
    TRY(dashboard_build_json(&x->sources, &l, &answer));
    return serialize_dashboard_for_cache(answer, out);
}

/* Appends the cached Today page, which lacks the fast-changing progress figures. */
static enum gz_err get_cached_dashboard(struct dashboard_request *x, struct buf *out,
                                        struct hash *digest)
{
    DEFER(buf_fini) struct buf         name = {0};
    const struct todo_display_options *v = &x->sources.view;
    TRY(buf_addf(&name, "today %d %d %d-%d-%d %llu %llu ", (int)v->order, (int)v->owner_filter,
                 v->due_on.year, v->due_on.month, v->due_on.day, (unsigned long long)v->max_rows,
                 (unsigned long long)v->max_loans));
    const char *only_key = v->only_key == NULL ? "" : v->only_key;
    TRY(buf_addf(&name, "%zu %s", strlen(only_key), only_key));
    TRY(buf_add_str(&name, v->expanded_row_key));
    const struct cached_response_request q = {.route_key = buf_bytes(&name),
                                              .permit = x->sources.permit,
                                              .is_shared = true,
                                              .is_poll =
                                                  page_request_is_polling_for_changes(x->call),
                                              .ctx = x,
                                              .read_version = compute_dashboard_cache_version,
                                              .build = build_dashboard_for_cache};
    return response_cache_get(&x->page->answers, &q, out, digest);
}

static struct hash dashboard_version_tag(struct hash                          digest,
                                         const struct dashboard_job_progress *progress)
{
    struct hasher mark;
    hasher_init(&mark, SUITE_GM);
    hasher_add(&mark, BYTES_OF(digest.b));
    cache_version_add_number(&mark, progress->records.received.n);
    cache_version_add_number(&mark, progress->records.not_yet_cosigned);
    cache_version_add_number(&mark, progress->loans_to_screen);
    return hasher_end(&mark);
}

static enum gz_err get_dashboard(void *ctx, struct page_call *call, json_t **)
{
    struct litigation_pages_context *p = ctx;
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct hash                      digest;
    DB_SESSION(db, p->bank->pool);
    struct dashboard_request x = {p, call, db, {.page = p, .permit = &call->permit}};
    TRY(todo_display_options_parse(call->request, &x.sources.view, &call->why));
    TRY(litigation_pages_require_feature_available(p, call));
    struct dashboard_job_progress progress = {.loans_to_screen =
                                                  suit_list_cache_unscreened_count(p->board)};
    TRY(get_cached_dashboard(&x, &text, &digest));
    TRY(record_counts_cache_get(&p->record_counts, db,
                                dashboard_recent_events_start_s(date_in_beijing(call->now)),
                                call->now, &progress.records));
    const struct hash mark = dashboard_version_tag(digest, &progress);
    if (!page_client_has_current_version(call, mark))
        TRY(reply_from_cached_dashboard(buf_bytes(&text), &progress, call->reply));
    return page_reply_if_changed(call, mark);
}

/* Only a reviewer's steps depend on who he is, since he may not review his own work. */
static enum gz_err build_case_steps(void *ctx, struct account_id_filter *excluded, struct buf *out)
{
    const struct dashboard_request        *x = ctx;
    struct account                         viewer = x->call->who;
    DEFER(todo_list_fini) struct todo_list l = {.viewer = &viewer};
    if (excluded != NULL) viewer.id = INT64_MAX;
    if (account_role_allows(&viewer, ACT_SUIT_REVIEW)) l.dependent_accounts = excluded;
    TRY(read_todos(x->page, x->db, x->call, &l));
    return case_steps_write_json(&l, out);
}

static enum gz_err get_case_steps(void *ctx, struct page_call *call, json_t **)
{
    struct litigation_pages_context *p = ctx;
    struct hash                      digest;
    TRY(litigation_pages_require_feature_available(p, call));
    DB_SESSION(db, p->bank->pool);
    struct dashboard_request             x = {p, call, db, {.page = p, .permit = &call->permit}};
    const struct cached_response_request q = {.route_key = BYTES_LIT("case steps"),
                                              .permit = &call->permit,
                                              .is_shared = true,
                                              .is_poll = page_request_is_polling_for_changes(call),
                                              .ctx = &x,
                                              .read_version = compute_dashboard_cache_version,
                                              .build = build_case_steps};
    TRY(response_cache_get(&p->answers, &q, &call->reply->body, &digest));
    return page_reply_if_changed(call, digest);
}

/* --- reassigning to-do items and marking them as seen ----------------------------------------- */

struct todo_selection {
    const struct todo_list *list;
    /* The filter (own or all to-do items) that was active on the user's page. */
    enum todo_owner_filter  filter;
    int64_t                 account; /* The ID of the signed-in user's account. */
    /* The keys of the selected to-do rows or items, as a JSON object used as a set. NULL selects
     * all of the user's own items. */
    json_t                 *keys;
};

static void todo_selection_fini(struct todo_selection *c)
{
    json_decref(c->keys);
}

static bool is_todo_selected(const void *selection, const struct todo_item *d)
{
    const struct todo_selection *c = selection;
    char                         keys[TODO_KEYS_N][TODO_KEY_SIZE];
    if (c->keys == NULL) return d->assignee == c->account;
    if (d->is_for_whole_role || (c->filter != SHOW_ALL && !d->is_mine)) return false;
    todo_keys_of_item(c->list, d, keys);
    for (size_t i = 0; i < TODO_KEYS_N; i++)
        if (json_object_get(c->keys, keys[i]) != NULL) return true;
    return false;
}

/* Keeps only the to-do items that `key` names: one item, or all items of one row on the page. The
 * key "mine" selects all of the user's own items. */
static enum gz_err filter_todos_by_key(struct todo_list *l, const char *whose, const char *key,
                                       struct buf *why)
{
    DEFER(todo_selection_fini) struct todo_selection c = {.list = l, .account = l->viewer->id};
    if (key == NULL) return refuse(why, GZ_MALFORMED, "未指定待办 (key)：请刷新页面");
    TRY(todo_owner_filter_parse(whose, &c.filter, why));
    if (strcmp(key, "mine") != 0) {
        c.keys = json_object();
        if (json_object_set_new_nocheck(c.keys, key, json_true()) != 0) return GZ_MEMORY;
    }
    todo_list_filter(l, is_todo_selected, &c);
    if (todo_list_size(l) > 0) return GZ_OK;
    return refuse(why, GZ_MISSING,
                  c.keys == NULL ? "您名下暂无待办事项" : "该待办已办结或已变更：请刷新页面");
}

static enum gz_err append_possible_assignee_json(void *list, const struct account *a,
                                                 size_t todos_n)
{
    const struct permission_request permit = account_build_permission_request(a, ACT_SUIT_LIST);
    const struct bytes              unit = permission_requester_unit(&permit);
    json_t *one = json_pack("{s:I, s:s, s:s%, s:I}", "id", (json_int_t)a->id, "person", a->person,
                            "place", unit.p, unit.n, "n", (json_int_t)todos_n);
    return json_append(list, one);
}

static enum gz_err get_possible_todo_assignees(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    DB_SESSION(db, p->bank->pool);
    DEFER(todo_list_fini) struct todo_list l = {0};
    DEFER(json_unref) json_t              *colleagues = json_array();
    TRY(read_todos(p, db, call, &l));
    TRY(filter_todos_by_key(&l, http_query(call->request, "duties"),
                            http_query(call->request, "key"), &call->why));
    TRY(todos_each_eligible_assignee(&l, append_possible_assignee_json, colleagues));
    *answer =
        json_pack("{s:O, s:I}", "colleagues", colleagues, "n", (json_int_t)todo_list_size(&l));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static json_t *todos_reassigned_message(const struct account *to, size_t reassigned_count,
                                        size_t total_count)
{
    if (to == NULL) return json_sprintf("%zu 项待办已设为未分配。", reassigned_count);
    if (reassigned_count == total_count)
        return json_sprintf("%zu 项待办已转办给%s。", reassigned_count, to->person);
    return json_sprintf("%zu 项待办已转办给%s。另有 %zu 项其无权办理，未转办。", reassigned_count,
                        to->person, total_count - reassigned_count);
}

static enum gz_err post_reassign_todos(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    const json_t                          *id = json_object_get(call->body, "to");
    struct account                         taker;
    const struct account                  *to = json_integer_value(id) == 0 ? NULL : &taker;
    size_t                                 handed = 0;
    if (!json_is_integer(id)) return refuse(&call->why, GZ_MALFORMED, "请选择接收人 (to)");
    DB_SESSION(db, p->bank->pool);
    DEFER(todo_list_fini) struct todo_list l = {0};
    TRY(read_todos(p, db, call, &l));
    TRY(filter_todos_by_key(&l, json_string_value(json_object_get(call->body, "duties")),
                            json_string_value(json_object_get(call->body, "key")), &call->why));
    const enum gz_err e =
        to == NULL ? GZ_OK : account_get_by_id(db, json_integer_value(id), &taker);
    if (e != GZ_MISSING) TRY(e == GZ_OK ? todos_reassign(&l, to, call->now, &handed) : e);
    if (handed == 0)
        return refuse(&call->why, GZ_CONFLICT,
                      "该人员无权办理此待办：请选择在职且有权办理该笔贷款的经办人");
    *answer = json_pack("{s:I, s:o}", "handed", (json_int_t)handed, "says",
                        todos_reassigned_message(to, handed, todo_list_size(&l)));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err post_mark_todos_seen(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context           *p = ctx;
    const json_t                                    *keys = json_object_get(call->body, "keys");
    DEFER(todo_selection_fini) struct todo_selection c = {.filter = SHOW_ALL,
                                                          .keys = json_object()};
    if (!json_is_array(keys) || json_array_size(keys) > TODAY_SEEN_MAX)
        return refusef(&call->why, GZ_MALFORMED, "keys 请列出看过的行，一次最多 %d 行",
                       TODAY_SEEN_MAX);
    JSON_EACH(item, keys) {
        const char *key = json_string_value(item);
        TRY(json_put(c.keys, key == NULL ? "" : key, json_true()));
    }
    DB_SESSION(db, p->bank->pool);
    DEFER(todo_list_fini) struct todo_list l = {0};
    TRY(read_todos(p, db, call, &l));
    c.list = &l;
    todo_list_filter(&l, is_todo_selected, &c);
    return todos_mark_seen(&l);
}

const struct page_route today_routes[] = {
    {"GET /api/today", get_dashboard},
    {"GET /api/today/steps", get_case_steps},
    {"GET /api/today/colleagues", get_possible_todo_assignees},
    {"POST /api/today/hand", post_reassign_todos},
    {"POST /api/today/seen", post_mark_todos_seen},
};
const size_t today_routes_n = COUNT_OF(today_routes);
