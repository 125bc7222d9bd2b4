#include "app/litigation/history/course/suit_progress.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/pleaded_declaration.h"
#include "litigation/suit_draft_state.h"

const char suit_progress_stop[] =
    "本案已进入二审：二审中撤回起诉后不能再起诉"
    "（《最高人民法院关于适用〈中华人民共和国民事诉讼法〉的解释》第336条），"
    "因此不能在此撤诉。如需了结，请申请二审法院出具调解书";

const struct loan_event *suit_last_event_of_kinds(const struct loan_history *history,
                                                  const char *suit, loan_event_set kinds)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, history->events)
        if (loan_event_kind_is_in(e, kinds) && bytes_equal_c_string(e->suit, suit) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return last;
}

const struct loan_event *suit_event_ending_without_judgment(const struct loan_history *history,
                                                            const char                *suit)
{
    const struct loan_event *last = suit_last_event_of_kinds(
        history, suit, ON(FILED) | ON(ACCEPTED) | ON(EFFECTIVE) | ON_SUIT_ENDS);
    return loan_event_kind_is_in(last, ON_SUIT_ENDS) ? last : NULL;
}

const struct loan_event *suit_enforcement_completed_event(const struct loan_history *history,
                                                          const char                *suit)
{
    const struct loan_event *last =
        suit_last_event_of_kinds(history, suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    return loan_event_has_choice_value(last, ENFORCEMENT_END_PAID) ? last : NULL;
}

/* Only an appeal against a judgment counts, not one against a ruling. This matters because a suit
 * that is withdrawn on appeal cannot be brought again.
 * LAW 民诉解释#336 */
bool suit_judgment_is_appealed(const struct loan_history *history, const char *suit)
{
    const struct loan_event *judgment = suit_last_event_of_kinds(history, suit, ON(DECIDED));
    const struct loan_event *appeal = suit_last_event_of_kinds(
        history, suit, ON(APPEALED) | ON(APPEAL_SERVED) | ON(APPEAL_ACCEPTED));
    if (judgment == NULL)
        return appeal != NULL && (suit_last_event_of_kinds(history, suit, ON(DECISION_SERVED)) ||
                                  unknown_days_hide_decision(history, suit));
    return loan_event_days_since_1970(appeal) >= loan_event_days_since_1970(judgment);
}

bool suit_appeals_are_withdrawn(const struct loan_history *history, const char *suit)
{
    if (suit_last_event_of_kinds(history, suit, ON(APPEAL_WITHDRAWN)) == NULL) return false;
    const int32_t judged =
        loan_event_days_since_1970(suit_last_event_of_kinds(history, suit, ON(DECIDED)));
    POOL_EACH(appeal, history->events) {
        const int32_t day = loan_event_days_since_1970(appeal);
        bool stands = appeal->kind == EVENT_APPEALED && bytes_equal_c_string(appeal->suit, suit) &&
                      day >= judged;
        POOL_EACH(e, history->events)
            stands &= e->kind != EVENT_APPEAL_WITHDRAWN || !bytes_eq(e->suit, appeal->suit) ||
                      !bytes_eq(e->party, appeal->party) || loan_event_days_since_1970(e) < day;
        if (stands) return false;
    }
    return true;
}

const char *suit_end_title(const struct loan_event *end)
{
    if (end->choice == APPEAL_SUIT_DISMISSED) return "二审撤销原判并驳回起诉，不能再上诉";
    if (end->choice == APPEAL_SUIT_WITHDRAWN) return "二审撤销原判并准许撤回起诉，不能再起诉";
    return manual_entry_form_of_event(event_shapes[end->kind].name)->title;
}

bool suit_has_current_defendant(const struct loan_history *history, const char *suit,
                                const char *party_key)
{
    bool is_sued = false;
    POOL_EACH(e, history->events) {
        if (!bytes_equal_c_string(e->suit, suit)) continue;
        is_sued |= identifier_list_contains(e->parties, bytes_str(party_key));
        if (loan_event_kind_is_in(e, ON(JOINED) | ON(DROPPED)) &&
            bytes_equal_c_string(e->party, party_key))
            is_sued = e->kind == EVENT_JOINED;
    }
    return is_sued;
}

bool party_is_struck_out(const struct loan_history *history, const struct party_in_history *party)
{
    if (!party->is_mistaken) return false;
    POOL_EACH(suit, history->suits)
        if (suit_has_current_defendant(history, suit->reference, party->key)) return false;
    return true;
}

bool suit_was_filed_at_counter(const struct loan_history *history, const char *suit)
{
    return loan_history_suit_by_reference(history, suit)->is_at_counter;
}

bool loan_has_other_suit_filed_on_paper(const struct loan_history *history, const char *suit)
{
    POOL_EACH(other, history->suits) {
        if (strcmp(other->reference, suit) == 0 || !other->is_at_counter) continue;
        /* What the judgment of a drafted suit has left open needs a new suit, on every route. */
        if (!other->is_entered && judgment_remainder_exists(other)) continue;
        if (suit_event_ending_without_judgment(history, other->reference) == NULL) return true;
    }
    return false;
}

const struct loan_event *suit_party_domicile_event(const struct loan_history *history,
                                                   struct bytes suit, struct bytes party)
{
    POOL_EACH(e, history->events)
        if (loan_event_kind_is_in(e, ON(ABROAD) | ON(MAINLAND)) && bytes_eq(e->suit, suit) &&
            bytes_eq(e->party, party))
            return e;
    return NULL;
}

/* --- finding the day of service --------------------------------------------------------------- */

static int32_t first_day_of(const struct loan_history *h, enum loan_event_kind kind,
                            const char *suit, const char *party)
{
    int32_t first = LOAN_NEVER;
    POOL_EACH(e, h->events)
        if (e->kind == kind && bytes_equal_c_string(e->suit, suit) &&
            bytes_equal_c_string(e->party, party) && loan_event_days_since_1970(e) < first)
            first = loan_event_days_since_1970(e);
    return first == LOAN_NEVER ? 0 : first;
}

struct date due_by_complaint_service_day(const struct loan_history *h, const char *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct declaration_addressees       list = {0};
    const char                         *borrower = loan_history_borrower_key(h);
    POOL_EACH(party, h->parties) {
        const bool is_borrower = borrower != NULL && strcmp(party->key, borrower) == 0;
        const struct declaration_addressee one = {
            .is_party = suit_has_current_defendant(h, suit, party->key),
            .is_debtor = is_borrower || (!party->is_guarantor && !party->is_owner),
            .served_day = first_day_of(h, EVENT_SERVED, suit, party->key),
            .joined_day = first_day_of(h, EVENT_JOINED, suit, party->key)};
        const bool was_sued = one.is_party || one.served_day != 0 ||
                              first_day_of(h, EVENT_DROPPED, suit, party->key) != 0;
        if (was_sued) POOL_APPEND(&pool, list, &one);
    }
    const struct loan_event *end = suit_event_ending_without_judgment(h, suit);
    const struct date        day = pleaded_declaration_service_day(list);
    const bool               had_ended =
        end != NULL && loan_event_days_since_1970(end) < days_since_1970_or_zero(day);
    return pool.has_failed || had_ended ? (struct date){0} : day;
}

/* --- telling other calculations --------------------------------------------------------------- */

enum gz_err due_by_complaint_apply(const struct loan_history *h, struct loan_facts *f)
{
    if (h == NULL || h->built->served_complaints.n == 0) return GZ_OK;
    const size_t size = h->built->served_complaints.n * sizeof *h->built->served_complaints.all;
    struct served_complaint *copy = malloc(size);
    if (copy == NULL) return GZ_MEMORY;
    free(f->served_complaints.all);
    f->served_complaints = (struct served_complaints){
        memcpy(copy, h->built->served_complaints.all, size), h->built->served_complaints.n};
    return GZ_OK;
}

bool is_hearing_of_same_suit(const struct loan_event *e, const struct loan_event *hearing)
{
    return e->kind == EVENT_HEARING && bytes_eq(e->suit, hearing->suit);
}

int32_t day_of_hearing(const struct loan_event *e)
{
    return days_since_1970_or_zero(e->until);
}

static bool follows(const struct loan_event *e, const struct loan_event *other)
{
    const int32_t later = loan_event_days_since_1970(e) - loan_event_days_since_1970(other);
    return later > 0 || (later == 0 && e > other);
}

/* Of a summons without a day, it is only known that it had come by today, and by its hearing. */
static bool replaces(const struct loan_event *next, const struct loan_event *hearing,
                     struct date today)
{
    const int32_t day = day_of_hearing(hearing);
    if (day_of_hearing(next) == day)
        return next->time.n > 0 && hearing->time.n > 0 && !bytes_eq(next->time, hearing->time);
    return day_of_hearing(next) < day ||
           days_since_1970_or_zero(next->on.year != 0 ? next->on : today) < day;
}

bool hearing_order_is_moved(const struct loan_history *h, const struct loan_event *hearing,
                            struct date today)
{
    POOL_EACH(next, h->events)
        if (is_hearing_of_same_suit(next, hearing) && follows(next, hearing) &&
            replaces(next, hearing, today))
            return true;
    return false;
}

bool hearing_order_is_needless(const struct loan_history *h, const struct loan_event *hearing)
{
    const loan_event_set ends =
        ON_SUIT_ENDS | ON(DECIDED) | ON(APPEAL_DECIDED) | ON(SETTLEMENT_SERVED);
    POOL_EACH(e, h->events) {
        const int32_t day = days_since_1970_or_zero(e->on);
        if (loan_event_kind_is_in(e, ends) && bytes_eq(e->suit, hearing->suit) &&
            day > loan_event_days_since_1970(hearing) && day < day_of_hearing(hearing))
            return true;
    }
    return false;
}

bool note_in_history_is_claimed(const struct loan_history *h, const char *suit, const char *key)
{
    const struct loan_event *filed =
        suit == NULL ? NULL : suit_last_event_of_kinds(h, suit, ON(FILED));
    return filed == NULL || filed->notes.n == 0 ||
           identifier_list_contains(filed->notes, bytes_str(key));
}

static struct date day_if_newest_lags(const struct balance_series *s)
{
    const struct judged_balance *b = balance_verdict_newest(s);
    return b != NULL && b->verdict == BALANCE_LAGS ? date_of_days(b->day) : (struct date){0};
}

struct date note_in_history_lagging_day(const struct loan_history *h, const char *suit)
{
    struct date day = {0};
    POOL_EACH(one, h->suits)
        if (suit == NULL || strcmp(suit, one->reference) == 0)
            day = date_later(day, day_if_newest_lags(&one->judged.balances));
    POOL_EACH(note, h->notes)
        if (note_in_history_is_claimed(h, suit, note->key))
            day = date_later(day, day_if_newest_lags(&note->balances));
    return day;
}

bool note_in_history_shows_unknown_cash(const struct loan_history *h, const char *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit, ON(FILED));
    if (filed == NULL) return false;
    POOL_EACH(note, h->notes)
        POOL_EACH(b, note->balances)
            if (b->day >= loan_event_days_since_1970(filed) && balance_verdict_unexplained(b) > 0 &&
                note_in_history_is_claimed(h, suit, note->key))
                return true;
    return false;
}

#define LAST(kinds) suit_last_event_of_kinds(h, suit, kinds)

bool is_undated(const struct loan_event *e)
{
    return e != NULL && e->on.year == 0;
}

const struct loan_event *find_undated_step(const struct loan_history *h, const char *suit,
                                           loan_event_set kinds)
{
    POOL_EACH(remark, h->remarks)
        if (is_undated(remark) && loan_event_kind_is_in(remark, kinds) &&
            bytes_equal_c_string(remark->suit, suit))
            return loan_history_suit_by_reference(h, suit)->course.remanded_on.year == 0 ? remark
                                                                                         : NULL;
    return NULL;
}

bool unknown_days_hide_decision(const struct loan_history *h, const char *suit)
{
    if (!suit_reference_is_imported(suit) || LAST(ON_FIRST_DECISION) != NULL) return false;
    return find_undated_step(h, suit, ON_FIRST_DECISION | ON(EFFECTIVE)) != NULL ||
           LAST(ON(EFFECTIVE)) != NULL;
}

bool unknown_days_hide_settlement(const struct loan_history *h, const char *suit)
{
    return find_undated_step(h, suit, ON(SETTLEMENT_SERVED)) != NULL;
}
