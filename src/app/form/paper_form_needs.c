/* Finds the optional fields that a person must answer. A blank in one of them means "no", "none" or
 * "without a limit", which only the paper or the person may say. */
#include <string.h>

#include "app/form/paper_form_fields.h"
#include "base/words.h"

static bool has_name(const struct paper_field *field, const char *name)
{
    return strcmp(field->rule->name, name) == 0;
}

/* The values of a draft, a statement or an earlier part are complete with their blanks. */
static bool is_open(const struct paper_form *f, const struct paper_field *field,
                    const json_t *request)
{
    if (f->is_equal || f->earlier != NULL || paper_form_is_stated(f, request)) return false;
    return field->read.state == READING_EMPTY && !paper_form_keeps(f, field);
}

/* Few papers have these orders, so they are asked for only if an unread sentence has their words.
 * Without a text, a known claim is taken to show which of them the court had before it. */
static bool may_be_ordered(const struct paper_form *f, const char *const *words)
{
    if (!paper_form_is_readable(f)) return f->claim == NULL;
    POOL_EACH(span, f->reading->unread)
        if (words_any_in(paper_form_quote(f, *span), words)) return true;
    return false;
}

static bool is_surety(const struct liable_party *party)
{
    return party->liability > LIABLE_NONE && party->liability < LIABLE_DEBTOR;
}

static bool has_surety(const struct operative_part *p)
{
    POOL_EACH(party, p->liable)
        if (is_surety(party)) return true;
    return false;
}

static bool has_guarantor_beside_collateral(const struct operative_part *p)
{
    bool has_guarantor = false, has_collateral = false;
    POOL_EACH(party, p->liable)
        has_guarantor |= is_surety(party) && party->liability != LIABLE_COLLATERAL;
    POOL_EACH(priority, p->priorities) has_collateral |= priority->is_granted;
    return has_guarantor && has_collateral;
}

static bool is_limit_of_surety(const struct paper_field *field, const struct operative_part *p)
{
    POOL_EACH(party, p->liable)
        if (strcmp(operative_part_form_key("max", party->party_number).key, field->key) == 0)
            return is_surety(party) && !party->is_principal_limit;
    return false;
}

/* A blank would list the bank's own share as a refund that never comes. Beside a paper that cannot
 * be read, only a part of the charged fee shows that there may be such a share. */
static bool may_share_fee(const struct paper_form *f, const struct operative_part *p)
{
    if (paper_form_is_readable(f)) return true;
    return f->claim != NULL && p->sums.fee > p->outlays_to_plaintiff &&
           p->sums.fee < f->claim->sums.fee;
}

static bool would_decide(const struct paper_form *f, const struct paper_field *field,
                         const struct operative_part *p)
{
    if (has_name(field, "runs_until")) return p->periods.n > 0 && p->interest_until == 0;
    if (has_name(field, "fee_bearers")) return p->sums.fee > 0 && has_surety(p);
    if (has_name(field, "own_fee")) return may_share_fee(f, p);
    if (has_name(field, "payment_order"))
        return paper_form_is_readable(f) &&
               may_be_ordered(f, WORDS("抵充", "冲抵", "清偿顺序", "先息后本", "先本后息"));
    if (has_name(field, "recourse")) return has_guarantor_beside_collateral(p);
    if (has_name(field, "max"))
        return is_limit_of_surety(field, p) && may_be_ordered(f, WORDS("最高", "为限", "限额"));
    if (has_name(field, "damages")) return may_be_ordered(f, WORDS("违约金", "滞纳金"));
    if (has_name(field, "termination")) return may_be_ordered(f, WORDS("解除"));
    return has_name(field, "other_claims") && may_be_ordered(f, WORDS("驳回"));
}

/* The bank takes the days of a year from the contract, if it knows the claim. */
static bool needs_day_base(const struct paper_form *f, const struct operative_part *p)
{
    const bool bears_interest = p->periods.n > 0 || p->late_rate[0] != 0;
    return bears_interest && (f->is_at_court || (f->claim == NULL && f->earlier == NULL));
}

bool paper_form_needs(const struct paper_form *f, const struct paper_field *field,
                      const struct operative_part *typed, const json_t *request)
{
    if (has_name(field, "not_due")) return f->may_leave_principal_open;
    if (typed == NULL) return false;
    if (has_name(field, "on_default")) return typed->instalments.n > 1;
    /* A court's file for a settlement must have this day, although a paper need not. */
    if (has_name(field, "counted_until"))
        return f->is_at_court && typed->document_kind == DECIDED_BY_SETTLEMENT;
    if (has_name(field, "day_base")) return needs_day_base(f, typed);
    return is_open(f, field, request) && would_decide(f, field, typed);
}
