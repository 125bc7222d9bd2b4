/* Parses the two XML responses of the S3 API that the program needs: an error, and a page of an
 * object listing. */
#pragma once
#include "base/buf.h"
#include "base/time.h"

enum { S3_XML_MAX = 4 * 1024 * 1024, S3_CODE_SIZE = 64 };

/* Extracts an error's code, such as NoSuchKey, which may have only letters, digits and dots. out is
 * "" if there is none. */
void s3_xml_error_code(struct bytes text, char out[S3_CODE_SIZE]);

/* The position in an S3 object listing. {0} is the beginning. If a store sends no continuation
 * token, the listing continues after the last key, using the older ListObjects request. */
struct s3_cursor {
    struct buf text;
    /* The cursor is the last object key. If false, it is a continuation token. */
    bool       is_object_key;
};
void s3_cursor_fini(struct s3_cursor *c); /* Use with DEFER. */

typedef enum gz_err (*s3_key_visitor)(void *ctx, const char *key, struct time written);
/* Parses one page of an S3 listing, requested with the cursor *current, and visits each object
 * until the visitor fails. *next must start zeroed. It receives the next page's cursor, or stays
 * empty after the last page. GZ_MALFORMED: the text is not a listing, does not advance past
 * *current, or exceeds S3_XML_MAX. */
enum gz_err s3_xml_parse_listing_page(struct bytes text, const struct s3_cursor *current,
                                      s3_key_visitor visit, void *ctx, struct s3_cursor *next);
