#include "api/litigation/lists/dashboard_todo_rows.h"

#include <stdio.h>
#include <string.h>

#include "api/litigation/lists/todo_row_total.h"
#include "app/litigation/lists/todo_order.h"
#include "app/litigation/lists/todo_row_text.h"
#include "app/litigation/lists/todo_stake.h"
#include "app/litigation/lists/compliance_todos.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const struct group_wording {
    const char *name, *title;
} groups[TODO_GROUPS_N] = {
#define TODO_GROUP_ROW(constant, name, title) {name, title},
    TODO_GROUPS(TODO_GROUP_ROW)
#undef TODO_GROUP_ROW
};
static const struct group_wording stakes[STAKES_N] = {{"today", "今日须办"},
                                                      {"right", "权利可能丧失"},
                                                      {"money", "款项待收回"},
                                                      {"work", "其他待办"},
                                                      {"reminder", "退费和催办"}};

/* --- parsing the query parameters that filter the to-do list ---------------------------------- */

enum gz_err todo_owner_filter_parse(const char *text, enum todo_owner_filter *out, struct buf *why)
{
    static const char *const names[] = {
        [SHOW_MINE] = "mine", [SHOW_ALL] = "all", [SHOW_NONE] = "none"};
    for (*out = SHOW_MINE; *out < COUNT_OF(names); ++*out)
        if (text == NULL || strcmp(text, names[*out]) == 0) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "duties 请写 mine、all 或 none");
}

static enum gz_err parse_limit_parameter(const struct http_request *r, const char *name,
                                         uint64_t *out, struct buf *why)
{
    const char *text = http_query(r, name);
    if (text == NULL || text_to_u64(bytes_str(text), TODO_LISTED_MAX, out) == GZ_OK) return GZ_OK;
    return refusef(why, GZ_MALFORMED, "%s 请写 0 至 %d 的整数", name, TODO_LISTED_MAX);
}

static enum gz_err parse_order_parameter(const char *text, enum todo_order *out, struct buf *why)
{
    if (text == NULL) *out = TODOS_BY_DAY;
    else if (strcmp(text, "kind") == 0) *out = TODOS_BY_KIND;
    else return refuse(why, GZ_MALFORMED, "order 请写 kind，或者不写");
    return GZ_OK;
}

enum gz_err todo_display_options_parse(const struct http_request   *r,
                                       struct todo_display_options *out, struct buf *why)
{
    const char *on = http_query(r, "on"), *open = http_query(r, "open");
    *out = (struct todo_display_options){.expanded_row_key = open == NULL ? "" : open,
                                         .max_rows = TODO_ROWS_LISTED,
                                         .max_loans = TODO_LOANS_LISTED,
                                         .only_key = http_query(r, "key")};
    if (out->only_key != NULL && (out->only_key[0] == 0 || strlen(out->only_key) >= TODO_KEY_SIZE))
        return refuse(why, GZ_MALFORMED, "key 不是待办事项中的一行：请从待办事项重新打开");
    TRY(parse_order_parameter(http_query(r, "order"), &out->order, why));
    TRY(todo_owner_filter_parse(http_query(r, "duties"), &out->owner_filter, why));
    TRY(parse_limit_parameter(r, "rows", &out->max_rows, why));
    TRY(parse_limit_parameter(r, "loans", &out->max_loans, why));
    if (on == NULL || date_decode(bytes_str(on), &out->due_on) == GZ_OK) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "日期格式应为 2026-12-01");
}

/* --- grouping to-do items into rows and encoding them as JSON --------------------------------- */

void todo_row_key(const struct todo_item *d, char out[TODO_KEY_SIZE])
{
    (void)snprintf(out, TODO_KEY_SIZE, "%s.%s.%04d%02d%02d.%s", groups[d->group].name, d->code,
                   d->due_on.year, d->due_on.month, d->due_on.day, d->next_step->key);
}

void todo_item_key(const struct todo_item *d, char out[TODO_KEY_SIZE])
{
    todo_row_key(d, out);
    const size_t n = strlen(out);
    (void)snprintf(out + n, TODO_KEY_SIZE - n, ".%lld", (long long)d->loan_id);
}

static void narrow_key_to_day(char key[TODO_KEY_SIZE], struct date day)
{
    const size_t n = strlen(key);
    (void)snprintf(key + n, TODO_KEY_SIZE - n, ".%d", (int)days_since_1970_or_zero(day));
}

