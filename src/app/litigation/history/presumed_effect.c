#include "app/litigation/history/presumed_effect.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/imported_record.h"
#include "litigation/deadline/deadline_calculation.h"

/* The codes of the remarks. They match no deadline. */
#define EFFECT_AWAITED  "effect_awaited"
#define RECEIPT_AWAITED "receipt_awaited"

#define ON_APPEAL   (ON(APPEALED) | ON(APPEAL_SERVED) | ON(APPEAL_ACCEPTED) | ON(FINAL_SERVED))
#define LAST(kinds) suit_last_event_of_kinds(p->h, p->suit, kinds)

/* A judgment can be appealed for 15 days after its service, which may itself take weeks.
 * LAW 民事诉讼法#171 */
enum { RECENT_DAYS = 60 };

struct presumption {
    const struct loan_facts     *f;
    const struct manual_entries *entries;
    struct loan_history         *h;
    const char                  *suit;
    const struct manual_entry   *entry;
    struct loan_event           *remark; /* or NULL */
    int32_t                      old_on; /* when the judgment stops being recent; 0 if undated */
};

static bool is_presumption(const struct manual_entry *e)
{
    return e->kind == EVENT_EFFECTIVE && e->on.year == 0 && e->state == ENTERED_IN_FORCE;
}

static struct loan_event *find_remark(const struct loan_history *h, const char *suit)
{
    POOL_EACH(e, h->remarks)
        if (e->kind == EVENT_EFFECTIVE && bytes_equal_c_string(e->suit, suit)) return e;
    return NULL;
}

/* Returns the first record of the suit's entry if that is in force and of these kinds, or NULL. */
static const struct voucher_record *record_if_of_kinds(const struct presumption  *p,
                                                       const struct manual_entry *e,
                                                       loan_event_set             kinds)
{
    if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, p->suit) != 0) return NULL;
    if ((kinds & ON_KIND(e->kind)) == 0) return NULL;
    return loan_record_by_evidence_number(p->f, bytes_str(e->first_record));
}

/* Neither a 调解书 nor an appeal's decision can be appealed.
 * LAW 民事诉讼法#100, LAW 民事诉讼法#182 */
static bool is_final_by_sheet(const struct presumption *p)
{
    POOL_EACH(e, *p->entries)
        if (voucher_is_imported(
                record_if_of_kinds(p, e, ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED))))
            return true;
    return false;
}

static int32_t last_day_for_appeal(struct date served_on, enum domicile domicile)
{
    const int days = deadline_length_in_days(LAST_DAY_APPEAL, domicile);
    return days_since_1970_or_zero(period_end_moved_to_working_day(served_on, days).date);
}

/* An entry that staff make only after the presumption has begun to count changes nothing, unless
 * its step is itself so recent that a period for appeal may still run. */
static bool is_followed_by_staff(const struct presumption *p)
{
    const struct voucher_record *presumed = record_if_of_kinds(p, p->entry, ON(EFFECTIVE));
    POOL_EACH(e, *p->entries) {
        const struct voucher_record *r =
            record_if_of_kinds(p, e, ON(DECISION_SERVED) | ON_APPEAL | ON(EFFECTIVE));
        if (r == NULL || voucher_is_imported(r)) continue;
        const int32_t entered_on =
            days_since_1970_or_zero(date_in_beijing((struct time){.s = r->received_ms / 1000}));
        if (r < presumed || entered_on < p->old_on) return true;
        if (e->on.year != 0 && entered_on <= last_day_for_appeal(e->on, DOMICILE_ABROAD))
            return true;
    }
    return false;
}

static bool has_balance_with_delay_interest(const struct presumption *p)
{
    LOAN_RECORD_EACH(r, p->f) {
        struct money delay;
        if (record_is_current_and_of_kind(p->f, r, JUDGMENT_KIND) &&
            bytes_equal_c_string(loan_field_value(p->f, r, "suit"), p->suit) &&
            money_decode(loan_field_value(p->f, r, "delay_interest"), &delay) == GZ_OK &&
            money_fen(delay) > 0)
            return true;
    }
    return false;
}

/* A ledger may count the time to pay from the judgment's day. Such a last day shows no effect. */
static bool is_within_period_for_appeal(const struct presumption *p, struct date day)
{
    const struct date from = loan_event_date(LAST(ON(DECIDED) | ON(DECISION_SERVED)));
    return from.year != 0 && date_to_days(day) <= last_day_for_appeal(from, DOMICILE_MAINLAND);
}

/* Only a final judgment can be enforced or be overdue. LAW 民事诉讼法#247 */
static bool is_shown_to_be_overdue(const struct presumption *p)
{
    const struct date pay_by = p->remark->until;
    if (pay_by.year != 0 && date_to_days(pay_by) < date_to_days(p->h->day) &&
        !is_within_period_for_appeal(p, pay_by))
        return true;
    return LAST(ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) != NULL ||
           has_balance_with_delay_interest(p);
}

