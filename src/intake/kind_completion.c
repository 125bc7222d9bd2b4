#include "intake/kind_completion.h"

#include <stdlib.h>
#include <string.h>

#include "host/host.h"
#include "intake/kind_field.h"

/* Field length limits that earlier releases set too low. A bank's record type that still has
 * exactly these limits gets the current ones. Any other limit is the bank's own choice and is
 * kept. */
static const struct {
    const char *field;
    size_t      max;
} former_lengths[] = {{"read.fields", 4000}, {"signature.detail", 200}};

/* Returns true for the balance field of a repayment record. Earlier releases required that field;
 * it is now optional, because reversals and waivers have no balance. */
static bool is_repayment_balance_field(const struct kind *k, const struct kind_field *field)
{
    return bytes_eq(k->name, BYTES_LIT("loan.repayment")) &&
           bytes_eq(field->name, BYTES_LIT("balance"));
}

/* Allocates memory that lives as long as `k`. Returns NULL if out of memory. */
static void *allocate_memory_for_kind_file(struct kind_file *k, size_t size)
{
    struct kind_memory *m = malloc(sizeof *m + size);
    if (m == NULL) return NULL;
    m->next = k->added;
    k->added = m;
    return m->room;
}

/* Maps a field index in the built-in record type `built_in_kind` to the index in the bank's version
 * `k`. Returns -1 if `k` has no field of that name and type. */
static int find_built_in_field_in_bank_record_kind(const struct kind *k,
                                                   const struct kind *built_in_kind,
                                                   int                built_in_index)
{
    if (built_in_index < 0) return -1;
    const size_t i = kind_find(k, built_in_kind->fields[built_in_index].name);
    return i < k->fields_n && k->fields[i].type == built_in_kind->fields[built_in_index].type
               ? (int)i
               : -1;
}

/* --- upgrading the fields that a record type already has -------------------------------------- */

static bool choice_list_contains(struct bytes choices, struct bytes choice)
{
    for (size_t from = 0, to; from < choices.n; from = to + 1) {
        to = from + bytes_find(bytes_slice(choices, from, choices.n), '|');
        if (bytes_eq(bytes_slice(choices, from, to), choice)) return true;
    }
    return false;
}

/* Updates the conditionally required fields when a field gains an allowed value. For example, when
 * "passport" becomes an ID type, the ID number becomes required for passports too. This rejects no
 * record that was valid before. */
static enum gz_err make_fields_required_for_new_enum_value(struct kind_file  *k,
                                                           const struct kind *built_in_kind,
                                                           int field, struct bytes new_choice)
{
    for (size_t i = 0; i < built_in_kind->fields_n; i++) {
        const struct kind_field *its = &built_in_kind->fields[i];
        const int asked = find_built_in_field_in_bank_record_kind(&k->kind, built_in_kind, (int)i);
        if (asked < 0 || k->fields[asked].when_field != field ||
            find_built_in_field_in_bank_record_kind(&k->kind, built_in_kind, its->when_field) !=
                field ||
            !choice_list_contains(its->when_choices, new_choice))
            continue;
        struct bytes *when = &k->fields[asked].when_choices;
        uint8_t      *text = allocate_memory_for_kind_file(k, when->n + 1 + new_choice.n);
        if (text == NULL) return GZ_MEMORY;
        memcpy(text, when->p, when->n);
        text[when->n] = '|';
        memcpy(text + when->n + 1, new_choice.p, new_choice.n);
        *when = (struct bytes){text, when->n + 1 + new_choice.n};
    }
    return GZ_OK;
}

