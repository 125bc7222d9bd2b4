/* A zero-copy parser for PDF values (ISO 32000-1, 7.3). A value is a slice of the input, and its
 * contents are decoded on demand. Pure. */
#pragma once
#include "base/buf.h"

enum { PDF_NESTED_MAX = 60 }; /* The nesting limit for arrays and dictionaries. */

enum pdf_type {
    PDF_NOTHING, /* The PDF value is null or absent. */
    PDF_WORD,    /* A keyword, such as true, false or obj. */
    PDF_NUMBER,
    PDF_NAME,
    PDF_STRING,
    PDF_ARRAY,
    PDF_DICTIONARY,
    PDF_REFERENCE
};
struct pdf_value {
    enum pdf_type type;
    struct bytes  text;   /* The source text, without the brackets of an array or dictionary. */
    uint32_t      number; /* For a reference, the object number. */
};

/* Parses the next value at *at, skipping whitespace and comments, and moves *at past it. Returns
 * GZ_MISSING at the end of the input, GZ_LIMIT if nesting is too deep, or GZ_MALFORMED. */
enum gz_err pdf_parse_next_value(struct bytes in, size_t *at, struct pdf_value *out);
/* Parses the next key and value in a dictionary's text. Returns GZ_MISSING at the end. */
enum gz_err pdf_dict_next_entry(struct bytes in, size_t *at, struct pdf_value *key,
                                struct pdf_value *value);
/* Looks up `key` in a dictionary's text; the result is PDF_NOTHING if it is absent. A duplicate key
 * is GZ_MALFORMED, because viewers differ in which value they use. */
enum gz_err pdf_dict_get(struct bytes in, const char *key, struct pdf_value *out);

/* Compares two simple values by meaning, ignoring escapes such as #41 in names, string encodings,
 * and redundant zeros in numbers. Not for arrays, dictionaries or references. */
bool        pdf_value_equal(const struct pdf_value *a, const struct pdf_value *b);
bool        pdf_name_is(const struct pdf_value *v, const char *name);
/* Returns true for a string that is empty or has only spaces. */
bool        pdf_string_is_blank(const struct pdf_value *v);
/* Parses an unsigned integer. Returns false if `v` is not one or does not fit. */
bool        pdf_value_to_u32(const struct pdf_value *v, uint32_t *out);
/* Parses a signed number in thousandths, truncating further digits. Returns false if `v` is not a
 * number or does not fit. */
bool        pdf_number_in_thousandths(const struct pdf_value *v, int64_t *out);
/* Appends a string's characters as UTF-16BE without a byte order mark. */
enum gz_err pdf_string_to_utf16(const struct pdf_value *v, struct buf *out);
