#include "app/court/desk/ancillary_orders.h"

#include "app/court/desk/decision_draft_docx.h"

#define SEPARATOR "；"

struct ordered_capacity ancillary_orders_capacity(const struct case_with_defendants *c,
                                                  const struct liable_party         *party)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(c, party->party_number);
    const char             *role = filed_suit_defendant_role(&suit);
    const enum liability    liability = party->liability;
    struct ordered_capacity out = {.is_guarantor = strcmp(role, "guarantor") == 0};
    out.is_heir =
        liability == LIABLE_COLLATERAL && (filed_suit_defendant_is_heir(&suit) ||
                                           filed_suit_defendant_collateral(&suit).assets_n == 0);
    out.is_debtor = liability == LIABLE_DEBTOR || (out.is_heir && !out.is_guarantor) ||
                    (liability == LIABLE_JOINT && strcmp(role, "borrower") == 0);
    out.is_surety = !out.is_debtor && (out.is_heir || liability >= LIABLE_GENERAL);
    out.is_general = liability == LIABLE_GENERAL ||
                     (out.is_heir && out.is_guarantor &&
                      strstr(filed_suit_guarantee_field(&suit, "guarantee_mode"), "连带") == NULL);
    return out;
}

bool ancillary_orders_bears_fee(const struct case_with_defendants *c,
                                const struct operative_part *p, const struct liable_party *party)
{
    bool has_debtor = false;
    POOL_EACH(one, p->liable) has_debtor |= ancillary_orders_capacity(c, one).is_debtor;
    if (!p->is_fee_on_debtors_only || !has_debtor) return party->liability != LIABLE_NONE;
    return ancillary_orders_capacity(c, party).is_debtor;
}

static void append_party(const struct case_with_defendants *c, const struct liable_party *party,
                         struct memory_pool *pool, struct bytes *names)
{
    if (names->n > 0) *names = draft_concatenate_texts(pool, *names, BYTES_LIT("、"));
    *names = draft_concatenate_texts(pool, *names, draft_party_label(pool, c, party->party_number));
}

struct bytes ancillary_orders_limit_sharers(const struct case_with_defendants *c,
                                            const struct operative_part       *p,
                                            const struct liable_party         *party,
                                            struct memory_pool                *pool)
{
    struct bytes names = {0};
    size_t       n = 0;
    POOL_EACH(other, p->liable) {
        if (!operative_part_shares_limit(p, party, other)) continue;
        if (other > party) return (struct bytes){0};
        append_party(c, other, pool, &names);
        n++;
    }
    return n > 1 ? names : (struct bytes){0};
}

static bool is_owner(const struct case_with_defendants *c, const struct filed_collateral_item *item,
                     const struct liable_party *party)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(c, party->party_number);
    return filed_suit_defendant_is_among(&suit, item->provider);
}

bool ancillary_orders_is_provider(const struct case_with_defendants  *c,
                                  const struct filed_collateral_item *item,
                                  const struct liable_party          *party)
{
    return party->liability > LIABLE_NONE && is_owner(c, item, party);
}

struct bytes ancillary_orders_share_owners(const struct case_with_defendants  *c,
                                           const struct operative_part        *p,
                                           const struct filed_collateral_item *item,
                                           struct memory_pool                 *pool)
{
    struct bytes names = {0};
    bool         has_freed_owner = false;
    POOL_EACH(party, p->liable) {
        has_freed_owner |= party->liability == LIABLE_NONE && is_owner(c, item, party);
        if (ancillary_orders_is_provider(c, item, party)) append_party(c, party, pool, &names);
    }
    return has_freed_owner ? names : (struct bytes){0};
}

/* Returns false if the complaint has no such item, or if no sued provider of it is liable. */
static bool find_collateral(const struct case_with_defendants *c, const struct operative_part *p,
                            int item, struct granted_collateral *out)
{
    bool was_sued = false;
    *out = (struct granted_collateral){.item = item};
    for (size_t i = 0; i < c->defendants_n && out->provider == NULL; i++) {
        const int                              position = c->defendants[i].position;
        const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, position);
        const struct liable_party *party = operative_part_find_liable_party(p, position);
        if (!filed_suit_collateral_item_at(&suit, (size_t)item - 1, &out->filed)) return false;
        was_sued |= out->filed.is_from_defendant;
        if (out->filed.is_from_defendant && party != NULL && party->liability > LIABLE_NONE)
            out->provider = party;
    }
    return out->provider != NULL || (!was_sued && c->defendants_n > 0);
}

struct granted_collaterals ancillary_orders_collateral(const struct case_with_defendants *c,
                                                       const struct operative_part       *p,
                                                       struct memory_pool                *pool)
{
    struct granted_collaterals list = {0};
    struct granted_collateral  one;
    POOL_EACH(priority, p->priorities)
        if (priority->is_granted && find_collateral(c, p, priority->item, &one))
            POOL_APPEND(pool, list, &one);
    return list;
}

/* --- the summary in `other` ------------------------------------------------------------------- */

/* Stored parts have these sentences, so they must not be reworded. Only older releases wrote the
 * one on a limit. */
