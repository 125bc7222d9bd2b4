#include "app/litigation/history/acts/repayment_settlement_store.h"

#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/working_day_calendar.h"
#include "store/litigation/loan_settlement_row.h"

/* A settlement stores only this many of its newest events. The audit log has the older ones. */
enum { MOVES_KEPT = 200 };
static const char sealed_as[] = "settlement";

void repayment_settlement_fini(struct repayment_settlement *s)
{
    pool_fini(&s->pool);
    *s = (struct repayment_settlement){0};
}

/* A due date on a holiday moves to the next working day.
 * LAW 民法典#203 */
struct judgment_debt_terms settlement_offer_to_debt_terms(const struct settlement_offer *o,
                                                          struct dated_sum              *buffer)
{
    struct judgment_debt_terms t = {.instalments = buffer};
    for (size_t i = 0; i < o->plan_n && i < OWED_INSTALMENTS_MAX; i++)
        buffer[t.instalments_n++] = (struct dated_sum){
            (int32_t)date_to_days(first_working_day_on_or_after(o->plan[i].on).date),
            money_fen(o->plan[i].amount)};
    return t;
}

struct dated_sums settlement_offer_instalments(const struct settlement_offer *o,
                                               struct dated_sum              *buffer)
{
    struct dated_sums list = {buffer, 0};
    for (; list.n < o->plan_n && list.n < OWED_INSTALMENTS_MAX; list.n++)
        buffer[list.n] = (struct dated_sum){days_since_1970_or_zero(o->plan[list.n].on),
                                            money_fen(o->plan[list.n].amount)};
    return list;
}

struct settlement_offer settlement_offer_raise_last_instalment(const struct settlement_offer *o,
                                                               int64_t extra_fen,
                                                               struct settlement_instalment *buffer)
{
    struct settlement_offer raised = *o;
    if (extra_fen <= 0 || o->plan_n == 0 || o->plan_n > OWED_INSTALMENTS_MAX) return raised;
    raised.plan = memcpy(buffer, o->plan, o->plan_n * sizeof *buffer);
    buffer[o->plan_n - 1].amount =
        money_of_fen(money_fen(buffer[o->plan_n - 1].amount) + extra_fen);
    raised.sum = money_of_fen(money_fen(o->sum) + extra_fen);
    raised.owed = money_of_fen(money_fen(o->owed) + extra_fen);
    return raised;
}

struct settlement_offer settlement_offer_deduct_paid(const struct settlement_offer *o, int64_t paid,
                                                     struct settlement_instalment *buffer)
{
    struct settlement_offer rest = *o;
    if (paid <= 0 || paid >= money_fen(o->sum) || o->plan_n > OWED_INSTALMENTS_MAX) return rest;
    rest.sum = money_of_fen(money_fen(o->sum) - paid);
    rest.owed = money_of_fen(money_fen(o->owed) - paid);
    rest.plan = buffer;
    rest.plan_n = 0;
    for (size_t i = 0; i < o->plan_n; i++) {
        struct settlement_instalment one = o->plan[i];
        const int64_t                left = money_fen(one.amount) - paid;
        paid = left < 0 ? -left : 0;
        one.amount = money_of_fen(left > 0 ? left : 0);
        if (left > 0) buffer[rest.plan_n++] = one;
    }
    return rest;
}

struct settlement_offer add_reversed_payments_to_agreed_plan(const struct repayment_settlement *s,
                                                             struct settlement_instalment *buffer)
{
    return settlement_offer_raise_last_instalment(
        &s->agreed, s->progress.total - money_fen(s->agreed.sum), buffer);
}

void swap_agreed_plan_with_previous_plan(struct repayment_settlement *s)
{
    const struct replaced_repayment_plan other = s->previous;
    s->previous = (struct replaced_repayment_plan){s->agreed, s->agreed_basis, s->agreed_on};
    s->agreed = other.offer;
    s->agreed_basis = other.basis;
    s->agreed_on = other.agreed_on;
}

