#include "app/litigation/lists/hearing_list.h"

#include <stdlib.h>
#include <string.h>

#include "app/loan/loan_access_scope.h"
#include "base/time.h"
#include "base/wiped_buf.h"
#include "store/db/db_bulk.h"

/* --- reading one hearing ---------------------------------------------------------------------- */

void hearing_fini(struct hearing *h)
{
    wiped_buf_fini(&h->texts);
    *h = (struct hearing){0};
}

/* Replaces the borrowed texts by copies, because a list outlives the histories that it reads. */
static enum gz_err copy_hearing_texts(struct hearing *h)
{
    const char **const texts[] = {&h->loan,  &h->suit, &h->borrower, &h->hour,
                                  &h->court, &h->room, &h->judge,    &h->case_number};
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        TRY(buf_add_str(&h->texts, *texts[i]));
        TRY(buf_add_byte(&h->texts, 0));
    }
    const char *copy = (const char *)h->texts.p;
    for (size_t i = 0; i < COUNT_OF(texts); i++, copy += strlen(copy) + 1) *texts[i] = copy;
    return GZ_OK;
}

/* Leaves the attendee empty, because the deadline cache may be locked. */
static enum gz_err copy_hearing(int64_t loan_id, const struct loan_history *history,
                                const struct deadline *row, struct hearing *out)
{
    const char                   *reference = row->suit;
    const struct suit_in_history *suit = loan_history_suit_by_reference(history, reference);

    DEFER(hearing_fini) struct hearing h = {.loan_id = loan_id,
                                            .slot.on = row->last,
                                            .is_in_viewer_scope = true,
                                            .is_manually_entered = suit->is_entered,
                                            .loan = history->id,
                                            .suit = reference,
                                            .borrower = history->borrower,
                                            .hour = row->time,
                                            .court = suit->court,
                                            .room = suit->course.room,
                                            .judge = suit->course.judge,
                                            .case_number = suit->case_number};
    TRY(copy_hearing_texts(&h));
    if (time_minute_decode(bytes_str(h.hour), &h.slot.start_minute) != GZ_OK)
        h.slot.start_minute = HEARING_NO_HOUR;
    h.slot.court = bytes_str(h.court);
    h.slot.room = bytes_str(h.room);
    *out = h;
    h.texts = (struct buf){0};
    return GZ_OK;
}

enum gz_err hearing_read(struct db *db, int64_t loan_id, const struct loan_history *history,
                         const struct deadline *row, struct hearing *out)
{
    struct hearing_goer attendee;
    TRY(hearing_goer_get(db, loan_id, row->suit, &attendee));
    TRY(copy_hearing(loan_id, history, row, out));
    out->attendee = attendee;
    return GZ_OK;
}

/* --- building the list of hearings ------------------------------------------------------------ */

void hearing_list_fini(struct hearing_list *l)
{
    struct hearing *all = (void *)l->hearings.p;
    for (size_t i = 0; i < l->hearings.n / sizeof *all; i++) hearing_fini(&all[i]);
    buf_fini(&l->hearings);
}

static enum gz_err add_hearings_from_deadline_rows(struct hearing_list              *l,
                                                   const struct loan_deadlines_view *loan,
                                                   const struct deadline_rows       *rows)
{
    POOL_EACH(row, *rows) {
        if (row->code != LAST_DAY_HEARING) continue;
        DEFER(hearing_fini) struct hearing h = {0};
        TRY(copy_hearing(loan->loan_id, loan->history, row, &h));
        h.is_in_viewer_scope =
            l->who == NULL || loan_branch_is_in_user_scope(l->who, loan->lent_by);
        TRY(buf_add(&l->hearings, (struct bytes){(const uint8_t *)&h, sizeof h}));
        h.texts = (struct buf){0};
    }
    return GZ_OK;
}

enum gz_err hearing_list_add_loan(void *list, const struct loan_deadlines_view *loan)
{
    TRY(add_hearings_from_deadline_rows(list, loan, &loan->todo_rows));
    return add_hearings_from_deadline_rows(list, loan, &loan->calendar_rows);
}

