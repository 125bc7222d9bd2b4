#include "base/text.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_value_parsers.h"
#include "litigation/json_to_struct_reader.h"

static size_t count_allowed_choices(const struct json_field_schema *field)
{
    size_t n = 0;
    while (field->choices[n] != NULL) n++;
    return n;
}

static bool lists_each_choice_once(const struct json_field_schema *field, const unsigned *values)
{
    const size_t n = count_allowed_choices(field);
    unsigned     seen = 0;
    for (size_t i = 0; i < n; i++)
        if (values[i] < n) seen |= 1u << values[i];
    return seen == (1u << n) - 1;
}

static bool is_valid_input_text(struct bytes text)
{
    return text.p != NULL && text_is_utf8(text) && input_text_has_valid_length(text);
}

/* Returns true and sets *code if the value is invalid. A date in the year 0 or a negative rate
 * counts as absent. */
static bool find_field_value_error(const struct json_field_schema *field, const void *value,
                                   enum json_input_error_code *code)
{
    switch (field->type) {
    case FORM_MONEY:
        if (!field->required && money_fen(*(const struct money *)value) == 0) return false;
        *code = money_fen(*(const struct money *)value) <= 0 ? REFUSAL_POSITIVE : REFUSAL_MONEY;
        return *code == REFUSAL_POSITIVE ||
               money_fen(*(const struct money *)value) > INPUT_MONEY_MAX_FEN;
    case FORM_RATE:
        *code = REFUSAL_RATE;
        return *(const int64_t *)value > RATE_WHOLE ||
               (*(const int64_t *)value < 0 && field->required);
    case FORM_DATE:
        *code = ((const struct date *)value)->year == 0 ? REFUSAL_REQUIRED : REFUSAL_DATE;
        return *code == REFUSAL_REQUIRED
                   ? field->required
                   : !input_date_is_in_accepted_years(*(const struct date *)value);
    case FORM_TEXT:
        *code = REFUSAL_LENGTH;
        return !is_valid_input_text(*(const struct bytes *)value);
    case FORM_NUMBER: *code = REFUSAL_ENUM; return !field->fits(*(const int *)value);
    case FORM_CHOICE:
        *code = REFUSAL_ENUM;
        return *(const unsigned *)value >= count_allowed_choices(field);
    case FORM_ORDER: *code = REFUSAL_ENUM; return !lists_each_choice_once(field, value);
    default: return false;
    }
}

static enum gz_err check_list_field_items(const struct json_field_schema *field, const void *object,
                                          const struct json_location *at,
                                          struct json_input_errors   *errors)
{
    const uint8_t *entries = *(const uint8_t *const *)((const uint8_t *)object + field->at);
    const size_t   n = *(const size_t *)((const uint8_t *)object + field->count_at);
    if (n < field->min_items || n > field->most)
        return json_input_errors_add(errors, at, REFUSAL_LENGTH, field->hint);
    for (size_t i = 0; i < n; i++) {
        const struct json_location here = {.parent = at, .index = i};
        TRY(json_schema_check_struct(field->of, entries + i * field->of->size, &here, errors));
    }
    return GZ_OK;
}

enum gz_err json_schema_check_struct(const struct json_struct_schema *schema, const void *object,
                                     const struct json_location *at,
                                     struct json_input_errors   *errors)
{
    for (size_t i = 0; i < schema->members_n; i++) {
        const struct json_field_schema *m = &schema->members[i];
        const struct json_location      here = {.parent = at, .name = bytes_str(m->name)};
        enum json_input_error_code      code;
        if (m->type == FORM_LIST) TRY(check_list_field_items(m, object, &here, errors));
        else if (find_field_value_error(m, (const uint8_t *)object + m->at, &code))
            TRY(json_input_errors_add(errors, &here, code, code == REFUSAL_ENUM ? m->hint : NULL));
    }
    return GZ_OK;
}