enum summary_kind {
    SUMMARY_HEIR,
    SUMMARY_PRIORITY,
    SUMMARY_RECOURSE,
    SUMMARY_LIMIT,
    SUMMARY_KINDS
};
static struct bytes summary_sentence(const struct case_with_defendants *c, enum summary_kind kind,
                                     int position, struct memory_pool *pool)
{
    static const char *const around[][2] = {{"", "在所得遗产实际价值范围内承担责任"},
                                            {"原告就", "提供的担保物优先受偿"},
                                            {"", "仅对借款人提供的担保物不足清偿的部分承担责任"},
                                            {"", "在判决书载明的最高额内承担责任"}};
    const struct bytes       name = bytes_str(decoded_suit_party_name(&c->decoded, position));
    return draft_concatenate_texts(pool,
                                   draft_concatenate_texts(pool, bytes_str(around[kind][0]), name),
                                   bytes_str(around[kind][1]));
}

static void append_sentence(struct bytes sentence, struct memory_pool *pool, struct bytes *text)
{
    if (text->n > 0 && sentence.n > 0)
        *text = draft_concatenate_texts(pool, *text, BYTES_LIT(SEPARATOR));
    *text = draft_concatenate_texts(pool, *text, sentence);
}

static bool is_summary_sentence(const struct case_with_defendants *c, struct bytes sentence)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    for (size_t i = 0; i < c->defendants_n; i++)
        for (enum summary_kind kind = 0; kind < SUMMARY_KINDS; kind++)
            if (bytes_eq(sentence, summary_sentence(c, kind, c->defendants[i].position, &pool)))
                return true;
    return false;
}

const char *ancillary_orders_own_words(const struct case_with_defendants *c,
                                       const struct operative_part       *p)
{
    const char *rest = p->other;
    while (p->document_kind == DECIDED_BY_JUDGMENT && rest[0] != 0) {
        const char  *end = strstr(rest, SEPARATOR);
        const size_t n = end == NULL ? strlen(rest) : (size_t)(end - rest);
        if (!is_summary_sentence(c, (struct bytes){(const uint8_t *)rest, n})) break;
        rest = end == NULL ? "" : end + strlen(SEPARATOR);
    }
    return rest;
}

static void clear_unprinted_choices(const struct case_with_defendants *c,
                                    struct granted_collaterals granted, struct operative_part *p)
{
    bool has_debtors_collateral = false, has_surety = false;
    POOL_EACH(priority, p->priorities) {
        priority->is_granted = false;
        POOL_EACH(one, granted) priority->is_granted |= one->item == priority->item;
    }
    POOL_EACH(one, granted) {
        has_debtors_collateral |= one->provider == NULL;
        POOL_EACH(party, p->liable)
            has_debtors_collateral |= ancillary_orders_is_provider(c, &one->filed, party) &&
                                      ancillary_orders_capacity(c, party).is_debtor;
    }
    POOL_EACH(party, p->liable) has_surety |= ancillary_orders_capacity(c, party).is_surety;
    p->is_collateral_first &= has_debtors_collateral && has_surety;
}

void ancillary_orders_finish(const struct case_with_defendants *c, struct memory_pool *pool,
                             struct operative_part *p)
{
    if (p->document_kind != DECIDED_BY_JUDGMENT) return;
    const struct granted_collaterals granted = awarded_sums_total(p->sums) > 0
                                                   ? ancillary_orders_collateral(c, p, pool)
                                                   : (struct granted_collaterals){0};
    struct bytes                     other = {0};
    clear_unprinted_choices(c, granted, p);
    POOL_EACH(party, p->liable) {
        const struct ordered_capacity capacity = ancillary_orders_capacity(c, party);
        bool                          applies[SUMMARY_KINDS] = {0};
        applies[SUMMARY_HEIR] = capacity.is_heir && awarded_sums_total(p->sums) > 0;
        applies[SUMMARY_RECOURSE] = capacity.is_surety && p->is_collateral_first;
        POOL_EACH(one, granted)
            applies[SUMMARY_PRIORITY] |= ancillary_orders_is_provider(c, &one->filed, party);
        for (enum summary_kind kind = 0; kind < SUMMARY_KINDS; kind++)
            if (applies[kind])
                append_sentence(summary_sentence(c, kind, party->party_number, pool), pool, &other);
    }
    append_sentence(bytes_str(ancillary_orders_own_words(c, p)), pool, &other);
    p->other = pool_copy_string(pool, other);
}

static bool contains_text(struct bytes text, struct bytes part)
{
    return text.n > 0 && part.n > 0 && memmem(text.p, text.n, part.p, part.n) != NULL;
}

void ancillary_orders_recover(const struct case_with_defendants *c, struct bytes paper_orders,
                              struct memory_pool *pool, struct operative_part *p)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, 0);
    struct granted_collateral              one;
    if (p->document_kind != DECIDED_BY_JUDGMENT) return;
    p->dismisses_rest = contains_text(paper_orders, BYTES_LIT("其他诉讼请求"));
    p->terminates_contract = contains_text(paper_orders, BYTES_LIT("解除原告与"));
    p->priorities = (struct collateral_priorities){0};
    for (int item = 1; filed_suit_collateral_item_at(&suit, (size_t)item - 1, &one.filed); item++) {
        struct collateral_priority priority = {item, find_collateral(c, p, item, &one)};
        priority.is_granted &=
            one.provider == NULL
                ? contains_text(paper_orders, bytes_str(one.filed.asset))
                : contains_text(
                      bytes_str(p->other),
                      summary_sentence(c, SUMMARY_PRIORITY, one.provider->party_number, pool));
        POOL_APPEND(pool, p->priorities, &priority);
    }
}