static int compare_hearings(const void *x, const void *y)
{
    const struct hearing *a = x, *b = y;
    const int64_t         days = date_to_days(a->slot.on) - date_to_days(b->slot.on);
    if (days != 0) return days < 0 ? -1 : 1;
    if (a->slot.start_minute != b->slot.start_minute)
        return a->slot.start_minute - b->slot.start_minute;
    return (a->loan_id > b->loan_id) - (a->loan_id < b->loan_id);
}

static enum gz_err read_attendee(void *list, size_t i)
{
    const struct hearing_list *l = list;
    struct hearing            *all = (void *)l->hearings.p;
    return hearing_goer_get(l->db, all[i].loan_id, all[i].suit, &all[i].attendee);
}

enum gz_err hearing_list_finish(struct hearing_list *l)
{
    const size_t n = l->hearings.n / sizeof(struct hearing);
    if (n == 0) return GZ_OK;
    qsort(l->hearings.p, n, sizeof(struct hearing), compare_hearings);
    return db_read_many(l->db, n, read_attendee, read_attendee, l);
}

enum gz_err hearing_list_read(struct hearing_list *l, struct deadline_cache *deadlines,
                              struct date today)
{
    TRY(deadline_cache_each_loan(deadlines, NULL, today, hearing_list_add_loan, l));
    return hearing_list_finish(l);
}

/* Returns the number of hearings on that date, and points *first at the first of them. */
static size_t find_hearings_on_day(const struct hearing_list *l, struct date on,
                                   const struct hearing **first)
{
    const struct hearing *all;
    const size_t          n = hearing_list_items(l, &all);
    size_t                at = 0, count = 0;
    for (size_t end = n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (date_to_days(all[middle].slot.on) < date_to_days(on)) at = middle + 1;
        else end = middle;
    }
    while (at + count < n && memcmp(&all[at + count].slot.on, &on, sizeof on) == 0) count++;
    *first = count == 0 ? NULL : &all[at];
    return count;
}

static bool is_hearing_of_suit(const struct hearing *h, int64_t loan_id, const char *suit)
{
    return h->loan_id == loan_id && strcmp(h->suit, suit) == 0;
}

const struct hearing *hearing_list_find(const struct hearing_list *l, int64_t loan_id,
                                        const char *suit, struct date on)
{
    const struct hearing *day;
    for (size_t i = find_hearings_on_day(l, on, &day); i-- > 0;)
        if (is_hearing_of_suit(&day[i], loan_id, suit)) return &day[i];
    return NULL;
}

/* --- clashes between one attendee's hearings -------------------------------------------------- */

/* Compares attendees by account if both have one, and otherwise by name: an agent is often a staff
 * member too, but may be known only by name. */
static bool is_same_attendee(const struct hearing_goer *a, const struct hearing_goer *b)
{
    if (a->account != 0 && b->account != 0) return a->account == b->account;
    return a->person[0] != 0 && strcmp(a->person, b->person) == 0;
}

const struct hearing *hearing_list_find_clash(const struct hearing_list *l, const struct hearing *h,
                                              const struct hearing_goer *attendee)
{
    const struct hearing      *day, *found = NULL;
    const size_t               n = find_hearings_on_day(l, h->slot.on, &day);
    enum hearing_conflict_kind worst = CLASH_NONE;
    for (size_t i = 0; i < n; i++) {
        if (!is_same_attendee(attendee, &day[i].attendee) ||
            is_hearing_of_suit(&day[i], h->loan_id, h->suit))
            continue;
        const enum hearing_conflict_kind clash = hearing_find_conflict(&h->slot, &day[i].slot);
        if (clash <= worst) continue;
        worst = clash;
        found = &day[i];
    }
    return found;
}

enum gz_err hearing_describe_clash(const struct hearing *h, const struct hearing *other,
                                   struct buf *out)
{
    static const char *const ends[] = {[CLASH_NONE] = "",
                                       [CLASH_UNSURE] = "，开庭时间不明，请询问法院",
                                       [CLASH_NO_TIME_TO_TRAVEL] = "，无法及时到庭",
                                       [CLASH_SAME_TIME] = "，时间冲突"};

    TRY(buf_add_str(out, "同日"));
    if (other->hour[0] != 0) TRY(buf_add_all(out, " ", other->hour, " "));
    if (other->court[0] != 0) TRY(buf_add_all(out, "在", other->court, other->room));
    return buf_add_all(out, "另有开庭", ends[hearing_find_conflict(&h->slot, &other->slot)]);
}
