#include "app/litigation/history/docket_events.h"

#include <string.h>

#include "app/docket.h"
#include "app/litigation/history/history_json.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/suit/court_name.h"
#include "app/litigation/suit/held_suit.h"
#include "app/litigation/suit/suit_text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/same_text.h"

enum { NAMES_MAX = 100 }; /* in a list of an event */

/* --- the history's names for parties, notes and things ---------------------------------------- */

/* Sets the defendant's `key`. His number is tried first, because two parties may have one name. One
 * whom no record knows, such as an heir, becomes a new party. */
static enum gz_err name_defendant(struct loan_history *history, json_t *defendant)
{
    const struct bytes number = json_member_bytes(defendant, "id_number");
    const struct bytes name = json_member_bytes(defendant, "name");
    const char        *key = loan_history_party(history, number);
    if (key == NULL) key = loan_history_party(history, name);
    if (key == NULL) {
        const struct history_key own = loan_history_key(number.n > 0 ? number : name);
        if (own.text[0] == 0) return GZ_OK;
        key = pool_text(&history->pool, bytes_str(own.text));
        const struct history_party party = {.key = key, .name = pool_text(&history->pool, name)};
        POOL_APPEND(&history->pool, history->parties, &party);
    }
    return json_object_set_new(defendant, "key", json_string(key)) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err name_defendants(struct loan_history *history, const json_t *roll)
{
    json_t *p;
    size_t  i;
    json_array_foreach(json_object_get(roll, "participants"), i, p)
        if (i < NAMES_MAX && strcmp(json_member_str(p, "role"), "defendant") == 0)
            TRY(name_defendant(history, p));
    return GZ_OK;
}

/* A new reference; NULL where the suit does not say, which stands for all. */
static json_t *claimed_notes(const json_t *numbers)
{
    json_t *notes = json_array_size(numbers) == 0 ? NULL : json_array(), *number;
    size_t  i;
    json_array_foreach(numbers, i, number)
        if (i < NAMES_MAX && json_string_length(number) > 0)
            json_array_append_new(
                notes, json_string(loan_history_key(bytes_str(json_string_value(number))).text));
    return notes;
}

static bool is_claimed(const json_t *names, const struct named_thing *thing)
{
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        if (name != NULL && texts_compare(bytes_str(name), bytes_str(thing->name)) == TEXTS_SAME)
            return true;
    }
    return false;
}

/* A new reference. */
static json_t *claimed_things(const struct loan_history *history, const json_t *names)
{
    json_t *keys = json_array();
    POOL_EACH(thing, history->things)
        if (json_array_size(keys) < NAMES_MAX && is_claimed(names, thing))
            json_array_append_new(keys, json_string(thing->key));
    return keys;
}

/* --- one suit --------------------------------------------------------------------------------- */

static struct course_roll decode_roll(const json_t *stored, struct pool *pool)
{
    const struct docket_entry time = docket_entry_decode(stored);
    struct course_roll        roll = {.at_ms = time.has_at ? time_to_ms(time.at) : INT64_MIN,
                                      .on = time.on};
    JSON_EACH(p, json_object_get(stored, "participants")) {
        /* The agents in the bank's suits are its own. */
        const bool is_bank =
            json_member_is(p, "role", "plaintiff") || json_member_is(p, "role", "agent");
        const struct bytes key = is_bank ? BYTES_LIT(EVENT_BANK) : json_member_bytes(p, "key");
        POOL_APPEND(pool, roll.keys, &key);
    }
    return roll;
}

static struct date decode_day(const json_t *object, const char *member)
{
    struct date day;
    return loan_day(json_member_bytes(object, member), &day) == GZ_OK ? day : (struct date){0};
}

static struct known_sum decode_sum(const json_t *object, const char *member)
{
    struct known_sum s = {0};
    s.is_known = money_decode(json_member_bytes(object, member), &s.sum) == GZ_OK;
    return s;
}

enum gz_err docket_events_add_held(const json_t *held, enum course_reader reader,
                                   struct loan_history *history)
{
    DEFER(pool_fini) struct pool     scratch = {0};
    DEFER(docket_fini) struct docket docket = {0};
    const json_t *status = json_object_get(held, "status"), *fee = json_object_get(status, "fee");
    const struct loan_event claimed = loan_event_decode(held, &scratch); /* for its two lists */
    TRY(docket_decode(status, &docket));
    struct held_course c = {.reference = json_member_str(held, "reference"),
                            .received_on = decode_day(held, "received_at"),
                            .state = docket_code_of(json_member_str(status, "state")),
                            .docket = docket,
                            .fee = decode_sum(fee, "amount"),
                            .fee_paid = decode_sum(fee, "paid"),
                            .fee_due_by = decode_day(fee, "due_by"),
                            .supplement_due_by =
                                decode_day(json_object_get(status, "supplement"), "due_by"),
                            .notes = claimed.notes,
                            .things = claimed.things};
    for (size_t i = 0; i < json_array_size(json_object_get(held, "rolls")); i++) {
        const struct course_roll roll =
            decode_roll(json_array_get(json_object_get(held, "rolls"), i), &scratch);
        POOL_APPEND(&scratch, c.rolls, &roll);
    }
    struct history_suit *suit = loan_history_add_suit(history, c.reference);
    if (suit == NULL || scratch.has_failed) return GZ_MEMORY;
    suit->course = suit_course_of(&c, reader, &history->pool, &history->events);
    suit->state = pool_text(&history->pool, json_member_bytes(status, "state"));
    suit->case_number = pool_text(&history->pool, json_member_bytes(status, "case_number"));
    suit->fee = c.fee;
    suit->fee_credited = c.fee_paid;
    suit->payment_code = pool_text(&history->pool, json_member_bytes(fee, "payment_code"));
    suit->costs = money_fen(decode_sum(held, "costs").sum);
    POOL_EACH(thing, suit->course.preserved) POOL_APPEND(&history->pool, history->things, thing);
    return loan_history_check(history);
}

