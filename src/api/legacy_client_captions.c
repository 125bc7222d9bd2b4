#include "api/legacy_client_captions.h"

#include <string.h>

#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/json_text.h"

#define HOLE "{}"

enum { HOLES_MAX = 4 };

struct current_and_legacy_caption {
    const char *current, *legacy;
};

static const struct legacy_captions_for_fields {
    const char                              *field_paths;
    const struct current_and_legacy_caption *rows; /* Ends with an empty row. */
} lists[] = {
#define CAPTIONS(members, ...)                                                                     \
    {members, (const struct current_and_legacy_caption[]){__VA_ARGS__, {0}}},
#include "../../data/released_captions.tbl"
#undef CAPTIONS
};

/* A JSON field's name, linked to the enclosing field (NULL at the top level). */
struct json_field_path {
    const char                   *name;
    const struct json_field_path *parent;
};

/* Returns whether a JSON field's path ends with `dotted_name`, such as "forms.fields". A leading
 * "/" anchors the name at the top level. */
static bool field_path_ends_with(const char *dotted_name, size_t name_length,
                                 const struct json_field_path *path)
{
    for (; path != NULL; path = path->parent) {
        const size_t length = strlen(path->name);
        if (length > name_length ||
            memcmp(dotted_name + name_length - length, path->name, length) != 0)
            return false;
        if (length == name_length) return true;
        name_length -= length + 1;
        if (dotted_name[name_length] != '.')
            return dotted_name[name_length] == '/' && path->parent == NULL;
    }
    return false;
}

static bool field_path_is_in_list(const char *field_paths, const struct json_field_path *path)
{
    while (*field_paths != 0) {
        const size_t n = strcspn(field_paths, " ");
        if (field_path_ends_with(field_paths, n, path)) return true;
        field_paths += n + strspn(field_paths + n, " ");
    }
    return false;
}

/* Returns whether the whole text matches a pattern with {} placeholders, and stores the
 * placeholders' values. A placeholder ends where the literal text after it first occurs, except
 * that the last placeholder extends up to the pattern's closing text. */
static bool match_caption_pattern(const char *pattern, const char *text,
                                  struct bytes placeholder_values[HOLES_MAX])
{
    if (strncmp(pattern, HOLE, strlen(HOLE)) != 0 && pattern[0] != text[0]) return false;
    const char *hole = strstr(pattern, HOLE);
    if (hole == NULL) return strcmp(pattern, text) == 0;
    if (strncmp(pattern, text, (size_t)(hole - pattern)) != 0) return false;
    text += hole - pattern;
    for (size_t i = 0; hole != NULL && i < HOLES_MAX; i++) {
        const char *literal = hole + strlen(HOLE);
        hole = strstr(literal, HOLE);
        const size_t n = hole == NULL ? strlen(literal) : (size_t)(hole - literal),
                     left = strlen(text);
        if (left < n) return false;
        const char *end = hole == NULL ? text + left - n : memmem(text, left, literal, n);
        if (end == NULL || memcmp(end, literal, n) != 0) return false;
        placeholder_values[i] = (struct bytes){(const uint8_t *)text, (size_t)(end - text)};
        text = end + n;
    }
    return hole == NULL;
}

