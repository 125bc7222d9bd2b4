#include "app/audit/audit_search.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/form/input_form.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"

/* --- parsing the auditor's search criteria ---------------------------------------------------- */

/* Chinese display names for the audit log's actors who are not staff, such as customers and robots.
 * In the log, a name that ends with a colon is followed by an ID. */
static const struct {
    const char *stored, *shown;
} actor_labels[] = {{"customer:", "客户 "}, {"party:", "被告 "}, {"agent:", "诉讼代理人 "},
                    {"local", "本机程序"},  {"robot", "机器人"}, {"court", "法院受理平台"}};

/* If `text` starts with the word `old_prefix`, writes it to `out` with that word replaced by
 * `new_prefix`. Returns false otherwise. */
static bool replace_actor_name_prefix(const char *text, const char *old_prefix,
                                      const char *new_prefix, char *out)
{
    const size_t n = strlen(old_prefix);
    if (strncmp(text, old_prefix, n) != 0 ||
        (text[n] != 0 && strchr(": ", old_prefix[n - 1]) == NULL))
        return false;
    (void)snprintf(out, AUDIT_NAME_SIZE, "%s%.40s", new_prefix, text + n);
    return true;
}

const char *audit_actor_label(const char *stored_actor, char out[AUDIT_NAME_SIZE])
{
    for (size_t i = 0; i < COUNT_OF(actor_labels); i++)
        if (replace_actor_name_prefix(stored_actor, actor_labels[i].stored, actor_labels[i].shown,
                                      out))
            return out;
    return stored_actor;
}

struct logins_of_person_search {
    const char *person_name;
    struct buf  logins; /* the login names of all people with the name that was typed */
    size_t      n;
};

static enum gz_err collect_login_if_name_matches(void *ctx, const struct account *a)
{
    struct logins_of_person_search *s = ctx;
    if (strcmp(a->person, s->person_name) != 0 || account_role_allows(a, ACT_PHONE_READ))
        return GZ_OK;
    return buf_add_all(&s->logins, s->n++ == 0 ? "" : "、", a->name);
}

static enum gz_err parse_actor_filter(struct db *db, const char *typed, struct audit_search *out,
                                      struct buf *why)
{
    struct logins_of_person_search s = {.person_name = typed};
    struct account                 account;
    audit_copy_text(bytes_str(typed), out->actor, sizeof out->actor);
    if (typed[0] == 0 || account_get(db, bytes_str(typed), &account) == GZ_OK) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(actor_labels); i++)
        if (replace_actor_name_prefix(typed, actor_labels[i].shown, actor_labels[i].stored,
                                      out->actor))
            return GZ_OK;
    const enum gz_err          e = account_list_staff(db, collect_login_if_name_matches, &s);
    DEFER(buf_fini) struct buf logins = s.logins;
    if (s.n == 1) audit_copy_text(buf_bytes(&logins), out->actor, sizeof out->actor);
    if (e != GZ_OK || s.n <= 1) return e;
    TRY(buf_add_str(why, "有多人同名，请改填登录名："));
    TRY(buf_add(why, buf_bytes(&logins)));
    return GZ_MALFORMED;
}

static enum gz_err parse_action_filter(const char *group, const char *name,
                                       struct audit_search *out, struct buf *why)
{
    while (out->group < AUDIT_GROUPS_N &&
           strcmp(audit_action_category_label(out->group), group) != 0)
        out->group++;
    for (size_t i = 0; i < audit_names_n; i++)
        if (strcmp(audit_names[i].label, name) == 0) out->action_name = &audit_names[i];
    if (group[0] != 0 && out->group == AUDIT_GROUPS_N)
        return refuse(why, GZ_MALFORMED, "没有这个操作类别：请按操作日志页面上的名称填写");
    if (name[0] != 0 && out->action_name == NULL)
        return refuse(why, GZ_MALFORMED, "没有这个操作名称：请按日志中的名称完整填写");
    return GZ_OK;
}

static int64_t parse_search_day(const json_t *values, const char *key, int64_t otherwise)
{
    struct date day;
    return date_decode(json_member_bytes(values, key), &day) == GZ_OK ? date_to_days(day)
                                                                      : otherwise;
}