static enum gz_err add_held_suit(json_t *held, const char *court_name, struct loan_history *history)
{
    JSON_EACH(roll, json_object_get(held, "rolls")) TRY(name_defendants(history, roll));
    json_t *notes = claimed_notes(json_object_get(held, "notes"));
    json_t *things = claimed_things(history, json_object_get(held, "things"));
    json_object_del(held, "notes");
    if (json_object_update_new(held, json_pack("{s:o*, s:o}", "notes", notes, "things", things)) !=
        0)
        return GZ_MEMORY;
    struct history_suit *suit = loan_history_add_suit(history, json_member_str(held, "reference"));
    if (suit == NULL) return GZ_MEMORY;
    suit->court = pool_text(&history->pool, bytes_str(court_name));
    return docket_events_add_held(held, COURSE_FOR_BANK, history);
}

/* --- all of a loan ---------------------------------------------------------------------------- */

struct gathering {
    const struct litigation *l;
    json_t                  *suits; /* held, the oldest first */
};

static enum gz_err gather_suit(void *ctx, const struct suit *s)
{
    const struct gathering *g = ctx;
    json_t                 *held = NULL;
    const enum gz_err       e = held_suit_read(g->l->bank, g->l->db, s, &held);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return json_array_insert_new(g->suits, 0, held) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err docket_events_add(const struct litigation *l, int64_t matter_id,
                              struct loan_history *history)
{
    DEFER(court_feed_fini) struct court_feed feed = {0};
    DEFER(json_unref) json_t                *suits = json_array();
    struct gathering                         g = {l, suits};
    TRY(suit_list_matter(l->db, matter_id, gather_suit, &g));
    if (json_array_size(suits) > 0) TRY(court_feed_get(l->db, &feed));
    JSON_EACH(held, suits) {
        const char *court = json_member_str(held, "court");
        char        name[COURT_NAME_MAX + 1];
        court_name_of(&feed, bytes_str(court), name);
        TRY(add_held_suit(held, name, history));
    }
    return GZ_OK;
}

enum gz_err docket_add_counter_costs(const struct litigation *l, struct loan_history *history)
{
    POOL_EACH(suit, history->suits) {
        if (!suit->is_at_counter || suit->is_entered || suit->state[0] != 0) continue;
        DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
        DEFER(suit_fini) struct suit           s = {0};
        DEFER(wiped_buf_fini) struct buf       text = {0};
        const enum gz_err                      e = suit_get(l->db, bytes_str(suit->reference), &s);
        if (e == GZ_MISSING) continue;
        TRY(e);
        TRY(suit_text_open(l->bank, l->db, &s, &text));
        DEFER(json_unref) json_t *said = json_loadb((const char *)text.p, text.n, 0, NULL);
        suit->costs = money_fen(decode_sum(json_object_get(said, "result"), "costs").sum);
    }
    return GZ_OK;
}

/* Staff may have entered a later service, for example by public notice, that the docket lacks. */
static bool was_served_since(const struct loan_history *history, const char *reference,
                             const struct unserved_party *party)
{
    POOL_EACH(e, history->events)
        if (loan_event_is(e, ON(SERVED) | ON(DECISION_SERVED)) &&
            event_name_is(e->suit, reference) && event_name_is(e->party, party->key) &&
            loan_event_day(e) > day_number(party->since))
            return true;
    return false;
}

void docket_mark_unknown_ends(struct loan_history *history)
{
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        size_t      kept = 0;
        POOL_EACH(party, suit->course.unserved)
            if (suit_progress_end(history, reference) == NULL &&
                !was_served_since(history, reference, party))
                suit->course.unserved.all[kept++] = *party;
        suit->course.unserved.n = kept;
        if (kept == 0) suit->course.unserved_on = (struct date){0};
        suit->is_end_unknown =
            strcmp(suit->state, court_state_name(COURT_CONCLUDED)) == 0 &&
            suit_progress_last(history, reference, ON(DECIDED) | ON(EFFECTIVE) | ON_SUIT_ENDS) ==
                NULL;
    }
}
