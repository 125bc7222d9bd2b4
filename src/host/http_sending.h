/* The answer of a call on its way to the socket, as far as that takes it. Used by http_connection.c
 * alone. */
#pragma once
#include "host/http_call.h"

struct http_sending {
    struct http_call *call;
    struct buf        head;
    size_t            at; /* bytes of the head, and behind it of the reply's body, that are sent */
    uint64_t          file_at;  /* likewise of its file */
    uint64_t          source_n; /* bytes that its source has given, and */
    struct bytes      piece;    /* what is left of the last */
};
uint64_t    http_reply_size(const struct http_reply *reply); /* of its body */
/* Is the connection closed afterwards? */
enum gz_err http_sending_begin(struct http_sending *s, struct http_call *call, bool closes);
void        http_sending_end(struct http_sending *s);
/* GZ_BUSY: more when the socket takes it, or when others have had their turn. GZ_IO: the connection
 * is of no use any more. */
enum gz_err http_sending_go(struct http_sending *s, int fd);