void todo_keys_of_item(const struct todo_list *l, const struct todo_item *d,
                       char out[TODO_KEYS_N][TODO_KEY_SIZE])
{
    todo_item_key(d, out[0]);
    todo_row_key(d, out[1]);
    todo_kind_key(l, d, out[2]);
    memcpy(out[3], out[2], strlen(out[2]) + 1);
    narrow_key_to_day(out[3], d->due_on);
}

static void write_key_of_row(const struct todo_display_row *r, char out[TODO_KEY_SIZE])
{
    const struct todo_item *d = r->first_item;
    if (r->n == 1) {
        todo_item_key(d, out);
    } else if (d->joined_n == 0) {
        todo_row_key(d, out);
    } else {
        todo_kind_key(r->list, d, out);
        if (todo_row_has_one_day(r)) narrow_key_to_day(out, d->due_on);
    }
}

size_t todo_count_due_now(const struct todo_list *l, enum todo_owner_filter filter)
{
    size_t n = 0;
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item *d = todo_list_at(l, i);
        n += (filter == SHOW_ALL || d->is_mine) && todo_is_due_now(d, l->today);
    }
    return n;
}

struct todo_item_and_row_counts todo_count_of_day(const struct todo_list *l,
                                                  enum todo_owner_filter filter, int64_t day)
{
    const struct todo_item         *counted = NULL;
    struct todo_item_and_row_counts n = {0};
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item *d = todo_list_at(l, i);
        if (!todo_has_due_date(d) || (filter != SHOW_ALL && !d->is_mine)) continue;
        if (date_to_days(d->due_on) != day) continue;
        n.items++;
        n.rows += counted == NULL || !todos_share_display_row(counted, d);
        counted = d;
    }
    return n;
}

/* Copies a string from the to-do list's text buffer, at `text_offset`, into the JSON field `member`
 * of `row`. Does nothing for offset 0, which means no text. */
static void copy_todo_text_to_json_field(json_t *row, const char *member, const struct todo_list *l,
                                         size_t text_offset)
{
    if (text_offset != 0)
        json_object_set_new(row, member, json_string(todo_list_text_at(l, text_offset)));
}

static void set_todo_row_totals(const struct todo_display_row *r,
                                const struct todo_row_total *total, json_t *row)
{
    struct date since = r->first_item->since;
    size_t      at_stake = 0, missed = 0;
    for (const struct todo_item *d = r->first_item; d < r->first_item + r->n; d++) {
        at_stake += d->rights_at_risk_n;
        missed += d->text.missed != 0;
        if (d->since.year != 0 && (since.year == 0 || date_to_days(d->since) < date_to_days(since)))
            since = d->since;
    }
    json_object_set_new(row, "at_stake", json_integer((json_int_t)at_stake));
    if (missed > 0 && r->n > 1)
        json_object_set_new(row, "missed", json_sprintf("%zu 件未按期支付分期款", missed));
    if (money_fen(total->sum) != 0) {
        json_object_set_new(row, "amount", json_of_money(total->sum));
        json_object_set_new(row, "amount_label", json_string(total->label));
        if (total->omitted_n > 0)
            json_object_set_new(row, "amount_omits", json_integer((json_int_t)total->omitted_n));
    }
    if (!todo_row_has_one_day(r))
        json_object_set_new(row, "last_on", json_of_date(r->first_item[r->n - 1].due_on));
    if (since.year != 0) json_object_set_new(row, "since", json_of_date_or_null(since));
}

/* Sets the row's assignee. The row counts as unassigned if any of its items is. */
static void set_todo_row_assignee(const struct todo_display_row *r, json_t *row)
{
    const int64_t first = r->first_item->assignee;
    size_t        unowned = 0, of_others = 0;
    for (const struct todo_item *d = r->first_item; d < r->first_item + r->n; d++) {
        unowned += d->assignee == 0 && !d->is_for_whole_role;
        of_others += d->assignee != first;
    }
    json_t *owner =
        first == 0 || unowned > 0
            ? json_null()
            : json_sprintf("%s%s", todo_assignee_cache_person_name(&r->list->assignees, first),
                           of_others > 0 ? "等" : "");
    json_object_set_new(row, "owner", owner);
    json_object_set_new(row, "owner_id", json_integer(of_others > 0 ? 0 : first));
    json_object_set_new(row, "unowned", json_integer((json_int_t)unowned));
}

