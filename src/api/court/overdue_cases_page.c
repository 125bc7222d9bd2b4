#include "api/court/overdue_cases_page.h"

#include <stdlib.h>

#include "app/court/desk/suit_supervision.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/decoded_filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const char *const watch_kinds[WATCH_KINDS] = {
    [WATCH_UNDER_REVIEW] = "open",     [WATCH_REVIEW_OVERDUE] = "late",
    [WATCH_UNSERVED] = "unserved",     [WATCH_UNFORWARDED] = "unforwarded",
    [WATCH_APPEAL_OVERDUE] = "unsent", [WATCH_UNIMPORTED] = "unimported",
    [WATCH_REGISTERED] = "registered", [WATCH_REPEAT_SUPPLEMENT] = "twice",
    [WATCH_RETURNED] = "returned",     [WATCH_TRANSFERRED_OUT] = "out",
    [WATCH_TRANSFERRED_IN] = "into"};

struct supervised_court {
    const char *code, *name, *court_level;
    /* The name of the overdue table's row under which this court is counted. NULL if the court is
     * outside the supervisor's scope. */
    const char *row_name;
};
struct overdue_row {
    const char *name;
    int64_t     counts[WATCH_KINDS];
};

/* clang-format off */
struct overdue_table {
    const struct court_staff_context  *desk;
    const struct overdue_cell_selection *selection;
    enum reason_to_flag_suit_for_supervisor           kind;
    /* The court's filing rules as JSON. The strings in `courts` point into them. */
    json_t                   *rules;
    struct { struct supervised_court *all; size_t n; } courts;
    struct { struct overdue_row *all; size_t n; }   rows;
    const struct supervised_court  *supervisor_court;
    /* The court of the previously counted suit. It saves lookups, because suits arrive grouped by
     * court. */
    const struct supervised_court  *last_court;
    /* The suits counted in the selected table cell, as an array of struct
     * suit_flagged_for_supervisor. Their court codes are borrowed from the filing rules. */
    struct buf                selected_suits;
    struct memory_pool               pool;
    /* The earliest review deadline among the undecided filings, as a day number; 0 if none. */
    int64_t                   next_due;
};
/* clang-format on */

static void overdue_table_fini(struct overdue_table *c)
{
    json_decref(c->rules);
    pool_fini(&c->pool);
    buf_fini(&c->selected_suits);
}

/* Finds a court by its code. An unknown code gives a placeholder with empty strings and no row. */
static const struct supervised_court *court_of_code(const struct overdue_table *c,
                                                    struct bytes                code)
{
    static const struct supervised_court unknown = {"", "", "", NULL};
    POOL_EACH(court, c->courts)
        if (bytes_eq(bytes_str(court->code), code)) return court;
    return &unknown;
}

static bool is_table_grouped_by_staff_member(const struct overdue_table *c)
{
    return strcmp(c->supervisor_court->court_level, "basic") == 0;
}

/* --- counting overdue suits for each table row ------------------------------------------------ */

/* Returns the table's row with this name, adding the row if it is new. Returns NULL if out of
 * memory. */
static struct overdue_row *find_or_add_overdue_row(struct overdue_table *c, const char *name)
{
    POOL_EACH(row, c->rows)
        if (strcmp(row->name, name) == 0) return row;
    const struct overdue_row row = {.name = pool_copy_string(&c->pool, bytes_str(name))};
    POOL_APPEND(&c->pool, c->rows, &row);
    return pool_check_for_failed_allocation(&c->pool) == GZ_OK ? &c->rows.all[c->rows.n - 1] : NULL;
}

/* Chooses the row of the overdue table under which a court is counted. For a high court's
 * supervisor, each court is counted under its intermediate court, whose code is a prefix of the
 * court's code. */
static enum gz_err assign_court_to_table_row(struct overdue_table    *c,
                                             struct supervised_court *court)
{
    DEFER(buf_fini) struct buf name = {0};
    court->row_name = court->name;
    if (strcmp(c->supervisor_court->court_level, "high") != 0) return GZ_OK;
    POOL_EACH(above, c->courts) {
        if (strcmp(above->court_level, "intermediate") != 0 ||
            !bytes_starts(bytes_str(court->code), bytes_str(above->code)))
            continue;
        TRY(buf_add_all(&name, above->name, "辖区"));
        court->row_name = pool_copy_string(&c->pool, buf_bytes(&name));
        break;
    }
    return pool_check_for_failed_allocation(&c->pool);
}

