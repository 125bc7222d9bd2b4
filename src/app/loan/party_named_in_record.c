#include "app/loan/party_named_in_record.h"

#include "app/loan/party_classification.h"
#include "litigation/namesake_party_labels.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_field_schema.h"

static bool is_same_name(struct bytes recorded, struct bytes name)
{
    return name.n > 0 && texts_compare_leniently(recorded, name) == TEXTS_SAME;
}

/* Returns the identity number or credit code in the party record `r` if that party has this name,
 * and otherwise an empty value. */
static struct bytes party_id_if_name_matches(const struct loan_facts     *f,
                                             const struct voucher_record *r, struct bytes name)
{
    if (!record_is_current_and_of_kind(f, r, "loan.party")) return (struct bytes){0};
    const struct party_role_and_type kind = party_role_and_type_of(f, r);
    if (kind.role == NULL) return (struct bytes){0};
    if (strcmp(kind.kind, "trader") == 0 &&
        is_same_name(loan_field_value(f, r, "person.name"), name))
        return loan_field_value(f, r, "id_number");
    return is_same_name(loan_field_value(f, r, "name"), name) ? party_id_or_credit_code(f, r)
                                                              : (struct bytes){0};
}

bool loan_has_two_parties_named(const struct loan_facts *f, struct bytes name)
{
    struct bytes first = {0};
    if (name.n == 0) return false;
    LOAN_RECORD_EACH(r, f) {
        const struct bytes number = party_id_if_name_matches(f, r, name);
        if (first.n == 0) first = number;
        else if (number.n > 0 && !id_numbers_match(first, number)) return true;
    }
    return false;
}

bool loan_has_parties_with_same_name(const struct loan_facts *f)
{
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            loan_has_two_parties_named(f, loan_field_value(f, r, "name")))
            return true;
    return false;
}

/* A letter's record that lacks the addressee's identity number may borrow it from another record of
 * the same letter. Records of acceleration or termination never do, because a court must be able to
 * evaluate each of them alone. */
struct bytes record_party_id_number(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct bytes name = loan_field_value(f, r, "party.name"),
                       letter = loan_field_value(f, r, "notice_no");
    struct bytes       number = loan_field_value(f, r, PARTY_NUMBER_FIELD);
    if (number.n > 0 || letter.n == 0 || !loan_has_two_parties_named(f, name) ||
        spaced_list_contains_word(BYTES_LIT("宣布提前到期 解除合同"),
                                  loan_field_value(f, r, "notice_kind")))
        return number;
    LOAN_RECORD_EACH(other, f) {
        if (!record_is_current_and_of_kind(f, other, "loan.notice") ||
            !bytes_eq(loan_field_value(f, other, "notice_no"), letter) ||
            !is_same_name(loan_field_value(f, other, "party.name"), name))
            continue;
        const struct bytes its = loan_field_value(f, other, PARTY_NUMBER_FIELD);
        if (number.n == 0) number = its;
        else if (its.n > 0 && !id_numbers_match(number, its)) return (struct bytes){0};
    }
    return number;
}

const char *record_party_display_name(const struct loan_facts *f, const struct voucher_record *r,
                                      struct memory_pool *pool)
{
    struct namesake_label_input own = {loan_field_value(f, r, "party.name"),
                                       record_party_id_number(f, r), 0};
    if (own.id_number.n == 0) return party_label_with_namesake_suffix(&own, pool);
    LOAN_RECORD_EACH(party, f)
        if (record_is_current_and_of_kind(f, party, "loan.party") &&
            id_numbers_match(party_id_or_credit_code(f, party), own.id_number))
            own.name = loan_field_value(f, party, "name");
    LOAN_RECORD_EACH(party, f)
        if (record_is_current_and_of_kind(f, party, "loan.party"))
            lengthen_id_suffix_to_distinguish_namesake(&own, loan_field_value(f, party, "name"),
                                                       party_id_or_credit_code(f, party));
    return party_label_with_namesake_suffix(&own, pool);
}

static bool equals_id_number(const void *number, struct bytes value)
{
    return id_numbers_match(*(const struct bytes *)number, value);
}

static bool party_has_or_had_id_number(const struct loan_facts     *f,
                                       const struct voucher_record *party, const char *field,
                                       struct bytes number)
{
    return id_numbers_match(loan_field_value(f, party, field), number) ||
           loan_corrected_field_ever_passed_test(f, party, field, equals_id_number, &number);
}

/* Whether `name` refers to the person `me` as the representative of a firm. False if the name
 * belongs to a different person who is a party to the loan. */
static bool is_name_of_firm_representative(const struct loan_facts          *f,
                                           const struct person_role_in_loan *me, struct bytes name)
{
    if (me->id_number.n == 0 || !is_same_name(loan_field_value(f, me->party, "person.name"), name))
        return false;
    bool is_anothers = false;
    LOAN_RECORD_EACH(r, f) {
        const struct bytes number = party_id_if_name_matches(f, r, name);
        if (id_numbers_match(number, me->id_number)) return true;
        is_anothers |= number.n > 0;
    }
    return !is_anothers;
}

enum record_person_match record_match_against_person(const struct loan_facts          *f,
                                                     const struct voucher_record      *r,
                                                     const struct person_role_in_loan *person)
{
    const struct bytes number = record_party_id_number(f, r),
                       name = loan_field_value(f, r, "party.name");
    if (number.n > 0) {
        const bool is_firm = strcmp(party_role_and_type_of(f, person->party).kind, "person") != 0;
        return (person->id_number.n > 0 &&
                party_has_or_had_id_number(f, person->party, "id_number", number)) ||
                       (is_firm &&
                        party_has_or_had_id_number(f, person->party, "credit_code", number))
                   ? RECORD_NAMES_PERSON
                   : RECORD_NAMES_ANOTHER;
    }
    if (name.n == 0) return RECORD_NAMES_NOBODY;
    if (!is_same_name(loan_field_value(f, person->party, "name"), name) &&
        !is_name_of_firm_representative(f, person, name))
        return RECORD_NAMES_ANOTHER;
    return loan_has_two_parties_named(f, name) ? RECORD_NAMES_PERSON_OR_NAMESAKE
                                               : RECORD_NAMES_PERSON;
}