static json_t *party_or_count_json(const struct todo_display_row *r, size_t cases_n)
{
    if (r->n == 1) return json_string(todo_list_text_at(r->list, r->first_item->text.party));
    return cases_n == r->n ? json_sprintf("%zu 件", cases_n)
                           : json_sprintf("%zu 件，共 %zu 项", cases_n, r->n);
}

static enum gz_err set_todo_row_texts(const struct todo_display_row *r, json_t *row)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(buf_fini) struct buf       link = {0};
    const struct todo_item          *d = r->first_item;
    TRY(todo_row_describe(r, &text));
    TRY(todo_row_append_action_url(r, &link));
    json_object_set_new(row, "says", json_stringn((const char *)text.p, text.n));
    json_object_set_new(row, "act", json_string(todo_row_button_label(r)));
    json_object_set_new(row, "to", json_of_bytes_or_null(buf_bytes(&link)));
    json_object_set_new(row, "kind", json_string(todo_row_kind(r)));
    if (d->law != NULL) json_object_set_new(row, "law", json_string(d->law));
    if (r->n > 1 && r->n <= TODO_ITEMS_APART)
        copy_todo_text_to_json_field(row, "first_party", r->list, d->text.party);
    if (r->n > 1) return GZ_OK;
    if (strcmp(d->code, "hearing") == 0 || (d->is_pending_task && d->task == DAY_HELD))
        copy_todo_text_to_json_field(row, "place", r->list, d->text.details);
    copy_todo_text_to_json_field(row, "missed", r->list, d->text.missed);
    copy_todo_text_to_json_field(row, "hour", r->list, d->text.time_of_day);
    copy_todo_text_to_json_field(row, "loan", r->list, d->text.loan);
    copy_todo_text_to_json_field(row, "suit", r->list, d->text.suit);
    copy_todo_text_to_json_field(row, "contract_no", r->list, d->text.contract_no);
    return GZ_OK;
}

static enum gz_err append_todo_row_json(const struct todo_display_row *r, json_t *rows)
{
    static const char *const levels[] = {[TODO_YELLOW] = "yellow",
                                         [TODO_ORANGE] = "orange",
                                         [TODO_RED] = "red",
                                         [TODO_OVERDUE] = "yellow"};
    const struct todo_item  *d = r->first_item;
    char                     key[TODO_KEY_SIZE];
    struct todo_row_total    total;
    write_key_of_row(r, key);
    TRY(todo_row_total_of(r, &total));
    json_t *row = JSON_OBJECT_OF(
        PUT("key", key), PUT("group", groups[d->group].name), PUT("code", d->code),
        PUT("on", json_of_date_or_null(d->due_on)), PUT_OR_NULL("level", levels[d->urgency]),
        PUT("n", r->n), PUT("is_court", (bool)(d->group == TODOS_COURT)),
        PUT("is_waiting", d->is_pending_task), PUT("is_shared", d->is_for_whole_role),
        PUT("who", party_or_count_json(r, total.cases_n)),
        PUT_IF(todo_row_may_have_expired(r), "is_doubtful", json_true()),
        PUT("stake", stakes[todo_stake_of(d, r->list->today)].name));
    TRY(json_append(rows, row));
    set_todo_row_totals(r, &total, row);
    set_todo_row_assignee(r, row);
    return set_todo_row_texts(r, row);
}

static enum gz_err append_todo_row_with_loans(const struct todo_display_row     *r,
                                              const struct todo_display_options *v, json_t *rows)
{
    char key[TODO_KEY_SIZE];
    TRY(append_todo_row_json(r, rows));
    write_key_of_row(r, key);
    if (r->n == 1 ||
        (strcmp(v->expanded_row_key, key) != 0 && strcmp(v->expanded_row_key, "all") != 0))
        return GZ_OK;
    DEFER(json_unref) json_t *loans = json_array();
    for (size_t i = 0; i < r->n && i < v->max_loans; i++)
        TRY(append_todo_row_json(&(struct todo_display_row){r->list, r->first_item + i, 1}, loans));
    json_t *row = json_array_get(rows, json_array_size(rows) - 1);
    return json_object_set(row, "loans", loans) == 0 ? GZ_OK : GZ_MEMORY;
}

static const struct group_wording *group_of_todo(const struct todo_list            *l,
                                                 const struct todo_display_options *v, size_t index)
{
    const struct todo_item *d = todo_list_at(l, index);
    return v->order != TODOS_BY_DAY ? &stakes[todo_stake_of(d, l->today)] : &groups[d->group];
}