struct instalment_plan_status settlement_offer_payment_status(const struct settlement_offer *o,
                                                              int64_t                   paid_fen,
                                                              struct instalment_status *statuses)
{
    struct dated_sum                 days[OWED_INSTALMENTS_MAX];
    const struct judgment_debt_terms terms = settlement_offer_to_debt_terms(o, days);
    return instalment_plan_status_on_day(&terms, &(struct dated_sum){1, paid_fen}, 1, 0, statuses);
}

struct date earliest_due_date_not_overdue(const struct bank *bank, struct time now)
{
    now.s -= (int64_t)bank->files_in_minute * 60;
    return date_in_beijing(now);
}

bool settlement_has_open_offer(const struct repayment_settlement *s)
{
    return s->state_machine.state == SETTLEMENT_OFFERED ||
           s->state_machine.state == SETTLEMENT_CHANGING;
}

bool settlement_plan_is_running(const struct repayment_settlement *s)
{
    return s->progress.state == INSTALMENT_PLAN_RUNNING;
}

struct event_actor make_settlement_event_actor(const struct account *person, struct time at)
{
    if (person == NULL) return (struct event_actor){.at = at, .role = ROLE_TIMER};
    return (struct event_actor){at, bytes_str(person->name), person->role};
}

enum event_refusal settlement_check_event_allowed(const struct repayment_settlement *s,
                                                  const struct account              *who,
                                                  enum settlement_event_kind         kind)
{
    struct loan_settlement        copy = s->state_machine;
    const struct settlement_event e = {kind, make_settlement_event_actor(who, copy.last_event_at),
                                       .offer_number = copy.newest_offer.number};
    return settlement_handle_event(&copy, &e, &(struct settlement_side_effects){0});
}

/* In a settlement's stored JSON, which the functions below encode and decode, amounts are in fen,
 * days count from 1970, and times are in seconds. */

static const char *copy_json_text_field(const json_t *object, const char *name,
                                        struct memory_pool *pool)
{
    return pool_copy_string(pool, bytes_str(json_member_str(object, name)));
}

/* Encodes a settlement offer as JSON. The field "paid_before" is written only because the previous
 * release reads it; it holds the payments made on the day of the offer. */
static json_t *encode_offer(const struct settlement_offer                *o,
                            const struct notes_and_payments_behind_offer *basis)
{
    if (o->number == 0) return json_null();
    DEFER(json_unref) json_t *plan = json_array();
    for (size_t i = 0; i < o->plan_n; i++) {
        json_t *one = json_pack("{s:I, s:I}", "on", (json_int_t)date_to_days(o->plan[i].on),
                                "amount", (json_int_t)money_fen(o->plan[i].amount));
        if (json_array_append_new(plan, one) != 0) return NULL;
    }
    json_t *notes = json_array();
    POOL_EACH(note, basis->notes) json_array_append_new(notes, json_of_bytes(*note));
    return JSON_OBJECT_OF(
        PUT("number", o->number), PUT("plan", json_incref(plan)),
        PUT("sum", (json_int_t)money_fen(o->sum)), PUT("owed", (json_int_t)money_fen(o->owed)),
        PUT("paid_before", (json_int_t)basis->paid_on_offer_day), PUT("notes", notes),
        PUT_IF(basis->is_total_paid_known, "paid_known", (json_int_t)basis->paid_fen),
        PUT("made_on", (json_int_t)date_to_days(o->made_on)),
        PUT("customer", o->has_customer_agreed), PUT("bank", o->has_bank_agreed));
}

