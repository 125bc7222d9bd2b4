#include "api/litigation/lists/dashboard_json.h"

#include "api/litigation/lists/filing_batch_totals.h"
#include "api/litigation/lists/tasks_after_backup_restore_page.h"
#include "api/litigation/lists/dashboard_calendar.h"
#include "app/litigation/lists/todo_stake.h"
#include "app/litigation/lists/unix_time_to_date.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "litigation/daily_todo_list.h"

enum { DAY_S = 24 * 3600 };

/* The figures for the Today dashboard, collected in one loop over all suits. */
struct dashboard_totals {
    struct todo_list               *todos;
    /* Recent events count from this time: yesterday 0:00 in Beijing. */
    int64_t                         since_s;
    struct daily_todo_list          tasks;
    struct filing_batch_totals_list batches;
    /* The numbers of filings that are being sent to a court, and of those sent without a confirmed
     * arrival. */
    size_t                          filings_sending, filings_arrival_unknown;
    size_t                          case_event_counts[CASE_NEWS_N], approved_suits_n, filed_suits_n;
    size_t waiting_cases; /* The number of cases in which the bank must act next. */
};
static void dashboard_totals_fini(struct dashboard_totals *t)
{
    filing_batches_fini(&t->batches);
}

/* --- adding each suit to the dashboard's totals ----------------------------------------------- */

static enum gz_err add_suit_to_dashboard_totals(void *ctx, const struct cached_suit *s)
{
    struct dashboard_totals        *t = ctx;
    const struct cached_suit_state *c = &s->derived;
    t->approved_suits_n += s->metadata.approved_ms / 1000 >= t->since_s;
    t->waiting_cases += c->waits_for_bank;
    if (!c->is_included_in_lists) return GZ_OK;
    if (c->route != SUIT_ROUTE_ONLINE) return GZ_OK;
    t->filings_sending += filed_suit_stage_as_shown_in_api(c->progress) == CASE_SENDING;
    t->filings_arrival_unknown += c->progress.filing_state == FILING_UNKNOWN;
    t->filed_suits_n += c->submitted_s >= t->since_s;
    for (size_t i = 0; i < CASE_NEWS_N; i++)
        t->case_event_counts[i] += c->last_event_s[i] >= t->since_s;
    return filing_batch_totals_add_suit(&t->batches, s);
}

/* --- summarising the tasks that await the user's role, by kind -------------------------------- */

static bool is_suit_drafting_task(enum daily_todo_kind k)
{
    return k == DAY_REDRAFT || k == DAY_REVISE || k == DAY_COMPLETE || k == DAY_SUE;
}

/* Returns the URL at which the user can do this kind of task: the case's own page if one case is
 * affected, or a list page if several are. */
static json_t *task_page_url_json(const struct daily_todo_group *t)
{
    static const struct {
        enum daily_todo_kind kind;
        const char          *list;
    } lists[] = {
        {DAY_FEE, "/filings?stage=fee"},        {DAY_SUPPLEMENT, "/filings?stage=supplement"},
        {DAY_UNTAKEN, "/filings?stage=unsent"}, {DAY_UNKNOWN, "/filings?stage=unknown"},
        {DAY_HAND_IN, "/filings?stage=ready"},  {DAY_REVISE, "/suits?view=suit"},
        {DAY_COMPLETE, "/suits?view=suit"},     {DAY_REDRAFT, "/suits?view=suit"}};
    if (t->kind == DAY_APPROVE || t->kind == DAY_MOTION_REVIEW) return json_string("/review");
    if (t->kind == DAY_MOTION)
        return json_sprintf("/suits/%.*s?view=course", (int)t->first_suit_reference.n,
                            (const char *)t->first_suit_reference.p);
    if (t->kind == DAY_ROBOT_ASKS) return json_string("/robots?answer=1");
    if (t->kind == DAY_ROBOT_STOPPED) return json_string("/robots?state=stopped");
    if (t->kind == DAY_SCANS) return json_string("/robots/recognitions");
    if (t->kind == DAY_SUE) return json_string("/suits?view=ready");
    if (t->kind == DAY_SET_BACK || t->kind == DAY_FOUND) return json_string("/restored");
    const char *one = is_suit_drafting_task(t->kind) ? "/suits/" : "/filings?case=";
    for (size_t i = 0; t->tasks_n > 1 && i < COUNT_OF(lists); i++)
        if (lists[i].kind == t->kind) return json_string(lists[i].list);
    if (t->kind == DAY_HAND_IN) return json_string("/filings?stage=ready");
    return json_sprintf("%s%.*s", one, (int)t->first_suit_reference.n,
                        (const char *)t->first_suit_reference.p);
}

