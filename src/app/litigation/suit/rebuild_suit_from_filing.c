#include "app/litigation/suit/rebuild_suit_from_filing.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "app/case_participant_roster.h"
#include "app/pleaded_declaration.h"
#include "base/date.h"
#include "base/err.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/security_wording.h"

static const char mark[] = "taken_over";

/* Maps the standard form fields (elements) of a court filing to fields of the suit's JSON. `group`
 * is the suit's sub-object that holds the field, or NULL for the top level. */
static const struct {
    const char *element, *group, *member;
} facts[] = {
    {"contract_name", "contract", "title"},
    {"contract_number", "contract", "no"},
    {"contract_date", "contract", "signed_on"},
    {"agreed_amount", "contract", "amount"},
    {"term_from", "contract", "from"},
    {"term_until", "contract", "to"},
    {"principal", "result", "principal"},
    {"interest", "result", "interest"}, /* all interest, unless the filing has its parts */
    {"term_interest", "result", "interest"},
    {"penalty_interest", "result", "penalty"},
    {"compound_interest", "result", "compound"},
    {"costs", "result", "costs"},
    {"overdue_from", NULL, "overdue_since"},
};

static json_t *get_or_add_suit_section(json_t *suit, const char *name)
{
    if (name == NULL) return suit;
    if (json_object_get(suit, name) == NULL) json_object_set_new(suit, name, json_object());
    return json_object_get(suit, name);
}

static void copy_json_member(json_t *to, const char *to_key, const json_t *from,
                             const char *from_key)
{
    json_t *value = json_object_get(from, from_key);
    if (value != NULL) json_object_set(to, to_key, value);
}

/* Whether `name` is the value of the filing's form field `field_name`, or of a numbered repeat of
 * that field, such as "guarantor" or "guarantor.2". */
static bool filing_field_contains_name(const json_t *form_fields, const char *field_name,
                                       const json_t *name)
{
    const char *member;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)form_fields, member, value)
        if (strncmp(member, field_name, strlen(field_name)) == 0 && json_is_string(name) &&
            security_wording_has_owner(json_string_bytes(value), json_string_bytes(name)))
            return true;
    return false;
}

static const char *defendant_role_in_filing(const json_t *elements, const json_t *all_participants,
                                            const json_t *participant)
{
    DEFER(json_unref) json_t *label = case_participant_display_name(all_participants, participant);
    const json_t             *name = json_object_get(participant, "name");
    if (filing_field_contains_name(elements, "guarantor", name)) return "guarantor";
    return filing_field_contains_name(elements, "collateral_provider", label) ? "owner"
                                                                              : "borrower";
}

static json_t *party_from_court_participant(const json_t *elements, const json_t *all_participants,
                                            const json_t *participant)
{
    const char *type = json_string_value(json_object_get(participant, "type"));
    const bool  is_person = type != NULL && strcmp(type, "person") == 0;
    json_t     *party = json_pack("{s:s, s:s}", "role",
                                  defendant_role_in_filing(elements, all_participants, participant),
                                  "kind", is_person ? "person" : "firm");
    copy_json_member(party, "name", participant, "name");
    copy_json_member(party, "address", participant, "address");
    copy_json_member(party, "phone", participant, "phone");
    copy_json_member(party, is_person ? "id_number" : "credit_code", participant, "id_number");
    return party;
}

static void add_parties_from_filing(json_t *suit, const json_t *filing_data)
{
    const json_t *elements = json_object_get(filing_data, "elements");
    const json_t *list = json_object_get(filing_data, "participants");
    json_t       *defendants = json_array();
    json_object_set_new(suit, "defendants", defendants);
    JSON_EACH(one, list) {
        const char *role = json_string_value(json_object_get(one, "role"));
        if (role != NULL && strcmp(role, "defendant") == 0)
            json_array_append_new(defendants, party_from_court_participant(elements, list, one));
        if (role != NULL && strcmp(role, "plaintiff") == 0)
            json_object_set_new(suit, "plaintiff",
                                party_from_court_participant(elements, list, one));
    }
}

