/* Values of a PDF as they stand in its bytes (ISO 32000-1, 7.3). Nothing is copied: a value is a
 * part of the bytes that it was read from. What a value holds is read when somebody asks. Pure. */
#pragma once
#include "base/buf.h"

enum { PDF_NESTED_MAX = 60 }; /* arrays and dictionaries inside of one another */

enum pdf_type {
    PDF_NOTHING, /* null, or not there */
    PDF_WORD,    /* true, false, obj … */
    PDF_NUMBER,
    PDF_NAME,
    PDF_STRING,
    PDF_ARRAY,
    PDF_DICTIONARY,
    PDF_REFERENCE
};
struct pdf_value {
    enum pdf_type type;
    struct bytes  text;   /* as written; of arrays and dictionaries what is between the brackets */
    uint32_t      number; /* of a reference: the object's */
};

/* The value that begins at *at or behind white space and comments; *at is then behind it.
 * GZ_MISSING: nothing more is there. GZ_MALFORMED; GZ_LIMIT: nested too deeply. */
enum gz_err pdf_value_next(struct bytes in, size_t *at, struct pdf_value *out);
/* The next key and value of a dictionary's text. GZ_MISSING: no further one. */
enum gz_err pdf_member_next(struct bytes in, size_t *at, struct pdf_value *key,
                            struct pdf_value *value);
/* The value of a key, PDF_NOTHING where it is not there. GZ_MALFORMED: also where the key is there
 * twice, since readers of PDF differ in which one they take. */
enum gz_err pdf_member(struct bytes in, const char *key, struct pdf_value *out);

/* The same whatever way it is written: #41 in names, escapes and hexadecimal digits in strings,
 * zeros in numbers. Arrays, dictionaries and references are not for this. */
bool        pdf_value_equal(const struct pdf_value *a, const struct pdf_value *b);
bool        pdf_name_is(const struct pdf_value *v, const char *name);
/* A string without any character, or of spaces alone. */
bool        pdf_string_is_blank(const struct pdf_value *v);
/* A whole number that fits. */
bool        pdf_value_number(const struct pdf_value *v, uint32_t *out);
/* A number of any sign in thousandths; digits behind them are cut. False: it is none, or does not
 * fit. */
bool        pdf_value_thousandths(const struct pdf_value *v, int64_t *out);
/* Append a string's characters as UTF-16BE without a mark at the begin. */
enum gz_err pdf_value_text(const struct pdf_value *v, struct buf *out);