/* Returns the row that begins with the item at `index`. */
static struct todo_display_row row_of_group_at(const struct todo_list *l, size_t index)
{
    const struct todo_item *first = todo_list_at(l, index);
    size_t                  n = 1;
    if (first->joined_n != 0) return (struct todo_display_row){l, first, first->joined_n};
    while (index + n < todo_list_size(l) && todos_share_display_row(first, first + n)) n++;
    return (struct todo_display_row){l, first, n};
}

/* Appends the group of to-do items that begins at *index, with its rows, and advances *index to the
 * next group. */
static enum gz_err append_todo_group_and_rows(const struct todo_list            *l,
                                              const struct todo_display_options *v, size_t *index,
                                              json_t *rows_out, json_t *groups_out)
{
    const size_t                size = todo_list_size(l), begin = *index;
    const struct group_wording *g = group_of_todo(l, v, begin);
    size_t                      rows = 0;
    while (*index < size && group_of_todo(l, v, *index) == g) {
        const struct todo_display_row r = row_of_group_at(l, *index);
        if (rows++ < v->max_rows) TRY(append_todo_row_with_loans(&r, v, rows_out));
        *index += r.n;
    }
    json_t *group = json_pack("{s:s, s:s, s:I, s:I}", "name", g->name, "title", g->title, "rows",
                              (json_int_t)rows, "n", (json_int_t)(*index - begin));
    return json_append(groups_out, group);
}

static bool is_todo_displayed(const void *options, const struct todo_item *d)
{
    const struct todo_display_options *v = options;
    return d->group != TODOS_PROCEDURE && (v->owner_filter == SHOW_ALL || d->is_mine) &&
           (v->due_on.year == 0 ||
            (todo_has_due_date(d) && date_to_days(d->due_on) == date_to_days(v->due_on)));
}

struct wanted_row {
    const struct todo_list *list;
    const char             *key;
};

static bool is_todo_of_row(const void *row, const struct todo_item *d)
{
    const struct wanted_row *wanted = row;
    char                     keys[TODO_KEYS_N][TODO_KEY_SIZE];
    todo_keys_of_item(wanted->list, d, keys);
    for (size_t i = 0; i < TODO_KEYS_N; i++)
        if (strcmp(keys[i], wanted->key) == 0) return true;
    return false;
}

static json_t *todo_summary_counts_json(const struct todo_list *l, enum todo_owner_filter filter)
{
    json_int_t own = 0, changed = 0;
    int64_t    next = INT64_MAX;
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item *d = todo_list_at(l, i);
        own += todo_list_is_viewer_account(l, d->assignee);
        if (filter != SHOW_ALL && !d->is_mine) continue;
        changed += d->group == TODOS_CHANGE;
        const int64_t day = days_since_1970_or_zero(d->due_on);
        if (day > date_to_days(l->today) && day < next) next = day;
    }
    const size_t must = todo_count_due_now(l, filter);
    return json_pack("{s:I, s:I, s:I, s:o*}", "must", (json_int_t)must, "changed", changed, "own",
                     own, "next_on",
                     next == INT64_MAX ? NULL : json_of_date_or_null(date_of_days(next)));
}

enum gz_err dashboard_add_todos_to_json(struct todo_list *l, const struct todo_display_options *v,
                                        json_t *to)
{
    if (v->owner_filter == SHOW_NONE) return GZ_OK;
    DEFER(json_unref) json_t *todo_rows = json_array();
    DEFER(json_unref) json_t *listed = json_array();
    if (json_object_update_new(
            to, json_pack("{s:o, s:O, s:O, s:o}", "work_due",
                          compliance_todos_to_json(l, v->owner_filter == SHOW_ALL, v->due_on),
                          "duties", todo_rows, "duty_groups", listed, "duty_counts",
                          todo_summary_counts_json(l, v->owner_filter))) != 0)
        return GZ_MEMORY;
    todo_list_filter(l, is_todo_displayed, v);
    if (v->only_key != NULL)
        todo_list_filter(l, is_todo_of_row, &(struct wanted_row){l, v->only_key});
    if (v->order == TODOS_BY_KIND) {
        todo_stake_sort(l);
        TRY(todo_kind_rows_join(l));
    }
    for (size_t at = 0; at < todo_list_size(l);)
        TRY(append_todo_group_and_rows(l, v, &at, todo_rows, listed));
    return GZ_OK;
}