/* Adds the amount fields that every claim must have, with 0 for those that the filing lacks. */
static void fill_missing_claim_amounts(json_t *result)
{
    static const char *const parts[] = {"principal", "interest", "penalty", "compound", "costs"};
    for (size_t i = 0; i < COUNT_OF(parts); i++)
        if (json_object_get(result, parts[i]) == NULL)
            json_object_set_new(result, parts[i], json_string("0.00"));
    json_object_set_new(result, "steps", json_array());
}

/* Sets the claim's cutoff date and penalty rate, which are needed to show a defendant the daily
 * interest. The rate is omitted if the loan notes have different rates, because the filing has too
 * little data for that case. */
static void add_cutoff_date_and_penalty_rate(json_t *suit, const json_t *elements)
{
    const char *until = json_string_value(json_object_get(elements, "interest_until"));
    const char *rate = json_string_value(json_object_get(elements, "penalty_rate"));
    json_t     *result = json_object_get(suit, "result");
    struct date last;
    char        next[DATE_TEXT_SIZE];
    if (until != NULL && date_decode(bytes_str(until), &last) == GZ_OK)
        json_object_set_new(
            suit, "claim",
            json_pack("{s:s}", "cutoff", date_encode(date_of_days(date_to_days(last) + 1), next)));
    if (rate != NULL && rate[strspn(rate, "0123456789.")] == 0 &&
        json_object_get(elements, "penalty_rate.2") == NULL)
        json_object_set_new(result, "notes",
                            json_pack("[{s:O, s:s}]", "overdue",
                                      json_object_get(result, "principal"), "penalty_rate", rate));
}

/* Adds each loan note of the filing to the suit, with the amount drawn. The filing states only the
 * total principal repaid, so all of it is assigned to the first note. */
static void add_loan_notes_from_filing(json_t *suit, const json_t *filing_data)
{
    const json_t *elements = json_object_get(filing_data, "elements");
    const json_t *subject = json_object_get(filing_data, "subject");
    json_t       *notes = json_array();
    json_object_set_new(suit, "notes", notes);
    for (size_t i = 0; i < json_array_size(subject); i++) {
        char          name[64] = "drawdown_amount";
        const json_t *paid = i == 0 ? json_object_get(elements, "principal_paid") : NULL;
        if (i > 0) (void)snprintf(name, sizeof name, "drawdown_amount.%zu", i + 1);
        json_t *note = json_pack("{s:O, s:{s:O*}}", "no", json_array_get(subject, i), "paid",
                                 "principal", paid);
        copy_json_member(note, "amount", elements, name);
        if (pleaded_declaration_read(elements).is_made_now)
            json_object_set_new(note, "due_by_complaint", json_true());
        json_array_append_new(notes, note);
    }
}

json_t *suit_rebuild_from_filing(const json_t *filing_data, const char *court_name)
{
    const json_t *elements = json_object_get(filing_data, "elements");
    json_t       *suit = json_pack("{s:b, s:s}", mark, 1, "court", court_name);
    if (suit == NULL) return NULL;
    add_parties_from_filing(suit, filing_data);
    for (size_t i = 0; i < COUNT_OF(facts); i++)
        copy_json_member(get_or_add_suit_section(suit, facts[i].group), facts[i].member, elements,
                         facts[i].element);
    copy_json_member(get_or_add_suit_section(suit, "result"), "total", filing_data, "amount");
    fill_missing_claim_amounts(json_object_get(suit, "result"));
    add_cutoff_date_and_penalty_rate(suit, elements);
    add_loan_notes_from_filing(suit, filing_data);
    return suit;
}

bool suit_is_rebuilt_from_filing(const json_t *suit)
{
    return json_member_bool(suit, mark);
}
