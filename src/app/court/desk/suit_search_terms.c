#include "app/court/desk/suit_search_terms.h"

#include "app/court/filing_json_helpers.h"
#include "base/case_number.h"
#include "base/folded_number.h"
#include "base/name_character_variants.h"
#include "base/wiped_buf.h"
#include "base/words.h"
#include "host/json_type_conversions.h"
#include "app/docket_decoding.h"

enum { NUMBER_PART_MIN = 6, IDENTITY_NUMBER_LENGTH = 18 };
/* The kinds of search term. Each term is stored as its kind, its normalised text and a NUL. */
enum search_term_kind { SEARCH_NAME = 1, SEARCH_NUMBER };

enum gz_err suit_search_normalise(struct bytes text, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf usual = {0};
    TRY(name_append_canonical_form(text, &usual));
    return folded_number_add(buf_bytes(&usual), out);
}

static enum gz_err add_search_term(enum search_term_kind kind, const char *text, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf folded = {0};
    if (text == NULL || text[0] == 0) return GZ_OK;
    TRY(suit_search_normalise(bytes_str(text), &folded));
    TRY(buf_add_byte(out, (uint8_t)kind));
    TRY(buf_add(out, buf_bytes(&folded)));
    return buf_add_byte(out, 0);
}

/* Adds the identity number of a sole trader's operator as a search term. The filing has no field
 * for the number, so it is extracted from the text of the party's entity type. */
static enum gz_err add_sole_trader_id_as_search_term(const char *entity_type, struct buf *out)
{
    char number[IDENTITY_NUMBER_LENGTH + 1] = "";
    for (size_t n; entity_type != NULL && *entity_type != 0; entity_type += n + (n == 0)) {
        n = strspn(entity_type, "0123456789Xx");
        if (n == IDENTITY_NUMBER_LENGTH) memcpy(number, entity_type, n);
    }
    return add_search_term(SEARCH_NUMBER, number, out);
}

static enum gz_err add_complaint_field_search_terms(const json_t *owner, struct buf *out)
{
    const char *name;
    json_t     *value;
    json_object_foreach(json_object_get(owner, "elements"), name, value) {
        if (is_field_or_numbered_variant(name, "representative"))
            TRY(add_search_term(SEARCH_NAME, json_string_value(value), out));
        if (is_field_or_numbered_variant(name, "contract_number"))
            TRY(add_search_term(SEARCH_NUMBER, json_string_value(value), out));
        if (is_field_or_numbered_variant(name, "entity_type"))
            TRY(add_sole_trader_id_as_search_term(json_string_value(value), out));
    }
    return GZ_OK;
}

/* Adds the numbers of the case's appeals and enforcements, and those that retrials have replaced.
 * Many suits have none, so the docket is decoded only if its text may hold one. */
static enum gz_err add_other_case_numbers(const struct filing_row *f, const json_t *status,
                                          struct buf *out)
{
    DEFER(docket_fini) struct docket d = {0};
    if (!words_any_in(buf_bytes(&f->status),
                      WORDS("former_number", "\"appeal_", "\"enforcement\"")))
        return GZ_OK;
    TRY(docket_decode(status, &d));
    DOCKET_EACH(e, &d) {
        TRY(add_search_term(SEARCH_NAME, e->former_number, out));
        TRY(add_search_term(SEARCH_NAME, e->case_number, out));
        if (e->code != DOCKET_APPEAL_ACCEPTED && !docket_entry_starts_enforcement(e)) continue;
        const struct bytes number = case_number_find(bytes_str(e->text));
        char               text[CASE_NUMBER_SIZE] = "";
        memcpy(text, number.p, number.n);
        TRY(add_search_term(SEARCH_NAME, text, out));
    }
    return GZ_OK;
}

enum gz_err suit_search_write_terms(const struct filing_row *f, const json_t *filing_json,
                                    const json_t *status, struct buf *out)
{
    TRY(add_search_term(SEARCH_NAME, f->reference, out));
    TRY(add_search_term(SEARCH_NAME, json_member_str(status, "case_number"), out));
    TRY(add_other_case_numbers(f, status, out));
    TRY(add_search_term(SEARCH_NUMBER, f->receipt_id, out));
    JSON_EACH(one, json_object_get(filing_json, "participants")) {
        TRY(add_search_term(SEARCH_NAME, json_member_str(one, "name"), out));
        TRY(add_search_term(SEARCH_NUMBER, json_member_str(one, "id_number"), out));
        TRY(add_complaint_field_search_terms(one, out));
    }
    JSON_EACH(one, json_object_get(filing_json, "subject"))
        TRY(add_search_term(SEARCH_NUMBER, json_string_value(one), out));
    JSON_EACH(one, json_object_get(status, "evidence"))
        TRY(add_search_term(SEARCH_NUMBER, json_member_str(one, "id"), out));
    return add_complaint_field_search_terms(filing_json, out);
}

enum gz_err search_text_equals_contract_number(const json_t *filing_json, struct bytes normalised,
                                               bool *is_equal)
{
    const char *name;
    json_t     *value;
    *is_equal = false;
    json_object_foreach(json_object_get(filing_json, "elements"), name, value) {
        DEFER(wiped_buf_fini) struct buf number = {0};
        if (!is_field_or_numbered_variant(name, "contract_number") || !json_is_string(value))
            continue;
        TRY(suit_search_normalise(bytes_str(json_string_value(value)), &number));
        *is_equal |= bytes_eq(buf_bytes(&number), normalised);
    }
    return GZ_OK;
}

bool suit_search_matches(struct bytes terms, struct bytes normalised)
{
    if (normalised.n == 0 || memmem(terms.p, terms.n, normalised.p, normalised.n) == NULL)
        return false;
    if (normalised.n >= NUMBER_PART_MIN) return true;
    for (size_t at = 0; at < terms.n;) {
        const struct bytes term = bytes_str((const char *)terms.p + at + 1);
        if (terms.p[at] == SEARCH_NUMBER
                ? bytes_eq(term, normalised)
                : memmem(term.p, term.n, normalised.p, normalised.n) != NULL)
            return true;
        at += term.n + 2;
    }
    return false;
}
