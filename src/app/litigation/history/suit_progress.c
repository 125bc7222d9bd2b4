#include "app/litigation/history/suit_progress.h"

#include <string.h>

#include "app/litigation/history/judgment_remainder.h"
#include "app/litigation/history/unknown_days.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/host.h"
#include "app/litigation/history/manual_event_forms.h"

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

bool suit_has_ended_without_judgment(const struct litigation_context *l, struct bytes reference)
{
    DEFER(suit_fini) struct suit                  s = {0};
    DEFER(loan_history_free) struct loan_history *history = NULL;
    return suit_get(l->db, reference, &s) == GZ_OK &&
           loan_history_read(l, s.matter_id, date_in_beijing(clock_now()), &history) == GZ_OK &&
           (suit_was_filed_at_counter(history, s.reference) ||
            loan_history_suit_by_reference(history, s.reference)->state[0] != 0) &&
           suit_event_ending_without_judgment(history, s.reference) != NULL;
}

enum gz_err suit_check_withdrawal_allowed(const struct litigation_context *l, const struct suit *s,
                                          struct buf *why)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    TRY(loan_history_read(l, s->matter_id, date_in_beijing(clock_now()), &history));
    if (!suit_judgment_is_appealed(history, s->reference)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, suit_progress_stop);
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
