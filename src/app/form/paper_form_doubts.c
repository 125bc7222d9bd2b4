/* Finds the typed values that the paper contradicts, or that exceed the claim. */
#include "app/form/paper_form_fields.h"
#include "app/interest_period_words.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct comparison {
    const struct paper_form     *f;
    const struct operative_part *typed;
    struct operative_part        read;
    const json_t                *typed_answers, *read_answers;
    struct memory_pool          *pool;
};

/* --- the interest periods --------------------------------------------------------------------- */

/* Returns -1 if the rate is unknown. After the sums' day, the contract's rate is its penalty. */
static int64_t contract_rate(const struct comparison *c, const struct interest_period *row)
{
    const struct paper_claim *claim = c->f->claim;
    if (claim == NULL || row->source == RATE_OF_CONTRACT_LOAN) return -1;
    return row->base_kind == ACCRUES_ON_INTEREST ? claim->compound_rate : claim->penalty_rate;
}

static bool yields_nothing(const struct comparison *c, const struct interest_period *row)
{
    const bool has_no_base = interest_period_base(row, c->typed->sums) == 0;
    if (has_no_base && c->typed->counted_until != 0) return true;
    return row->base_kind == ACCRUES_ON_INTEREST && row->source != RATE_IS_NAMED &&
           contract_rate(c, row) == 0;
}

/* Returns the rows that yield interest, each with its rate where that is known. A daily rate
 * depends on the days of a year, so both lists take those that were typed. */
static struct interest_periods effective_periods(const struct comparison *c,
                                                 struct interest_periods  list)
{
    struct interest_periods out = {0};
    POOL_EACH(given, list) {
        struct interest_period row = *given;
        if (yields_nothing(c, &row)) continue;
        if (row.source == RATE_IS_NAMED) {
            (void)interest_period_parse_rate(&row, given->rate_text, c->typed->day_base, c->pool);
        } else if (contract_rate(c, &row) > 0) {
            interest_period_apply_rate(&row, contract_rate(c, &row));
            row.source = RATE_IS_NAMED;
        }
        POOL_APPEND(c->pool, out, &row);
    }
    return out;
}

static bool is_same_rate(struct judgment_rate a, struct judgment_rate b)
{
    return a.fixed_rate == b.fixed_rate && a.term == b.term &&
           a.lpr_multiple_ppm == b.lpr_multiple_ppm && a.ceiling == b.ceiling;
}

static bool has_rate_of(const struct interest_period *typed, const struct interest_period *read)
{
    const struct judgment_rate a = typed->rate, b = read->rate;
    if (read->source == RATE_IS_NAMED) return typed->source == RATE_IS_NAMED && is_same_rate(a, b);
    /* A person must name the contract's rate if the program does not know it. */
    if (typed->source == RATE_IS_NAMED) return true;
    return (typed->source == RATE_OF_CONTRACT_LOAN) == (read->source == RATE_OF_CONTRACT_LOAN) &&
           typed->surcharge_ppm == read->surcharge_ppm && a.ceiling == b.ceiling;
}

/* A person may name the contract's first day. The sums' day is compared as a field of its own. */
static bool has_first_day_of(const struct comparison *c, const struct interest_period *typed,
                             const struct interest_period *read)
{
    const int32_t day = interest_period_first_day(read, c->read.counted_until);
    if (day == 0 || (typed->from == 0 && read->from == 0)) return true;
    return day == interest_period_first_day(typed, c->typed->counted_until);
}

static bool has_same_periods(const struct comparison *c)
{
    const struct awarded_sums     sums = c->typed->sums;
    const struct interest_periods typed = effective_periods(c, c->typed->periods);
    const struct interest_periods read = effective_periods(c, c->read.periods);
    if (typed.n != read.n) return false;
    for (size_t i = 0; i < typed.n; i++) {
        const struct interest_period *a = &typed.all[i], *b = &read.all[i];
        if (a->base_kind != b->base_kind || !has_first_day_of(c, a, b) || !has_rate_of(a, b) ||
            interest_period_base(a, sums) != interest_period_base(b, sums))
            return false;
    }
    return true;
}

/* --- single fields ---------------------------------------------------------------------------- */

static int64_t all_interest(struct awarded_sums s)
{
    return s.interest + s.penalty + s.compound;
}

static bool is_kind_of_interest(const struct paper_field *field)
{
    return field->rule->source >= READ_INTEREST && field->rule->source <= READ_COMPOUND;
}

/* A paper that gives one sum for several kinds of interest contradicts no split of it. */
static bool is_split_of_lump(const struct comparison *c)
{
    const struct awarded_sums written = c->f->reading->part.sums, typed = c->typed->sums;
    const bool                is_as_written =
        written.interest == typed.interest && written.penalty == typed.penalty;
    return all_interest(written) == all_interest(typed) &&
           (c->f->reading->is_lump || is_as_written);
}

/* The draft words the joint liability of somebody who is no guarantor as that of a debtor. */
static bool owes_whole_debt(const json_t *answer)
{
    return json_is_string(answer) && liability_of_label(json_string_value(answer)) >= LIABLE_JOINT;
}

