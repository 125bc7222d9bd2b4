#include "robot/flow_yaml_writer.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { COLUMNS = 96 };
/* Where a text is written in YAML. Inside { } and [ ], more texts need quotes than on a plain
 * line. */
enum yaml_quoting_context { YAML_IN_LINE, YAML_IN_BRACKETS };

/* Returns the display width of a UTF-8 text, in which a Chinese character takes two columns. */
static size_t text_display_width(const uint8_t *p, size_t n)
{
    size_t columns = 0;
    for (size_t at = 0; at < n;)
        columns += text_next_rune((struct bytes){p, n}, &at) < 0x1100 ? 1 : 2;
    return columns;
}

static size_t current_output_column(const struct buf *out)
{
    size_t from = out->n;
    while (from > 0 && out->p[from - 1] != '\n') from--;
    return text_display_width(out->p + from, out->n - from);
}

/* Returns true if the text needs no YAML quotes: it has only letters, digits, non-ASCII characters,
 * and punctuation that is harmless in the given context. */
static bool needs_no_yaml_quotes(const char *text, enum yaml_quoting_context context)
{
    const char *others = context == YAML_IN_LINE ? "._/+%=()${}|" : "._/+%=()|";
    if (*text == 0 || strchr("{%=|.", *text) != NULL) return false;
    for (const char *c = text; *c != 0; c++) {
        const bool is_letter = (*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z');
        if ((uint8_t)*c < 0x80 && !is_letter && !(*c >= '0' && *c <= '9') &&
            strchr(others, *c) == NULL)
            return false;
    }
    return true;
}

static enum gz_err write_yaml_string(const char *text, enum yaml_quoting_context context,
                                     struct buf *out)
{
    if (needs_no_yaml_quotes(text, context)) return buf_add_str(out, text);
    if (strpbrk(text, "\n\r\t") != NULL) { /* A JSON string is valid YAML too. */
        DEFER(json_unref) json_t *value = json_string(text);
        char                     *quoted = json_dumps(value, JSON_ENCODE_ANY);
        if (quoted == NULL) return GZ_MEMORY;
        const enum gz_err e = buf_add_str(out, quoted);
        free(quoted);
        return e;
    }
    TRY(buf_add_byte(out, '\''));
    for (const char *c = text; *c != 0; c++) {
        TRY(buf_add_byte(out, (uint8_t)*c));
        if (*c == '\'') TRY(buf_add_byte(out, '\''));
    }
    return buf_add_byte(out, '\'');
}

static enum gz_err write_yaml_value(const json_t *value, enum yaml_quoting_context context,
                                    struct buf *out);

/* Writes the comma before the next item of a list or map, and breaks the line if the item would not
 * fit. */
static enum gz_err write_comma_or_wrap_line(size_t item_index, const struct buf *next_item,
                                            unsigned indent, struct buf *out)
{
    if (item_index == 0) return GZ_OK;
    TRY(buf_add_byte(out, ','));
    if (current_output_column(out) + text_display_width(next_item->p, next_item->n) < COLUMNS)
        return buf_add_byte(out, ' ');
    return buf_addf(out, "\n%*s", (int)indent, "");
}

static enum gz_err write_bracketed_yaml_collection(const json_t *value, struct buf *out)
{
    const unsigned indent = (unsigned)current_output_column(out) + 1;
    const char    *key;
    json_t        *member;
    size_t         i = 0;
    TRY(buf_add_byte(out, json_is_array(value) ? '[' : '{'));
    if (json_is_array(value)) {
        json_array_foreach(value, i, member) {
            DEFER(buf_fini) struct buf one = {0};
            TRY(write_yaml_value(member, YAML_IN_BRACKETS, &one));
            TRY(write_comma_or_wrap_line(i, &one, indent, out));
            TRY(buf_add(out, buf_bytes(&one)));
        }
        return buf_add_byte(out, ']');
    }
    json_object_foreach((json_t *)(uintptr_t)value, key, member) {
        DEFER(buf_fini) struct buf one = {0};
        TRY(write_yaml_string(key, YAML_IN_BRACKETS, &one));
        TRY(buf_add_str(&one, ": "));
        TRY(write_yaml_value(member, YAML_IN_BRACKETS, &one));
        TRY(write_comma_or_wrap_line(i++, &one, indent, out));
        TRY(buf_add(out, buf_bytes(&one)));
    }
    return buf_add_byte(out, '}');
}

static enum gz_err write_yaml_value(const json_t *value, enum yaml_quoting_context context,
                                    struct buf *out)
{
    return json_is_string(value) ? write_yaml_string(json_string_value(value), context, out)
                                 : write_bracketed_yaml_collection(value, out);
}

/* Recognises a nested list of steps, which is an array of objects. */
static bool is_nested_step_list(const json_t *value)
{
    return json_is_array(value) && json_is_object(json_array_get(value, 0));
}

static enum gz_err write_yaml_key_and_value(const char *key, const json_t *value, unsigned indent,
                                            struct buf *out)
{
    TRY(buf_addf(out, "%s:", key));
    if (is_nested_step_list(value)) {
        TRY(buf_add_byte(out, '\n'));
        return flow_write_steps(value, indent + 4, out);
    }
    if (!json_is_string(value) || json_string_length(value) > 0) {
        TRY(buf_add_byte(out, ' '));
        TRY(write_yaml_value(value, YAML_IN_LINE, out));
    }
    return buf_add_byte(out, '\n');
}

enum gz_err flow_write_yaml_map(const json_t *map, struct buf *out)
{
    const char *key;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)map, key, value)
        TRY(write_yaml_key_and_value(key, value, 0, out));
    return GZ_OK;
}

enum gz_err flow_write_steps(const json_t *steps, unsigned indent, struct buf *out)
{
    JSON_EACH(step, steps) {
        const char *key, *lead = "- ";
        json_t     *value;
        json_object_foreach((json_t *)(uintptr_t)step, key, value) {
            TRY(buf_addf(out, "%*s%s", (int)indent, "", lead));
            TRY(write_yaml_key_and_value(key, value, indent, out));
            lead = "  ";
        }
    }
    return GZ_OK;
}