static struct settlement_offer decode_offer(const json_t *stored, struct memory_pool *pool,
                                            struct notes_and_payments_behind_offer *basis)
{
    const json_t                 *list = json_object_get(stored, "plan");
    const size_t                  n = json_array_size(list);
    struct settlement_instalment *plan = n == 0 ? NULL : pool_alloc(pool, n * sizeof *plan);
    if (plan == NULL) return (struct settlement_offer){0};
    for (size_t i = 0; i < n; i++) {
        plan[i].on = date_of_days(json_member_int(json_array_get(list, i), "on"));
        plan[i].amount = money_of_fen(json_member_int(json_array_get(list, i), "amount"));
    }
    const json_t *known = json_object_get(stored, "paid_known");
    *basis = (struct notes_and_payments_behind_offer){.paid_fen = json_integer_value(known),
                                                      .paid_on_offer_day =
                                                          json_member_int(stored, "paid_before"),
                                                      .is_total_paid_known = known != NULL};
    JSON_EACH(note, json_object_get(stored, "notes")) {
        const struct bytes key = bytes_str(pool_copy_string(pool, json_string_bytes(note)));
        POOL_APPEND(pool, basis->notes, &key);
    }
    return (struct settlement_offer){.number = json_member_int(stored, "number"),
                                     .plan = plan,
                                     .plan_n = n,
                                     .sum = money_of_fen(json_member_int(stored, "sum")),
                                     .owed = money_of_fen(json_member_int(stored, "owed")),
                                     .made_on = date_of_days(json_member_int(stored, "made_on")),
                                     .has_customer_agreed = json_member_bool(stored, "customer"),
                                     .has_bank_agreed = json_member_bool(stored, "bank")};
}

static json_t *encode_settlement_events(const struct repayment_settlement *s)
{
    DEFER(json_unref) json_t *list = json_array();
    for (size_t i = s->events.n > MOVES_KEPT ? s->events.n - MOVES_KEPT : 0; i < s->events.n; i++) {
        const struct settlement_history_event *m = &s->events.all[i];
        json_t *one = json_pack("{s:i, s:I, s:I, s:b, s:s, s:s}", "kind", (int)m->kind, "at",
                                (json_int_t)m->at.s, "number", (json_int_t)m->offer_number,
                                "customer", m->is_by_customer, "by", m->by, "says", m->text);
        if (json_array_append_new(list, one) != 0) return NULL;
    }
    return json_incref(list);
}

static void decode_settlement_events(const json_t *list, struct repayment_settlement *s)
{
    JSON_EACH(one, list) {
        const struct settlement_history_event m = {
            .kind = (enum settlement_event_kind)json_member_int(one, "kind"),
            .at = {.s = json_member_int(one, "at")},
            .offer_number = json_member_int(one, "number"),
            .is_by_customer = json_member_bool(one, "customer"),
            .by = copy_json_text_field(one, "by", &s->pool),
            .text = copy_json_text_field(one, "says", &s->pool)};
        POOL_APPEND(&s->pool, s->events, &m);
        s->state_machine.last_event_at = m.at;
    }
}

#define RESULTS "[i, i, I, I, I, i, I, I, b, I]"

static json_t *encode_settlement(const struct repayment_settlement *s)
{
    return JSON_OBJECT_OF(
        PUT("state", json_integer((int)s->state_machine.state)),
        PUT("newest", encode_offer(&s->state_machine.newest_offer, &s->newest_basis)),
        PUT("agreed", encode_offer(&s->agreed, &s->agreed_basis)),
        PUT("agreed_on", (json_int_t)date_to_days(s->agreed_on)), PUT("officer", s->officer),
        PUT("other", encode_offer(&s->previous.offer, &s->previous.basis)),
        PUT("other_on", (json_int_t)days_since_1970_or_zero(s->previous.agreed_on)),
        PUT("approver", s->approver), PUT("customer", s->consenting_customer),
        PUT("was_mediated", s->was_mediated), PUT("has_news", s->has_unacknowledged_outcome),
        PUT("moves", encode_settlement_events(s)), PUT("handle", s->handle),
        PUT("borrower", s->borrower), PUT("contract_no", s->contract_no), PUT("suit", s->suit),
        PUT("paid", (json_int_t)s->progress.paid),
        PUT("needs_request", s->needs_confirmation_motion), PUT("is_mediated", s->is_mediated),
        PUT("claims", s->claimed_payments_text), PUT("total_changed_s", s->total_changed_s),
        PUT("results",
            json_pack(RESULTS, s->progress.state, s->progress.since,
                      (json_int_t)s->remainder_to_waive, (json_int_t)s->state_change_count,
                      (json_int_t)s->state_changed_day, s->misjudged.assumed_state,
                      (json_int_t)s->misjudged.from_day, (json_int_t)s->misjudged.until_day,
                      s->misjudged.was_acted_on, (json_int_t)s->progress.total)));
}

