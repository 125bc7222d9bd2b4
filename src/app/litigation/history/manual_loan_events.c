#include "app/litigation/history/manual_loan_events.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/case_property.h"
#include "app/litigation/history/court_fee_payments.h"
#include "app/litigation/history/court_reported_appeal.h"
#include "app/litigation/history/freeze_days.h"
#include "app/litigation/history/hearing_order.h"
#include "app/litigation/history/loan_history_json.h"
#include "app/litigation/history/presumed_effect.h"
#include "app/litigation/history/property_forms.h"
#include "app/litigation/history/received_decision.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/history/unknown_days.h"
#include "base/beijing.h"
#include "base/time.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/appeal_paper.h"
#include "store/litigation/rights_waiver_request.h"
#include "app/litigation/history/entered_service.h"

/* --- reading manual entries from the loan's records ------------------------------------------- */

void manual_entries_fini(struct manual_entries *list)
{
    json_decref(list->json_owner);
    pool_fini(&list->pool);
}

struct entered_fee_sum manual_entry_fee_sum(const json_t *fields)
{
    const char *const *codes = manual_entry_field_by_key("fee_kind")->choice_codes;
    const char        *said = json_member_str(fields, "fee_kind");
    enum fee_kind      kind = FEE_KIND_OTHER;
    while (kind > FEE_KIND_UNSTATED && strcmp(said, noticed_fee_label(kind)) != 0 &&
           strcmp(said, codes[kind - 1]) != 0)
        kind--;
    return (struct entered_fee_sum){money_fen(json_member_money(fields, "sum")),
                                    money_fen(json_member_money(fields, "extra")), kind,
                                    json_member_is(fields, "rest", FEE_REFUND_IN_PART),
                                    json_member_str(fields, "payment_code")};
}

/* Decodes the record of a manual entry. If the record only revokes, confirms or sends back another
 * entry, the result's `form` is NULL. */
static struct manual_entry decode_manual_entry_record(const struct voucher_record *r,
                                                      struct manual_entries       *list)
{
    const struct bytes event = voucher_recorded(r, BYTES_LIT("event"));
    const char        *record = pool_copy_string(&list->pool, r->id);
    json_t            *members = json_object();
    struct time        at;
    for (const struct manual_entry_field *m = entered_members;
         m < entered_members + entered_members_n; m++)
        json_member_set(members, m->key, voucher_recorded(r, bytes_str(m->record_field)));
    json_member_set(members, "event", event);
    json_member_set(members, "reason", voucher_recorded(r, BYTES_LIT("reason")));
    if (time_decode(voucher_recorded(r, BYTES_LIT("occurred_at")), &at) == GZ_OK)
        json_object_set_new(members, "on", json_of_date(date_in_beijing(at)));
    struct manual_entry e = {
        .form = manual_entry_form_of_event(pool_copy_string(&list->pool, event)),
        .kind = loan_event_kind_from_name(event),
        .requested_record = manual_entry_requested_record(members),
        .on = json_member_date(members, "on"),
        .record = record,
        .first_record = record,
        .scan_record = voucher_recorded(r, BYTES_LIT("proof")).n > 0 ? record : "",
        .entered_by = pool_copy_string(&list->pool, voucher_recorded(r, BYTES_LIT("collected_by"))),
        .reason = json_member_str(members, "reason"),
        .suit = json_member_str(members, "suit"),
        .code = json_member_str(members, "code"),
        .case_no = json_member_str(members, "case_no"),
        .related_record = pool_copy_string(&list->pool, voucher_recorded(r, BYTES_LIT("about"))),
        .overruled_court_dates =
            pool_copy_string(&list->pool, voucher_recorded(r, BYTES_LIT("court_days"))),
        .sum = manual_entry_fee_sum(members),
        .has_result_reason = voucher_recorded(r, BYTES_LIT(RESULT_REASON_KEY)).n > 0,
        .field_values = members};
    if (strcmp(e.code, UNKNOWN_DAY_CODE) == 0) e.on = (struct date){0};
    const struct bytes says = voucher_recorded(r, BYTES_LIT(PAPER_SAYS_KEY));
    if (says.n > 0) e.paper_says = docket_outcome_from_name(pool_copy_string(&list->pool, says));
    e.review = discrepancy_resolution_chosen_by_form(e.form);
    (void)(money_decode(voucher_recorded(r, BYTES_LIT("difference")), &e.shortfall) == GZ_OK);
    e.voucher = bytes_starts(bytes_str(e.reason), BYTES_LIT(FEE_VOUCHER_FRONT))
                    ? e.reason + strlen(FEE_VOUCHER_FRONT)
                    : "";
    e.court_fee_charged.is_known = money_decode(voucher_recorded(r, BYTES_LIT("fee_asked")),
                                                &e.court_fee_charged.sum) == GZ_OK;
    list->pool.has_failed |= json_array_append_new(list->json_owner, members) != 0;
    return e;
}