static enum gz_err count_suit_in_overdue_table(void                                     *ctx,
                                               const struct suit_flagged_for_supervisor *s)
{
    struct overdue_table      *c = ctx;
    DEFER(buf_fini) struct buf person = {0};
    if (!bytes_eq(bytes_str(c->last_court->code), s->court))
        c->last_court = court_of_code(c, s->court);
    const char *name = c->last_court->row_name;
    if (name == NULL) return GZ_OK;
    if (is_table_grouped_by_staff_member(c)) {
        TRY(supervision_append_responsible_staff_name(c->desk, s, &person));
        TRY(buf_add_byte(&person, 0));
        name = person.n > 1 ? (const char *)person.p : "无人经办";
    }
    struct overdue_row *row = find_or_add_overdue_row(c, name);
    if (row == NULL) return GZ_MEMORY;
    row->counts[s->kind]++;
    if (s->kind == WATCH_UNDER_REVIEW && (c->next_due == 0 || s->due_day < c->next_due))
        c->next_due = s->due_day;
    if (s->kind != c->kind ||
        (c->selection->row_name != NULL && strcmp(c->selection->row_name, name) != 0))
        return GZ_OK;
    struct suit_flagged_for_supervisor copy = *s;
    copy.court = bytes_str(c->last_court->code);
    copy.other_court = bytes_str(court_of_code(c, s->other_court)->code);
    return buf_add(&c->selected_suits, (struct bytes){(const uint8_t *)&copy, sizeof copy});
}

static enum gz_err count_overdue_suits_per_court(struct overdue_table *c)
{
    const struct court_staff_context *d = c->desk;
    JSON_EACH(one, json_object_get(c->rules, "courts")) {
        const struct supervised_court court = {json_member_str(one, "code"),
                                               json_member_str(one, "name"),
                                               json_member_str(one, "tier"), NULL};
        POOL_APPEND(&c->pool, c->courts, &court);
    }
    TRY(pool_check_for_failed_allocation(&c->pool));
    c->last_court = c->supervisor_court = court_of_code(c, permission_requester_unit(&d->permit));
    if (c->supervisor_court->code[0] == 0) return GZ_OK;
    POOL_EACH(court, c->courts) {
        const struct bytes code = bytes_str(court->code);
        if (!permission_target_is_in_scope(&d->permit, &(struct permission_target){.unit = code}))
            continue;
        TRY(assign_court_to_table_row(c, court));
        if (!is_table_grouped_by_staff_member(c) &&
            find_or_add_overdue_row(c, court->row_name) == NULL)
            return GZ_MEMORY;
        TRY(supervision_visit_court_suits(d, code, count_suit_in_overdue_table, c));
    }
    TRY(supervision_visit_suits_with_overdue_import(d, count_suit_in_overdue_table, c));
    return supervision_visit_court_transfers(d, count_suit_in_overdue_table, c);
}

static json_t *overdue_row_json(const struct overdue_row *row)
{
    json_t *json = json_pack("{s:s}", "name", row->name);
    for (size_t i = 0; i < WATCH_KINDS; i++)
        (void)json_object_set_new(json, watch_kinds[i], json_integer(row->counts[i]));
    return json;
}

/* --- listing the suits of the selected table cell --------------------------------------------- */

/* Describes a filing that awaits the court's review. It shows the date on which material last
 * arrived, because new material restarts the review period. */
static json_t *describe_filing_awaiting_review(const struct docket *docket)
{
    const struct docket_entry *received = docket_find_last_entry(docket, DOCKET_BIT(RECEIVED), 0);
    const char                *state = docket_count_entries(docket, DOCKET_BIT(APPROVED)) > 0
                                           ? "已同意立案，办案系统尚未分配案号"
                                           : "尚未作出决定";
    if (received == NULL) return json_string(state);
    const struct date day = date_in_beijing(received->recorded_at);
    return json_sprintf("%d月%d日收件，%s", day.month, day.day, state);
}

static json_t *explain_why_suit_is_listed_json(const struct overdue_table               *c,
                                               const struct suit_flagged_for_supervisor *s,
                                               const struct docket                      *docket)
{
    const char *other = court_of_code(c, s->other_court)->name, *text = "";
    DOCKET_EACH(e, docket)
        if (time_to_ms(e->recorded_at) == s->at_ms) text = e->text;
    const char *colon = text[0] == 0 ? "" : "：";
    switch (s->kind) {
    case WATCH_UNDER_REVIEW:
    case WATCH_REVIEW_OVERDUE: return describe_filing_awaiting_review(docket);
    case WATCH_UNSERVED: return json_string("起诉状副本尚未登记送达");
    case WATCH_UNFORWARDED: return json_string("被告的材料尚未转送原告");
    case WATCH_APPEAL_OVERDUE:
        return json_string(s->is_appeal_unserved ? "上诉状副本尚未登记送达" : "案卷尚未报送二审");
    case WATCH_UNIMPORTED: return json_string("卷宗材料尚未导入办案系统");
    case WATCH_REPEAT_SUPPLEMENT:
        return json_sprintf("共要求补正 %zu 次%s%s",
                            docket_count_entries(docket, DOCKET_BIT(SUPPLEMENT_DUE)), colon, text);
    case WATCH_RETURNED:
        if (docket_count_entries(docket, DOCKET_BIT(RETURNED)) == 0)
            return json_sprintf("裁定不予受理%s%s", colon, text);
        return json_string(text[0] == 0 ? "逾期未补正" : text);
    case WATCH_TRANSFERRED_OUT: return json_sprintf("移送%s%s%s", other, colon, text);
    case WATCH_TRANSFERRED_IN: return json_sprintf("由%s移入%s%s", other, colon, text);
    default: return json_string(text);
    }
}

