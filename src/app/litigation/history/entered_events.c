#include "app/litigation/history/entered_events.h"

#include <string.h>

#include "app/evidence/enter_record.h"
#include "app/litigation/history/entered_form.h"
#include "app/litigation/history/history_json.h"
#include "app/litigation/history/suit_progress.h"
#include "app/loan/loan_claim.h"
#include "base/beijing.h"
#include "base/time.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "store/litigation/waiver.h"

/* --- from records ----------------------------------------------------------------------------- */

static json_t *entry_of_record(const struct voucher_record *r)
{
    static const char *const others[][2] = {{"event", "event"},
                                            {"reason", "reason"},
                                            {"about", "about"},
                                            {"by", "collected_by"},
                                            {"fee_asked", "fee_asked"}};
    json_t                  *entry = json_pack("{s:s}", "state", "counts");
    struct time              at;
    for (const struct entered_member *m = entered_members; m < entered_members + entered_members_n;
         m++)
        json_member_set(entry, m->key, voucher_recorded(r, bytes_str(m->field)));
    for (size_t i = 0; i < COUNT_OF(others); i++)
        json_member_set(entry, others[i][0], voucher_recorded(r, bytes_str(others[i][1])));
    if (time_decode(json_member_bytes(entry, "on"), &at) == GZ_OK)
        json_object_set_new(entry, "on", json_of_date(date_in_beijing(at)));
    json_member_set(entry, "record", r->id);
    json_member_set(entry, "first", r->id);
    if (voucher_recorded(r, BYTES_LIT("proof")).n > 0) json_member_set(entry, "scan", r->id);
    return entry;
}

/* The place of the newest entry that stands for this record; the size of the list: none. */
static size_t find_newest(const json_t *entries, const char *record)
{
    const json_t *entry, *first = NULL;
    size_t        i, found = json_array_size(entries);
    json_array_foreach(entries, i, entry) {
        if (json_member_is(entry, "record", record)) first = json_object_get(entry, "first");
        if (json_equal(json_object_get(entry, "first"), first)) found = i;
    }
    return found;
}

/* A correction keeps the place of the first entry, since the order within a day counts. */
static enum gz_err take_entry(json_t *entries, json_t *entry)
{
    const size_t at = find_newest(entries, json_member_str(entry, "about"));
    json_t      *earlier = json_array_get(entries, at);
    const bool   is_answer = entered_form_of(json_member_str(entry, "event")) == NULL;
    if (earlier == NULL)
        return is_answer || json_array_append(entries, entry) == 0 ? GZ_OK : GZ_MEMORY;
    if (is_answer) {
        if (json_member_is(entry, "event", "taken_back"))
            json_object_set_new(earlier, "state", json_string("taken_back"));
        return json_object_set(earlier, "answer", entry) == 0 ? GZ_OK : GZ_MEMORY;
    }
    json_object_set_new(earlier, "state", json_string("replaced"));
    json_object_set(entry, "first", json_object_get(earlier, "first"));
    if (json_object_get(entry, "scan") == NULL)
        json_object_set(entry, "scan", json_object_get(earlier, "scan"));
    return json_array_insert(entries, at + 1, entry) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err set_waiver_state(struct db *db, json_t *entry)
{
    static const char *const names[] = {[WAIVER_WAITS] = "waits",
                                        [WAIVER_CONFIRMED] = "counts",
                                        [WAIVER_SENT_BACK] = "sent_back",
                                        [WAIVER_TAKEN_BACK] = "taken_back"};
    struct waiver            w = {.state = WAIVER_SENT_BACK};
    const enum gz_err        e = waiver_get(db, json_member_bytes(entry, "record"), &w);
    if (e != GZ_MISSING) TRY(e);
    return json_object_set_new(entry, "state", json_string(names[w.state])) == 0 ? GZ_OK
                                                                                 : GZ_MEMORY;
}

/* One that a system has sent has passed none of the checks of day, proof and person. */
static bool is_entered_here(const struct loan_facts *f, const struct voucher_record *r)
{
    return record_holds(f, r, ENTERED_KIND) && bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE));
}