/* Returns the newest version of the entry with this evidence number, or NULL. */
static struct manual_entry *find_newest_entry_version(const struct manual_entries *list,
                                                      struct bytes                 record)
{
    struct manual_entry *found = NULL;
    POOL_EACH(e, *list)
        if (bytes_eq(bytes_str(e->record), record) ||
            (found != NULL && strcmp(e->first_record, found->first_record) == 0))
            found = e;
    return found;
}

/* Adds the record of a manual entry to the list. A correction is inserted directly after the entry
 * that it replaces, because the order of events within a day matters. */
static enum gz_err add_record_to_manual_entries(const struct voucher_record *r,
                                                struct manual_entries       *list)
{
    struct manual_entry  e = decode_manual_entry_record(r, list);
    struct manual_entry *earlier =
        e.review != REVIEW_NONE ? NULL
                                : find_newest_entry_version(list, bytes_str(e.related_record));
    const size_t at = earlier == NULL ? list->n : (size_t)(earlier - list->all) + 1;
    TRY(pool_check_for_failed_allocation(&list->pool));
    if (earlier != NULL && e.form == NULL) {
        if (json_member_is(e.field_values, "event", "taken_back")) earlier->state = ENTERED_REVOKED;
        earlier->answered_by = e.entered_by;
        earlier->answer_reason = e.reason;
    } else if (earlier != NULL) {
        earlier->state = ENTERED_REPLACED;
        e.first_record = earlier->first_record;
        if (e.scan_record[0] == 0) e.scan_record = earlier->scan_record;
        if (e.voucher[0] == 0) e.voucher = earlier->voucher;
    }
    if (e.form == NULL) return GZ_OK;
    POOL_APPEND(&list->pool, *list, &e);
    TRY(pool_check_for_failed_allocation(&list->pool));
    memmove(&list->all[at + 1], &list->all[at], (list->n - 1 - at) * sizeof e);
    list->all[at] = e;
    return GZ_OK;
}

static enum gz_err load_waiver_review_state(struct db *db, struct manual_entry *entry)
{
    static const enum manual_entry_state states[] = {[WAIVER_PENDING] = ENTERED_AWAITS_REVIEW,
                                                     [WAIVER_CONFIRMED] = ENTERED_IN_FORCE,
                                                     [WAIVER_RETURNED] = ENTERED_SENT_BACK,
                                                     [WAIVER_WITHDRAWN] = ENTERED_REVOKED};
    struct waiver_request                w = {.state = WAIVER_RETURNED};
    const enum gz_err                    e = waiver_request_get(db, bytes_str(entry->record), &w);
    if (e != GZ_MISSING) TRY(e);
    entry->state = states[w.state];
    return GZ_OK;
}

/* Returns true if this record is a manual entry that staff made through this system's forms. A
 * record sent by another system does not count, because its date, proof and author were not
 * validated. */
static bool is_manual_entry_record(const struct loan_facts *f, const struct voucher_record *r)
{
    return record_is_current_and_of_kind(f, r, ENTERED_KIND) &&
           bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE));
}

enum gz_err manual_entries_read(struct db *db, const struct loan_facts *f,
                                struct manual_entries *out)
{
    DEFER(manual_entries_fini) struct manual_entries list = {.json_owner = json_array()};
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (is_manual_entry_record(f, &f->rows.records[i]))
            TRY(add_record_to_manual_entries(&f->rows.records[i], &list));
    POOL_EACH(e, list)
        if (e->kind == EVENT_WAIVED || e->requested_record != NULL)
            TRY(load_waiver_review_state(db, e));
    freeze_days_drop_entries(f, &list);
    *out = list;
    list = (struct manual_entries){0};
    return GZ_OK;
}

