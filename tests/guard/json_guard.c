/* Makes AddressSanitizer see a freed JSON value that is handed to Jansson, which is not
 * instrumented. The linker puts these functions in front of Jansson's (meson.build). */
#include <jansson.h>

/* Tests preload a clock, which then comes before the sanitizer in the link order. Only `make asan`
 * turns on the search for leaks, because it knows those of other projects' libraries. */
const char *guard_options(void) __asm__("__asan_default_options");
const char *guard_options(void)
{
    return "verify_asan_link_order=0:detect_leaks=0";
}

static const json_t *touched(const json_t *value)
{
    if (value != NULL) (void)*(const volatile json_type *)&value->type;
    return value;
}

#define WRAPPED(name)                                                                              \
    typeof(name) real_##name __asm__("__real_" #name), guarded_##name __asm__("__wrap_" #name)
#define GUARDED(result, name)                                                                      \
    WRAPPED(name);                                                                                 \
    result guarded_##name(const json_t *value)                                                     \
    {                                                                                              \
        return real_##name(touched(value));                                                        \
    }

GUARDED(size_t, json_array_size)
GUARDED(size_t, json_object_size)
GUARDED(size_t, json_string_length)
GUARDED(const char *, json_string_value)
GUARDED(json_int_t, json_integer_value)
GUARDED(json_t *, json_deep_copy)

WRAPPED(json_object_get);
json_t *guarded_json_object_get(const json_t *object, const char *key)
{
    return real_json_object_get(touched(object), key);
}

WRAPPED(json_array_get);
json_t *guarded_json_array_get(const json_t *array, size_t index)
{
    return real_json_array_get(touched(array), index);
}
