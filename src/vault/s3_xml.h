/* The two documents of the S3 API that are read: an error, and a page of ListObjectsV2. */
#pragma once
#include "base/buf.h"
#include "base/time.h"

enum { S3_XML_MAX = 4 * 1024 * 1024, S3_CODE_SIZE = 64 };

/* The code of an error, such as NoSuchKey: letters, digits and dots. "": the text has none. */
void s3_xml_error_code(struct bytes text, char out[S3_CODE_SIZE]);

typedef enum gz_err (*s3_key_visitor)(void *ctx, const char *key, struct time written);
/* Visits each object, up to the visitor's first error. *next is replaced by the token of the next
 * page, and is empty behind the last. GZ_MALFORMED: it is no such page, or over S3_XML_MAX. */
enum gz_err s3_xml_page(struct bytes text, s3_key_visitor visit, void *ctx, struct buf *next);