enum gz_err entered_events_read(struct db *db, const struct loan_facts *f, json_t **out)
{
    DEFER(json_unref) json_t *entries = json_array();
    for (size_t i = 0; i < f->rows.records_n; i++) {
        if (!is_entered_here(f, &f->rows.records[i])) continue;
        DEFER(json_unref) json_t *entry = entry_of_record(&f->rows.records[i]);
        TRY(take_entry(entries, entry));
    }
    for (size_t i = 0; i < json_array_size(entries); i++)
        if (json_member_is(json_array_get(entries, i), "event", "waived") ||
            entered_status(json_array_get(entries, i)) != NULL)
            TRY(set_waiver_state(db, json_array_get(entries, i)));
    *out = json_incref(entries);
    return entries == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- into a history --------------------------------------------------------------------------- */

struct loan_event entered_event_of(const json_t *entry, struct pool *pool)
{
    DEFER(json_unref) json_t *event = entered_event(entry);
    pool->has_failed |= event == NULL;
    return loan_event_decode(event, pool);
}

/* Staff may enter the steps of one day in any order. Returns the place at which the event stands
 * before those of its suit and day that can only follow it. */
static size_t place_among(const struct event_list *events, const struct loan_event *e)
{
    const uint64_t later = e->kind == EVENT_FILED             ? UINT64_MAX
                           : e->kind == EVENT_DECIDED         ? ON(DECISION_SERVED) | ON(APPEALED)
                           : e->kind == EVENT_DECISION_SERVED ? ON(APPEALED)
                                                              : 0;
    POOL_EACH(other, *events)
        if (loan_event_is(other, later) && loan_event_day(other) == loan_event_day(e) &&
            bytes_eq(other->suit, e->suit))
            return (size_t)(other - events->all);
    return events->n;
}

static void note_suit(const json_t *entry, struct loan_history *history)
{
    const struct bytes court = json_member_bytes(entry, "court"),
                       number = json_member_bytes(entry, "case_no");
    const char          *reference = json_member_str(entry, "suit");
    const size_t         known = history->suits.n;
    struct history_suit *suit =
        reference[0] == 0 ? NULL : loan_history_add_suit(history, reference);
    if (suit == NULL) return;
    if (history->suits.n > known)
        suit->is_entered = bytes_starts(bytes_str(reference), BYTES_LIT(ENTERED_SUIT_FRONT));
    suit->is_at_counter |= json_member_is(entry, "event", "filed");
    if (court.n > 0) suit->court = pool_text(&history->pool, court);
    if (number.n > 0) suit->case_number = pool_text(&history->pool, number);
}

/* An entered payment covers the fee that the court asked for at that time. Once the court asks for
 * more, as after an amendment, the fee is only partly paid and its deadline is open again. */
static bool is_outgrown_payment(const json_t *recorded, const struct loan_history *history)
{
    const struct history_suit *suit = loan_history_suit(history, json_member_str(recorded, "suit"));
    struct money               covered;
    return money_decode(json_member_bytes(recorded, "fee_asked"), &covered) == GZ_OK &&
           money_cmp(covered, suit->fee.sum) < 0;
}

static enum gz_err join_entry(const json_t *recorded, struct loan_history *history)
{
    DEFER(wiped_buf_fini) struct buf why = {0};
    DEFER(pool_fini) struct pool     scratch = {0};
    DEFER(json_unref) json_t        *entry = NULL;
    const enum gz_err                e = entered_read_stored(history, recorded, &entry, &why);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    const struct loan_event event = entered_event_of(entry, &scratch);
    TRY(pool_check(&scratch));
    if (event.kind == EVENT_FILED && event.suit.n == 0) return GZ_OK;
    /* The history already has the docket's events, and the court's word on a domicile governs. */
    if (event.kind == EVENT_ABROAD &&
        suit_progress_domicile(history, event.suit, event.party) != NULL)
        return GZ_OK;
    const bool is_remark = event.kind == EVENT_ASKED || json_member_is(recorded, "state", "waits");
    struct event_list *list = is_remark ? &history->remarks : &history->events;
    note_suit(entry, history);
    event_list_insert(list, place_among(list, &event), event);
    return GZ_OK;
}

enum gz_err entered_events_add(struct db *db, const struct loan_facts *f,
                               struct loan_history *history)
{
    DEFER(json_unref) json_t *entries = NULL;
    TRY(entered_events_read(db, f, &entries));
    JSON_EACH(entry, entries) {
        const bool waits = json_member_is(entry, "state", "waits");
        if (!waits && !json_member_is(entry, "state", "counts")) continue;
        if (is_outgrown_payment(entry, history)) continue;
        if (entered_status(entry) == NULL) TRY(join_entry(entry, history));
        else if (waits) TRY(date_decode(json_member_bytes(entry, "on"), &history->unreviewed_on));
    }
    return GZ_OK;
}

/* --- beside rows ------------------------------------------------------------------------------ */

static const char *const row_keys[] = {"code", "note", "party", "suit", "thing"};

json_t *entered_row_members(const json_t *row)
{
    json_t *members = json_object();
    for (size_t i = 0; i < COUNT_OF(row_keys); i++)
        if (json_is_string(json_object_get(row, row_keys[i])))
            json_object_set(members, row_keys[i], json_object_get(row, row_keys[i]));
    return members;
}

bool entered_event_names_row(const json_t *entry, const json_t *row)
{
    for (size_t i = 0; i < COUNT_OF(row_keys); i++)
        if (json_object_get(entry, row_keys[i]) != NULL &&
            !json_member_is(row, row_keys[i], json_member_str(entry, row_keys[i])))
            return false;
    return true;
}

bool entered_event_is_of_row(const json_t *entry, const json_t *row)
{
    return entered_event_names_row(entry, row) &&
           strcmp(json_member_str(entry, "on"), json_member_str(row, "from")) >= 0;
}

void entered_events_remark(const struct loan_history *history, struct date day, json_t *rows)
{
    POOL_EACH(remark, history->remarks) {
        DEFER(json_unref) json_t *names = loan_event_encode(remark);
        JSON_EACH(row, rows) {
            if (!entered_event_is_of_row(names, row)) continue;
            if (remark->kind == EVENT_WAIVED)
                json_object_set_new(row, "waits_for_review", json_true());
            else if (day_number(day) < day_number(remark->until))
                json_object_set_new(row, "rests_until", json_of_date(remark->until));
        }
    }
}
