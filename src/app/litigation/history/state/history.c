#include "app/litigation/history/state/history.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/history/state/case_property.h"
#include "base/text.h"
#include "litigation/loan/loan_remainder.h"

void discrepancy_add_to_history(struct loan_history *h, struct discrepancy_to_verify item,
                                struct bytes text)
{
    if (discrepancy_needs_reviewer(&item) &&
        (identifier_list_contains(h->built->verified_records, bytes_str(item.record)) ||
         discrepancy_find_in_history(h, item.kind, item.record) != NULL))
        return;
    item.says = pool_copy_string(&h->pool, text);
    POOL_APPEND(&h->pool, h->checks, &item);
}

const struct discrepancy_to_verify *discrepancy_find_in_history(const struct loan_history *h,
                                                                enum discrepancy_kind      kind,
                                                                const char *suit_or_record)
{
    POOL_EACH(c, h->checks)
        if (c->kind == kind &&
            strcmp(kind == CHECK_MONEY_AWAITED ? c->suit : c->record, suit_or_record) == 0)
            return c;
    return NULL;
}

enum {
    KEY_RUNES_MAX = 64,
    /* An identifier made from a long name is truncated, and this many bytes of the name's hash are
     * appended in hex. */
    KEY_MARK_BYTES = 4,
};

static struct built_suit            nothing_built;
static const struct suit_in_history no_suit = {"",
                                               "",
                                               "",
                                               "",
                                               "",
                                               .fee_sent.voucher = "",
                                               .course = {.room = "", .judge = ""},
                                               .built = &nothing_built};

struct loan_history *loan_history_new_cached(void)
{
    struct loan_history *h = malloc(sizeof *h);
    if (h != NULL)
        *h = (struct loan_history){.id = "", .contract_no = "", .borrower = "", .doubt = ""};
    return h;
}

struct loan_history *loan_history_new(void)
{
    struct loan_history *h = loan_history_new_cached();
    if (h != NULL) h->built = calloc(1, sizeof *h->built);
    if (h != NULL && h->built == NULL) loan_history_free(&h);
    return h;
}

void loan_history_free(struct loan_history **h)
{
    if (*h == NULL) return;
    POOL_EACH(suit, (*h)->suits) {
        json_decref(suit->stored_entries);
        if (suit->built != NULL && suit->built->court_part != NULL)
            json_decref(suit->built->court_part->entry_json);
    }
    loan_event_list_fini(&(*h)->events);
    loan_event_list_fini(&(*h)->remarks);
    loan_event_list_fini(&(*h)->enforcement_steps);
    if ((*h)->built != NULL) shared_case_release(&(*h)->built->shared_cases);
    free((*h)->built);
    pool_fini(&(*h)->pool);
    free(*h);
    *h = NULL;
}

enum gz_err loan_history_check_out_of_memory(const struct loan_history *h)
{
    TRY(pool_check_for_failed_allocation(&h->events.pool));
    TRY(pool_check_for_failed_allocation(&h->remarks.pool));
    TRY(pool_check_for_failed_allocation(&h->enforcement_steps.pool));
    return pool_check_for_failed_allocation(&h->pool);
}

const struct suit_in_history *loan_history_suit_by_reference(const struct loan_history *h,
                                                             const char                *reference)
{
    POOL_EACH(suit, h->suits)
        if (strcmp(suit->reference, reference) == 0) return suit;
    return &no_suit;
}

struct suit_in_history *loan_history_get_or_add_suit(struct loan_history *h, const char *reference)
{
    POOL_EACH(suit, h->suits)
        if (strcmp(suit->reference, reference) == 0) return suit;
    struct suit_in_history added = no_suit;
    added.reference = pool_copy_string(&h->pool, bytes_str(reference));
    added.built = h->built == NULL ? NULL : pool_alloc(&h->pool, sizeof *added.built);
    if (h->pool.has_failed) return NULL;
    POOL_APPEND(&h->pool, h->suits, &added);
    return h->pool.has_failed ? NULL : &h->suits.all[h->suits.n - 1];
}

const struct party_in_history *loan_history_party_by_key(const struct loan_history *h,
                                                         const char                *key)
{
    static const struct party_in_history nobody = {.key = "", .name = "", .label = ""};
    POOL_EACH(party, h->parties)
        if (strcmp(party->key, key) == 0) return party;
    return &nobody;
}

const char *loan_history_asset_name(const struct loan_history *h, const char *key)
{
    POOL_EACH(asset, h->things)
        if (strcmp(asset->key, key) == 0) return asset->name;
    const struct property_freeze *freeze = case_property_freeze(h, key);
    return freeze == NULL ? "" : freeze->name;
}

struct note_asset_or_party_key note_asset_or_party_key_from_name(struct bytes text)
{
    struct note_asset_or_party_key key = {""};
    char                           mark[2 * KEY_MARK_BYTES + 1];
    size_t                         at = 0, cut = 0;
    if (text.n == 0 || !text_is_utf8(text)) return key;
    for (size_t runes = 0; at < text.n && runes < KEY_RUNES_MAX; runes++) {
        (void)text_next_rune(text, &at);
        if (runes < KEY_RUNES_MAX - sizeof mark) cut = at;
    }
    if (at == text.n && !bytes_equal_c_string(text, EVENT_BANK)) {
        memcpy(key.text, text.p, text.n);
        return key;
    }
    const struct hash h = hash_of(SUITE_GM, text);
    text_to_hex((struct bytes){h.b, KEY_MARK_BYTES}, mark);
    (void)snprintf(key.text, sizeof key.text, "%.*s#%s", (int)cut, (const char *)text.p, mark);
    return key;
}

const struct suit_in_history *judgment_remainder_newest_suit(const struct loan_history *h)
{
    for (size_t i = h->suits.n; i-- > 0;)
        if (judgment_remainder_exists(&h->suits.all[i])) return &h->suits.all[i];
    return NULL;
}

struct loan_remainder *judgment_remainder_terms(const struct loan_history *h)
{
    const struct suit_in_history *suit = h == NULL ? NULL : judgment_remainder_newest_suit(h);
    return suit == NULL ? NULL : suit->remainder.terms;
}

void shared_case_release(struct shared_cases **cases)
{
    if (*cases != NULL && --(*cases)->holders == 0) {
        POOL_EACH(c, **cases)
            POOL_EACH(loan, c->loans) loan_history_free(&loan->alone);
        pool_fini(&(*cases)->pool);
        free(*cases);
    }
    *cases = NULL;
}