static json_t *task_summary_json(const struct daily_todo_group *t)
{
    json_t *amount = money_fen(t->amount) == 0 ? json_null() : json_of_money(t->amount);
    return JSON_OBJECT_OF(
        PUT("kind", daily_todo_api_name(t->kind)), PUT("n", t->tasks_n),
        PUT("due", json_of_date_or_null(t->due)),
        PUT("since", json_of_date_or_null(t->waiting_since)),
        PUT("title", json_sprintf("%zu %s", t->tasks_n, daily_todo_title(t->kind))),
        PUT("consequence", daily_todo_consequence_text(t->kind)), PUT("amount", amount),
        PUT_IF(money_fen(t->amount) != 0, "amount_label", daily_todo_amount_label(t->kind)),
        PUT("act", daily_todo_button_label(t->kind)), PUT("link", task_page_url_json(t)));
}

static json_t *tasks_by_urgency_json(const struct daily_todo_list *l)
{
    static const char *const names[DAY_GROUPS] = {"due", "week", "open", "later"};
    static const char *const titles[DAY_GROUPS] = {"今日到期", "7 天内到期", "待处理", "此后到期"};
    json_t                  *groups = json_array();
    for (size_t i = 0; i < l->n;) {
        const enum daily_todo_urgency g = l->tasks[i].urgency;
        json_t                       *tasks = json_array();
        for (; i < l->n && l->tasks[i].urgency == g; i++)
            json_array_append_new(tasks, task_summary_json(&l->tasks[i]));
        json_array_append_new(groups, JSON_OBJECT_OF(PUT("name", names[g]), PUT("title", titles[g]),
                                                     PUT("tasks", tasks)));
    }
    return groups;
}

/* Returns whether the to-do item awaits the user's approval or confirmation, and is not already
 * counted among the drafts to review. */
static bool is_approval_todo_other_than_draft_review(const struct todo_item *d)
{
    return d->is_mine && d->loan_id != 0 && d->group != TODOS_PROCEDURE && d->task != DAY_APPROVE &&
           d->task != DAY_MOTION_REVIEW &&
           (d->is_for_whole_role || d->next_step == todo_next_step_by_id(NEXT_CONFIRM_WAIVER));
}

/* Returns the badge numbers of the navigation menu: how many cases await action on each page. */
static json_t *menu_counters_json(const struct dashboard_totals *today)
{
    const struct daily_todo_list *l = &today->tasks;
    const struct todo_list       *todos = today->todos;
    json_int_t                    decisions = 0, worklists = 0, settlements = 0;
    for (size_t i = 0; i < todo_list_size(todos); i++) {
        const struct todo_item *d = todo_list_at(todos, i);
        const bool              is_listed =
            d->group == TODOS_PROCEDURE || d->next_step->link_target == PLACE_WORKLIST;
        decisions += is_approval_todo_other_than_draft_review(d);
        if (!is_listed || !d->is_for_whole_role || !d->is_mine) continue;
        worklists++;
        settlements += d->group != TODOS_PROCEDURE;
    }
    json_int_t papers = 0, filings = 0, reviews = 0;
    for (size_t i = 0; i < l->n; i++) {
        const struct daily_todo_group *t = &l->tasks[i];
        if (t->kind == DAY_APPROVE || t->kind == DAY_MOTION_REVIEW)
            reviews += (json_int_t)t->tasks_n;
        /* Motions are not counted for the filings page's menu badge, because that page does not
         * list them. */
        if (t->kind == DAY_MOTION_REVIEW || t->kind == DAY_MOTION) continue;
        if (t->kind == DAY_ROBOT_ASKS || t->kind == DAY_ROBOT_STOPPED || t->kind == DAY_SCANS ||
            t->kind == DAY_SET_BACK || t->kind == DAY_FOUND || t->kind == DAY_APPROVE)
            continue; /* These kinds of tasks have their own menu counter or page, so they are not
                         counted here. */
        *(is_suit_drafting_task(t->kind) ? &papers : &filings) += (json_int_t)t->tasks_n;
    }
    return json_pack("{s:I, s:I, s:I, s:I, s:I, s:I, s:I}", "decisions", decisions, "worklists",
                     worklists, "suits", papers, "filings", filings, "reviews", reviews,
                     "settlements", settlements, "waiting_cases", (json_int_t)today->waiting_cases);
}