/* Whether the entries of staff give the day of effect, or show that there is none to wait for. */
static enum gz_err is_answered_by_staff(const struct presumption *p, bool *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    const struct deadline_query      q = {p->h->day, &p->h->events, NULL, p->suit};
    struct judgment_effective_dates  known = {0};
    const enum gz_err                e = judgment_effective_dates_of(&q, &memory, &known);
    if (e != GZ_MALFORMED) TRY(e);
    *out = known.effective_on.year != 0 || suit_appeal_is_pending(p->h, p->suit) ||
           suit_event_ending_without_judgment(p->h, p->suit) != NULL ||
           !suit_has_known_decision(p->h, p->suit);
    return GZ_OK;
}

static bool lacks_receipt(const struct presumption *p)
{
    POOL_EACH(e, p->h->events)
        if (e->kind == EVENT_DECISION_SERVED && bytes_equal_c_string(e->suit, p->suit) &&
            bytes_equal_c_string(e->party, EVENT_BANK))
            return false;
    return LAST(ON_APPEAL | ON(APPEAL_DECIDED)) == NULL;
}

static void look_again_on(struct loan_history *h, int32_t day)
{
    if (day > date_to_days(h->day) &&
        (h->look_again.year == 0 || day < date_to_days(h->look_again)))
        h->look_again = date_of_days(day);
}

static void await_effect(const struct presumption *p)
{
    const struct date decided_on = loan_event_date(LAST(ON(DECIDED)));
    const char       *code = lacks_receipt(p) ? RECEIPT_AWAITED : EFFECT_AWAITED;
    look_again_on(p->h, p->old_on);
    look_again_on(p->h, days_since_1970_or_zero(p->remark->until) + 1);
    *p->remark = (struct loan_event){EVENT_ASKED, decided_on.year != 0 ? decided_on : p->h->day,
                                     .suit = p->remark->suit, .code = bytes_str(code)};
}

static void drop_remark(struct loan_history *h, struct loan_event *remark)
{
    const size_t later_n = (size_t)(h->remarks.all + --h->remarks.n - remark);
    memmove(remark, remark + 1, later_n * sizeof *remark);
}

static enum gz_err judge_presumption(struct presumption *p)
{
    const struct date decided_on = loan_event_date(LAST(ON(DECIDED)));
    bool              is_answered = false;
    if (p->remark == NULL || is_final_by_sheet(p)) return GZ_OK;
    if (decided_on.year != 0) p->old_on = days_since_1970_or_zero(decided_on) + RECENT_DAYS;
    const bool is_followed = is_followed_by_staff(p);
    if (is_followed) TRY(is_answered_by_staff(p, &is_answered));
    if (is_answered) drop_remark(p->h, p->remark);
    else if ((is_followed || date_to_days(p->h->day) < p->old_on) && !is_shown_to_be_overdue(p))
        await_effect(p);
    return GZ_OK;
}

enum gz_err presumed_effect_judge_all(const struct loan_facts     *f,
                                      const struct manual_entries *entries, struct loan_history *h)
{
    POOL_EACH(e, *entries)
        if (is_presumption(e))
            TRY(judge_presumption(&(struct presumption){f, entries, h, e->suit, e,
                                                        .remark = find_remark(h, e->suit)}));
    return GZ_OK;
}

void presumed_effect_hide_entries(const struct loan_history *h, struct manual_entries *entries)
{
    size_t kept_n = 0;
    POOL_EACH(e, *entries)
        if (!is_presumption(e) || find_remark(h, e->suit) != NULL) entries->all[kept_n++] = *e;
    entries->n = kept_n;
}

static const struct loan_event *find_awaited(const struct loan_history *h, const char *suit,
                                             const char *code)
{
    POOL_EACH(e, h->remarks)
        if (bytes_equal_c_string(e->code, code) && bytes_equal_c_string(e->suit, suit))
            return loan_history_suit_by_reference(h, suit)->paid_on.year == 0 ? e : NULL;
    return NULL;
}

bool presumed_effect_is_awaited(const struct loan_history *h, const char *suit)
{
    return find_awaited(h, suit, EFFECT_AWAITED) != NULL ||
           find_awaited(h, suit, RECEIPT_AWAITED) != NULL;
}

/* A judgment may have been served on its own day. LAW 民事诉讼法#171 */
bool presumed_effect_may_have_come(const struct loan_history *h, const char *suit)
{
    const struct date decided_on = loan_event_date(suit_last_event_of_kinds(h, suit, ON(DECIDED)));
    if (!presumed_effect_is_awaited(h, suit)) return false;
    return decided_on.year == 0 ||
           last_day_for_appeal(decided_on, DOMICILE_MAINLAND) < date_to_days(h->day);
}

struct date presumed_effect_lacks_receipt_since(const struct loan_history *h, const char *suit)
{
    return loan_event_date(find_awaited(h, suit, RECEIPT_AWAITED));
}
