#include "app/litigation/collected/validate_ocr_values.h"

#include <string.h>

#include "document/recognition/ocr_field_validation.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { FAULT_VALUES_MAX = 64 };

/* The values of one document; a scanned file may hold several documents. */
struct scanned_document_values {
    struct recognised_field values[FAULT_VALUES_MAX];
    const char *names[FAULT_VALUES_MAX]; /* the full field names, with any page suffix */
    size_t      n;
};
static void scanned_document_values_fini(struct scanned_document_values *p)
{
    for (size_t i = 0; i < p->n; i++) recognised_field_fini(&p->values[i]);
}

/* Returns the page suffix of an OCR field's name, or "". The fields of further documents in a file
 * have one, as in 地址（第2页）, "address (page 2)". */
static const char *page_suffix_of_ocr_field_name(const json_t *field)
{
    const char *name = json_member_str(field, "name"), *page = strstr(name, "（第");
    return page == NULL ? name + strlen(name) : page;
}

/* Returns the type of a field's value. OCR results from earlier versions do not state it, so it is
 * then inferred from the field's name. */
static enum value_format field_value_type(const json_t *field, struct bytes name)
{
    static const struct {
        const char       *end;
        enum value_format form;
    } ends[] = {{"证件号码", VALUE_ID_NUMBER}, {"信用代码", VALUE_CREDIT_CODE},
                {"大写金额", VALUE_CAPITALS},  {"金额", VALUE_MONEY},
                {"日期", VALUE_DATE},          {"起始日", VALUE_DATE},
                {"到期日", VALUE_DATE},        {"有效期起", VALUE_DATE},
                {"有效期止", VALUE_LAST_DAY}};
    const enum value_format stated_format =
        value_format_from_name(bytes_str(json_member_str(field, "form")));
    if (stated_format != VALUE_FORMS_N)
        return stated_format == VALUE_SECOND_DATE ? VALUE_DATE : stated_format;
    for (size_t i = 0; i < COUNT_OF(ends); i++)
        if (bytes_ends(name, bytes_str(ends[i].end))) return ends[i].form;
    return VALUE_TEXT;
}

/* Adds a field's value to p. Dates and amounts are normalised, since people may type them as the
 * document prints them. Identity numbers and codes are taken as typed. */
static enum gz_err scanned_document_values_add_field(struct scanned_document_values *p,
                                                     const json_t                   *field)
{
    const char        *name = json_member_str(field, "name");
    const struct bytes text = bytes_str(json_member_str(field, "text"));
    DEFER(value_found_in_text_fini) struct value_found_in_text found = {0};
    struct recognised_field                                   *v = &p->values[p->n];
    p->names[p->n++] = name;
    v->name = (struct bytes){(const uint8_t *)name,
                             (size_t)(page_suffix_of_ocr_field_name(field) - name)};
    v->format = field_value_type(field, v->name);
    const bool is_normalised =
        v->format == VALUE_DATE || v->format == VALUE_LAST_DAY || v->format == VALUE_MONEY;
    /* Append the unit 元 (yuan) to an amount. Users omit the unit, but the parser needs it. */
    TRY(buf_add_all(&v->text, json_member_str(field, "text"),
                    v->format == VALUE_MONEY ? "元" : ""));
    const bool is_found =
        is_normalised && find_value_of_format(v->format, buf_bytes(&v->text), &found) == GZ_OK;
    v->text.n = 0;
    return buf_add(&v->text, is_found ? buf_bytes(&found.text) : text);
}

/* Validates the scanned document whose first OCR field is at *field_index, and advances that index
 * to the next document. */
static enum gz_err add_scanned_document_errors(const json_t *fields, size_t *field_index,
                                               struct date today, json_t *errors)
{
    DEFER(scanned_document_values_fini) struct scanned_document_values p = {.n = 0};
    const char *page = page_suffix_of_ocr_field_name(json_array_get(fields, *field_index));
    for (; *field_index < json_array_size(fields) && p.n < FAULT_VALUES_MAX; (*field_index)++) {
        const json_t *field = json_array_get(fields, *field_index);
        if (strcmp(page_suffix_of_ocr_field_name(field), page) != 0) break;
        TRY(scanned_document_values_add_field(&p, field));
    }
    TRY(recognised_fields_flag_invalid(p.values, p.n, today));
    for (size_t i = 0; i < p.n; i++) {
        const struct buf *why = &p.values[i].review_reason;
        if (why->n == 0) continue;
        json_t *fault = json_pack("{s:s, s:s%}", "name", p.names[i], "why", why->p, why->n);
        TRY(json_append(errors, fault));
    }
    return GZ_OK;
}

enum gz_err scan_validate_ocr_result(const json_t *ocr_result, struct date today, json_t **out)
{
    DEFER(json_unref) json_t *faults = json_array();
    const json_t             *fields = json_object_get(ocr_result, "fields");
    if (faults == NULL) return GZ_MEMORY;
    for (size_t at = 0; at < json_array_size(fields);)
        TRY(add_scanned_document_errors(fields, &at, today, faults));
    *out = json_incref(faults);
    return GZ_OK;
}
