#include "app/court/desk/judgment_orders.h"

#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/judgment_draft_pleadings.h"
#include "app/interest_period_words.h"
#include "litigation/court_fee.h"
#include "litigation/json_value_parsers.h"

/* The template says what each value means. */
struct ordered_defendant {
    struct bytes who, part, sharers;
    bool         is_debtor, is_surety, is_heir, is_guarantor, is_general, has_priority_order;
    struct money limit;
    bool         is_principal_limit, bears_fee;
};
struct ordered_collateral {
    struct bytes             what, provider, kind, share_of;
    struct suit_struct_array sureties, owner_limits;
    struct money             limit;
    bool                     is_principal_limit;
};
struct ordered_terms {
    struct money             principal, interest, penalty, compound, damages, costs, total, not_due;
    struct date              until, next, deducted_until, interest_until;
    struct bytes             interest_end, periods;
    uint64_t                 day_base, days;
    struct suit_struct_array rates, bases, others;
    bool has_days, is_collateral_first, terminates, dismisses_rest, names_freed, is_anybody_liable;
    bool orders_payment, lacks_debt, lacks_later_interest, lacks_costs;
};
struct ordered_fee {
    struct money full, half, preservation, publication, plaintiffs, defendants, part;
    bool         is_direct;
};
struct judgment_order_facts {
    const struct ordered_terms *owed;
    const struct ordered_fee   *fee;
    struct suit_struct_array    defendants, things;
};

#define DEFENDANT(...) DRAFT_FACT(ordered_defendant, __VA_ARGS__)
#define THING(...)     DRAFT_FACT(ordered_collateral, __VA_ARGS__)
#define OWED(...)      DRAFT_FACT(ordered_terms, __VA_ARGS__)
#define ITEMS(name)    OWED(LIST, name, .group = &draft_list_item_group)
#define FEE(...)       DRAFT_FACT(ordered_fee, __VA_ARGS__)
// clang-format off
static const struct suit_field_schema defendant_facts[] = {
    DEFENDANT(TEXT, who), DEFENDANT(TEXT, part), DEFENDANT(TRUTH, is_debtor),
    DEFENDANT(TRUTH, is_surety), DEFENDANT(TRUTH, is_heir), DEFENDANT(TRUTH, is_guarantor),
    DEFENDANT(TRUTH, is_general), DEFENDANT(TRUTH, has_priority_order),
    DEFENDANT(MONEY, limit), DEFENDANT(TRUTH, is_principal_limit),
    DEFENDANT(TEXT, sharers), DEFENDANT(TRUTH, bears_fee),
};
static const struct suit_field_schema thing_facts[] = {
    THING(TEXT, what), THING(TEXT, provider), THING(TEXT, kind), THING(TEXT, share_of),
    THING(MONEY, limit), THING(TRUTH, is_principal_limit),
    THING(LIST, sureties, .group = &draft_list_item_group),
    THING(LIST, owner_limits, .group = &draft_list_item_group),
};
static const struct suit_field_schema term_facts[] = {
    OWED(MONEY, principal), OWED(MONEY, interest), OWED(MONEY, penalty), OWED(MONEY, compound),
    OWED(MONEY, damages), OWED(MONEY, costs), OWED(MONEY, total), OWED(MONEY, not_due),
    OWED(DATE, until), OWED(DATE, next), OWED(DATE, deducted_until), OWED(DATE, interest_until),
    OWED(TEXT, interest_end), OWED(NUMBER, day_base), OWED(NUMERAL, days),
    ITEMS(rates), ITEMS(bases), ITEMS(others), OWED(TEXT, periods),
    OWED(TRUTH, has_days), OWED(TRUTH, is_collateral_first), OWED(TRUTH, terminates),
    OWED(TRUTH, dismisses_rest), OWED(TRUTH, names_freed), OWED(TRUTH, is_anybody_liable),
    OWED(TRUTH, orders_payment), OWED(TRUTH, lacks_debt), OWED(TRUTH, lacks_later_interest),
    OWED(TRUTH, lacks_costs),
};
static const struct suit_field_schema fee_facts[] = {
    FEE(MONEY, full), FEE(MONEY, half), FEE(MONEY, preservation), FEE(MONEY, publication),
    FEE(MONEY, plaintiffs), FEE(MONEY, defendants), FEE(MONEY, part), FEE(TRUTH, is_direct),
};
// clang-format on
static const struct suit_object_schema defendant_group =
    DRAFT_GROUP(ordered_defendant, defendant_facts);
static const struct suit_object_schema thing_group = DRAFT_GROUP(ordered_collateral, thing_facts);
static const struct suit_object_schema terms_group = DRAFT_GROUP(ordered_terms, term_facts);
static const struct suit_object_schema fee_group = DRAFT_GROUP(ordered_fee, fee_facts);
static const struct suit_field_schema  order_facts[] = {
    DRAFT_FACT(judgment_order_facts, GROUP, owed, .group = &terms_group),
    DRAFT_FACT(judgment_order_facts, GROUP, fee, .group = &fee_group),
    DRAFT_FACT(judgment_order_facts, LIST, defendants, .group = &defendant_group),
    DRAFT_FACT(judgment_order_facts, LIST, things, .group = &thing_group),
};
static const struct suit_object_schema orders_group =
    DRAFT_GROUP(judgment_order_facts, order_facts);

