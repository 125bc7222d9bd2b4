#include "app/loan/data_read_from_pages_and_scans.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"

const struct identity_document_type identity_document_types[CARD_PAPERS] = {
    [CARD_PAPER_IDENTITY] = {RECOGNITION_ID_FRONT, CARD_IDENTITY, "证件号码", "姓名", "id_number",
                             "person.name"},
    [CARD_PAPER_LICENCE] = {RECOGNITION_LICENCE, CARD_LICENCE, "信用代码", "名称", "credit_code",
                            "enterprise.name"}};

enum gz_err report_unconvertible_page_value(const struct values_read_from_pages_and_scans *c,
                                            const json_t *page, const char *label,
                                            const json_t *value, const char *remedy)
{
    static const char *const members[] = {"system", "page", "at", "picture"};
    json_t *row = json_pack("{s:s, s:O, s:s}", "label", label, "value", value, "remedy", remedy);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set(row, members[i], json_object_get(page, members[i]));
    return json_append(c->unconverted_values, row);
}

/* Expands the addresses among `values`, which were read from a web page or scan, so that each runs
 * from the province down to the house number. */
static enum gz_err expand_addresses_read_from_page(const struct values_read_from_pages_and_scans *c,
                                                   const json_t *page, json_t *values)
{
    static const char *const names[] = {"地址", "详细地址"};
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        DEFER(buf_fini) struct buf whole = {0};
        const json_t              *text = json_object_get(values, names[i]);
        const char                *remedy;
        if (json_string_length(text) == 0) continue;
        TRY(suit_normalise_postal_address(c->terms, bytes_str(json_string_value(text)), &whole,
                                          &remedy));
        if (remedy != NULL) TRY(report_unconvertible_page_value(c, page, names[i], text, remedy));
        json_object_set_new(values, names[i], json_stringn((const char *)whole.p, whole.n));
    }
    return GZ_OK;
}

enum gz_err add_values_read_from_page_or_scan(const struct values_read_from_pages_and_scans *c,
                                              const char *page_type, const char *subject_id,
                                              const char *system, const json_t *source,
                                              json_t *values)
{
    DEFER(json_unref) json_t *unknown = json_array();
    DEFER(json_unref) json_t *card = json_pack("{s:s, s:s, s:s, s:o}", "about", page_type, "of",
                                               subject_id, "system", system, "values", values);
    if (card == NULL || json_object_update(card, (json_t *)(uintptr_t)source) != 0)
        return GZ_MEMORY;
    TRY(translate_bank_values_to_suit_terms(c->terms, values, unknown));
    TRY(expand_addresses_read_from_page(c, card, values));
    JSON_EACH(u, unknown)
        TRY(report_unconvertible_page_value(c, card, json_string_value(json_array_get(u, 0)),
                                            json_array_get(u, 1),
                                            json_string_value(json_array_get(u, 2))));
    return json_array_append(c->pages, card) == 0 ? GZ_OK : GZ_MEMORY;
}