static enum gz_err add_suit_to_overdue_list(const struct overdue_table               *c,
                                            const struct suit_flagged_for_supervisor *s,
                                            json_t                                   *list)
{
    DEFER(filing_row_fini) struct filing_row         f = {0};
    DEFER(court_status_fini) struct court_status     status = {0};
    DEFER(buf_fini) struct buf                       person = {0};
    DEFER(filing_content_fini) struct filing_content line = {0};
    DEFER(json_unref) json_t                        *names = json_array();
    TRY(filing_row_get_by_id(c->desk->db, s->suit_id, &f));
    TRY(court_status_parse(buf_bytes(&f.status), NULL, &status));
    TRY(supervision_append_responsible_staff_name(c->desk, s, &person));
    /* If the suit was transferred to another court, the first court sees only the original filing,
     * without the material that the plaintiff added later. */
    const bool is_here = bytes_eq(s->court, bytes_str(f.court));
    TRY(is_here ? merged_filing_decode(c->desk, &f, &line)
                : filing_content_read(c->desk, &f, &line));
    POOL_EACH(party, line.parties)
        if (party->role == CASE_DEFENDANT)
            (void)json_array_append_new(names, json_string(party->name));
    const struct date on = s->at_ms == 0 ? date_of_days(s->due_day)
                                         : date_in_beijing((struct time){.s = s->at_ms / 1000});
    json_t           *row =
        json_pack("{s:s, s:s*, s:o, s:O, s:s, s:o}", "reference", f.reference, "case_number",
                  is_here && status.case_number[0] != 0 ? status.case_number : NULL, "on",
                  json_of_date(on), "defendants", names, "court", court_of_code(c, s->court)->name,
                  "why", explain_why_suit_is_listed_json(c, s, &status.progress.docket));
    json_member_set(row, "person", buf_bytes(&person));
    return json_append(list, row);
}

/* Orders suits by deadline, earliest first. Suits with the same deadline are ordered by their event
 * time (`at_ms`), newest first. */
static int compare_suits_by_deadline(const void *a, const void *b)
{
    const struct suit_flagged_for_supervisor *x = a, *y = b;
    if (x->due_day != y->due_day) return x->due_day < y->due_day ? -1 : 1;
    if (x->at_ms != y->at_ms) return x->at_ms > y->at_ms ? -1 : 1;
    return (x->suit_id > y->suit_id) - (x->suit_id < y->suit_id);
}

enum gz_err overdue_page_build_json(const struct court_staff_context    *d,
                                    const struct overdue_cell_selection *selection, json_t **out,
                                    struct buf *why)
{
    DEFER(overdue_table_fini) struct overdue_table c = {.desk = d, .selection = selection};
    DEFER(json_unref) json_t                      *rows = json_array(), *list = json_array();
    const struct bytes                             rules =
        court_rules_in_force_on(d->court->rules, date_in_beijing(d->now))->text;
    const char *name =
        selection->column == NULL ? watch_kinds[WATCH_REVIEW_OVERDUE] : selection->column;
    while (c.kind < WATCH_KINDS && strcmp(watch_kinds[c.kind], name) != 0) c.kind++;
    if (c.kind == WATCH_KINDS) return refuse(why, GZ_MALFORMED, "不支持该统计项目");
    c.rules = json_parse(rules);
    TRY(count_overdue_suits_per_court(&c));
    if (c.supervisor_court->code[0] == 0)
        return refuse(why, GZ_CONFLICT, "账号所属法院不在受理规则中：请联系安全管理员");
    POOL_EACH(row, c.rows) TRY(json_append(rows, overdue_row_json(row)));
    struct suit_flagged_for_supervisor *chosen = (void *)c.selected_suits.p;
    const size_t                        n = c.selected_suits.n / sizeof *chosen;
    if (n > 0) qsort(chosen, n, sizeof *chosen, compare_suits_by_deadline);
    for (size_t i = selection->skip; i < n && i - selection->skip < selection->rows_max; i++)
        TRY(add_suit_to_overdue_list(&c, &chosen[i], list));
    *out = json_pack("{s:s, s:O, s:o*, s:s, s:I, s:O}", "tier", c.supervisor_court->court_level,
                     "rows", rows, "next_due",
                     c.next_due == 0 ? NULL : json_of_date(date_of_days(c.next_due)), "kind",
                     watch_kinds[c.kind], "total", (json_int_t)n, "list", list);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
