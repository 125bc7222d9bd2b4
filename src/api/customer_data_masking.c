#include "api/customer_data_masking.h"

#include <string.h>

#include "compliance/masking.h"
#include "host/json_type_conversions.h"

static enum mask masking_rule_for_json_field(const char *name)
{
    static const char *const numbers[] = {"contract_no", "note_no", "likely"};
    for (size_t i = 0; i < COUNT_OF(numbers); i++)
        if (strcmp(name, numbers[i]) == 0) return MASK_LAST6;
    return strcmp(name, "borrower") == 0 ? MASK_NAME : MASK_NONE;
}

/* Replaces the value rather than changing it in place, because an in-memory list may share it. */
static enum gz_err mask_json_field(json_t *object, const char *name, const json_t *value)
{
    DEFER(buf_fini) struct buf masked = {0};
    if (strcmp(name, "readings") == 0) return json_put(object, name, json_array());
    if (masking_rule_for_json_field(name) == MASK_NONE || json_string_length(value) == 0)
        return GZ_OK;
    TRY(mask_add(masking_rule_for_json_field(name), bytes_str(json_string_value(value)), &masked));
    return json_put(object, name, json_stringn((const char *)masked.p, masked.n));
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as our own answers are. */
static enum gz_err mask_json_fields(json_t *j)
{
    const char *name;
    json_t     *inner;
    size_t      i;
    json_array_foreach(j, i, inner) TRY(mask_json_fields(inner));
    json_object_foreach(j, name, inner) {
        TRY(mask_json_fields(inner));
        TRY(mask_json_field(j, name, inner));
    }
    return GZ_OK;
}

enum gz_err mask_customer_data_in_json(const struct account *who, json_t *answer)
{
    return account_role_allows(who, ACT_SUIT_READ) ? GZ_OK : mask_json_fields(answer);
}
