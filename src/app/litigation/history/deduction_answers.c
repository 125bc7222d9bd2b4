#include "app/litigation/history/deduction_answers.h"

#include <stdio.h>

#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"
#include "host/json_type_conversions.h"

/* A booking from another loan of the case has only its evidence number, which ascends with time. */
static bool was_recorded_before(const struct loan_facts *f, const struct booking *b,
                                const char *record)
{
    const struct voucher_record *paid = loan_record_by_evidence_number(f, bytes_str(b->record));
    const struct voucher_record *said = loan_record_by_evidence_number(f, bytes_str(record));
    return paid != NULL && said != NULL ? paid->seq < said->seq : strcmp(b->record, record) < 0;
}

/* Each further payment of an answer stands for one booking. */
static bool take_further_payment(struct dated_sums further, const struct booking *b)
{
    POOL_EACH(paid, further) {
        if (paid->day != b->day || paid->amount != b->fen) continue;
        paid->amount = 0;
        return true;
    }
    return false;
}

/* The court may have listed the deducted payment, which must not become a second line. */
static void add_converted(struct booking b, bool is_deducted, struct memory_pool *pool,
                          struct debt_start *start)
{
    struct placement p = {b, .answer = is_deducted ? ANSWER_DEDUCTED : ANSWER_NOT_DEDUCTED};
    POOL_EACH(line, start->lines)
        if (!is_deducted || (line->fen == b.fen && line->day <= b.day) ||
            (line->day == b.day && line->fen > b.fen))
            POOL_APPEND(pool, p.lines, &line->key);
    if (is_deducted && p.lines.n > 0) p.answer = ANSWER_IS_LINE;
    POOL_APPEND(pool, start->placements, &p);
}

static bool is_counted_by_claim(const struct debt_start *start, struct booking b)
{
    POOL_EACH(p, start->placements)
        if (p->source == LINE_OF_CLAIM && bookings_are_same(p->booking, b)) return true;
    return false;
}

/* Such a day said nothing of the claim's time, unless a part named a day within it. */
bool deduction_answers_convert(const struct loan_facts *f, const struct judgment_entry *e,
                               struct bookings bookings, int32_t claim_day,
                               struct memory_pool *pool, struct debt_start *start)
{
    const struct operative_part *part = e->part;
    const int32_t     until = part != NULL ? part->deducted_until : days_since_1970_or_zero(e->on);
    const int32_t     entered_on = days_since_1970_or_zero(date_in_beijing(e->entered.at));
    struct dated_sums further = {0};
    bool              has_deducted = false;
    (void)dated_amounts_decode(json_object_get(e->stored, "deducted"), pool, &further);
    POOL_EACH(b, bookings) {
        const bool is_of_claim = b->day <= claim_day || is_counted_by_claim(start, *b);
        if (!was_recorded_before(f, b, e->record) ||
            (is_of_claim && (b->day <= until || part == NULL)))
            continue;
        const bool was_booked = b->reversed_on == 0 || b->reversed_on > entered_on;
        const bool is_deducted =
            was_booked && (b->day <= until || take_further_payment(further, b));
        add_converted(*b, is_deducted, pool, start);
        has_deducted |= is_deducted;
    }
    return part == NULL || has_deducted || claim_day == 0 || until <= claim_day ||
           until <= part->counted_until;
}

const char *deduction_answers_find_agreement(const struct suit_in_history *suit,
                                             const struct judgment_entry  *balance)
{
    const char *newest = NULL;
    char        stop[96] = "unclaimed_money:";
    if (balance != NULL) (void)snprintf(stop, sizeof stop, "earlier_money:%s", balance->record);
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_NO_CHANGE) &&
            bytes_starts(bytes_str(e->answered_stops), bytes_str(stop)))
            newest = e->record;
    return newest;
}

void deduction_answers_convert_agreement(const struct loan_facts      *f,
                                         const struct suit_in_history *suit,
                                         struct bookings bookings, struct memory_pool *pool,
                                         struct debt_start *start)
{
    const char *agreed = deduction_answers_find_agreement(suit, NULL);
    if (agreed == NULL) return;
    POOL_EACH(b, bookings) {
        bool is_answered = false;
        POOL_EACH(p, start->placements) is_answered |= bookings_are_same(p->booking, *b);
        if (!is_answered && b->day > start->made_on && was_recorded_before(f, b, agreed))
            add_converted(*b, false, pool, start);
    }
}
