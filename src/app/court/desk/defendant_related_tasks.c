#include "app/court/desk/defendant_related_tasks.h"

#include <endian.h>

#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/desk/pretrial_steps.h"
#include "app/court/desk/top_n_rows.h"
#include "app/court/filing_text_cache.h"
#include "app/court/party/staff_tasks_for_defendants.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/court/defendant_case_data.h"

enum { SERVICE_DAYS = 5 }; /* days allowed for serving the complaint: LAW 民事诉讼法#128 */

/* The header before each row's JSON in the cache. It lets a list parse only the rows that it
 * shows. */
struct cached_task_header {
    enum defendant_task_category list;
    int64_t due_day; /* the task's deadline in days since 1970; INT64_MAX: none */
    int64_t suit_id;
    size_t  size; /* the length in bytes of the JSON that follows */
};

struct suit_change_counters {
    int64_t  id;
    /* A number that increases whenever the suit's database row changes. */
    uint64_t change_position;
    /* A counter that increases with every action or event of the suit's defendants and their
     * agents. */
    int64_t  defendant_changes_n;
};

/* --- building and caching one suit's rows for the task lists ---------------------------------- */

/* Returns the deadline for serving the complaint. It runs from the registration, or from the day on
 * which the defendant was joined. */
static json_t *service_deadline_json(const struct party_staff_task *w)
{
    const struct docket       *docket = &w->party_case->decoded.status.progress.docket;
    const struct docket_entry *start =
        docket_find_last_entry(docket, DOCKET_BIT(JOINED), w->defendant->position);
    DOCKET_EACH(e, docket)
        if (start == NULL && e->code == DOCKET_ACCEPTED) start = e;
    if (start == NULL) return NULL;
    return json_of_date(
        period_end_moved_to_working_day(docket_entry_event_date(start), SERVICE_DAYS).date);
}

static json_t *clerk_task_json(const struct party_staff_task *w)
{
    if (w->kind == WORK_SERVE)
        return json_pack("{s:s, s:s, s:o*}", "act", "serve", "title",
                         w->defendant->machine.online_consents[ONLINE_SERVICE] == ONLINE_ON
                             ? "起诉状副本（被告同意电子送达）"
                             : "起诉状副本",
                         "on", service_deadline_json(w));
    if (w->kind == WORK_ALLOW_AGENT)
        return json_pack("{s:s, s:s+}", "act", "allow", "title", "委托诉讼代理人：",
                         w->agent->name);
    return json_pack("{s:s, s:o, s:o, s:o, s:I}", "act", "forward", "label",
                     submitted_document_labelled_title(w->paper), "title",
                     submitted_document_title(w->paper), "on",
                     json_of_date(submitted_document_forward_deadline(w->paper)), "paper",
                     (json_int_t)w->paper->machine_state.number);
}

static json_t *judge_task_text_json(const struct party_staff_task *w)
{
    const char *name = w->defendant->participant->label;
    if (w->kind == WORK_DECIDE)
        return json_sprintf("%s%s，待决定", name,
                            party_request_kind_label(w->paper->content.request_kind));
    if (w->kind == WORK_DECIDE_OFFLINE)
        return json_sprintf("%s申请%s改为线下，待决定", name,
                            online_litigation_step_label(w->step));
    return json_sprintf("%s%s", name,
                        w->kind == WORK_MEDIATE ? "申请调解" : "提出管辖权异议，待裁定");
}

static enum defendant_task_category task_category_of_kind(enum party_staff_task_kind kind)
{
    if (kind == WORK_SERVE) return TASK_LIST_SERVICES;
    return kind == WORK_FORWARD || kind == WORK_ALLOW_AGENT ? TASK_LIST_DOCUMENTS
                                                            : TASK_LIST_RULINGS;
}

static enum gz_err make_defendant_task_row(const struct party_staff_task *w, json_t **row)
{
    const struct case_defendant *d = w->defendant;
    int                          failed = 0;
    if (task_category_of_kind(w->kind) == TASK_LIST_RULINGS) {
        TRY(decoded_suit_summary_json(&w->party_case->decoded, row));
        failed |= json_object_update_new(
            *row, json_pack("{s:o, s:i}", "next", judge_task_text_json(w), "party", d->position));
    } else {
        TRY(case_page_header_json(w->party_case, row));
        failed |= json_object_update_new(*row, clerk_task_json(w));
        failed |= json_object_update_new(
            *row, domicile_add_to_party_json(&w->party_case->decoded, d->position,
                                             json_pack("{s:i, s:s}", "place", d->position, "name",
                                                       d->participant->label)));
    }
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}