/* --- adding manual entries to the loan's history ---------------------------------------------- */

#define OF_FEES (ON(FEE_DUE) | ON(FEE_PAID))

/* Returns the index at which the event `e` must be inserted in the list. Staff may enter one day's
 * events in any order, so `e` goes before any event of the same suit and day that logically follows
 * it. */
static size_t event_insertion_index(const struct loan_event_list *events,
                                    const struct loan_event      *e)
{
    const loan_event_set later = e->kind == EVENT_FILED              ? ON_ANY
                                 : loan_event_kind_is_in(e, OF_FEES) ? ON_SUIT_ENDS | ON(EFFECTIVE)
                                 : e->kind == EVENT_DECIDED ? ON(DECISION_SERVED) | ON(APPEALED)
                                 : e->kind == EVENT_DECISION_SERVED ? ON(APPEALED)
                                                                    : 0;
    size_t               at = events->n;
    POOL_EACH(other, *events) {
        if (loan_event_days_since_1970(other) != loan_event_days_since_1970(e) ||
            !bytes_eq(other->suit, e->suit))
            continue;
        if (at == events->n && loan_event_kind_is_in(other, later))
            at = (size_t)(other - events->all);
        if (other->choice == APPEAL_REMANDED && e->kind != EVENT_FILED) at = events->n;
    }
    return at;
}

static void insert_event_if_any(struct loan_event_list *events, struct loan_event e)
{
    if (e.kind != EVENT_UNKNOWN)
        loan_event_list_insert(events, event_insertion_index(events, &e), e);
}

static void set_suit_details_from_entry(const struct manual_entry *entry,
                                        const struct loan_event   *event,
                                        struct loan_history       *history)
{
    const struct bytes      court = json_member_bytes(entry->field_values, "court"),
                            number = bytes_str(entry->case_no);
    const char             *reference = entry->suit;
    struct suit_in_history *suit =
        reference[0] == 0 ? NULL : loan_history_get_or_add_suit(history, reference);
    if (suit == NULL) return;
    suit->is_entered = suit_reference_is_entered(reference);
    suit->is_at_counter |= event->kind == EVENT_FILED;
    if (event->choice == APPEAL_REMANDED) return;
    const bool is_above = event->kind == EVENT_APPEAL_DECIDED;
    if (court.n > 0)
        *(is_above ? &suit->course.appeal_court : &suit->court) =
            pool_copy_string(&history->pool, court);
    if (number.n > 0)
        *(is_above ? &suit->course.appeal_number : &suit->case_number) =
            pool_copy_string(&history->pool, number);
}

static bool is_court_fee_entry(const struct manual_entry *e)
{
    return e->kind == EVENT_FEE_DUE || e->kind == EVENT_FEE_PAID || e->sum.is_part;
}

/* Returns true if the refund is complete, and so ends its deadline. */
static bool apply_refund_entry(const struct manual_entry *e, struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
    const struct dated_sum  refund = {days_since_1970_or_zero(e->on), e->sum.fen};
    if (suit == NULL) return false;
    POOL_APPEND(&history->pool, suit->fee_entered.refunds, &refund);
    return !e->sum.is_part;
}

/* A move leaves the rest of the refund due, so it ends no deadline. */
static void apply_fee_move(const struct manual_entry *e, struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
    const struct dated_sum  move = {days_since_1970_or_zero(e->on), e->sum.fen};
    if (suit != NULL) POOL_APPEND(&history->pool, suit->fee_entered.moves, &move);
}

static bool is_notice_with_sum(const struct manual_entry *e)
{
    return e->kind == EVENT_FEE_DUE && e->sum.fen > 0;
}

/* Returns true if the notice must be added to the loan's history as an event. A fee that the court
 * has reported since outweighs the entered sum. */
