/* Values of a filing, a status or the rules of receiving, as JSON has them. */
#pragma once
#include <jansson.h>
#include <stdbool.h>
#include <string.h>

/* "": it is not there, or no text. */
static inline const char *filed_text(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text == NULL ? "" : text;
}

static inline bool filed_is(const json_t *object, const char *name, const char *text)
{
    return strcmp(filed_text(object, name), text) == 0;
}

/* Is it this element, or a further one of its kind, such as "principal.2"? */
static inline bool filed_is_element(const char *name, const char *element)
{
    const size_t n = strlen(element);
    return strncmp(name, element, n) == 0 && (name[n] == 0 || name[n] == '.');
}

/* The first row of a list with this text in a member. NULL: none. */
static inline const json_t *filed_row(const json_t *list, const char *name, const char *text)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (filed_is(json_array_get(list, i), name, text)) return json_array_get(list, i);
    return NULL;
}

/* The item of evidence, or the result of one, that has the number of `item`. NULL: none. */
static inline const json_t *filed_numbered(const json_t *list, const json_t *item)
{
    const json_t *number = json_object_get(item, "number");
    for (size_t i = 0; i < json_array_size(list); i++)
        if (json_equal(json_object_get(json_array_get(list, i), "number"), number) != 0)
            return json_array_get(list, i);
    return NULL;
}
