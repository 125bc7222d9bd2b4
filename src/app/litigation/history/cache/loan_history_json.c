#include "app/litigation/history/cache/loan_history_json.h"

#include <string.h>

#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/instalment_recoveries.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/settle/judgments.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/member_json.h"
#include "app/operative_part_json.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/debt_restart.h"

#define OWN(of, field, type)  {#field, AS_##type, offsetof(struct of, field)}
#define PROGRESS(field, type) {#field, AS_##type, offsetof(struct suit_in_history, course.field)}
#define JUDGED(field, type)                                                                        \
    {"contract." #field, AS_##type, offsetof(struct suit_in_history, judged.contract.field)}
#define OVERDUE(field) {#field, AS_NUMBER, offsetof(struct loan_note_in_history, overdue.field)}
#define PART(field)    {#field, AS_NUMBER, offsetof(struct suit_recovered_payment, parts.field)}

static const struct json_field_to_member_mapping loan_members[] = {
    OWN(loan_history, id, TEXT),
    OWN(loan_history, contract_no, TEXT),
    OWN(loan_history, borrower, TEXT),
    OWN(loan_history, day, DATE),
    OWN(loan_history, is_counted, FLAG),
    OWN(loan_history, doubt, TEXT),
    OWN(loan_history, look_again, DATE),
    OWN(loan_history, unreviewed_on, DATE),
    OWN(loan_history, unclear_on, DATE),
    OWN(loan_history, open_day, SMALL),
    OWN(loan_history, notes.whole.is_sold, FLAG),
    OWN(loan_history, notes.whole.is_partly_sold, FLAG),
    OWN(loan_history, notes.whole.is_written_off, FLAG),
    OWN(loan_history, plan.standing.state, SMALL),
    OWN(loan_history, plan.standing.since, SMALL),
    OWN(loan_history, plan.notes, NAMES),
    OWN(loan_history, plan.paper_record, NAME),
    OWN(loan_history, plan.agreed_day, SMALL),
    {0}};
static const struct json_field_to_member_mapping party_members[] = {
    OWN(party_in_history, key, TEXT),
    OWN(party_in_history, name, TEXT),
    OWN(party_in_history, is_guarantor, FLAG),
    OWN(party_in_history, mode, CHOICE),
    OWN(party_in_history, unproved_on, DATE),
    OWN(party_in_history, known_as, NAMES),
    OWN(party_in_history, gone_on, DATE),
    OWN(party_in_history, is_owner, FLAG),
    OWN(party_in_history, is_omitted, FLAG),
    OWN(party_in_history, is_mistaken, FLAG),
    {0}};
static const struct json_field_to_member_mapping asset_members[] = {
    OWN(frozen_asset_label, key, TEXT), OWN(frozen_asset_label, name, TEXT), {0}};
static const struct json_field_to_member_mapping property_members[] = {
    OWN(property, id, TEXT),
    OWN(property, name, TEXT),
    OWN(property, owners, TEXT),
    OWN(property, loan, TEXT),
    OWN(property, security, SMALL),
    OWN(property, kind, CHOICE),
    OWN(property, is_undescribed, FLAG),
    OWN(property, is_lead, FLAG),
    OWN(property, auction, SMALL),
    OWN(property, auction_on, DATE),
    OWN(property, value_fen, NUMBER),
    OWN(property, price_fen, NUMBER),
    OWN(property, cash_fen, NUMBER),
    OWN(property, in_kind_fen, NUMBER),
    {0}};
static const struct json_field_to_member_mapping freeze_members[] = {
    OWN(property_freeze, id, TEXT),
    OWN(property_freeze, key, TEXT),
    OWN(property_freeze, loan, TEXT),
    OWN(property_freeze, suit, TEXT),
    OWN(property_freeze, name, TEXT),
    OWN(property_freeze, row, SMALL),
    OWN(property_freeze, end, SMALL),
    OWN(property_freeze, since, DATE),
    OWN(property_freeze, until, DATE),
    OWN(property_freeze, careful, DATE),
    OWN(property_freeze, kind, CHOICE),
    OWN(property_freeze, is_waiting, FLAG),
    {0}};
static const struct json_field_to_member_mapping measure_members[] = {
    OWN(property_measure, id, TEXT),
    OWN(property_measure, loan, TEXT),
    OWN(property_measure, suit, TEXT),
    OWN(property_measure, record, TEXT),
    OWN(property_measure, party, TEXT),
    OWN(property_measure, row, SMALL),
    OWN(property_measure, kind, CHOICE),
    OWN(property_measure, result, SMALL),
    OWN(property_measure, on, DATE),
    OWN(property_measure, until, DATE),
    OWN(property_measure, ended_on, DATE),
    OWN(property_measure, ruled_on, DATE),
    OWN(property_measure, lifted_on, DATE),
    OWN(property_measure, is_stored, FLAG),
    {0}};
static const struct json_field_to_member_mapping note_members[] = {
    OWN(loan_note_in_history, key, TEXT),
    OVERDUE(principal),
    OVERDUE(interest),
    OVERDUE(penalty),
    OVERDUE(compound),
    OWN(loan_note_in_history, is_sold, FLAG),
    OWN(loan_note_in_history, is_written_off, FLAG),
    {0}};
static const struct json_field_to_member_mapping check_members[] = {
    OWN(discrepancy_to_verify, kind, SMALL),  OWN(discrepancy_to_verify, suit, TEXT),
    OWN(discrepancy_to_verify, record, TEXT), OWN(discrepancy_to_verify, says, TEXT),
    OWN(discrepancy_to_verify, since, DATE),  OWN(discrepancy_to_verify, amount, SUM),
    OWN(discrepancy_to_verify, due_on, DATE), {0}};
/* The cached fields of a suit. No list page needs the unserved parties or the frozen assets, so
 * those are not cached. */
static const struct json_field_to_member_mapping suit_members[] = {
    OWN(suit_in_history, court, TEXT),
    OWN(suit_in_history, case_number, TEXT),
    OWN(suit_in_history, state, TEXT),
    OWN(suit_in_history, fee, SUM),
    PROGRESS(room, TEXT),
    PROGRESS(judge, TEXT),
    PROGRESS(concluded_on, DATE),
    PROGRESS(mediated_on, DATE),
    PROGRESS(appeal_decided_on, DATE),
    PROGRESS(assumed_until, DATE),
    PROGRESS(unread, NUMBER),
    PROGRESS(appeal_result, SMALL),
    PROGRESS(remanded_on, DATE),
    PROGRESS(remanded_s, NUMBER),
    PROGRESS(appeal_paper_says, SMALL),
    PROGRESS(unserved_on, DATE),
    OWN(suit_in_history, is_at_counter, FLAG),
    OWN(suit_in_history, is_entered, FLAG),
    OWN(suit_in_history, is_end_unknown, FLAG),
    OWN(suit_in_history, paid_on, DATE),
    OWN(suit_in_history, part_due_on, DATE),
    OWN(suit_in_history, enforce_from, DATE),
    OWN(suit_in_history, effect_due_on, DATE),
    OWN(suit_in_history, difference, SUM),
    OWN(suit_in_history, are_days_overruled, FLAG),
    OWN(suit_in_history, declaration.awaits_service, FLAG),
    OWN(suit_in_history, in_case.first, TEXT),
    OWN(suit_in_history, in_case.is_further, FLAG),
    OWN(suit_in_history, in_case.lacks_totals, FLAG),
    OWN(suit_in_history, in_case.are_others_over, FLAG),
    OWN(suit_in_history, upgrade.paid_on, DATE),
    OWN(suit_in_history, upgrade.overpaid, NUMBER),
    OWN(suit_in_history, upgrade.is_paid_by_plan, FLAG),
    OWN(suit_in_history, totals.claimed, SUM),
    OWN(suit_in_history, totals.recovered, SUM),
    OWN(suit_in_history, totals.recovered_until, DATE),
    OWN(suit_in_history, totals.written_off_on, DATE),
    OWN(suit_in_history, totals.has_unknown_cash, FLAG),
    OWN(suit_in_history, totals.ledger.unknown_until, DATE),
    OWN(suit_in_history, judged.is_upholding_contradicted, FLAG),
    JUDGED(allocation, SMALL),
    JUDGED(judged.day, SMALL),
    JUDGED(judged.sums.principal, NUMBER),
    JUDGED(judged.sums.interest, NUMBER),
    JUDGED(judged.sums.penalty, NUMBER),
    JUDGED(judged.sums.compound, NUMBER),
    JUDGED(judged.sums.damages, NUMBER),
    JUDGED(judged.has_interest_of_claim, FLAG),
    OWN(suit_in_history, costs, NUMBER),
    OWN(suit_in_history, payment_code, TEXT),
    OWN(suit_in_history, fee_sent.covered, NUMBER),
    OWN(suit_in_history, fee_sent.on, DATE),
    OWN(suit_in_history, fee_sent.voucher, TEXT),
    OWN(suit_in_history, fee_sent.amount, NUMBER),
    OWN(suit_in_history, fee_sent.is_whole, FLAG),
    OWN(suit_in_history, fee_entered.amount, NUMBER),
    OWN(suit_in_history, remainder.principal, NUMBER),
    OWN(suit_in_history, remainder.next_amount, NUMBER),
    OWN(suit_in_history, remainder.next_due, DATE),
    OWN(suit_in_history, remainder.overdue_since, DATE),
    OWN(suit_in_history, fee_noticed.claimed, NUMBER),
    OWN(suit_in_history, fee_noticed.other, SMALL),
    OWN(suit_in_history, fee_noticed.other_code, TEXT),
    OWN(suit_in_history, fee_noticed.first_paid_on, DATE),
    OWN(suit_in_history, fee_credited, SUM),
    {0}};
static const struct json_field_to_member_mapping receipt_members[] = {
    OWN(suit_recovered_payment, on, DATE),
    PART(principal),
    PART(interest),
    PART(costs),
    PART(excess),
    PART(unsplit),
    OWN(suit_recovered_payment, is_judged, FLAG),
    OWN(suit_recovered_payment, way, TEXT),
    OWN(suit_recovered_payment, is_in_kind, FLAG),
    OWN(suit_recovered_payment, payer, TEXT),
    OWN(suit_recovered_payment, number, TEXT),
    OWN(suit_recovered_payment, record, TEXT),
    OWN(suit_recovered_payment, payment, TEXT),
    OWN(suit_recovered_payment, in_doubt, NUMBER),
    OWN(suit_recovered_payment, is_written_off, FLAG),
    OWN(suit_recovered_payment, is_before_import, FLAG),
    {0}};
static const struct json_field_to_member_mapping payment_members[] = {
    OWN(dated_sum, day, SMALL), OWN(dated_sum, amount, NUMBER), {0}};
static const struct json_field_to_member_mapping fee_members[] = {OWN(fee_payment, kind, SMALL),
                                                                  OWN(fee_payment, day, SMALL),
                                                                  OWN(fee_payment, amount, NUMBER),
                                                                  OWN(fee_payment, excess, NUMBER),
                                                                  {0}};
static const struct json_field_to_member_mapping refund_members[] = {
    OWN(fee_refund, day, SMALL),
    OWN(fee_refund, amount, NUMBER),
    OWN(fee_refund, subject, SMALL),
    {0}};
static const struct json_field_to_member_mapping notice_members[] = {
    OWN(noticed_fee, kind, SMALL),      OWN(noticed_fee, on, DATE),
    OWN(noticed_fee, until, DATE),      OWN(noticed_fee, asked, NUMBER),
    OWN(noticed_fee, rest, NUMBER),     OWN(noticed_fee, payment_code, TEXT),
    OWN(noticed_fee, has_lapsed, FLAG), {0}};
static const struct json_field_to_member_mapping stop_members[] = {OWN(debt_stop, cause, SMALL),
                                                                   OWN(debt_stop, since, DATE),
                                                                   OWN(debt_stop, source, TEXT),
                                                                   OWN(debt_stop, detail, TEXT),
                                                                   {0}};
static const struct json_field_to_member_mapping adjustment_members[] = {
    OWN(debt_adjustment, day, SMALL),
    OWN(debt_adjustment, amount, NUMBER),
    OWN(debt_adjustment, principal, NUMBER),
    {0}};

/* --- encoding a loan's history as JSON -------------------------------------------------------- */

/* Encodes of->list as the array of the same name in `json`, unless it is empty. */
#define ENCODE_LIST(of, list, table, json, failed)                                                 \
    if ((of)->list.n > 0) {                                                                        \
        json_t *items = json_array();                                                              \
        POOL_EACH(item, (of)->list)                                                                \
            (failed) |= json_array_append_new(                                                     \
                items, encode_mapped_members_as_json(table, item, json_object()));                 \
        (failed) |= json_object_set_new(json, #list, items);                                       \
    }

static json_t *encode_property(const struct property_list *list)
{
    DEFER(json_unref) json_t *json = json_object();
    int                       failed = 0;
    ENCODE_LIST(list, rows, property_members, json, failed);
    ENCODE_LIST(list, freezes, freeze_members, json, failed);
    ENCODE_LIST(list, measures, measure_members, json, failed);
    return failed == 0 ? json_incref(json) : NULL;
}

static json_t *encode_claim(const struct continued_claim *c)
{
    return JSON_OBJECT_OF(PUT("notes", sued_notes_encode(c->notes)),
                          PUT("still_bearing", dated_amounts_encode(c->still_bearing)),
                          PUT("ceiling", c->ceiling), PUT("compounding_max", c->compounding_max),
                          PUT("has_compound", c->has_compound), PUT("is_fixed", c->is_rate_fixed),
                          PUT("is_overdue_only", c->is_overdue_only));
}

static json_t *encode_payments(struct received_payment_list list)
{
    DEFER(json_unref) json_t *rows = received_payment_list_encode(list);
    for (size_t i = 0; i < list.n; i++) {
        const struct payment_target *t = &list.all[i].target;
        if (json_put(json_array_get(rows, i), "place", json_integer(list.all[i].place)) != GZ_OK)
            return NULL;
        if ((t->note != NULL || t->is_outside_limit) &&
            json_put(json_array_get(rows, i), "target",
                     json_pack("[s?IIIIb]", t->note, (json_int_t)t->principal,
                               (json_int_t)t->interest, (json_int_t)t->penalty,
                               (json_int_t)t->compound, t->is_outside_limit)) != GZ_OK)
            return NULL;
    }
    return json_incref(rows);
}

static json_t *encode_entries(struct judgment_entries entries)
{
    DEFER(json_unref) json_t *rows = json_array();
    POOL_EACH(e, entries) {
        json_t *row = json_deep_copy(e->stored);
        if (json_array_append_new(rows, row) != 0) return NULL;
        if (e->is_void && json_put(row, "state", json_string("replaced")) != GZ_OK) return NULL;
    }
    return json_incref(rows);
}

/* Each word is followed by a space. */
static json_t *encode_words(struct identifier_list words)
{
    DEFER(buf_fini) struct buf text = {0};
    POOL_EACH(word, words)
        if (buf_add(&text, *word) != GZ_OK || buf_add_byte(&text, ' ') != GZ_OK) return NULL;
    return json_stringn((const char *)text.p, text.n);
}

static json_t *encode_judgment(const struct suit_in_history *s)
{
    DEFER(json_unref) json_t     *json = json_object();
    const struct identifier_list  before = s->balances_before_decision,
                                  beside = s->balances_beside_orders;
    const struct continued_claim *claim = s->judged.contract.claim;
    int failed = json_object_set_new(json, "entries", encode_entries(s->entries));
#define SET_IF(is_present, key, value)                                                             \
    if (is_present) failed |= json_object_set_new(json, key, value)
    SET_IF(before.n > 0, "balances_before_decision", encode_words(before));
    SET_IF(beside.n > 0, "balances_beside_orders", encode_words(beside));
    SET_IF(s->is_paper_unstated, "unstated", json_string("paper"));
    SET_IF(s->waived_fen > 0, "remitted", json_of_money(money_of_fen(s->waived_fen)));
    SET_IF(claim != NULL, "continued_claim", encode_claim(claim));
#undef SET_IF
    failed |= json_object_set_new(json, "came_in", encode_payments(s->received_payments));
    return failed == 0 ? json_incref(json) : NULL;
}

static json_t *encode_suit(const struct suit_in_history *s)
{
    DEFER(json_unref) json_t *json = json_object();
    int failed = s->is_judged ? json_object_set_new(json, "judged", encode_judgment(s)) : 0;
    ENCODE_LIST(s, receipts, receipt_members, json, failed);
    ENCODE_LIST(&s->fee_entered, payments, payment_members, json, failed);
    ENCODE_LIST(&s->fee_entered, overpayments, payment_members, json, failed);
    ENCODE_LIST(&s->fee_entered, other_fees, fee_members, json, failed);
    ENCODE_LIST(&s->fee_entered, moves, payment_members, json, failed);
    ENCODE_LIST(&s->fee_entered, refunds, refund_members, json, failed);
    ENCODE_LIST(&s->fee_noticed, notices, notice_members, json, failed);
    ENCODE_LIST(&s->judged.ledger, bookings_out, payment_members, json, failed);
    ENCODE_LIST(&s->judged.ledger, waivers, payment_members, json, failed);
    ENCODE_LIST(&s->judged, stops, stop_members, json, failed);
    ENCODE_LIST(&s->totals, book_falls, payment_members, json, failed);
    ENCODE_LIST(&s->totals.ledger, rises, payment_members, json, failed);
    ENCODE_LIST(&s->totals.ledger, year_rests, payment_members, json, failed);
    ENCODE_LIST(&s->judged, adjustments, adjustment_members, json, failed);
    return failed != 0 ? NULL : encode_mapped_members_as_json(suit_members, s, json_incref(json));
}

json_t *loan_history_encode(const struct loan_history *h)
{
    DEFER(json_unref) json_t *json = encode_mapped_members_as_json(
        loan_members, h,
        json_pack("{s:[], s:[], s:[], s:[], s:[], s:[], s:[], s:{}}", "events", "checks", "remarks",
                  "measures", "parties", "things", "notes", "suits"));
    int failed = 0;
#define APPEND(list, value) (failed |= json_array_append_new(json_object_get(json, list), value))
    POOL_EACH(e, h->events) APPEND("events", loan_event_encode(e));
    POOL_EACH(e, h->remarks) APPEND("remarks", loan_event_encode(e));
    POOL_EACH(e, h->enforcement_steps) APPEND("measures", loan_event_encode(e));
    POOL_EACH(p, h->parties)
        APPEND("parties", encode_mapped_members_as_json(party_members, p, json_object()));
    POOL_EACH(t, h->things)
        APPEND("things", encode_mapped_members_as_json(asset_members, t, json_object()));
    POOL_EACH(n, h->notes)
        APPEND("notes", encode_mapped_members_as_json(note_members, n, json_object()));
    POOL_EACH(c, h->checks)
        APPEND("checks", encode_mapped_members_as_json(check_members, c, json_object()));
#undef APPEND
    ENCODE_LIST(h, unsued_falls, payment_members, json, failed);
    ENCODE_LIST(h, unsued_receipts, receipt_members, json, failed);
    if (h->property != NULL)
        failed |= json_object_set_new(json, "property", encode_property(&h->property->list));
    POOL_EACH(s, h->suits)
        failed |= json_object_set_new(json_object_get(json, "suits"), s->reference, encode_suit(s));
    return failed == 0 ? json_incref(json) : NULL;
}

/* --- decoding a loan's history from JSON ------------------------------------------------------ */

static void decode_events(const json_t *list, struct loan_event_list *out)
{
    JSON_EACH(item, list) {
        struct loan_event e = loan_event_decode(item, &out->pool);
        /* An earlier release's cache has the place of an undated event as its day. */
        if (e.on.year != 0 && (e.place.year != 0 || bytes_equal_c_string(e.code, UNKNOWN_DAY_CODE)))
            unknown_days_mark_event(&e);
        POOL_APPEND(&out->pool, *out, &e);
    }
}

/* Decodes the JSON array with the name `list` into the struct member of the same name, of->list.
 * The items are allocated in the memory pool of the history `h`. */
#define DECODE_LIST(h, of, list, table, json)                                                      \
    JSON_EACH(encoded, json_object_get(json, #list)) {                                             \
        typeof(*(of)->list.all) item = {0};                                                        \
        decode_json_into_mapped_members(table, encoded, &(h)->pool, &item);                        \
        POOL_APPEND(&(h)->pool, (of)->list, &item);                                                \
    }

static void decode_property(const json_t *cached, struct loan_history *h)
{
    if (cached == NULL || case_property_open(h) == NULL) return;
    DECODE_LIST(h, &h->property->list, rows, property_members, cached);
    DECODE_LIST(h, &h->property->list, freezes, freeze_members, cached);
    DECODE_LIST(h, &h->property->list, measures, measure_members, cached);
}

static struct continued_claim *decode_claim(const json_t *cached, struct memory_pool *pool)
{
    struct continued_claim *c = pool_alloc(pool, sizeof *c);
    if (c == NULL) return NULL;
    *c = (struct continued_claim){sued_notes_decode(json_object_get(cached, "notes"), pool),
                                  .ceiling = json_member_int(cached, "ceiling"),
                                  .compounding_max = json_member_int(cached, "compounding_max"),
                                  .has_compound = json_member_bool(cached, "has_compound"),
                                  .is_rate_fixed = json_member_bool(cached, "is_fixed"),
                                  .is_overdue_only = json_member_bool(cached, "is_overdue_only")};
    (void)dated_amounts_decode(json_object_get(cached, "still_bearing"), pool, &c->still_bearing);
    return c->notes.n == 0 ? NULL : c;
}

/* A row of "booked" has only a payment's day, amount and record. */
static struct received_payment decode_payment(const json_t *row, struct memory_pool *pool)
{
    const json_t *t = json_object_get(row, "target"), *booked = json_object_get(row, "booked");
    struct received_payment m = {
        json_member_date(row, "on"),
        money_fen(json_member_money(row, "amount")),
        .transaction_no = "",
        .is_staff_entered_transfer = booked != NULL,
        .has_scan = json_object_get(row, "scan") != NULL,
        .seized_on = json_member_date(row, "seized_on"),
        .booked_on = json_member_date(row, "booked_on"),
        .principal = money_fen(json_member_money(row, "principal")),
        .place = (enum payment_place)json_member_int(row, "place"),
        .target = {NULL, json_integer_value(json_array_get(t, 1)),
                   json_integer_value(json_array_get(t, 2)),
                   json_integer_value(json_array_get(t, 3)),
                   json_integer_value(json_array_get(t, 4)),
                   .is_outside_limit = json_is_true(json_array_get(t, 5))}};
    const struct {
        const char *key, **text;
    } texts[] = {{"way", &m.channel},
                 {"by", &m.payer},
                 {"record", &m.record},
                 {"apart", &m.not_duplicate_record}};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        *texts[i].text = pool_copy_string(pool, json_member_bytes(row, texts[i].key));
    if (json_is_string(json_array_get(t, 0)))
        m.target.note = pool_copy_string(pool, json_string_bytes(json_array_get(t, 0)));
    JSON_EACH(one, booked) {
        const struct received_payment share = decode_payment(one, pool);
        POOL_APPEND(pool, m.matching_repayments, &share);
    }
    return m;
}

static struct identifier_list decode_words(const json_t *from, const char *key,
                                           struct memory_pool *pool)
{
    struct identifier_list words = {0};
    for (struct bytes rest = json_member_bytes(from, key); rest.n > 0;) {
        const size_t       end = bytes_find(rest, ' ');
        const struct bytes word = bytes_str(pool_copy_string(pool, bytes_slice(rest, 0, end)));
        POOL_APPEND(pool, words, &word);
        rest = bytes_slice(rest, end < rest.n ? end + 1 : end, rest.n);
    }
    return words;
}

/* `cached` is NULL for a suit that is not judged. */
static void decode_judgment(const json_t *cached, struct loan_history *h,
                            struct suit_in_history *suit)
{
    const json_t *claim = json_object_get(cached, "continued_claim");
    suit->is_judged = cached != NULL;
    suit->stored_entries = json_incref(json_object_get(cached, "entries"));
    suit->entries = judgment_entries_decode(suit->stored_entries, &h->pool);
    suit->balances_before_decision = decode_words(cached, "balances_before_decision", &h->pool);
    suit->balances_beside_orders = decode_words(cached, "balances_beside_orders", &h->pool);
    suit->is_paper_unstated = json_member_is(cached, "unstated", "paper");
    suit->waived_fen = money_fen(json_member_money(cached, "remitted"));
    JSON_EACH(row, json_object_get(cached, "came_in")) {
        const struct received_payment m = decode_payment(row, &h->pool);
        POOL_APPEND(&h->pool, suit->received_payments, &m);
    }
    judgments_restore_suit(h, suit, claim == NULL ? NULL : decode_claim(claim, &h->pool));
}

static void decode_cached_suit(const json_t *cached, struct loan_history *h,
                               struct suit_in_history *suit)
{
    decode_json_into_mapped_members(suit_members, cached, &h->pool, suit);
    /* An older release's cache has no result, and no stop for the lack of one. */
    if (suit->course.appeal_decided_on.year != 0 && suit->course.remanded_on.year == 0 &&
        suit->course.appeal_result == RESULT_ABSENT)
        suit->course.appeal_result = RESULT_DATA;
    DECODE_LIST(h, suit, receipts, receipt_members, cached);
    DECODE_LIST(h, &suit->fee_entered, payments, payment_members, cached);
    DECODE_LIST(h, &suit->fee_entered, overpayments, payment_members, cached);
    DECODE_LIST(h, &suit->fee_entered, other_fees, fee_members, cached);
    DECODE_LIST(h, &suit->fee_entered, moves, payment_members, cached);
    DECODE_LIST(h, &suit->fee_entered, refunds, refund_members, cached);
    DECODE_LIST(h, &suit->fee_noticed, notices, notice_members, cached);
    DECODE_LIST(h, &suit->judged.ledger, bookings_out, payment_members, cached);
    DECODE_LIST(h, &suit->judged.ledger, waivers, payment_members, cached);
    decode_judgment(json_object_get(cached, "judged"), h, suit);
    DECODE_LIST(h, &suit->judged, stops, stop_members, cached);
    DECODE_LIST(h, &suit->totals, book_falls, payment_members, cached);
    DECODE_LIST(h, &suit->totals.ledger, rises, payment_members, cached);
    DECODE_LIST(h, &suit->totals.ledger, year_rests, payment_members, cached);
    DECODE_LIST(h, &suit->judged, adjustments, adjustment_members, cached);
    POOL_EACH(stop, suit->judged.stops) {
        if (stop->cause == 4 || stop->cause == 31) stop->cause = STOP_DEDUCTION_UNSTATED;
        if (stop->cause >= STOP_CAUSES) stop->cause = STOP_MARKED; /* from a newer release */
    }
}

enum gz_err loan_history_decode(const json_t *json, struct loan_history **out)
{
    DEFER(loan_history_free) struct loan_history *h = loan_history_new_cached();
    const char                                   *reference;
    json_t                                       *cached;
    if (!json_is_object(json)) return GZ_CORRUPT;
    if (h == NULL) return GZ_MEMORY;
    decode_json_into_mapped_members(loan_members, json, &h->pool, h);
    decode_events(json_object_get(json, "events"), &h->events);
    decode_events(json_object_get(json, "remarks"), &h->remarks);
    decode_events(json_object_get(json, "measures"), &h->enforcement_steps);
    DECODE_LIST(h, h, parties, party_members, json);
    loan_history_label_parties(h);
    DECODE_LIST(h, h, things, asset_members, json);
    decode_property(json_object_get(json, "property"), h);
    DECODE_LIST(h, h, checks, check_members, json);
    DECODE_LIST(h, h, notes, note_members, json);
    DECODE_LIST(h, h, unsued_falls, payment_members, json);
    DECODE_LIST(h, h, unsued_receipts, receipt_members, json);
    json_object_foreach(json_object_get(json, "suits"), reference, cached) {
        struct suit_in_history *suit = loan_history_get_or_add_suit(h, reference);
        if (suit == NULL) return GZ_MEMORY;
        decode_cached_suit(cached, h, suit);
    }
    suit_fees_settle_undecided(h);
    TRY(loan_history_check_out_of_memory(h));
    *out = h;
    h = NULL;
    return GZ_OK;
}

/* --- copying the outline of a history --------------------------------------------------------- */

static struct bytes copy_name(struct bytes name, struct memory_pool *pool)
{
    return name.n == 0 ? (struct bytes){0} : bytes_str(pool_copy_string(pool, name));
}

static struct identifier_list copy_names(struct identifier_list names, struct memory_pool *pool)
{
    struct identifier_list copy = {0};
    POOL_EACH(name, names) POOL_APPEND(pool, copy, (struct bytes[]){copy_name(*name, pool)});
    return copy;
}

static const char *copy_text(const char *text, struct memory_pool *pool)
{
    return text == NULL ? "" : pool_copy_string(pool, bytes_str(text));
}

static void copy_mapped_members(const struct json_field_to_member_mapping *table, const void *from,
                                struct memory_pool *pool, void *to)
{
    for (const struct json_field_to_member_mapping *m = table; m->name != NULL; m++) {
        const void *old = (const char *)from + m->offset;
        void       *at = (char *)to + m->offset;
        switch (m->type) {
        case AS_TEXT: *(const char **)at = copy_text(*(const char *const *)old, pool); break;
        case AS_NAME: *(struct bytes *)at = copy_name(*(const struct bytes *)old, pool); break;
        case AS_NAMES:
            *(struct identifier_list *)at = copy_names(*(const struct identifier_list *)old, pool);
            break;
        case AS_DATE: memcpy(at, old, sizeof(struct date)); break;
        case AS_FLAG: memcpy(at, old, sizeof(bool)); break;
        case AS_NUMBER: memcpy(at, old, sizeof(int64_t)); break;
        case AS_SMALL: memcpy(at, old, sizeof(int32_t)); break;
        case AS_SUM: memcpy(at, old, sizeof(struct optional_amount)); break;
        case AS_CHOICE: memcpy(at, old, sizeof(enum loan_event_multiple_choice_value)); break;
        }
    }
}

/* The copy has no room to spare, so nothing may be appended to it. */
#define COPY_LIST(from, to, list, table, pool)                                                     \
    if ((from)->list.n > 0)                                                                        \
        (to)->list.all = pool_alloc(pool, (from)->list.n * sizeof *(to)->list.all);                \
    for (; (to)->list.all != NULL && (to)->list.n < (from)->list.n; (to)->list.n++)                \
    copy_mapped_members(table, &(from)->list.all[(to)->list.n], pool, &(to)->list.all[(to)->list.n])

/* Copies what enforcement_agreement_of and judgment_instalment_status read. */
static void copy_instalments(const struct suit_in_history *from, struct memory_pool *pool,
                             struct suit_in_history *to)
{
    const struct judgment_debt_terms *terms = &from->judged.terms;
    struct dated_sums                 instalments = {0};
    if (from->part == NULL) return;
    POOL_EACH(entry, from->entries) {
        if (!judgment_entry_is_in_force(entry, ENTRY_IS_AGREEMENT)) continue;
        struct judgment_entry agreement = {ENTRY_IS_AGREEMENT, .is_in_force = true,
                                           .record = copy_text(entry->record, pool),
                                           .on = entry->on};
        COPY_LIST(entry, &agreement, instalments, payment_members, pool);
        POOL_APPEND(pool, to->entries, &agreement);
    }
    if (to->entries.n + terms->instalments_n == 0) return;
    to->part = pool_alloc(pool, sizeof *to->part);
    for (size_t i = 0; i < terms->instalments_n; i++)
        POOL_APPEND(pool, instalments, &terms->instalments[i]);
    to->judged.terms = (struct judgment_debt_terms){.deducted_until = terms->deducted_until,
                                                    .is_accelerated = terms->is_accelerated,
                                                    .instalments_n = instalments.n,
                                                    .instalments = instalments.all};
    POOL_EACH(r, terms->restarts)
        if (r->credited != 0)
            POOL_APPEND(pool, to->judged.terms.restarts,
                        (&(struct debt_restart){r->day, .credited = r->credited}));
    const struct dated_sums paid = instalment_recoveries_list(&from->judged, pool);
    POOL_EACH(one, paid) POOL_APPEND(pool, to->judged.recoveries, one);
}

static void copy_outline_of_suit(const struct suit_in_history *from, struct memory_pool *pool,
                                 struct suit_in_history *to)
{
    to->reference = copy_text(from->reference, pool);
    to->fees = from->fees;
    COPY_LIST(from, to, receipts, receipt_members, pool);
    COPY_LIST(from, to, fee_entered.payments, payment_members, pool);
    COPY_LIST(from, to, fee_entered.other_fees, fee_members, pool);
    COPY_LIST(from, to, fee_entered.refunds, refund_members, pool);
    COPY_LIST(from, to, fee_noticed.notices, notice_members, pool);
    COPY_LIST(from, to, totals.book_falls, payment_members, pool);
    COPY_LIST(from, to, totals.ledger.rises, payment_members, pool);
    COPY_LIST(from, to, totals.ledger.year_rests, payment_members, pool);
    COPY_LIST(from, to, judged.adjustments, adjustment_members, pool);
    copy_instalments(from, pool, to);
}

enum gz_err loan_history_outline(const struct loan_history *whole, struct loan_history **out)
{
    DEFER(loan_history_free) struct loan_history *h = loan_history_new_cached();
    if (h == NULL) return GZ_MEMORY;
    copy_mapped_members(loan_members, whole, &h->pool, h);
    COPY_LIST(whole, h, suits, suit_members, &h->pool);
    for (size_t i = 0; i < h->suits.n; i++)
        copy_outline_of_suit(&whole->suits.all[i], &h->pool, &h->suits.all[i]);
    COPY_LIST(whole, h, parties, party_members, &h->pool);
    loan_history_label_parties(h);
    if (whole->property != NULL && case_property_open(h) != NULL) {
        COPY_LIST(whole->property, h->property, list.rows, property_members, &h->pool);
        COPY_LIST(whole->property, h->property, list.freezes, freeze_members, &h->pool);
    }
    COPY_LIST(whole, h, checks, check_members, &h->pool);
    COPY_LIST(whole, h, unsued_falls, payment_members, &h->pool);
    COPY_LIST(whole, h, unsued_receipts, receipt_members, &h->pool);
    POOL_EACH(e, whole->remarks) loan_event_list_add(&h->remarks, *e);
    POOL_EACH(e, whole->enforcement_steps) loan_event_list_add(&h->enforcement_steps, *e);
    TRY(loan_history_check_out_of_memory(h));
    *out = h;
    h = NULL;
    return GZ_OK;
}