/* --- showing running background jobs and recent events on the dashboard ----------------------- */

static void add_background_job_row(json_t *jobs, const char *name, json_t *description,
                                   uint64_t done, uint64_t total)
{
    json_array_append_new(jobs, json_pack("{s:s, s:o, s:I, s:I}", "name", name, "says", description,
                                          "done", (json_int_t)done, "of", (json_int_t)total));
}

static json_t *background_jobs_json(const struct dashboard_totals *t)
{
    const size_t sending = t->filings_sending, unknown = t->filings_arrival_unknown;
    json_t      *jobs = json_array();
    if (sending > 0)
        add_background_job_row(jobs, "向法院提交",
                               json_sprintf("%zu 件提交中，法院收件后将出具回执", sending), 0, 0);
    if (unknown > 0)
        add_background_job_row(jobs, "向法院查询结果",
                               json_sprintf("%zu 件未获答复，不会重复提交", unknown), 0, 0);
    return jobs;
}

/* Adds a row to the dashboard's recent events, unless `count` is 0. The row links to the suits with
 * an event of the kind `code`, or to the upload page if `code` is NULL. */
static void add_recent_event_row(json_t *list, const char *label, uint64_t count, const char *code)
{
    if (count == 0) return;
    json_t *description =
        json_sprintf("%llu %s", (unsigned long long)count, code == NULL ? "条" : "件");
    json_t *link = code == NULL ? json_string("/intake") : json_sprintf("/filings?news=%s", code);
    json_array_append_new(
        list, json_pack("{s:s, s:o, s:o}", "what", label, "says", description, "link", link));
}

static json_t *recent_events_json(const struct dashboard_totals *t)
{
    static const char *const event_labels[] = {
#define CASE_NEWS_TEXT(constant, code, words) words,
        CASE_NEWS(CASE_NEWS_TEXT)
#undef CASE_NEWS_TEXT
    };
    json_t *list = json_array();
    for (size_t i = 0; i < CASE_NEWS_N; i++)
        add_recent_event_row(list, event_labels[i], t->case_event_counts[i],
                             notable_court_event_codes[i]);
    add_recent_event_row(list, "提交法院", t->filed_suits_n, "handed_in");
    add_recent_event_row(list, "复核通过", t->approved_suits_n, "approved");
    return list;
}

void dashboard_add_background_job_progress(const struct dashboard_job_progress *p, json_t *answer)
{
    const uint64_t waiting = p->records.not_yet_cosigned;
    const uint64_t all = p->records.received.n > waiting ? p->records.received.n : waiting;
    json_t        *jobs = json_array();
    if (waiting > 0)
        add_background_job_row(jobs, "业务记录存证",
                               json_sprintf("其余 %llu 条正在存证", (unsigned long long)waiting),
                               all - waiting, all);
    if (p->loans_to_screen > 0)
        add_background_job_row(
            jobs, "筛查贷款", json_sprintf("尚余 %zu 笔，逾期贷款列表暂不完整", p->loans_to_screen),
            0, 0);
    json_array_extend(jobs, json_object_get(answer, "jobs"));
    json_object_set_new(answer, "jobs", jobs);
    add_recent_event_row(json_object_get(answer, "since"), "收到业务记录", p->records.received.n,
                         NULL);
    json_object_set_new(answer, "unseen", json_integer((json_int_t)p->loans_to_screen));
}

json_t *dashboard_extract_job_progress_fields(json_t *answer)
{
    json_t *taken = json_pack("{s:O, s:O}", "jobs", json_object_get(answer, "jobs"), "since",
                              json_object_get(answer, "since"));
    (void)json_object_del(answer, "jobs");
    (void)json_object_del(answer, "since");
    return taken;
}

int64_t dashboard_recent_events_start_s(struct date today)
{
    return beijing_midnight(today).s - DAY_S;
}

