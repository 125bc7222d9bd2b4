#include "app/litigation/history/loan_party_lookup.h"

#include "app/litigation/history/staff_judgment_entries.h"
#include "app/litigation/history/loan_history.h"
#include "app/loan/party_named_in_record.h"
#include "litigation/namesake_party_labels.h"
#include "litigation/lenient_text_compare.h"

static bool is_same_name_or_id(struct bytes known, struct bytes given)
{
    return known.n > 0 &&
           (id_numbers_match(known, given) || texts_compare_leniently(known, given) == TEXTS_SAME);
}

static bool party_matches_current_name(const struct party_in_history *party, struct bytes text)
{
    const struct bytes key = bytes_str(party->key), name = bytes_str(party->name);
    return is_same_name_or_id(key, text) || is_same_name_or_id(name, text) ||
           party_label_matches(text, name, key);
}

static bool party_matches_former_name(const struct party_in_history *party, struct bytes text)
{
    POOL_EACH(former, party->known_as)
        if (is_same_name_or_id(*former, text) ||
            party_label_matches(text, *former, bytes_str(party->key)) ||
            party_label_matches(text, bytes_str(party->name), *former))
            return true;
    return false;
}

struct party_lookup_matches {
    size_t      n;
    /* The keys of the first matching party, and of the first matching party who is not a
     * guarantor. */
    const char *first_key, *first_debtor_key;
};

/* Finds the parties that have this name or identity number. Former names and numbers are tried only
 * if no party's current name or number matches. */
static struct party_lookup_matches match_parties_by_name_or_id(const struct loan_history *h,
                                                               struct bytes               text)
{
    struct party_lookup_matches m = {0};
    for (int round = 0; round < 2 && text.n > 0 && m.n == 0; round++)
        POOL_EACH(party, h->parties) {
            if (!(round == 0 ? party_matches_current_name : party_matches_former_name)(party, text))
                continue;
            if (m.n++ == 0) m.first_key = party->key;
            if (m.first_debtor_key == NULL && !party->is_guarantor) m.first_debtor_key = party->key;
        }
    return m;
}

const char *loan_history_find_party_key(const struct loan_history *h, struct bytes name_or_id)
{
    const struct party_lookup_matches m = match_parties_by_name_or_id(h, name_or_id);
    return m.n == 1 ? m.first_key : NULL;
}

const char *party_key_by_number_or_name(const struct loan_history *h, struct bytes number,
                                        struct bytes name)
{
    POOL_EACH(party, h->parties)
        if (bytes_equal_c_string(number, party->key)) return party->key;
    const char *key = loan_history_find_party_key(h, number);
    return key != NULL ? key : loan_history_find_party_key(h, name);
}

const char *loan_history_borrower_key(const struct loan_history *h)
{
    const struct party_lookup_matches m = match_parties_by_name_or_id(h, bytes_str(h->borrower));
    return m.first_debtor_key != NULL ? m.first_debtor_key : m.first_key;
}

/* Whether the record has a party's name with a whole number that is not that party's, nor its
 * representative's. */
static bool has_strangers_number(const struct loan_history *h, const struct loan_facts *f,
                                 const struct voucher_record *r)
{
    const struct bytes number = record_party_id_number(f, r);
    if (number.n == 0 || bytes_find(number, '*') < number.n ||
        match_parties_by_name_or_id(h, number).n > 0)
        return false;
    const char *key = loan_history_find_party_key(h, loan_field_value(f, r, "party.name"));
    if (key == NULL || strcmp(key, loan_history_party_by_key(h, key)->name) == 0) return false;
    for (const struct voucher_record *p = f->rows.records; p < f->rows.records + f->rows.records_n;
         p++)
        if (id_numbers_match(loan_field_value(f, p, "credit_code"), bytes_str(key)) &&
            id_numbers_match(loan_field_value(f, p, "id_number"), number))
            return false;
    return true;
}

const char *key_of_party_named_in_record(const struct loan_history *h, const struct loan_facts *f,
                                         const struct voucher_record *r)
{
    const struct bytes number = record_party_id_number(f, r),
                       name = loan_field_value(f, r, "party.name");
    if (number.n == 0 && name.n == 0) return "";
    if (has_strangers_number(h, f, r)) return NULL;
    return party_key_by_number_or_name(h, number,
                                       loan_has_two_parties_named(f, name) ? BYTES_LIT("") : name);
}

void loan_history_label_parties(struct loan_history *h)
{
    POOL_EACH(party, h->parties) {
        struct namesake_label_input own = {bytes_str(party->name), bytes_str(party->key), 0};
        POOL_EACH(other, h->parties)
            lengthen_id_suffix_to_distinguish_namesake(&own, bytes_str(other->name),
                                                       bytes_str(other->key));
        party->label = own.id_suffix_length == 0 ? party->name
                                                 : party_label_with_namesake_suffix(&own, &h->pool);
    }
}

static void add_ambiguous_party_record(struct loan_history *h, struct ambiguous_party_record record)
{
    POOL_APPEND(&h->pool, h->ambiguous_party_records, &record);
    if (h->unclear_on.year == 0 ||
        days_since_1970_or_zero(record.on) < days_since_1970_or_zero(h->unclear_on))
        h->unclear_on = record.on;
}

/* Returns whether the legal effect of a loan record depends on which party it names. A record of an
 * unanswered collection call, for example, affects nobody. */
static bool record_effect_depends_on_party(const struct loan_entry *e)
{
    if (e->use != LOAN_USE_COUNTS && e->use != LOAN_USE_AFTER_CALCULATION_DATE &&
        e->use != LOAN_USE_UNMATCHED)
        return false;
    if (e->kind == LOAN_KIND_STATUS)
        return loan_entry_text_is(e, LOAN_STATUS, "破产受理") ||
               loan_entry_text_is(e, LOAN_STATUS, "死亡") ||
               loan_entry_text_is(e, LOAN_STATUS, "注销");
    return e->kind == LOAN_KIND_REPAYMENT ||
           (e->kind == LOAN_KIND_NOTICE && !loan_entry_text_is(e, LOAN_DELIVERY, "无人接听"));
}

void find_records_naming_party_ambiguously(struct loan_history *h, const struct loan_facts *f,
                                           const struct loan_calc_result *a)
{
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct voucher_record *r = &f->rows.records[e->record_index];
        if (!record_effect_depends_on_party(e) || key_of_party_named_in_record(h, f, r) != NULL)
            continue;
        const struct bytes name = loan_field_value(f, r, "party.name");
        if (match_parties_by_name_or_id(h, name).n < 2 && !loan_has_two_parties_named(f, name) &&
            !has_strangers_number(h, f, r))
            continue;
        add_ambiguous_party_record(
            h, (struct ambiguous_party_record){
                   pool_copy_string(&h->pool, r->id), pool_copy_string(&h->pool, r->kind_label),
                   pool_copy_string(&h->pool, name), .on = date_of_days(e->day)});
    }
    POOL_EACH(suit, h->suits)
        POOL_EACH(e, suit->entries)
            if (judgment_entry_is_in_force(e, ENTRY_IS_MONEY_RECEIVED) &&
                match_parties_by_name_or_id(h, bytes_str(e->party_name)).n > 1)
                add_ambiguous_party_record(h, (struct ambiguous_party_record){
                                                  e->record, "执行款", e->party_name, e->on, true});
}
