#include "host/http_sending.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <time.h>

#include "base/text.h"
#include "host/host.h"

enum {
    TURN_MAX = 1024 * 1024, /* bytes of one answer before others are looked at */
    HEAD_USUAL = 512,
};

/* --- head ------------------------------------------------------------------------------------- */

/* Of the codes that handlers and refusals use; elsewhere the number says it. */
static const char *reason(int status)
{
    static const struct {
        int         status;
        const char *text;
    } reasons[] = {{200, "OK"},
                   {201, "Created"},
                   {202, "Accepted"},
                   {204, "No Content"},
                   {304, "Not Modified"},
                   {400, "Bad Request"},
                   {401, "Unauthorized"},
                   {403, "Forbidden"},
                   {404, "Not Found"},
                   {405, "Method Not Allowed"},
                   {409, "Conflict"},
                   {410, "Gone"},
                   {413, "Content Too Large"},
                   {415, "Unsupported Media Type"},
                   {422, "Unprocessable Content"},
                   {429, "Too Many Requests"},
                   {500, "Internal Server Error"},
                   {503, "Service Unavailable"}};
    for (size_t i = 0; i < COUNT_OF(reasons); i++)
        if (reasons[i].status == status) return reasons[i].text;
    return "";
}

/* A date, as the header field has it. */
struct date_text {
    time_t s;
    char   text[64];
};

static void write_date(time_t now, struct date_text *out)
{
    static const char days[7][4] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static const char months[12][4] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                       "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    struct tm         t;
    if (gmtime_r(&now, &t) == NULL) return;
    (void)snprintf(out->text, sizeof out->text, "Date: %s, %02d %s %04d %02d:%02d:%02d GMT\r\n",
                   days[t.tm_wday], t.tm_mday, months[t.tm_mon], t.tm_year + 1900, t.tm_hour,
                   t.tm_min, t.tm_sec);
    out->s = now;
}

/* Our clock, also where a test has shifted it: peers compare their own with it. Each thread writes
 * a second's date once. */
static const char *date_now(void)
{
    static _Thread_local struct date_text last;
    const time_t                          now = (time_t)clock_now().s;
    if (last.s != now) write_date(now, &last);
    return last.text;
}

uint64_t http_reply_size(const struct http_reply *reply)
{
    if (reply->source.next != NULL) return reply->source.size;
    return reply->has_file ? reply->file_size : reply->body.n;
}

static enum gz_err add_fields(const struct http_call *call, bool closes, struct buf *out)
{
    const struct http_reply *reply = &call->reply;
    if (closes) TRY(buf_add_str(out, "Connection: close\r\n"));
    if (call->o->no_store) TRY(buf_add_str(out, "Cache-Control: no-store\r\n"));
    if (reply->content_type != NULL)
        TRY(buf_add_all(out, "Content-Type: ", reply->content_type, "\r\n"));
    if (reply->status == 405) TRY(buf_add_all(out, "Allow: ", call->allow, "\r\n"));
    if (reply->authenticate != NULL)
        TRY(buf_add_all(out, "WWW-Authenticate: ", reply->authenticate, "\r\n"));
    if (reply->location[0] != 0) TRY(buf_add_all(out, "Location: ", reply->location, "\r\n"));
    TRY(buf_add(out, buf_bytes(&reply->fields)));
    if (reply->retry_after_s == 0) return GZ_OK;
    return buf_addf(out, "Retry-After: %u\r\n", reply->retry_after_s);
}

enum gz_err http_sending_begin(struct http_sending *s, struct http_call *call, bool closes)
{
    const int status = call->reply.status == 0 ? 200 : call->reply.status;
    char      number[TEXT_U64_SIZE], size[TEXT_U64_SIZE];
    *s = (struct http_sending){.call = call};
    TRY(buf_reserve(&s->head, HEAD_USUAL));
    TRY(buf_add_all(&s->head, "HTTP/1.1 ", text_of_u64((uint64_t)status, number), " ",
                    reason(status),
                    "\r\nContent-Length: ", text_of_u64(http_reply_size(&call->reply), size),
                    "\r\nX-Request-Id: ", call->request_id,
                    "\r\nX-Content-Type-Options: nosniff\r\n", date_now()));
    TRY(add_fields(call, closes, &s->head));
    return buf_add_str(&s->head, "\r\n");
}