enum gz_err audit_search_parse(struct db *db, const json_t *body, struct audit_search *out,
                               struct buf *why)
{
    static const struct form_field fields[] = {
        {"account", "操作人", .is_optional = true},
        {"action", "操作", .is_optional = true},
        {"group", "操作类别", .is_optional = true},
        {"name", "操作名称", .is_optional = true},
        {"thing", "对象", .is_optional = true},
        {"from", "开始日期", .type = TYPED_ANY_DAY, .is_optional = true},
        {"to", "结束日期", .type = TYPED_ANY_DAY, .is_optional = true},
        {0}};
    DEFER(form_fini) struct form form = {.body = body};
    *out = (struct audit_search){0};
    TRY(form_read(&form, fields, why));
    TRY(parse_actor_filter(db, json_member_str(form.values, "account"), out, why));
    TRY(parse_action_filter(json_member_str(form.values, "group"),
                            json_member_str(form.values, "name"), out, why));
    audit_copy_text(json_member_bytes(form.values, "thing"), out->object, sizeof out->object);
    audit_copy_text(json_member_bytes(form.values, "action"), out->action, sizeof out->action);
    out->query = (struct audit_query){.actor = bytes_str(out->actor),
                                      .action = bytes_str(out->action),
                                      .first_day = parse_search_day(form.values, "from", 0),
                                      .last_day = parse_search_day(form.values, "to", INT32_MAX),
                                      .before_line = json_member_int(body, "before")};
    if (out->query.first_day <= out->query.last_day) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "开始日期晚于结束日期：请修改日期");
}

void audit_search_fini(struct audit_search *s)
{
    buf_fini(&s->subjects);
    buf_fini(&s->parties);
    buf_fini(&s->filings);
}

enum gz_err audit_search_add_name_to_match(struct buf *names_to_match, const char *name)
{
    char item[AUDIT_NAME_SIZE] = "";
    audit_copy_text(bytes_str(name), item, sizeof item);
    for (size_t at = 0; at < names_to_match->n; at += sizeof item)
        if (strcmp((const char *)names_to_match->p + at, item) == 0) return GZ_OK;
    return buf_add(names_to_match, (struct bytes){(const uint8_t *)item, sizeof item});
}

/* --- running an audit log search -------------------------------------------------------------- */

enum { PLACES_GROWTH = 4, PLACES_PER_READ_MAX = 200000 };

struct audit_search_state {
    struct db                 *db;
    struct audit_action_cache *action_cache;
    const struct audit_search *search;
    struct buf                 found;    /* array of struct audit_line_position */
    bool                       is_match; /* whether the line examined last matches the search */
    /* The days that can have a match, or NULL if every day must be read. */
    const bool                *days;
};

static bool filters_by_action(const struct audit_search *s)
{
    return s->action_name != NULL || s->group != AUDIT_GROUPS_N;
}

static bool action_matches_search(const struct audit_search              *s,
                                  const struct audit_action_display_name *name)
{
    if (name == NULL) return !filters_by_action(s);
    return (s->action_name == NULL || s->action_name == name) &&
           (s->group == AUDIT_GROUPS_N || s->group == name->group);
}

static bool filing_matches_search(const struct audit_search *s, int64_t id)
{
    const int64_t *ids = (const void *)s->filings.p;
    for (size_t i = 0; i < s->filings.n / sizeof *ids; i++)
        if (ids[i] == id) return true;
    return id == 0 || s->filings.n == 0;
}

static enum gz_err check_line_against_search(void *ctx, const struct audit_line *line)
{
    struct audit_search_state *run = ctx;
    run->is_match =
        action_matches_search(run->search,
                              audit_action_find_display_name(audit_line_get_action(line->json))) &&
        filing_matches_search(run->search, json_member_int(line->json, "filing"));
    return GZ_OK;
}

/* Checks whether the audit log line with this number matches the search, and stores the result in
 * run->is_match. Reads the line from the database only if necessary. */
static enum gz_err check_audit_line_at_number(struct audit_search_state *run, int64_t line_number)
{
    const struct audit_action_display_name *name = NULL;
    if (run->search->filings.n > 0 ||
        (filters_by_action(run->search) &&
         !audit_action_cache_get(run->action_cache, line_number, &name)))
        return audit_line_visit_by_number(run->db, line_number, check_line_against_search, run);
    run->is_match = action_matches_search(run->search, name);
    return GZ_OK;
}

/* Lets the query go on at the last day before `day` that can have a match. */
static void skip_to_possible_day(const struct audit_search_state *run, int64_t day,
                                 struct audit_query *query)
{
    if (run->days == NULL || day < 0 || day >= AUDIT_DAYS_N || run->days[day]) return;
    while (day >= 0 && !run->days[day]) day--;
    query->last_day = day;
    query->before_line = 0;
    query->limit = run->search->query.limit;
}

