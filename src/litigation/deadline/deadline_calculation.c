#include "litigation/deadline/deadline_calculation.h"

#include <stdlib.h>

#include "base/wiped_buf.h"
#include "litigation/deadline/loan_timeline.h"

enum { RED_DAYS = 2, ORANGE_DAYS = 7, YELLOW_DAYS = 30 };
/* The arena's size in bytes for the first attempt: a base size, plus a size per event. */
enum { MEMORY_FIRST = 32 * 1024, MEMORY_AN_EVENT = 1024 };

const char *deadline_owner_name(enum deadline_owner who)
{
    static const char *const names[] = {"bank", "court", "party"};
    return names[who];
}

const char *deadline_state_name(enum deadline_state state)
{
    static const char *const names[] = {"running", "held", "doubtful", "over"};
    return names[state];
}

const char *deadline_warning_level_name(enum deadline_warning_level level)
{
    static const char *const names[] = {NULL, "yellow", "orange", "red"};
    return names[level];
}

/* --- removing waived deadlines and sorting the rest ------------------------------------------- */

/* Whether the event `e`, which waives a deadline, applies to the deadline `row`. If the period
 * restarts after the waiver, the deadline is listed again. */
static bool event_waives_deadline(const struct past_event           *e,
                                  const struct unevaluated_deadline *row)
{
    return e->on >= row->from && event_applies_to_note(e, row->note) &&
           (e->party == 0 || e->party == row->party) && (e->suit == 0 || e->suit == row->suit) &&
           (e->asset == 0 || e->asset == row->asset);
}

static void drop_waived_deadlines(struct loan_timeline *c)
{
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        enum deadline_code code;
        if (e->kind != EVENT_WAIVED || !deadline_code_find(e->text, &code)) continue;
        for (size_t i = c->rows_n; i-- > 0;)
            if (c->rows[i].code == code && event_waives_deadline(e, &c->rows[i]))
                c->rows[i] = c->rows[--c->rows_n];
    }
}

static int compare_deadlines_by_date(const void *a, const void *b)
{
    const struct unevaluated_deadline *x = a, *y = b;
    if (x->safe_end != y->safe_end) return x->safe_end < y->safe_end ? -1 : 1;
    if (x->latest_end != y->latest_end) return x->latest_end < y->latest_end ? -1 : 1;
    if (x->code != y->code)
        return strcmp(deadline_wording(x->code)->api_name, deadline_wording(y->code)->api_name);
    if (x->note != y->note) return x->note < y->note ? -1 : 1;
    if (x->party != y->party) return x->party < y->party ? -1 : 1;
    if (x->suit != y->suit) return x->suit < y->suit ? -1 : 1;
    return (x->asset > y->asset) - (x->asset < y->asset);
}

/* --- computing a deadline's state and warning level ------------------------------------------- */

static enum deadline_state deadline_state_on_day(const struct unevaluated_deadline *row,
                                                 int32_t                            day)
{
    if (row->is_suspended_by_suit) return DEADLINE_SUSPENDED_BY_SUIT;
    if (day <= row->safe_end) return DEADLINE_RUNNING;
    return day <= row->latest_end ? DEADLINE_DOUBTFUL : DEADLINE_EXPIRED;
}

static enum deadline_warning_level warning_level_on_day(const struct unevaluated_deadline *row,
                                                        int32_t                            day)
{
    if (row->owner != DEADLINE_OF_BANK || row->safe_end == NO_DAY) return DEADLINE_QUIET;
    if (row->code == LAST_DAY_KEEP || row->code == LAST_DAY_RETRIAL) return DEADLINE_QUIET;
    const int32_t left = row->safe_end - day;
    if (left > YELLOW_DAYS) return DEADLINE_QUIET;
    /* A pending suit keeps this right from expiring. The deadline still gets a mild warning,
     * because a timely demand letter would protect the right even if the suit failed. */
    if (row->is_suspended_by_suit) return left >= 0 ? DEADLINE_YELLOW : DEADLINE_QUIET;
    if (day > row->latest_end && deadline_wording(row->code)->is_right) return DEADLINE_YELLOW;
    return deadline_level_for_days_left(left);
}

enum deadline_warning_level deadline_level_for_days_left(int32_t left)
{
    if (left > ORANGE_DAYS) return left > YELLOW_DAYS ? DEADLINE_QUIET : DEADLINE_YELLOW;
    return left <= RED_DAYS ? DEADLINE_RED : DEADLINE_ORANGE;
}

static struct date day_number_to_date_or_zero(int32_t day)
{
    return day == NO_DAY ? (struct date){0} : date_of_days(day);
}

