/* What a POST of the push API brings: a document by itself, or multipart/form-data with the
 * document as one part and originals beside it. */
#pragma once
#include "api/evidence/received_body.h"
#include "host/http_server.h"
#include "intake/json_item.h"

struct evidence_form {
    const char *type;   /* of the document: "application/json" */
    const char *part;   /* its name in multipart: "item" */
    const char *wanted; /* what a refusal says, in Chinese */
};
struct evidence_body {
    struct bytes                text; /* the document, borrowed */
    struct multipart           *multipart;
    const struct received_body *received;
    struct json_item_parts      parts; /* of no use where multipart is NULL */
};
void        evidence_body_fini(struct evidence_body *b); /* for DEFER */
/* Is it of this form, in UTF-8 and not packed? Else the reply says so (its status is set). */
enum gz_err evidence_body_check(const struct http_request *r, const struct evidence_form *f,
                                bool *is_multipart, struct http_reply *reply);
/* After the check: for what is to come. A boundary that is none is told in the reply. */
enum gz_err evidence_body_begin(const struct http_request *r, const struct evidence_form *f,
                                struct evidence_site *site, struct received_body *out,
                                struct http_reply *reply);
/* As received_body_add; a limit is told in the reply. */
enum gz_err evidence_body_add(const char *request_id, struct received_body *received,
                              struct bytes piece, struct http_reply *reply);
/* When all has come. received and out stay where they are. A body that is none is told in the
 * reply. */
enum gz_err evidence_body_read(const struct http_request *r, const struct evidence_form *f,
                               const struct received_body *received, struct evidence_body *out,
                               struct http_reply *reply);
/* NULL where there is no multipart. */
const struct json_item_parts *evidence_body_parts(const struct evidence_body *b);
