#include "app/record/collected_data_correction.h"

#include <stdio.h>
#include <string.h>

#include "base/check_digit.h"
#include "base/text.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_field_schema.h"

enum { GUARANTEE_MONTHS_MAX = 600 };
enum party_type_bits { OF_PERSON = 1, OF_FIRM = 2, OF_TRADER = 4, OF_GUARANTOR = 8 };

static const struct correctable_party_field {
    const char *label, *json_path;
    unsigned    party_types;
    const char *choices; /* The allowed values, separated by spaces. NULL: any text is allowed. */
} correctables[] = {
    {"工作单位", "employer", OF_PERSON, NULL},
    {"法定代表人职务", "head/post", OF_FIRM, NULL},
    {"职务", "post", OF_PERSON, NULL},
    {"经常居住地", "residence", OF_PERSON, NULL},
    {"注册地", "registered", OF_FIRM | OF_TRADER, NULL},
    {"类型", "type", OF_FIRM, NULL},
    {"所有制性质", "ownership", OF_FIRM, "国有 国有控股 国有参股 民营 其他"},
    {"经营者住址", "operator/address", OF_TRADER, NULL},
    {"保证方式", "guarantee/mode", OF_GUARANTOR, "连带责任保证 一般保证"},
    {"保证期间（月）", "guarantee/months", OF_GUARANTOR, NULL},
};

void collected_data_correction_fini(struct collected_data_correction *c)
{
    json_decref(c->value);
}

/* --- finding which field of which party a correction changes ---------------------------------- */

static bool strip_text_suffix(struct bytes *text, struct bytes end)
{
    if (text->n < end.n || !bytes_eq(bytes_slice(*text, text->n - end.n, text->n), end))
        return false;
    text->n -= end.n;
    return true;
}

/* Looks up a correctable field of a loan's party by its label, or returns NULL. The label may start
 * with the party's name and 的 ("'s"), as in 王思远的工作单位 (Wang Siyuan's employer). *party
 * receives that name, or is empty. */
static const struct correctable_party_field *find_correctable_party_field(struct bytes  field,
                                                                          struct bytes *party)
{
    for (size_t i = 0; i < COUNT_OF(correctables); i++) {
        *party = field;
        if (strip_text_suffix(party, bytes_str(correctables[i].label)) &&
            (party->n == 0 || strip_text_suffix(party, BYTES_LIT("的"))))
            return &correctables[i];
    }
    return NULL;
}

bool collected_field_is_correctable(struct bytes field)
{
    struct bytes who;
    return find_correctable_party_field(field, &who) != NULL;
}

static const char *id_number_of_collected_item(const json_t *item)
{
    const char *of = json_string_value(json_object_get(item, "of"));
    return of == NULL ? "" : of;
}

/* Returns the type of party (person, firm, sole trader or guarantor) that an item collected by a
 * robot describes, or 0. Identity cards are ignored, because a firm's representative has one but is
 * not a party. */
static unsigned party_type_of_collected_item(const json_t *item)
{
    const struct bytes of = bytes_str(id_number_of_collected_item(item));
    if (of.n == 0) return 0;
    if (collected_item_has_type(item, CARD_GUARANTEE)) return OF_GUARANTOR;
    if (!collected_item_has_type(item, CARD_CUSTOMER) &&
        !collected_item_has_type(item, CARD_LICENCE))
        return 0;
    if (of.p[0] != '9' || !check_digit_passes(credit_code_check(of))) return OF_PERSON;
    return of.p[1] == '2' ? OF_TRADER : OF_FIRM;
}

static bool party_has_name_or_number(const json_t *collected_items, const char *id_number,
                                     struct bytes name_or_number)
{
    static const char *const names[] = {"客户名称", "姓名", "名称"};
    JSON_EACH(card, collected_items) {
        for (size_t k = 0;
             k < COUNT_OF(names) && strcmp(id_number_of_collected_item(card), id_number) == 0; k++)
            if (bytes_eq(name_or_number, bytes_str(collected_item_get_value(card, names[k]))))
                return true;
    }
    return name_or_number.n == 0 || bytes_eq(name_or_number, bytes_str(id_number));
}

static void find_corrected_party(const json_t                         *collected_items,
                                 const struct correctable_party_field *fact, struct bytes party,
                                 struct collected_data_correction *out)
{
    JSON_EACH(card, collected_items) {
        const char *of = id_number_of_collected_item(card);
        if ((party_type_of_collected_item(card) & fact->party_types) == 0 ||
            !party_has_name_or_number(collected_items, of, party))
            continue;
        if (out->party_id_number == NULL) out->party_id_number = of;
        out->has_unique_party = out->has_unique_party && strcmp(out->party_id_number, of) == 0;
    }
}

/* Converts the corrected value of a party's field to the JSON format that a suit uses for it.
 * Returns NULL if the value is invalid for that field. */
static json_t *corrected_party_field_to_json(const struct correctable_party_field *fact,
                                             struct bytes                          text)
{
    uint64_t months;
    if (fact->choices != NULL && !spaced_list_contains_word(bytes_str(fact->choices), text))
        return NULL;
    if (strcmp(fact->json_path, "guarantee/mode") == 0)
        return json_string(bytes_eq(text, BYTES_LIT("一般保证")) ? "general" : "joint");
    if (strcmp(fact->json_path, "guarantee/months") != 0)
        return json_stringn((const char *)text.p, text.n);
    return text_to_u64(text, GUARANTEE_MONTHS_MAX, &months) == GZ_OK && months > 0
               ? json_integer((json_int_t)months)
               : NULL;
}

enum gz_err collected_data_parse_correction(const json_t *collected_items, struct bytes field,
                                            struct bytes                      value,
                                            struct collected_data_correction *out,
                                            char hint[INTAKE_HINT_SIZE])
{
    struct bytes                          who;
    const struct correctable_party_field *fact = find_correctable_party_field(field, &who);
    if (fact == NULL) {
        (void)snprintf(hint, INTAKE_HINT_SIZE,
                       "采集的内容可以更正：工作单位、职务、经常居住地、注册地、类型、所有制性质、"
                       "法定代表人职务、经营者住址、保证方式、保证期间（月）；电话、住所等请更正"
                       "当事人记录");
        return GZ_MISSING;
    }
    struct collected_data_correction c = {
        .json_path = fact->json_path, .label = fact->label, .has_unique_party = true};
    find_corrected_party(collected_items, fact, who, &c);
    (void)snprintf(hint, INTAKE_HINT_SIZE, "%s：字段请写成“姓名的%s”或“证件号码的%s”",
                   c.party_id_number == NULL ? "采集的内容中无此当事人"
                                             : "有多位当事人，无法确定所属",
                   fact->label, fact->label);
    if (c.party_id_number == NULL) return GZ_MISSING;
    c.value = corrected_party_field_to_json(fact, value);
    if (c.value == NULL) {
        (void)snprintf(hint, INTAKE_HINT_SIZE, "更正后的%s：请写%s%s", fact->label,
                       fact->choices == NULL ? "月数，如 36" : "其中之一：",
                       fact->choices == NULL ? "" : fact->choices);
        return GZ_MALFORMED;
    }
    *out = c;
    return GZ_OK;
}
