#include "app/litigation/history/state/loan_party_lookup.h"

#include "app/loan/party_named_in_record.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/namesake_party_labels.h"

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

struct party_lookup_matches match_parties_by_name_or_id(const struct loan_history *h,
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

bool has_strangers_number(const struct loan_history *h, const struct loan_facts *f,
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