static enum gz_err set_caption_from_pattern(json_t *value, const char *pattern,
                                            const struct bytes *placeholder_values)
{
    DEFER(buf_fini) struct buf text = {0};
    for (const char *hole; (hole = strstr(pattern, HOLE)) != NULL; pattern = hole + strlen(HOLE)) {
        TRY(buf_add(&text, (struct bytes){(const uint8_t *)pattern, (size_t)(hole - pattern)}));
        TRY(buf_add(&text, *placeholder_values++));
    }
    TRY(buf_add_str(&text, pattern));
    return json_string_setn(value, (const char *)text.p, text.n) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err replace_caption_with_legacy_wording(json_t                       *value,
                                                       const struct json_field_path *path,
                                                       bool                         *is_changed)
{
    struct bytes fills[HOLES_MAX] = {0};
    for (size_t i = 0; i < COUNT_OF(lists); i++) {
        if (!field_path_is_in_list(lists[i].field_paths, path)) continue;
        for (const struct current_and_legacy_caption *row = lists[i].rows; row->current != NULL;
             row++) {
            if (!match_caption_pattern(row->current, json_string_value(value), fills)) continue;
            *is_changed = true;
            return set_caption_from_pattern(value, row->legacy, fills);
        }
    }
    return GZ_OK;
}

/* Removes the newer optional fields from a form sent to an older client, because that client may
 * locate fields by position. A field's key may end in a dot and a party's number. */
static void drop_form_fields_added_since_release(json_t *fields, const char *key_member,
                                                 const char *const *new_field_names,
                                                 bool              *is_changed)
{
    for (size_t i = json_array_size(fields); i-- > 0;) {
        const struct bytes key = json_member_bytes(json_array_get(fields, i), key_member);
        const struct bytes name = bytes_slice(key, 0, bytes_find(key, '.'));
        bool               is_later = false;
        for (size_t k = 0; new_field_names[k] != NULL; k++)
            is_later |= bytes_eq(name, bytes_str(new_field_names[k]));
        if (is_later) *is_changed |= json_array_remove(fields, i) == 0;
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as our own answers are. */
static enum gz_err substitute_legacy_captions_recursively(json_t                       *j,
                                                          const struct json_field_path *path,
                                                          bool                         *is_changed)
{
    static const char *const of_judgments[] = {"damages", "runs_until", "runs_until_day",
                                               "bases",   "seized_on",  "max_principal",
                                               "not_due", NULL};
    static const char *const of_additions[] = {"total", "split", "buyer", "notified_on", NULL};
    static const char *const of_docket[] = {"reason", NULL};
    const char              *name;
    json_t                  *inner;
    size_t                   i;
    if (json_is_string(j)) return replace_caption_with_legacy_wording(j, path, is_changed);
    if (json_is_array(j) && field_path_is_in_list("/stages.acts.fields", path))
        drop_form_fields_added_since_release(j, "key", of_judgments, is_changed);
    if (json_is_array(j) && field_path_is_in_list("/additions.fields", path))
        drop_form_fields_added_since_release(j, "key", of_additions, is_changed);
    if (json_is_array(j) && field_path_is_in_list("/forms.fields", path))
        drop_form_fields_added_since_release(j, "name", of_docket, is_changed);
    json_array_foreach(j, i, inner)
        TRY(substitute_legacy_captions_recursively(inner, path, is_changed));
    json_object_foreach(j, name, inner)
        TRY(substitute_legacy_captions_recursively(inner, &(struct json_field_path){name, path},
                                                   is_changed));
    return GZ_OK;
}

enum gz_err legacy_captions_substitute_in_json(json_t *answer, bool *is_changed)
{
    return substitute_legacy_captions_recursively(answer, NULL, is_changed);
}

static bool is_inline_json_reply(const struct http_reply *reply)
{
    static const char download[] = "Content-Disposition:";
    if (reply->content_type == NULL || strcmp(reply->content_type, "application/json") != 0)
        return false;
    return reply->fields.n == 0 ||
           memmem(reply->fields.p, reply->fields.n, download, strlen(download)) == NULL;
}

bool legacy_captions_are_wanted(const struct http_request *r)
{
    const char *wanted = http_header(r, "X-Captions");
    return wanted == NULL || strcmp(wanted, "current") != 0;
}

enum gz_err legacy_captions_rewrite_reply(const struct http_request *r, struct http_reply *reply)
{
    bool is_changed = false;
    if (!legacy_captions_are_wanted(r) || !is_inline_json_reply(reply)) return GZ_OK;
    /* The reply's JSON is parsed from its text, because some handlers write the body directly from
     * a cache. */
    DEFER(json_unref)
    json_t *answer = json_loadb((const char *)reply->body.p, reply->body.n, JSON_ALLOW_NUL, NULL);
    TRY(legacy_captions_substitute_in_json(answer, &is_changed));
    if (!is_changed) return GZ_OK;
    reply->body.n = 0;
    return json_add_text(answer, &reply->body);
}