static bool apply_fee_notice(const struct manual_entry *e, const struct loan_event *event,
                             struct loan_history *history, struct suit_in_history *suit)
{
    const char *code = pool_copy_string(&history->pool, bytes_str(e->sum.payment_code));
    if (!is_notice_with_sum(e)) {
        fee_notice_apply_to_suit(suit);
        suit->fee_noticed.other_code = code;
        return true;
    }
    if (e->sum.kind != FEE_KIND_FIRST_INSTANCE || money_fen(suit->fee.sum) == 0)
        noticed_fees_add(history, suit,
                         (struct noticed_fee){e->sum.kind, e->on, event->until, e->sum.fen,
                                              e->sum.fen, code, .record = event->record});
    return false;
}

/* Applies a court fee notice or fee payment that staff have entered to its suit. Returns true if
 * the entry must also be added to the loan's history as an event. */
static bool apply_fee_entry(const struct manual_entry *e, const struct loan_event *event,
                            struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
    if (suit == NULL) return false;
    if (e->kind == EVENT_FEE_DUE) return apply_fee_notice(e, event, history, suit);
    if (noticed_fees_have_open(&suit->fee_noticed, e->sum.kind))
        return fee_payment_apply_to_notices(history, e->sum, e->on, suit);
    if (e->sum.fen == 0 && e->sum.overpaid == 0)
        insert_event_if_any(&history->events, noticed_fees_release(history, suit));
    const char *voucher = pool_copy_string(&history->pool, bytes_str(e->voucher));
    struct staff_entered_fee_payments *fee = &suit->fee_entered;
    const int64_t                      before = fee_payment_sum_entered(fee);
    struct optional_amount             charged = e->court_fee_charged;
    if (e->sum.kind == FEE_KIND_FIRST_INSTANCE)
        charged = (struct optional_amount){true, money_of_fen(fee->amount + e->sum.fen)};
    if (e->sum.kind > FEE_KIND_FIRST_INSTANCE) {
        const struct fee_payment other = {e->sum.kind, days_since_1970_or_zero(e->on), e->sum.fen};
        POOL_APPEND(&history->pool, fee->other_fees, &other);
        /* Accounting enters a voucher for the very notice that its sheet lists. */
        const bool is_from_sheet = voucher[0] != 0 && !e->court_fee_charged.is_known;
        if (!is_from_sheet && !fee_notice_is_for_other_fee(history, suit, e->on)) return false;
        charged = (struct optional_amount){.is_known = true};
    }

    const bool is_event = fee_payment_apply_to_suit(
        history,
        &(struct entered_court_fee_payment){e->on, voucher, charged, money_of_fen(e->sum.overpaid)},
        suit);
    const struct dated_sum paid = {days_since_1970_or_zero(e->on),
                                   fee_payment_sum_entered(fee) - before};
    if (paid.amount > 0) POOL_APPEND(&history->pool, fee->payments, &paid);
    return is_event;
}

static enum gz_err flag_domicile_differing_from_docket(const struct loan_event *entered,
                                                       struct loan_history     *history)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_all(
        &text, "法院登记",
        loan_history_party_by_key(history, loan_event_text_as_c_string(entered->party))->label,
        "在内地有住所，与本行的登记不同。"));
    discrepancy_add_to_history(history,
                               (struct discrepancy_to_verify){
                                   CHECK_DOMICILE, pool_copy_string(&history->pool, entered->suit),
                                   entered->record, .since = entered->on},
                               buf_bytes(&text));
    return GZ_OK;
}

static void add_reviewer_answer_to_history(const struct manual_entry *e,
                                           struct loan_history       *history)
{
    const struct manual_date_override chosen = {
        pool_copy_string(&history->pool, bytes_str(e->related_record)),
        pool_copy_string(&history->pool, bytes_str(e->overruled_court_dates))};
    const struct bytes about = bytes_str(chosen.entry_record);
    if (e->review == REVIEW_PREFERS_MANUAL_ENTRY)
        POOL_APPEND(&history->pool, history->checks.date_overrides, &chosen);
    if (e->review == REVIEW_VERIFIED)
        POOL_APPEND(&history->pool, history->checks.verified_records, &about);
    POOL_EACH(suit, history->suits)
        if (e->review == REVIEW_CONFIRMS_SHORTFALL && strcmp(suit->reference, e->suit) == 0)
            suit->difference = (struct optional_amount){true, e->shortfall};
}