static enum gz_err add_allowed_value_to_field(struct kind_file *k, struct kind_field *field,
                                              struct bytes choice)
{
    struct bytes *all = allocate_memory_for_kind_file(k, (field->choices_n + 1) * sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    memcpy(all, field->choices, field->choices_n * sizeof *all);
    all[field->choices_n++] = choice;
    field->choices = all;
    return GZ_OK;
}

static enum gz_err upgrade_field_to_built_in_definition(struct kind_file  *k,
                                                        const struct kind *built_in_kind,
                                                        size_t             index)
{
    const struct kind_field *its = &built_in_kind->fields[index];
    const int at = find_built_in_field_in_bank_record_kind(&k->kind, built_in_kind, (int)index);
    /* The bank's record type has a field of this name but of another data type. Leave that field
     * unchanged. */
    if (at < 0) return GZ_OK;
    struct kind_field *own = &k->fields[at];
    for (size_t i = 0; i < COUNT_OF(former_lengths); i++)
        if (own->max == former_lengths[i].max &&
            bytes_eq(own->name, bytes_str(former_lengths[i].field)))
            own->max = its->max;
    if (is_repayment_balance_field(built_in_kind, its)) own->required = false;
    for (size_t i = 0; i < its->choices_n; i++) {
        if (kind_field_has_choice(own, its->choices[i])) continue;
        TRY(add_allowed_value_to_field(k, own, its->choices[i]));
        TRY(make_fields_required_for_new_enum_value(k, built_in_kind, at, its->choices[i]));
    }
    return GZ_OK;
}

/* --- adding the built-in fields that a record type lacks -------------------------------------- */

static bool record_kind_has_room_for_field(const struct kind *k, enum field_type type)
{
    size_t files = 0;
    for (size_t i = 0; i < k->fields_n; i++) files += k->fields[i].type == FIELD_FILE;
    return k->fields_n < CATALOG_FIELDS_MAX && (type != FIELD_FILE || files < KIND_FILES_MAX);
}

static bool record_kind_has_field_labelled(const struct kind *k, struct bytes label)
{
    for (size_t i = 0; i < k->fields_n; i++)
        if (bytes_eq(k->fields[i].label, label)) return true;
    return false;
}

static enum gz_err insert_field(struct kind_file *k, size_t at, const struct kind_field *field)
{
    struct kind_field *all = reallocarray(k->fields, k->kind.fields_n + 1, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    memmove(all + at + 1, all + at, (k->kind.fields_n++ - at) * sizeof *all);
    all[at] = *field;
    k->kind.fields = k->fields = all;
    for (size_t i = 0; i < k->kind.fields_n; i++) {
        all[i].not_before += all[i].not_before >= (int)at;
        all[i].when_field += all[i].when_field >= (int)at;
        all[i].document += all[i].document >= (int)at;
    }
    return GZ_OK;
}

/* Adds a field from the built-in record type to the bank's own version of that type, at the same
 * position. The field order thus stays the same if the bank later switches to the built-in type. */
static enum gz_err add_missing_built_in_field(struct kind_file *k, const struct kind *built_in_kind,
                                              size_t index)
{
    struct kind_field field = built_in_kind->fields[index];
    const int         before =
        find_built_in_field_in_bank_record_kind(&k->kind, built_in_kind, (int)index - 1);
    if (!record_kind_has_room_for_field(&k->kind, field.type)) {
        log_line(LOG_WARNING, "intake", "a kind has no room for a field kind=%.*s field=%.*s",
                 (int)k->kind.name.n, (const char *)k->kind.name.p, (int)field.name.n,
                 (const char *)field.name.p);
        return GZ_OK;
    }
    field.required = false;
    field.when_field = -1;
    field.not_before =
        find_built_in_field_in_bank_record_kind(&k->kind, built_in_kind, field.not_before);
    field.document =
        find_built_in_field_in_bank_record_kind(&k->kind, built_in_kind, field.document);
    /* Labels must stay unique, because stored corrections may identify a field by its label. If the
     * label is taken, use the field's name instead. The fields common to all record types are
     * exempt, because they come last and so cannot hide another field's label. */
    if (built_in_kind->name.n > 0 && record_kind_has_field_labelled(&k->kind, field.label))
        field.label = field.name;
    return insert_field(k, before < 0 ? k->kind.fields_n : (size_t)before + 1, &field);
}

enum gz_err kind_complete(struct kind_file *k, const struct kind *known)
{
    assert(k->usable);
    for (size_t i = 0; i < known->fields_n; i++) {
        const bool is_there = kind_find(&k->kind, known->fields[i].name) < k->kind.fields_n;
        TRY(is_there ? upgrade_field_to_built_in_definition(k, known, i)
                     : add_missing_built_in_field(k, known, i));
    }
    return GZ_OK;
}