/* --- assembling the dashboard's JSON response ------------------------------------------------- */

static json_t *dashboard_body_json(const struct dashboard_totals *t)
{
    const struct date day = t->todos->today;
    const size_t      must = todo_count_due_now(t->todos, SHOW_MINE);
    return json_pack("{s:o, s:I, s:o, s:o, s:o, s:o, s:o}", "today", json_of_date_or_null(day),
                     "must", (json_int_t)must, "groups", tasks_by_urgency_json(&t->tasks), "jobs",
                     background_jobs_json(t), "since", recent_events_json(t), "batches",
                     filing_batches_json(&t->batches), "counts", menu_counters_json(t));
}

static void add_suit_tasks_to_dashboard_totals(struct dashboard_totals *t)
{
    const struct todo_list *l = t->todos;
    const bool              reviews = account_role_allows(l->viewer, ACT_SUIT_REVIEW);
    struct suit_todo_state *works;
    for (size_t i = todo_list_get_suit_states(l, &works); i-- > 0;)
        daily_todo_add_suit_tasks(&works[i].task_facts, reviews ? DAY_REVIEWER : DAY_OFFICER,
                                  l->today, &t->tasks);
    if (account_role_allows(l->viewer, ACT_SUIT_DRAFT))
        daily_todo_add_loans_ready_to_sue(&l->suable_summary, l->today, &t->tasks);
}

/* Adds the tasks that belong to no suit: those about RPA robots, scanned documents and a restore
 * from a backup. */
static enum gz_err add_tasks_unrelated_to_suits(const struct dashboard_inputs *from,
                                                struct dashboard_totals       *t)
{
    const struct robot_pending_work_counts  robots = from->robots;
    struct task_counts_after_backup_restore restored;
    TRY(count_tasks_after_backup_restore(from->page->site, t->todos->assignees.context.db,
                                         &restored));
    const struct daily_todo_group others[] = {
        {.kind = DAY_ROBOT_ASKS,
         .tasks_n = robots.questions,
         .waiting_since = beijing_date_or_none(robots.oldest_question_ms / 1000)},
        {.kind = DAY_SCANS,
         .tasks_n = robots.scans,
         .waiting_since = beijing_date_or_none(robots.oldest_scan_ms / 1000)},
        {.kind = DAY_ROBOT_STOPPED,
         .tasks_n = robots.stopped_tasks,
         .waiting_since = beijing_date_or_none(robots.oldest_stopped_ms / 1000)},
        {.kind = DAY_SET_BACK, .tasks_n = restored.needs_import, .waiting_since = t->todos->today},
        {.kind = DAY_FOUND,
         .tasks_n = restored.court_only_filings,
         .waiting_since = beijing_date_or_none(restored.filings_found_ms / 1000)}};
    for (size_t i = 0; i < COUNT_OF(others); i++) {
        daily_todo_add_task_unrelated_to_suits(others[i].kind, others[i].tasks_n,
                                               others[i].waiting_since, &t->tasks);
        TRY(todo_list_add_summary_of_tasks(t->todos, &others[i]));
    }
    return GZ_OK;
}

enum gz_err dashboard_build_json(const struct dashboard_inputs *from, struct todo_list *l,
                                 json_t **out)
{
    DEFER(dashboard_totals_fini) struct dashboard_totals t = {
        .todos = l, .since_s = dashboard_recent_events_start_s(l->today)};
    TRY(suit_list_cache_for_each_suit(from->page->board, from->permit,
                                      &(struct list_cache_cursor){0}, add_suit_to_dashboard_totals,
                                      &t));
    add_suit_tasks_to_dashboard_totals(&t);
    TRY(add_tasks_unrelated_to_suits(from, &t));
    *out = dashboard_body_json(&t);
    if (*out == NULL) return GZ_MEMORY;
    json_object_set_new(*out, "has_reminders", json_boolean(from->page->has_reminders));
    const size_t due_now = todo_stake_count_due(l, from->view.owner_filter == SHOW_ALL);
    json_object_set_new(*out, "due_now", json_integer((json_int_t)due_now));
    TRY(dashboard_add_calendar_to_json(l, from->view.owner_filter, *out));
    return dashboard_add_todos_to_json(l, &from->view, *out);
}