/* Adds the newest audit log lines that match both the query and the search to run->found, up to the
 * query's limit. */
static enum gz_err collect_matching_lines(struct audit_search_state *run, struct audit_query query)
{
    DEFER(buf_fini) struct buf read = {0};
    for (int64_t left = query.limit; left > 0;) {
        read.n = 0;
        TRY(audit_find_line_positions(run->db, &query, &read));
        const struct audit_line_position *places = (const void *)read.p;
        const size_t                      n = read.n / sizeof *places;
        for (size_t i = 0; i < n && left > 0; i++) {
            query.before_line = places[i].line_number;
            TRY(check_audit_line_at_number(run, places[i].line_number));
            if (!run->is_match) continue;
            TRY(buf_add(&run->found, (struct bytes){(const uint8_t *)&places[i], sizeof *places}));
            left--;
        }
        if ((int64_t)n < query.limit) break;
        if (query.limit * PLACES_GROWTH <= PLACES_PER_READ_MAX) query.limit *= PLACES_GROWTH;
        skip_to_possible_day(run, places[n - 1].day, &query);
    }
    return GZ_OK;
}

/* No database index has the actions' names, so the cache says which days are worth reading. */
static enum gz_err find_possible_days(struct audit_search_state *run, bool days[AUDIT_DAYS_N])
{
    DEFER(buf_fini) struct buf wanted = {0};
    struct audit_chain_head    head;
    for (size_t i = 0; i < audit_names_n; i++) {
        const bool is_wanted = action_matches_search(run->search, &audit_names[i]);
        TRY(buf_add(&wanted, (struct bytes){(const uint8_t *)&is_wanted, sizeof is_wanted}));
    }
    TRY(audit_log_head_get(run->db, &head));
    TRY(audit_action_cache_catch_up(run->action_cache, run->db));
    if (audit_action_cache_mark_days(run->action_cache, head.lines_n, (const void *)wanted.p,
                                     run->search->query.actor, days))
        run->days = days;
    return GZ_OK;
}

static enum gz_err collect_all_matching_audit_lines(struct audit_search_state *run)
{
    const struct audit_search *s = run->search;
    if (s->object[0] == 0) return collect_matching_lines(run, s->query);
    for (size_t at = 0; at < s->subjects.n; at += AUDIT_NAME_SIZE) {
        struct audit_query query = s->query;
        query.subject = bytes_str((const char *)s->subjects.p + at);
        TRY(collect_matching_lines(run, query));
    }
    for (size_t at = 0; at < s->parties.n; at += AUDIT_NAME_SIZE) {
        struct audit_query query = s->query;
        query.actor = bytes_str((const char *)s->parties.p + at);
        if (s->query.actor.n == 0 || bytes_eq(s->query.actor, query.actor))
            TRY(collect_matching_lines(run, query));
    }
    return GZ_OK;
}

static int compare_audit_lines_newest_first(const void *left, const void *right)
{
    const struct audit_line_position *a = left, *b = right;
    if (a->day != b->day) return a->day > b->day ? -1 : 1;
    return (a->line_number < b->line_number) - (a->line_number > b->line_number);
}

enum gz_err audit_search_run(struct db *db, struct audit_action_cache *action_cache,
                             const struct audit_search *s, audit_line_visitor visit, void *ctx)
{
    struct audit_search_state run = {.db = db, .action_cache = action_cache, .search = s};
    bool                      days[AUDIT_DAYS_N] = {0};
    if (filters_by_action(s) && s->object[0] == 0) TRY(find_possible_days(&run, days));
    const enum gz_err           e = collect_all_matching_audit_lines(&run);
    DEFER(buf_fini) struct buf  found = run.found;
    struct audit_line_position *places = (void *)found.p;
    const size_t                n = found.n / sizeof *places;
    if (e != GZ_OK || n == 0) return e;
    qsort(places, n, sizeof *places, compare_audit_lines_newest_first);
    int64_t left = s->query.limit;
    for (size_t i = 0; i < n && left > 0; i++) {
        if (i > 0 && places[i].line_number == places[i - 1].line_number) continue;
        TRY(audit_line_visit_by_number(db, places[i].line_number, visit, ctx));
        left--;
    }
    return GZ_OK;
}