static struct deadline_row make_deadline_row(const struct loan_timeline        *c,
                                             const struct bytes                *names,
                                             const struct unevaluated_deadline *row)
{
    return (struct deadline_row){
        .code = row->code,
        .owner = row->owner,
        .note = names[row->note],
        .party = names[row->party],
        .suit = names[row->suit],
        .asset = names[row->asset],
        .from = date_of_days(row->from),
        .safe_end = day_number_to_date_or_zero(row->safe_end),
        .latest_end = day_number_to_date_or_zero(row->latest_end),
        .state = deadline_state_on_day(row, c->day),
        .level = warning_level_on_day(row, c->day),
        .hearing_time = row->hearing_time,
        .is_provisional = calendar_lacks_holidays_for_day(&c->calendar, row->safe_end) ||
                          calendar_lacks_holidays_for_day(&c->calendar, row->latest_end)};
}

static enum gz_err make_deadline_rows(const struct loan_timeline *c, const struct bytes *names,
                                      struct deadline_list *out)
{
    struct deadline_row               *rows = arena_array(c->arena, c->rows_n, sizeof *rows);
    /* For each suit, counts the bank's legal rights that are unexpired only because the suit is
     * still pending. */
    size_t                            *held = arena_array(c->arena, c->names_n, sizeof *held);
    const struct unevaluated_deadline *earlier = c->rows;
    if (rows == NULL || held == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < c->rows_n; i++) {
        const struct unevaluated_deadline *row = &c->rows[i];
        for (; earlier->safe_end < row->safe_end; earlier++)
            held[earlier->suit] += earlier->is_suspended_by_suit;
        rows[i] = make_deadline_row(c, names, row);
        if (row->owner == DEADLINE_OF_BANK && row->safe_end != NO_DAY && !row->is_suspended_by_suit)
            rows[i].rights_lost_if_missed = held[row->suit];
    }
    *out = (struct deadline_list){rows, c->rows_n};
    return GZ_OK;
}

static enum gz_err compute_deadlines(struct deadline_input *in, struct arena *arena,
                                     void *deadline_list)
{
    struct loan_timeline timeline;
    TRY(timeline_init(&timeline, in, arena));
    procedural_deadlines_add(&timeline);
    TRY(lender_right_deadlines_add(&timeline));
    TRY(guarantor_deadlines_add(&timeline));
    drop_waived_deadlines(&timeline);
    qsort(timeline.rows, timeline.rows_n, sizeof *timeline.rows, compare_deadlines_by_date);
    return make_deadline_rows(&timeline, in->names, deadline_list);
}

static enum gz_err compute_judgment_effective_dates(struct deadline_input *in, struct arena *arena,
                                                    void *effective_dates_out)
{
    struct judgment_effective_dates *out = effective_dates_out;
    struct loan_timeline             c;
    TRY(timeline_init(&c, in, arena));
    *out = (struct judgment_effective_dates){0};
    if (c.suits.n == 0) return GZ_OK;
    const struct past_event e =
        make_event_for_judgment_taking_effect(&c, timeline_suit_by_id(&c, c.suits.ids[0]));
    *out = (struct judgment_effective_dates){day_number_to_date_or_zero(e.on),
                                             day_number_to_date_or_zero(e.until)};
    return GZ_OK;
}

enum gz_err deadline_list_calculate_from_json(struct bytes              request_json,
                                              struct json_input_errors *refusals,
                                              void                     *deadline_list)
{
    struct deadline_input in;
    TRY(deadline_input_read(request_json, refusals, &in));
    const enum gz_err e = compute_deadlines(&in, refusals->arena, deadline_list);
    if (e != GZ_LIMIT) return e;
    TRY(json_input_errors_add(refusals, &(struct json_location){.name = BYTES_LIT("events")},
                              REFUSAL_LENGTH,
                              "逾期的借据、保证人和担保物太多：请按借据分成几次来问"));
    return GZ_MALFORMED;
}

/* Runs a deadline calculation with `memory` as its arena. While the arena is too small, its size is
 * doubled and the calculation repeated. */
static enum gz_err calculate_in_growing_arena(enum gz_err (*calculate)(struct deadline_input *,
                                                                       struct arena *, void *),
                                              const struct deadline_query *q, struct buf *memory,
                                              void *out)
{
    for (size_t size = MEMORY_FIRST + MEMORY_AN_EVENT * q->events->n;; size = 2 * memory->cap) {
        struct deadline_input in;
        if (memory->cap < size) wiped_buf_fini(memory);
        TRY(buf_reserve(memory, size));
        struct arena arena = {memory->p, 0, memory->cap};
        enum gz_err  e = deadline_input_make(q, &arena, &in);
        if (e == GZ_OK) e = calculate(&in, &arena, out);
        if (e != GZ_MEMORY) return e == GZ_LIMIT ? GZ_MALFORMED : e;
    }
}

enum gz_err deadline_list_calculate(const struct deadline_query *q, struct buf *memory,
                                    struct deadline_list *out)
{
    return calculate_in_growing_arena(compute_deadlines, q, memory, out);
}

enum gz_err judgment_effective_dates_of(const struct deadline_query *q, struct buf *memory,
                                        struct judgment_effective_dates *out)
{
    return calculate_in_growing_arena(compute_judgment_effective_dates, q, memory, out);
}