/* Writes the list row for one task. A challenge to jurisdiction that was already forwarded is
 * skipped: it is then in the docket, and case_next_steps_list lists it. So is a running
 * publication. */
static enum gz_err write_defendant_task_row(void *out, const struct party_staff_task *w)
{
    DEFER(json_unref) json_t        *row = NULL;
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct date                      due;
    if (w->kind == WORK_CHALLENGE && w->paper->machine_state.is_sent) return GZ_OK;
    if (w->kind == WORK_SERVE &&
        !pretrial_awaits_service(&w->party_case->decoded.status.progress.docket,
                                 w->defendant->position))
        return GZ_OK;
    TRY(make_defendant_task_row(w, &row));
    TRY(json_add_text(row, &text));
    const bool has_day = date_decode(bytes_str(json_member_str(row, "on")), &due) == GZ_OK;
    const struct cached_task_header tag = {.list = task_category_of_kind(w->kind),
                                           .due_day = has_day ? date_to_days(due) : INT64_MAX,
                                           .suit_id = w->party_case->suit.id,
                                           .size = text.n};
    TRY(buf_add(out, (struct bytes){(const uint8_t *)&tag, sizeof tag}));
    return buf_add(out, buf_bytes(&text));
}

/* Replaces *out with the suit's cached rows. The date affects them only once a defendant has
 * acted and until the case is over: an agent's appointment and the right to appeal both expire. */
static enum gz_err read_or_build_suit_tasks(const struct court_staff_context  *d,
                                            const struct suit_change_counters *r,
                                            struct case_with_defendants *c, struct buf *out)
{
    struct text_cache_key key = {.filed_id = r->id,
                                 .kind = CACHED_STAFF_TASKS,
                                 .day = date_to_days(date_in_beijing(d->now))};
    const int64_t         basis[] = {(int64_t)r->change_position, r->defendant_changes_n};
    memcpy(key.inputs_hash.b, basis, sizeof basis);
    out->n = 0;
    const enum gz_err e = filing_text_cache_get(d->court->kept, &key, out);
    if (e != GZ_MISSING) return e;
    TRY(case_with_defendants_load(c, d, r->id));
    TRY(staff_tasks_for_defendants_each(c, write_defendant_task_row, out));
    const bool depends_on_date = r->defendant_changes_n > 0 && case_is_pending_or_appealable(c);
    return filing_text_cache_put_until(d->court->kept, &key, buf_bytes(out),
                                       depends_on_date ? key.day : INT64_MAX);
}

static enum gz_err read_cached_suit_tasks(const struct court_staff_context  *d,
                                          const struct suit_change_counters *r, struct buf *out)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    return read_or_build_suit_tasks(d, r, &c, out);
}

/* In a concluded suit, the only task about a defendant that can remain is approving his agent for
 * the appeal. */
static bool may_have_defendant_tasks(const struct filing_list_row      *r,
                                     const struct suit_change_counters *suit)
{
    return !r->is_follow_up && (r->state == COURT_ACCEPTED || suit->defendant_changes_n > 0);
}

enum gz_err defendant_tasks_precache(const struct court_staff_context *d,
                                     const struct filing_list_row     *r,
                                     struct case_with_defendants      *c)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct suit_change_counters      suit = {.id = r->id, .change_position = r->change_number};
    if (r->state < COURT_ACCEPTED || r->state > COURT_CONCLUDED) return GZ_OK;
    TRY(count_changes_to_defendants_of_suit(d->db, r->id, &suit.defendant_changes_n));
    return may_have_defendant_tasks(r, &suit) ? read_or_build_suit_tasks(d, &suit, c, &text)
                                              : GZ_OK;
}

/* --- listing a court's tasks that concern defendants ------------------------------------------ */

typedef enum gz_err (*party_suit_visitor)(void *ctx, const struct suit_change_counters *row);

/* Walks the suits together with a list that counts the changes to each suit's defendants. Both are
 * sorted by suit ID. */
