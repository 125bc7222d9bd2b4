/* The reader of core/json.h is several times as fast as jansson's, so it builds the values. It
 * supports less of JSON, and jansson reads the documents that it refuses. */
#include "host/json_parse.h"

#include "base/wiped_buf.h"
#include "core/json.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { SKIPPED_NAMES_MAX = 256 }; /* the members of the nested objects around a skipped value */

/* Unescapes *text, in `unescaped` if that changes it. Like jansson, it refuses U+0000. */
static enum gz_err unescape_json_string(struct bytes *text, struct buf *unescaped)
{
    if (bytes_find(*text, '\\') == text->n) return GZ_OK;
    TRY(buf_add(unescaped, *text));
    *text = (struct bytes){unescaped->p, json_unescape(*text, unescaped->p)};
    return bytes_find(*text, 0) == text->n ? GZ_OK : GZ_MALFORMED;
}

static json_t *read_json_string(struct json *j)
{
    DEFER(wiped_buf_fini) struct buf unescaped = {0};
    struct bytes                     text;
    if (json_string_raw(j, &text) != GZ_OK || unescape_json_string(&text, &unescaped) != GZ_OK)
        return NULL;
    return json_stringn_nocheck((const char *)text.p, text.n);
}

static json_t *read_json_value(struct json *j);

static bool is_wanted_member(struct bytes name, const char *const *wanted)
{
    if (wanted == NULL) return true;
    while (*wanted != NULL && !bytes_eq(name, bytes_str(*wanted))) wanted++;
    return *wanted != NULL;
}

static enum gz_err skip_json_value(struct json *j)
{
    struct bytes names[SKIPPED_NAMES_MAX], skipped;
    return json_value(j, &(struct arena){(uint8_t *)names, 0, sizeof names}, NULL, &skipped);
}

/* Reads the members in `wanted`, or all members if it is NULL. */
static enum gz_err read_json_members(struct json *j, const char *const *wanted, json_t *object)
{
    TRY(json_enter_object(j));
    for (size_t count = 0;;) {
        DEFER(wiped_buf_fini) struct buf unescaped = {0};
        struct bytes                     name;
        bool                             has_more;
        TRY(json_next_name(j, &count, &name, &has_more));
        if (!has_more) return GZ_OK;
        TRY(unescape_json_string(&name, &unescaped));
        if (!is_wanted_member(name, wanted)) TRY(skip_json_value(j));
        else if (json_object_setn_new_nocheck(object, (const char *)name.p, name.n,
                                              read_json_value(j)) != 0)
            return GZ_MALFORMED;
    }
}

static enum gz_err read_json_elements(struct json *j, json_t *array)
{
    TRY(json_enter_array(j));
    for (size_t count = 0;;) {
        bool has_more;
        TRY(json_next_element(j, &count, &has_more));
        if (!has_more) return GZ_OK;
        if (json_array_append_new(array, read_json_value(j)) != 0) return GZ_MALFORMED;
    }
}

static json_t *read_json_integer(struct json *j)
{
    const bool is_negative = j->end - j->at > 1 && j->at[0] == '-' && j->at[1] > '0';
    uint64_t   number;
    j->at += is_negative;
    if (json_uint(j, &number) != GZ_OK) return NULL;
    return json_integer(is_negative ? -(json_int_t)number : (json_int_t)number);
}

/* Returns NULL for malformed text, for a number other than an integer within JSON_INTEGER_MAX of 0,
 * and for nesting beyond JSON_DEPTH_MAX, which also bounds the recursion. */
static json_t *read_json_value(struct json *j)
{
    const uint8_t first = json_peek(j);
    bool          flag;
    if (first == '"') return read_json_string(j);
    if (first == '{' || first == '[') {
        DEFER(json_unref) json_t *value = first == '{' ? json_object() : json_array();
        const enum gz_err         e =
            first == '{' ? read_json_members(j, NULL, value) : read_json_elements(j, value);
        return e == GZ_OK ? json_incref(value) : NULL;
    }
    if (json_take_null(j)) return json_null();
    if (json_take_bool(j, &flag)) return json_boolean(flag);
    return read_json_integer(j);
}

json_t *json_parse(struct bytes text)
{
    struct json               j;
    DEFER(json_unref) json_t *value = json_init(&j, text) == GZ_OK ? read_json_value(&j) : NULL;
    if ((json_is_object(value) || json_is_array(value)) && json_end(&j) == GZ_OK)
        return json_incref(value);
    return json_loadb((const char *)text.p, text.n, 0, NULL);
}

json_t *json_parse_members(struct bytes text, const char *const *names)
{
    DEFER(json_unref) json_t *object = json_object();
    struct json               j;
    const bool is_read = json_init(&j, text) == GZ_OK &&
                         read_json_members(&j, names, object) == GZ_OK && json_end(&j) == GZ_OK;
    return is_read ? json_incref(object) : json_parse(text);
}