/* The reader words a rate in its own way, such as 日利率万分之五 for 日万分之五. */
static bool has_same_late_rate(const struct comparison *c)
{
    struct judgment_rate typed, read;
    return judgment_rate_decode(bytes_str(c->typed->late_rate), c->typed->day_base, &typed) &&
           judgment_rate_decode(bytes_str(c->read.late_rate), c->typed->day_base, &read) &&
           is_same_rate(typed, read);
}

static bool is_contradicted(const struct comparison *c, const struct paper_field *field)
{
    const char   *name = field->rule->name;
    const json_t *typed = json_object_get(c->typed_answers, field->key);
    const json_t *read = json_object_get(c->read_answers, field->key);
    if (field->read.state == READING_EMPTY || strcmp(name, "periods") == 0) return false;
    if (field->read.state == READING_SILENT && field->rule->may_fill_silence) return false;
    if (strcmp(name, "runs") == 0) return !has_same_periods(c);
    if (strcmp(name, "late_rate") == 0 && has_same_late_rate(c)) return false;
    if (fee_fields_may_differ(c->f->reading, name, field->read, c->typed, &c->read)) return false;
    if (strcmp(name, "fee_bearers") == 0 && c->typed->sums.fee == 0) return false;
    if (strcmp(name, "liable") == 0 && owes_whole_debt(read)) return !owes_whole_debt(typed);
    if (strcmp(name, "priority") == 0)
        return operative_part_grants_priority(c->typed, field->read.number) !=
               operative_part_grants_priority(&c->read, field->read.number);
    if (is_kind_of_interest(field) && is_split_of_lump(c)) return false;
    if (paper_form_is_blank(typed) && paper_form_is_blank(read)) return false;
    return !json_equal(typed, read);
}

static int64_t sum_of(struct awarded_sums s, int source)
{
    const int64_t sums[] = {s.principal, s.interest, s.penalty, s.compound, s.damages, s.costs};
    return sums[source - READ_PRINCIPAL];
}

/* After its day, the claim asks at most for the penalty rate on all its sums. */
static bool exceeds_claimed_rate(const struct comparison *c, const struct paper_field *field)
{
    const struct paper_claim *claim = c->f->claim;
    if (claim == NULL || c->f->is_equal || field->read.state != READING_EMPTY) return false;
    const int64_t highest = claim->penalty_rate < 0 ? claim->highest_rate : claim->penalty_rate;
    if (highest <= 0) return false;
    if (strcmp(field->rule->name, "runs") == 0)
        POOL_EACH(row, c->typed->periods)
            if (row->rate.fixed_rate > highest) return true;
    if (!is_kind_of_interest(field) || claim->until == 0 ||
        sum_of(c->typed->sums, field->rule->source) <= sum_of(claim->sums, field->rule->source))
        return false;
    const int64_t added = all_interest(c->typed->sums) - all_interest(claim->sums);
    const int32_t days = c->typed->counted_until - claim->until;
    if (added <= 0 || days <= 0) return false;
    return (exact)added * 360 * RATE_WHOLE >
           (exact)awarded_sums_total(claim->sums) * (exact)highest * (exact)days;
}

static struct liable_party party_of_field(struct liable_parties     list,
                                          const struct paper_field *field)
{
    POOL_EACH(one, list)
        if (strcmp(operative_part_form_key(field->rule->name, one->party_number).key, field->key) ==
            0)
            return *one;
    return (struct liable_party){0};
}

/* A limit on the principal alone lets interest come on top, so it is the wider one. */
static bool has_wider_limit(struct liable_party typed, struct liable_party claimed)
{
    if (claimed.limit == 0 || typed.liability <= LIABLE_NONE) return false;
    if (typed.limit == 0 || typed.limit > claimed.limit) return true;
    return typed.is_principal_limit && !claimed.is_principal_limit;
}

/* A debtor owes no more than somebody who is jointly liable. */
static bool exceeds_claimed_liability(const struct comparison *c, const struct paper_field *field)
{
    const struct liable_party typed = party_of_field(c->typed->liable, field);
    const struct liable_party claimed = party_of_field(c->f->claim->liable, field);
    if (claimed.liability == LIABLE_UNNAMED) return false;
    if (strcmp(field->rule->name, "liable") == 0)
        return claimed.liability < LIABLE_JOINT && typed.liability > claimed.liability;
    const char *limit = typed.is_principal_limit ? "max_principal" : "max";
    return strcmp(field->rule->name, limit) == 0 && has_wider_limit(typed, claimed);
}

/* A claim also asks for the interest after its day, and courts regroup its kinds. */
static bool exceeds_claim(const struct comparison *c, const struct paper_field *field)
{
    const struct paper_claim *claim = c->f->claim;
    const int                 source = field->rule->source;
    if (claim == NULL || c->f->is_equal || field->read.state != READING_EMPTY) return false;
    if (source == READ_LIABILITY) return exceeds_claimed_liability(c, field);
    if (source > READ_COSTS || sum_of(c->typed->sums, source) <= sum_of(claim->sums, source))
        return false;
    if (!is_kind_of_interest(field)) return true;
    const bool is_counted_further = claim->until != 0 && c->typed->counted_until > claim->until;
    return !is_counted_further && all_interest(c->typed->sums) > all_interest(claim->sums);
}

