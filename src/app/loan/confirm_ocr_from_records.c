#include "app/loan/confirm_ocr_from_records.h"

#include <string.h>

#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

struct bytes scan_find_recorded_party_name(const struct loan_facts *f, struct bytes name)
{
    static const char *const fields[] = {"name", "person.name", "enterprise.name"};
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, "loan.party")) continue;
        for (size_t k = 0; k < COUNT_OF(fields); k++) {
            const struct bytes its = loan_field_value(f, r, fields[k]);
            if (its.n > 0 && texts_compare_leniently(its, name) != TEXTS_DIFFER) return its;
        }
    }
    return (struct bytes){0};
}

struct bytes scan_expected_id_holder_name(const struct loan_facts             *f,
                                          const struct voucher_record         *party,
                                          const struct identity_document_type *c)
{
    const struct bytes own = loan_field_value(f, party, c->party_name_field);
    return own.n > 0 ? own : loan_field_value(f, party, "name");
}

static bool is_id_number_of_any_party(const struct loan_facts *f, struct bytes number)
{
    for (size_t i = 0; i < f->rows.records_n && number.n > 0; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        for (size_t k = 0; k < CARD_PAPERS && record_is_current_and_of_kind(f, r, "loan.party");
             k++)
            if (bytes_eq(loan_field_value(f, r, identity_document_types[k].party_number_field),
                         number))
                return true;
    }
    return false;
}

static void replace_ocr_name_with_recorded_name(const struct loan_facts *f, json_t *field)
{
    const struct bytes name = scan_find_recorded_party_name(f, json_member_bytes(field, "text"));
    if (name.n == 0) return;
    json_object_set_new(field, "text", json_stringn((const char *)name.p, name.n));
    recognition_field_mark_confirmed(field);
}

void scan_confirm_unclear_fields_from_records(const struct loan_facts *f, json_t *ocr_result)
{
    JSON_EACH(field, json_object_get(ocr_result, "fields")) {
        /* OCR marks an identity number as "unclear" only if its check digit is correct. */
        const bool is_unclear = strcmp(json_member_str(field, "check"), RECOGNITION_UNCLEAR) == 0;
        if (json_member_bool(field, "settled_by_name"))
            replace_ocr_name_with_recorded_name(f, field);
        else if (is_unclear && is_id_number_of_any_party(f, json_member_bytes(field, "text")))
            recognition_field_mark_confirmed(field);
    }
}

static bool is_misreading_of(struct bytes recorded, struct bytes scanned)
{
    size_t other = 0;
    for (size_t i = 0; i < recorded.n && i < scanned.n; i++) other += recorded.p[i] != scanned.p[i];
    return recorded.n == scanned.n && scanned.n > SCAN_MISREAD_MAX && other <= SCAN_MISREAD_MAX;
}

struct bytes scan_correct_misread_id_number(const struct loan_facts             *f,
                                            const struct identity_document_type *c,
                                            struct bytes name, struct bytes number)
{
    struct bytes meant = {0};
    for (size_t i = 0; i < f->rows.records_n && name.n > 0; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, "loan.party")) continue;
        const struct bytes its = loan_field_value(f, r, c->party_number_field);
        if (!is_misreading_of(its, number) ||
            texts_compare_leniently(scan_expected_id_holder_name(f, r, c), name) != TEXTS_SAME)
            continue;
        if (meant.n > 0 && !bytes_eq(meant, its)) return (struct bytes){0};
        meant = its;
    }
    return meant;
}