static void add_continuing_interest(const struct operative_part *p, struct memory_pool *pool,
                                    struct ordered_terms *t)
{
    static const char *const ends[] = {"实际清偿之日", "本判决生效之日",
                                       "本判决确定的履行期限届满之日", ""};
    struct undated_interest  undated;
    if (!interest_period_words_are_undated(p, pool, &undated))
        t->periods = draft_sanitise_line(pool, interest_period_words_of(p, pool));
    POOL_EACH(a, undated.rates) {
        const int64_t                base = interest_period_base(a, p->sums);
        const struct draft_list_item row = {bytes_str(accrual_base_labels[a->base_kind]),
                                            draft_sanitise_line(pool, a->rate_text),
                                            .amount = money_of_fen(base)};
        if (base > 0 || undated.bases.n > 0) DRAFT_APPEND(pool, t->rates, &row);
    }
    POOL_EACH(base, undated.bases) {
        const struct draft_list_item row = {.on = date_of_days(base->day),
                                            money_of_fen(base->amount)};
        DRAFT_APPEND(pool, t->bases, &row);
    }
    t->next = date_of_days(p->counted_until + 1);
    t->day_base = (uint64_t)p->day_base;
    t->interest_end = bytes_str(ends[p->interest_end]);
    if (p->interest_until != 0) t->interest_until = date_of_days(p->interest_until);
}

/* Each of the judge's own sentences is an order. */
static void add_own_orders(const char *words, struct memory_pool *pool, struct ordered_terms *t)
{
    for (struct bytes rest = draft_sanitise_line(pool, words); rest.n > 0;) {
        const uint8_t               *end = memmem(rest.p, rest.n, "；", strlen("；"));
        const struct draft_list_item order = {
            .text = {rest.p, end == NULL ? rest.n : (size_t)(end - rest.p)}};
        if (order.text.n > 0) DRAFT_APPEND(pool, t->others, &order);
        rest = bytes_slice(rest, end == NULL ? rest.n : order.text.n + strlen("；"), rest.n);
    }
}

static struct ordered_terms describe_terms(const struct case_with_defendants *c,
                                           const struct operative_part *p, struct memory_pool *pool)
{
    struct ordered_terms t = {
        .principal = money_of_fen(p->sums.principal),
        .interest = money_of_fen(p->sums.interest),
        .penalty = money_of_fen(p->sums.penalty),
        .compound = money_of_fen(p->sums.compound),
        .damages = money_of_fen(p->sums.damages),
        .not_due = money_of_fen(p->not_due > 0 ? p->not_due : 0),
        .costs = money_of_fen(p->sums.costs),
        .total = money_of_fen(awarded_sums_total(p->sums)),
        .days = p->days_to_pay > 0 ? (uint64_t)p->days_to_pay : 0,
        .has_days = p->days_to_pay >= 0,
        .is_collateral_first = p->is_collateral_first,
        .terminates = p->terminates_contract,
        .dismisses_rest = p->dismisses_rest,
        /* Older releases drafted no order for a freed defendant. */
        .names_freed = p->is_text_compared || !p->is_compared,
    };
    if (p->counted_until != 0) t.until = date_of_days(p->counted_until);
    if (p->deducted_until != 0 && p->deducted_until != p->counted_until)
        t.deducted_until = date_of_days(p->deducted_until);
    POOL_EACH(party, p->liable) t.is_anybody_liable |= party->liability != LIABLE_NONE;
    add_continuing_interest(p, pool, &t);
    add_own_orders(ancillary_orders_own_words(c, p), pool, &t);
    return t;
}

static struct ordered_fee describe_fee(const struct case_with_defendants *c,
                                       const struct operative_part       *p)
{
    const int64_t      charged = p->fee_total - p->preservation_fee - p->publication_fee;
    struct money       claimed = {0};
    struct ordered_fee out = {.full = money_of_fen(charged),
                              .preservation = money_of_fen(p->preservation_fee),
                              .publication = money_of_fen(p->publication_fee),
                              .plaintiffs = money_of_fen(p->fee_total - p->sums.fee),
                              .defendants = money_of_fen(p->sums.fee),
                              .part = money_of_fen(p->fee_part_to_plaintiff),
                              .is_direct = p->is_fee_paid_to_plaintiff};
    if (!input_money_decode(bytes_str(c->decoded.filing.amount), &claimed) ||
        money_fen(claimed) == 0)
        return out;
    const struct court_fee scale = court_fee_for_claim_amount(money_fen(claimed));
    if (scale.halved_fee != charged) return out;
    out.half = out.full;
    out.full = money_of_fen((int64_t)scale.full_fee);
    return out;
}