struct suit_change_counter_iterator {
    const struct defendant_change_count *changes;
    size_t                               next_index, n;
    party_suit_visitor                   visit;
    void                                *ctx;
};

static enum gz_err visit_suit_with_its_change_counters(void *ctx, const struct filing_list_row *r)
{
    struct suit_change_counter_iterator *j = ctx;
    struct suit_change_counters          suit = {.id = r->id, .change_position = r->change_number};
    for (; j->next_index < j->n && j->changes[j->next_index].filed_id <= r->id; j->next_index++)
        if (j->changes[j->next_index].filed_id == r->id)
            suit.defendant_changes_n += j->changes[j->next_index].changes;
    return may_have_defendant_tasks(r, &suit) ? j->visit(j->ctx, &suit) : GZ_OK;
}

static enum gz_err visit_accepted_suits(const struct court_staff_context *d, struct bytes court,
                                        party_suit_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf      changes = {0};
    const struct filing_state_range accepted = {COURT_ACCEPTED, COURT_CONCLUDED};
    TRY(list_defendant_change_counts_for_court(d->db, court, &changes));
    struct suit_change_counter_iterator j = {(const void *)changes.p, 0,
                                             changes.n / sizeof *j.changes, visit, ctx};
    return filing_list_index_each(d->court->index, d->db, court, accepted,
                                  visit_suit_with_its_change_counters, &j);
}

struct task_list_builder {
    const struct court_staff_context *desk;
    enum defendant_task_category      list;
    struct buf                        cached_rows; /* scratch buffer for the current suit's rows */
    struct top_n_rows                 rows;
};

static void task_list_builder_fini(struct task_list_builder *g)
{
    wiped_buf_fini(&g->cached_rows);
    top_n_rows_fini(&g->rows);
}

static enum gz_err collect_suit_tasks(void *ctx, const struct suit_change_counters *r)
{
    struct task_list_builder *g = ctx;
    struct cached_task_header tag;
    if (r->defendant_changes_n == 0 && g->list != TASK_LIST_SERVICES) return GZ_OK;
    TRY(read_cached_suit_tasks(g->desk, r, &g->cached_rows));
    for (size_t at = 0; at < g->cached_rows.n; at += sizeof tag + tag.size) {
        memcpy(&tag, g->cached_rows.p + at, sizeof tag);
        if (tag.list != g->list) continue;
        const uint64_t order = htobe64((uint64_t)tag.due_day);
        TRY(top_n_rows_add(&g->rows, (struct bytes){(const uint8_t *)&order, sizeof order},
                           (struct bytes){g->cached_rows.p + at + sizeof tag, tag.size}));
    }
    return GZ_OK;
}

enum gz_err defendant_tasks_list(const struct court_staff_context *d,
                                 enum defendant_task_category list, size_t max, json_t **out)
{
    DEFER(task_list_builder_fini) struct task_list_builder g = {
        .desk = d, .list = list, .rows.max = max};
    TRY(visit_accepted_suits(d, permission_requester_unit(&d->permit), collect_suit_tasks, &g));
    return json_assign_or_fail_if_null(out, top_n_rows_json(&g.rows));
}

/* --- finding the suits with overdue tasks ----------------------------------------------------- */

struct overdue_task_search {
    const struct court_staff_context *desk;
    overdue_work_visitor              visit;
    void                             *ctx;
};

static enum gz_err visit_suit_if_tasks_overdue(void *ctx, const struct suit_change_counters *r)
{
    const struct overdue_task_search *s = ctx;
    DEFER(wiped_buf_fini) struct buf  kept = {0};
    struct cached_task_header tag, first = {.due_day = date_to_days(date_in_beijing(s->desk->now))};
    TRY(read_cached_suit_tasks(s->desk, r, &kept));
    for (size_t at = 0; at < kept.n; at += sizeof tag + tag.size) {
        memcpy(&tag, kept.p + at, sizeof tag);
        if (tag.due_day < first.due_day) first = tag;
    }
    return first.suit_id == 0 ? GZ_OK : s->visit(s->ctx, r->id, first.list, first.due_day);
}

enum gz_err defendant_tasks_visit_overdue(const struct court_staff_context *d, struct bytes court,
                                          overdue_work_visitor visit, void *ctx)
{
    return visit_accepted_suits(d, court, visit_suit_if_tasks_overdue,
                                &(struct overdue_task_search){d, visit, ctx});
}