/* Derives whether the repayment plan is running, fulfilled or breached, and since when. This is for
 * settlements saved by an older release, which stored only the state machine's state and events. */
static void derive_plan_state_from_old_format(struct repayment_settlement *s)
{
    const enum settlement_state state = s->state_machine.state;
    s->progress.state = s->agreed.number == 0 || s->is_mediated ? INSTALMENT_PLAN_NONE
                        : settlement_plan_is_in_force(state)    ? INSTALMENT_PLAN_RUNNING
                        : state == SETTLEMENT_KEPT              ? INSTALMENT_PLAN_FULFILLED
                                                                : INSTALMENT_PLAN_BREACHED;
    POOL_EACH(m, s->events)
        if (m->offer_number == s->agreed.number &&
            (m->kind == SETTLEMENT_FULFIL || m->kind == SETTLEMENT_BREACH))
            s->state_changed_day = date_to_days(date_in_beijing(m->at));
    s->progress.since = (int32_t)s->state_changed_day;
}

static void decode_repayment_plan_status(json_t *stored, int64_t paid_fen,
                                         struct repayment_settlement *s)
{
    json_int_t                   remainder, changes, day, from, until, total = 0;
    int                          state, since, as, has_sent;
    struct settlement_instalment room[OWED_INSTALMENTS_MAX];
    const bool is_stored = json_unpack(stored, RESULTS, &state, &since, &remainder, &changes, &day,
                                       &as, &from, &until, &has_sent, &total) == 0;
    s->progress.total = total;
    const struct settlement_offer due = add_reversed_payments_to_agreed_plan(s, room);
    s->progress = settlement_offer_payment_status(&due, paid_fen, NULL);
    if (!is_stored) {
        derive_plan_state_from_old_format(s);
        return;
    }
    s->progress.state = (enum instalment_plan_state)state;
    s->progress.since = since;
    s->remainder_to_waive = remainder;
    s->state_change_count = changes;
    s->state_changed_day = day;
    s->misjudged = (struct period_with_wrong_repayment_plan_state){(enum instalment_plan_state)as,
                                                                   from, until, has_sent != 0};
}

static enum gz_err decode_settlement(const json_t *stored, struct repayment_settlement *s)
{
    struct memory_pool *pool = &s->pool;
    s->state_machine.state = (enum settlement_state)json_member_int(stored, "state");
    s->state_machine.newest_offer =
        decode_offer(json_object_get(stored, "newest"), pool, &s->newest_basis);
    s->agreed = decode_offer(json_object_get(stored, "agreed"), pool, &s->agreed_basis);
    if (settlement_plan_is_in_force(s->state_machine.state))
        s->state_machine.plan_in_force = s->agreed;
    s->agreed_on = date_of_days(json_member_int(stored, "agreed_on"));
    s->previous.offer = decode_offer(json_object_get(stored, "other"), pool, &s->previous.basis);
    s->previous.agreed_on = date_of_days(json_member_int(stored, "other_on"));
    s->officer = json_member_int(stored, "officer");
    s->approver = json_member_int(stored, "approver");
    s->consenting_customer = copy_json_text_field(stored, "customer", pool);
    s->was_mediated = json_member_bool(stored, "was_mediated");
    s->has_unacknowledged_outcome = json_member_bool(stored, "has_news");
    decode_settlement_events(json_object_get(stored, "moves"), s);
    s->handle = copy_json_text_field(stored, "handle", pool);
    s->borrower = copy_json_text_field(stored, "borrower", pool);
    s->contract_no = copy_json_text_field(stored, "contract_no", pool);
    s->suit = copy_json_text_field(stored, "suit", pool);
    s->claimed_payments_text = copy_json_text_field(stored, "claims", pool);
    s->needs_confirmation_motion = json_member_bool(stored, "needs_request");
    s->is_mediated = json_member_bool(stored, "is_mediated");
    s->total_changed_s = json_member_int(stored, "total_changed_s");
    decode_repayment_plan_status(json_object_get(stored, "results"),
                                 json_member_int(stored, "paid"), s);
    return pool_check_for_failed_allocation(pool);
}

