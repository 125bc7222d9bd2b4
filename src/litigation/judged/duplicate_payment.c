#include "litigation/judged/duplicate_payment.h"

#include <string.h>

#include "litigation/namesake_party_labels.h"
#include "litigation/lenient_text_compare.h"

enum pairing_round {
    MATCH_BY_NUMBER_AND_ANSWER, /* as when staff have confirmed a court's booking */
    MATCH_BY_NUMBER,
    MATCH_BY_ANSWER,
    MATCH_BY_AMOUNT,
    MATCH_BY_PARTS,
    DOUBT_BY_AMOUNT,
    DOUBT_BY_DAYS,
    /* The same two for different numbers. A transfer's is typed, and so proves no difference. */
    NUMBERED_BY_AMOUNT,
    NUMBERED_BY_DAYS,
    PAIRING_ROUNDS
};
struct payment_pair {
    size_t transfer, repayment;
};

static enum payment_pairing *pairing_of(const struct reported_payments *p, struct payment_pair at)
{
    return &p->pairs[at.transfer * p->repayments_n + at.repayment];
}

static bool share_number(const struct reported_payment *t, const struct reported_payment *r)
{
    return t->transaction_no.n > 0 && r->transaction_no.n > 0 &&
           id_numbers_match(t->transaction_no, r->transaction_no);
}

static bool fits_round(const struct reported_payments *p, struct payment_pair at,
                       enum pairing_round round)
{
    const struct reported_payment *t = &p->transfers[at.transfer],
                                  *r = &p->repayments[at.repayment];
    const bool has_numbers = t->transaction_no.n > 0 && r->transaction_no.n > 0;
    const bool is_near = r->day - t->day <= SAME_DAYS_AFTER;
    const bool is_too_early = t->day - r->day > SAME_DAYS_BEFORE;
    const bool is_said_same = *pairing_of(p, at) == PAIR_SAID_SAME;
    if (r->is_marked_separate || *pairing_of(p, at) == PAIR_SAID_APART) return false;
    if (round == MATCH_BY_NUMBER_AND_ANSWER) return is_said_same && share_number(t, r);
    if (round == MATCH_BY_NUMBER)
        return share_number(t, r) && (!t->confirms_booking || (is_near && !is_too_early));
    if (round == MATCH_BY_ANSWER) return is_said_same;
    if (has_numbers != (round >= NUMBERED_BY_AMOUNT)) return false;
    if (is_too_early || t->is_sent_by_payer || r->is_sent_by_payer ||
        party_labels_differ(t->payer, r->payer))
        return false;
    const bool may_be_late = r->is_from_court && t->duplicate_amount == 0;
    if (round == DOUBT_BY_DAYS || round == NUMBERED_BY_DAYS)
        return (is_near || may_be_late) && !t->is_in_kind;
    /* The parts of a booking of property are answered one by one. */
    if ((t->paired_amount > 0 && !t->is_in_kind) || r->paired_amount > 0) return false;
    if (round == MATCH_BY_PARTS) return is_near;
    return t->amount == r->amount && (round != MATCH_BY_AMOUNT || (is_near && !t->is_in_kind));
}

static void pair_payments(const struct reported_payments *p, struct payment_pair at,
                          enum pairing_round round)
{
    struct reported_payment *t = &p->transfers[at.transfer], *r = &p->repayments[at.repayment];
    const int64_t open = t->amount - t->paired_amount, rest = r->amount - r->paired_amount;
    const int64_t both = open < rest ? open : rest;
    if (both == 0) return;
    t->paired_amount += both;
    r->paired_amount += both;
    if (p->shares != NULL) p->shares[pairing_of(p, at) - p->pairs] = both;
    if (round > (t->is_in_kind ? MATCH_BY_ANSWER : MATCH_BY_PARTS)) {
        *pairing_of(p, at) = PAIR_DOUBTFUL;
        return;
    }
    if (t->duplicate_amount == 0 && r->day < t->day) t->booked_day = r->day;
    t->duplicate_amount += both;
    r->duplicate_amount += both;
}

/* Matches one payment of the pair with parts of one day that add up to it. The parts are in `list`,
 * and the pair's other payment is the first of them. */
static void match_parts(const struct reported_payments *p, struct payment_pair at,
                        const struct reported_payment *list)
{
    const bool                     is_booked_in_parts = list == p->repayments;
    const struct reported_payment *whole =
        is_booked_in_parts ? &p->transfers[at.transfer] : &p->repayments[at.repayment];
    size_t *const       next = is_booked_in_parts ? &at.repayment : &at.transfer;
    const size_t        end = is_booked_in_parts ? p->repayments_n : p->transfers_n;
    struct payment_pair parts[SAME_DAY_PARTS_MAX];
    int64_t             amounts[SAME_DAY_PARTS_MAX];
    size_t              n = 0;
    for (const int32_t day = list[*next].day;
         *next < end && list[*next].day == day && n < SAME_DAY_PARTS_MAX; ++*next) {
        if (!fits_round(p, at, MATCH_BY_PARTS)) continue;
        amounts[n] = list[*next].amount;
        parts[n++] = at;
    }
    for (unsigned chosen = 1; chosen < 1u << n; chosen += 2) {
        int64_t sum = 0;
        for (size_t i = 0; i < n; i++) sum += (chosen >> i & 1) * amounts[i];
        if (sum != whole->amount - whole->paired_amount) continue;
        for (size_t i = 0; i < n; i++)
            if ((chosen >> i & 1) != 0) pair_payments(p, parts[i], MATCH_BY_PARTS);
        return;
    }
}

bool duplicate_payment_is_direct_channel(const char *channel)
{
    return strcmp(channel, "手机银行") == 0 || strcmp(channel, "网上银行") == 0;
}

void duplicate_payments_find(const struct reported_payments *p)
{
    for (enum pairing_round round = 0; round < PAIRING_ROUNDS; round++)
        for (size_t i = 0; i < p->transfers_n * p->repayments_n; i++) {
            const struct payment_pair at = {i / p->repayments_n, i % p->repayments_n};
            if (!fits_round(p, at, round)) continue;
            if (round == MATCH_BY_PARTS) {
                match_parts(p, at, p->repayments);
                match_parts(p, at, p->transfers);
            } else pair_payments(p, at, round);
        }
}