static struct ordered_defendant describe_defendant(const struct case_with_defendants *c,
                                                   const struct operative_part       *p,
                                                   const struct liable_party         *party,
                                                   struct granted_collaterals         granted,
                                                   struct memory_pool                *pool)
{
    const struct ordered_capacity capacity = ancillary_orders_capacity(c, party);
    struct ordered_defendant      out = {.who = draft_party_label(pool, c, party->party_number),
                                         .part = bytes_str(liability_codes[party->liability]),
                                         .is_debtor = capacity.is_debtor,
                                         .is_surety = capacity.is_surety,
                                         .is_heir = capacity.is_heir,
                                         .is_guarantor = capacity.is_guarantor,
                                         .is_general = capacity.is_general,
                                         .limit = money_of_fen(party->limit),
                                         .is_principal_limit = party->is_principal_limit};
    out.bears_fee = ancillary_orders_bears_fee(c, p, party);
    if (party->limit > 0) out.sharers = ancillary_orders_limit_sharers(c, p, party, pool);
    POOL_EACH(one, granted)
        out.has_priority_order |= ancillary_orders_is_provider(c, &one->filed, party);
    return out;
}

/* A defendant who answers only with collateral has no other order, so this one states his limit. It
 * is the item's own limit only if the item is all that he has provided, and is his alone. */
static void add_provider(const struct case_with_defendants *c, const struct granted_collateral *one,
                         const struct liable_party *provider, struct memory_pool *pool,
                         struct ordered_collateral *out)
{
    const struct ordered_capacity          capacity = ancillary_orders_capacity(c, provider);
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(c, provider->party_number);
    const struct draft_list_item row = {draft_party_label(pool, c, provider->party_number),
                                        bytes_str(provider->is_principal_limit ? "本金" : ""),
                                        .amount = money_of_fen(provider->limit)};
    if (!capacity.is_debtor) DRAFT_APPEND(pool, out->sureties, &row);
    if (capacity.is_debtor || capacity.is_surety) return;
    const bool is_sole_owner = strstr(one->filed.provider, "、") == NULL;
    const bool is_only_item = filed_suit_defendant_collateral(&suit).assets_n == 1;
    const bool has_items_limit =
        provider->limit == one->filed.secured_limit_fen && !provider->is_principal_limit;
    if (is_sole_owner) out->is_principal_limit = provider->is_principal_limit;
    if (is_sole_owner && is_only_item) out->limit = row.amount;
    else if (provider->limit > 0 && !(is_only_item && has_items_limit))
        DRAFT_APPEND(pool, out->owner_limits, &row);
}

static struct ordered_collateral describe_collateral(const struct case_with_defendants *c,
                                                     const struct operative_part       *p,
                                                     const struct granted_collateral   *one,
                                                     struct memory_pool                *pool)
{
    static const char *const  kinds[] = {"", "抵押", "质押"};
    struct ordered_collateral out = {.what = draft_sanitise_line(pool, one->filed.asset),
                                     .provider = draft_sanitise_line(pool, one->filed.provider),
                                     .kind = bytes_str(kinds[one->filed.kind]),
                                     .share_of =
                                         ancillary_orders_share_owners(c, p, &one->filed, pool),
                                     .limit = money_of_fen(one->filed.secured_limit_fen)};
    POOL_EACH(party, p->liable)
        if (ancillary_orders_is_provider(c, &one->filed, party))
            add_provider(c, one, party, pool, &out);
    return out;
}

enum gz_err judgment_orders_write(const struct case_with_defendants *c,
                                  const struct operative_part *p, struct buf *out)
{
    return judgment_orders_write_with_gaps(c, p, (struct judgment_order_gaps){0}, out);
}

enum gz_err judgment_orders_write_with_gaps(const struct case_with_defendants *c,
                                            const struct operative_part       *p,
                                            struct judgment_order_gaps gaps, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct granted_collaterals    granted = ancillary_orders_collateral(c, p, &pool);
    struct ordered_terms                owed = describe_terms(c, p, &pool);
    const struct ordered_fee            fee = describe_fee(c, p);
    struct judgment_order_facts         facts = {.owed = &owed, .fee = &fee};
    owed.orders_payment = gaps.debt || awarded_sums_total(p->sums) > 0;
    owed.lacks_debt = gaps.debt;
    owed.lacks_later_interest = gaps.later_interest;
    owed.lacks_costs = gaps.costs;
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++) {
        const struct liable_party  undecided = {.party_number = d->position};
        const struct liable_party *party = operative_part_find_liable_party(p, d->position);
        if (party == NULL && !court_case_has_party(&c->decoded.status.progress, d->position))
            continue;
        const struct ordered_defendant one =
            describe_defendant(c, p, party == NULL ? &undecided : party, granted, &pool);
        DRAFT_APPEND(&pool, facts.defendants, &one);
    }
    POOL_EACH(one, granted) {
        const struct ordered_collateral thing = describe_collateral(c, p, one, &pool);
        DRAFT_APPEND(&pool, facts.things, &thing);
    }
    TRY(pool_check_for_failed_allocation(&pool));
    return decision_draft_write_text(
        c, &(struct decision_draft){"forms/judgment-orders", &orders_group, .facts = &facts}, out);
}