/* --- reading and writing the encrypted settlement in the database ----------------------------- */

enum gz_err repayment_settlement_decrypt(const struct bank *bank, struct db *db,
                                         struct bytes ciphertext, struct repayment_settlement *out)
{
    DEFER(wiped_buf_fini) struct buf       text = {0};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    TRY(loan_text_decrypt(bank, db, out->loan_id, bytes_str(sealed_as), ciphertext, &text));
    DEFER(json_unref) json_t *stored = json_parse(buf_bytes(&text));
    return stored == NULL ? GZ_CORRUPT : decode_settlement(stored, out);
}

enum gz_err repayment_settlement_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                      struct repayment_settlement *out)
{
    DEFER(buf_fini) struct buf sealed = {0};
    const enum gz_err          e = settlement_row_read_encrypted(db, loan_id, &sealed);
    out->loan_id = loan_id;
    if (e != GZ_OK) return e == GZ_MISSING ? decode_settlement(NULL, out) : e;
    return repayment_settlement_decrypt(bank, db, buf_bytes(&sealed), out);
}

static int64_t settlement_end_day(const struct repayment_settlement *s)
{
    const int64_t moved = date_to_days(date_in_beijing(s->state_machine.last_event_at));
    if (settlement_has_open_offer(s) || settlement_plan_is_in_force(s->state_machine.state) ||
        s->has_unacknowledged_outcome || s->remainder_to_waive > 0 || s->misjudged.was_acted_on)
        return SETTLEMENT_NOT_ENDED;
    return s->state_changed_day > moved ? s->state_changed_day : moved;
}

enum gz_err repayment_settlement_write(const struct bank *bank, struct db *db,
                                       const struct repayment_settlement *s, int64_t checked_day,
                                       int64_t checked_version)
{
    DEFER(wiped_buf_fini) struct buf sealed = {0}, text = {0};
    DEFER(json_unref) json_t        *stored = encode_settlement(s);
    TRY(stored == NULL ? GZ_MEMORY : pool_check_for_failed_allocation(&s->pool));
    TRY(json_add_text(stored, &text));
    TRY(loan_text_encrypt(bank, db, s->loan_id, bytes_str(sealed_as), buf_bytes(&text), &sealed));
    const struct settlement_row row = {.loan_id = s->loan_id,
                                       .state = s->state_machine.state,
                                       .ended_day = settlement_end_day(s),
                                       .checked_day = checked_day,
                                       .checked_change_counter = checked_version,
                                       .encrypted_settlement = buf_bytes(&sealed)};
    return settlement_row_put(db, &row);
}

int32_t earliest_due_day_not_overdue(const struct bank *bank, struct date day)
{
    const struct time now = clock_now();
    const bool        is_today =
        days_since_1970_or_zero(date_in_beijing(now)) == days_since_1970_or_zero(day);
    return days_since_1970_or_zero(is_today ? earliest_due_date_not_overdue(bank, now) : day);
}