/* Returns false while the publication's period runs. A judgment's is then a remark, from which the
 * defendant's phone has his last day to appeal. */
static bool apply_publication_entry(const json_t *entry, struct loan_event *event,
                                    struct loan_history *history)
{
    const struct loan_event typed = *event;
    const bool              is_too_early = entered_service_is_too_early(history, entry, event);
    *event = entered_service_add_period(history, entry, typed);
    const bool is_in_doubt = loan_event_kind_is_in(event, ON(DECISION_SERVED) | ON(FINAL_SERVED)) &&
                             (is_too_early || entered_service_doubts_effect(history, event));
    POOL_EACH(suit, history->suits)
        if (is_in_doubt && bytes_equal_c_string(event->suit, suit->reference))
            debt_stop_add(history, suit,
                          (struct debt_stop){
                              STOP_EARLY_SERVICE, typed.on, event->record,
                              is_too_early ? "请更正本行登记的送达：选择送达方式，公告的填刊登日。"
                                           : "按本行登记的公告，生效日过早：请核对这两个日期。"});
    const int32_t day = loan_event_days_since_1970(event);
    if (day <= days_since_1970_or_zero(history->day)) return true;
    if (history->look_again.year == 0 || day < date_to_days(history->look_again))
        history->look_again = event->on;
    if (typed.kind == EVENT_DECISION_SERVED) loan_event_list_add(&history->remarks, typed);
    return false;
}

/* A result that its paper contradicts counts as not stated, unless staff have given a reason. */
static enum gz_err hold_result_against_paper(const struct manual_entry *entry,
                                             struct loan_event *event, struct loan_history *history)
{
    struct suit_in_history *suit = loan_history_get_or_add_suit(history, entry->suit);
    if (suit == NULL) return GZ_MEMORY;
    const enum docket_entry_outcome says =
        reported_appeal_paper_says(suit, event, entry->paper_says);
    if (event->choice == APPEAL_UPHELD) suit->course.appeal_paper_says = says;
    if (entry->has_result_reason) return GZ_OK;
    if (!appeal_paper_contradicts(says, reported_appeal_result_of(event))) return GZ_OK;
    event->choice = CHOICE_NONE;
    suit->course.appeal_paper_says = says;
    suit->course.is_result_asked = true;
    return GZ_OK;
}

static enum gz_err add_manual_entry_to_history(const struct manual_entry *recorded,
                                               struct loan_history       *history)
{
    DEFER(wiped_buf_fini) struct buf    why = {0};
    DEFER(pool_fini) struct memory_pool scratch = {0};
    DEFER(json_unref) json_t           *entry = NULL;
    const enum gz_err e = parse_stored_manual_entry(history, recorded->field_values, &entry, &why);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    struct loan_event event = manual_entry_to_event(entry, &scratch);
    event.record = pool_copy_string(&history->pool, bytes_str(recorded->record));
    TRY(pool_check_for_failed_allocation(&scratch));
    if (event.kind == EVENT_FILED && event.suit.n == 0) return GZ_OK;
    if (recorded->on.year == 0) unknown_days_mark_event(&event);
    if (event.kind == EVENT_APPEAL_DECIDED)
        TRY(hold_result_against_paper(recorded, &event, history));
    if (loan_event_kind_is_in(&event, ON_ENFORCEMENT_STEPS)) {
        loan_event_list_add(&history->enforcement_steps, event);
        return GZ_OK;
    }
    if (entered_service_is_publication(event.kind, entry) &&
        !apply_publication_entry(entry, &event, history))
        return GZ_OK;
    /* If the court's docket states the party's domicile, that overrides the manual entry. The
     * docket's events are already in the history at this point. */
    const struct loan_event *domicile =
        event.kind == EVENT_ABROAD ? suit_party_domicile_event(history, event.suit, event.party)
                                   : NULL;
    if (domicile != NULL)
        return domicile->kind == EVENT_MAINLAND
                   ? flag_domicile_differing_from_docket(&event, history)
                   : GZ_OK;
    const bool is_remark = unknown_days_is_remark(&event) || event.kind == EVENT_ASKED ||
                           recorded->state == ENTERED_AWAITS_REVIEW;
    struct loan_event_list *list = is_remark ? &history->remarks : &history->events;
    set_suit_details_from_entry(recorded, &event, history);
    received_decision_add_from_entry(recorded, history);
    POOL_EACH(suit, history->suits)
        if (event.kind == EVENT_SETTLEMENT_SERVED && !is_remark &&
            bytes_equal_c_string(event.suit, suit->reference))
            suit->settlement_signature_record = event.record;
    if (loan_event_kind_is_in(&event, OF_FEES) && !apply_fee_entry(recorded, &event, history))
        return GZ_OK;
    if (event.kind == EVENT_REFUNDED && !apply_refund_entry(recorded, history)) return GZ_OK;
    insert_event_if_any(list, event);
    return GZ_OK;
}

