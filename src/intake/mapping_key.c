#include "intake/mapping_key.h"

#include "compliance/tripwire.h"
#include "intake/mapping_column.h"

static const char member[] = "event_number";

/* Parses one of the columns that make up a row's unique ID, from the mapping setting
 * `event_number`. Leaves out->header empty if the YAML node is invalid. */
static enum gz_err parse_row_id_column(struct yaml_form *f, const struct yaml_node *node,
                                       struct mapping_column *out)
{
    static const char *const names[] = {"column", "digits", "keep_zeros"};
    uint64_t                 digits = 0;
    *out = (struct mapping_column){.field = MAPPING_NO_FIELD};
    if (node->kind != YAML_MAP) {
        if (node->kind != YAML_SCALAR || !yaml_form_is_text(node->text, MAPPING_HEADER_MAX))
            return yaml_form_say(f, node->line, member, "must be a list of headers");
        out->header = node->text;
        return GZ_OK;
    }
    TRY(yaml_form_names(f, node, names, COUNT_OF(names)));
    TRY(yaml_form_text(f, node, "column", MAPPING_HEADER_MAX, &out->header));
    TRY(yaml_form_bool(f, node, "keep_zeros", YAML_OPTIONAL, &out->conversion.keep_zeros));
    if (yaml_get(node, "digits") != NULL)
        TRY(yaml_form_integer(f, node, "digits", CONVERSION_DIGITS_MAX, &digits));
    out->conversion.digits = (unsigned)digits;
    return GZ_OK;
}

enum gz_err mapping_key_read(struct yaml_form *f, const struct yaml_node *root, struct mapping *m)
{
    const struct yaml_node *node = yaml_get(root, member);
    struct mapping_column   first;
    if (node == NULL || (node->kind != YAML_MAP && node->kind != YAML_SEQUENCE))
        return yaml_form_text(f, root, member, MAPPING_HEADER_MAX, &m->event_header);
    m->key.is_list = node->kind == YAML_SEQUENCE;
    if (m->key.is_list && (node->count == 0 || node->count > MAPPING_KEY_PARTS_MAX))
        return yaml_form_say(f, node->line, member, "must be 1 to 6 headers");
    TRY(parse_row_id_column(f, m->key.is_list ? node->first : node, &first));
    m->event_header = first.header;
    m->event = first.conversion;
    return GZ_OK;
}

static const char *why_column_unusable_as_row_id(const struct mapping *m, struct bytes header,
                                                 size_t column)
{
    if (!mapping_is_header(m, header)) return "cannot be a header: blanks or the delimiter";
    if (tripwire_name(header) != TRIPWIRE_NONE)
        return "is of what authenticates a person (C3): it may not be taken";
    for (size_t i = 0; i < m->key.parts_n; i++)
        if (m->key.parts[i] == column) return "has a header twice";
    if (column == CATALOG_COLUMNS_MAX) return "makes over 256 columns";
    return column < m->columns_n && m->columns[column].is_optional ? "has an optional column"
                                                                   : NULL;
}

static enum gz_err add_row_id_column(struct yaml_form *f, unsigned line,
                                     const struct mapping_column *part, struct mapping_file *out)
{
    struct mapping *m = &out->mapping;
    const size_t    column = mapping_find_column(m, part->header);
    const char     *defect = why_column_unusable_as_row_id(m, part->header, column);
    if (defect != NULL) return yaml_form_say(f, line, member, defect);
    if (column == m->columns_n) out->columns[m->columns_n++] = *part;
    struct conversion *c = &out->columns[column].conversion;
    c->keep_zeros |= part->conversion.keep_zeros;
    if (part->conversion.digits > 0) c->digits = part->conversion.digits;
    m->key.parts[m->key.parts_n++] = column;
    return GZ_OK;
}

enum gz_err mapping_key_place(struct yaml_form *f, const struct yaml_node *root,
                              struct mapping_file *out)
{
    const struct mapping   *m = &out->mapping;
    const struct yaml_node *node = yaml_get(root, member);
    struct mapping_column   part = {
        .header = m->event_header, .field = MAPPING_NO_FIELD, .conversion = m->event};
    /* An invalid header for the row ID column has already been reported by an earlier check. */
    if (!mapping_is_header(m, m->event_header)) return GZ_OK;
    if (!m->key.is_list && mapping_find_column(m, m->event_header) == m->columns_n) return GZ_OK;
    TRY(add_row_id_column(f, node->line, &part, out));
    if (!m->key.is_list) return GZ_OK;
    for (node = node->first->next; node != NULL; node = node->next) {
        TRY(parse_row_id_column(f, node, &part));
        if (part.header.n > 0) TRY(add_row_id_column(f, node->line, &part, out));
    }
    return GZ_OK;
}