static bool has_claimed_rates(const struct comparison *c)
{
    POOL_EACH(row, c->typed->periods) {
        const bool is_agreed =
            interest_period_says_contract(row) || row->rate.fixed_rate == contract_rate(c, row);
        if (!is_agreed || row->rate.ceiling != 0) return false;
    }
    return c->typed->periods.n > 0;
}

static bool has_claimed_liability(const struct comparison *c, const struct paper_field *field)
{
    const struct liable_party typed = party_of_field(c->typed->liable, field);
    const struct liable_party claimed = party_of_field(c->f->claim->liable, field);
    if (claimed.liability == LIABLE_UNNAMED) return true;
    if (strcmp(field->rule->name, "liable") == 0) return typed.liability == claimed.liability;
    const char *limit = typed.is_principal_limit ? "max_principal" : "max";
    return typed.limit == claimed.limit || strcmp(field->rule->name, limit) != 0;
}

bool paper_form_differs_from_claim(const struct paper_form *f, const struct paper_field *field,
                                   const struct operative_part *part)
{
    const struct comparison c = {f, .typed = part};
    const int               source = field->rule->source;
    if (f->claim == NULL) return false;
    if (is_kind_of_interest(field) && all_interest(part->sums) == all_interest(f->claim->sums))
        return false;
    if (source <= READ_COSTS) return sum_of(part->sums, source) != sum_of(f->claim->sums, source);
    if (source == READ_COUNTED_UNTIL)
        return part->counted_until != 0 && part->counted_until != f->claim->until;
    if (source == READ_PERIODS) return !has_claimed_rates(&c);
    if (source == READ_INTEREST_END) return part->interest_end != UNTIL_PAID;
    if (source == READ_LIABILITY) return !has_claimed_liability(&c, field);
    POOL_EACH(one, part->priorities)
        if (strcmp(operative_part_form_key("priority", one->item).key, field->key) == 0)
            return !one->is_granted;
    return (source == READ_NOT_DUE && part->not_due > 0) ||
           (source == READ_COLLATERAL_FIRST && part->is_collateral_first);
}

/* An unread sum of a changed judgment must stand in one of the two papers. */
static bool is_in_neither_paper(const struct comparison *c, const struct paper_field *field)
{
    const int source = field->rule->source;
    return c->f->standing != NULL && field->read.state == READING_EMPTY && source <= READ_COSTS &&
           standing_orders_lack(c->f->standing, sum_of(c->typed->sums, source));
}

struct paper_remark paper_form_remark(const struct paper_form *f, const struct paper_field *field,
                                      enum paper_remark_kind kind, struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf words = {0};
    const struct reading_spans       spans = paper_form_words(field, pool);
    POOL_EACH(span, spans)
        pool->has_failed |= buf_add_str(&words, words.n == 0 ? "" : "…") != GZ_OK ||
                            buf_add(&words, paper_form_quote(f, *span)) != GZ_OK;
    return (struct paper_remark){kind, field->label, "",
                                 paper_form_shorten(buf_bytes(&words), PAPER_TEXT_MAX, pool), ""};
}

static const char *typed_text(const struct comparison *c, const struct paper_field *field)
{
    const bool  is_list = field->rule->source == READ_PERIODS &&
                          interest_periods_rule(c->typed->periods) == CONTINUING_AT_NAMED_RATE;
    const char *text = is_list ? interest_period_words_of(c->typed, c->pool)
                               : json_member_str(c->typed_answers, field->key);
    return paper_form_shorten(bytes_str(text), PAPER_TEXT_MAX, c->pool);
}

struct paper_doubts paper_form_doubts(const struct paper_form     *f,
                                      const struct operative_part *typed, struct memory_pool *pool)
{
    const struct paper_fields   fields = paper_form_fields(f, pool);
    const struct operative_part read =
        paper_form_is_readable(f) ? paper_form_read_part(f, pool) : *typed;
    DEFER(json_unref) json_t *typed_answers = paper_form_answers(f, typed);
    DEFER(json_unref) json_t *read_answers = paper_form_answers(f, &read);
    const struct comparison   c = {f, typed, read, typed_answers, read_answers, pool};
    struct paper_doubts       list = {0};
    pool->has_failed |= typed_answers == NULL || read_answers == NULL;
    POOL_EACH(field, fields) {
        const bool exceeds = exceeds_claim(&c, field);
        const bool differs =
            !exceeds && (is_contradicted(&c, field) || is_in_neither_paper(&c, field));
        if (!exceeds && !differs && !exceeds_claimed_rate(&c, field)) continue;
        const enum paper_remark_kind kind = differs ? REMARK_CONTRADICTED : REMARK_EXCEEDS;
        struct paper_doubt           doubt = {*field, paper_form_remark(f, field, kind, pool)};
        doubt.remark.value = typed_text(&c, field);
        POOL_APPEND(pool, list, &doubt);
    }
    return list;
}