/* Adds the manual entries about court fees to the loan's history, in date order. Call this last,
 * because the effect of a fee payment depends on the other events. */
static enum gz_err add_fee_entries_to_history(const struct manual_entries *entries,
                                              struct loan_history         *history)
{
    for (int32_t day = 0, next; day != INT32_MAX; day = next) {
        next = INT32_MAX;
        POOL_EACH(e, *entries)
            if (e->state == ENTERED_IN_FORCE && is_notice_with_sum(e) &&
                days_since_1970_or_zero(e->on) == day)
                TRY(add_manual_entry_to_history(e, history));
        POOL_EACH(e, *entries) {
            const int32_t own = days_since_1970_or_zero(e->on);
            if (e->state != ENTERED_IN_FORCE || !is_court_fee_entry(e)) continue;
            if (own == day && !is_notice_with_sum(e)) TRY(add_manual_entry_to_history(e, history));
            if (own > day && own < next) next = own;
        }
    }
    POOL_EACH(suit, history->suits)
        insert_event_if_any(&history->events, noticed_fees_finish(history, suit));
    return GZ_OK;
}

/* A suit has the room of its newest summons, in whichever order staff have entered them. */
static void set_rooms_of_hearings(const struct manual_entries *entries,
                                  struct loan_history         *history)
{
    POOL_EACH(e, *entries) {
        if (e->kind != EVENT_HEARING) continue;
        const struct loan_event *newest = suit_last_event_of_kinds(history, e->suit, ON(HEARING));
        const struct bytes       room = json_member_bytes(e->field_values, "room");
        if (room.n == 0 || newest == NULL || newest->record == NULL ||
            strcmp(newest->record, e->record) != 0)
            continue;
        struct suit_in_history *suit = loan_history_get_or_add_suit(history, e->suit);
        if (suit != NULL) suit->course.room = pool_copy_string(&history->pool, room);
    }
}

enum gz_err manual_entries_add_to_history(struct db *db, const struct loan_facts *f,
                                          struct loan_history *history)
{
    DEFER(manual_entries_fini) struct manual_entries entries = {0};
    TRY(manual_entries_read(db, f, &entries));
    POOL_EACH(e, entries) {
        const bool waits = e->state == ENTERED_AWAITS_REVIEW;
        if ((!waits && e->state != ENTERED_IN_FORCE) || is_court_fee_entry(e)) continue;
        if (entered_service_is_publication(e->kind, e->field_values)) continue;
        if (e->review != REVIEW_NONE) add_reviewer_answer_to_history(e, history);
        else if (manual_entry_form_is_about_property(e->form)) case_property_add_entry(history, e);
        else if (manual_entry_moves_fee(e) && !waits) apply_fee_move(e, history);
        else if (e->requested_record == NULL) TRY(add_manual_entry_to_history(e, history));
        else if (waits) history->unreviewed_on = e->on;
    }
    /* These come later, because their period depends on a domicile that may be entered later. */
    POOL_EACH(e, entries)
        if (e->state == ENTERED_IN_FORCE &&
            entered_service_is_publication(e->kind, e->field_values))
            TRY(add_manual_entry_to_history(e, history));
    unknown_days_place_events(history);
    TRY(presumed_effect_judge_all(f, &entries, history));
    hearing_order_place_undated(f, history);
    set_rooms_of_hearings(&entries, history);
    return add_fee_entries_to_history(&entries, history);
}