void http_sending_end(struct http_sending *s)
{
    buf_fini(&s->head);
    *s = (struct http_sending){0};
}

/* --- sending ---------------------------------------------------------------------------------- */

static enum gz_err send_some(int fd, struct iovec *parts, size_t n, int flags, size_t *sent)
{
    const struct msghdr message = {.msg_iov = parts, .msg_iovlen = n};
    const ssize_t       got = sendmsg(fd, &message, MSG_NOSIGNAL | MSG_DONTWAIT | flags);
    *sent = got > 0 ? (size_t)got : 0;
    if (got >= 0) return GZ_OK;
    return errno == EAGAIN || errno == EINTR ? GZ_BUSY : GZ_IO;
}

/* The head, and with it what stands in memory. */
static enum gz_err send_memory(struct http_sending *s, int fd, struct bytes body, int flags)
{
    const size_t all = s->head.n + body.n;
    while (s->at < all) {
        const size_t head = s->at < s->head.n ? s->at : s->head.n, rest = s->at - head;
        struct iovec parts[] = {{s->head.p + head, s->head.n - head},
                                {(uint8_t *)(uintptr_t)body.p + rest, body.n - rest}};
        size_t       n;
        TRY(send_some(fd, parts, body.n > 0 ? 2 : 1, flags, &n));
        s->at += n;
    }
    return GZ_OK;
}

static enum gz_err send_file(struct http_sending *s, int fd, const struct http_reply *reply)
{
    const uint64_t turn = s->file_at + TURN_MAX;
    while (s->file_at < reply->file_size) {
        off_t          from = (off_t)s->file_at;
        const uint64_t left = reply->file_size - s->file_at;
        if (s->file_at >= turn) return GZ_BUSY;
        const ssize_t n = sendfile(fd, reply->file, &from, left < TURN_MAX ? left : TURN_MAX);
        if (n < 0 && (errno == EAGAIN || errno == EINTR)) return GZ_BUSY;
        if (n <= 0) return GZ_IO; /* also where the file is shorter than was said */
        s->file_at += (uint64_t)n;
    }
    return GZ_OK;
}

static enum gz_err send_source(struct http_sending *s, int fd, const struct http_source *source)
{
    const uint64_t turn = s->source_n + TURN_MAX;
    while (s->piece.n > 0 || s->source_n < source->size) {
        size_t n;
        if (s->source_n >= turn) return GZ_BUSY;
        if (s->piece.n == 0) {
            TRY(source->next(source->ctx, &s->piece) == GZ_OK ? GZ_OK : GZ_IO);
            if (s->piece.n > source->size - s->source_n) return GZ_IO;
            s->source_n += s->piece.n;
        }
        struct iovec part = {(uint8_t *)(uintptr_t)s->piece.p, s->piece.n};
        TRY(send_some(fd, &part, 1, 0, &n));
        s->piece = bytes_slice(s->piece, n, s->piece.n);
    }
    return GZ_OK;
}

enum gz_err http_sending_go(struct http_sending *s, int fd)
{
    const struct http_reply *reply = &s->call->reply;
    const char              *method = s->call->head.method;
    const bool               is_head = method != NULL && strcmp(method, "HEAD") == 0;
    const bool               is_elsewhere = reply->has_file || reply->source.next != NULL;
    if (is_head || is_elsewhere) {
        const int flags = is_head || http_reply_size(reply) == 0 ? 0 : MSG_MORE;
        TRY(send_memory(s, fd, (struct bytes){0}, flags));
        if (is_head) return GZ_OK;
        return reply->has_file ? send_file(s, fd, reply) : send_source(s, fd, &reply->source);
    }
    return send_memory(s, fd, buf_bytes(&reply->body), 0);
}
