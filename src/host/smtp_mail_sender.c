#include "host/smtp_mail_sender.h"

#include <time.h>

#include "base/refusal.h"
#include "base/text.h"
#include "core/base64.h"
#include "host/host.h"

enum {
    /* Subject bytes per encoded word, so that its line has at most 76 characters. */
    WORD_BYTES = 39,
    LINE_BYTES = 57, /* Body bytes per line of Base64. */
    SMTP_OK = 250,
    SMTP_AWAITS_DATA = 354,
    SMTP_REFUSAL = 400,
    /* How long the server may take to confirm a mail (RFC 5321, 4.5.3.2.6). */
    DATA_REPLY_MS = 10 * 60 * 1000,
};

bool mail_is_address(const char *text)
{
    const char *at = strchr(text, '@');
    return at != NULL && at != text && at[1] != 0 && strchr(at + 1, '@') == NULL &&
           text_is_plain(bytes_str(text)) && strpbrk(text, " <>(),;:\\\"[]") == NULL;
}

/* Writes the Subject header as RFC 2047 encoded words, which must not split a character. */
static enum gz_err append_subject_header(struct bytes subject, struct buf *out)
{
    TRY(buf_add_str(out, "Subject:"));
    while (subject.n > 0) {
        const struct bytes most =
            bytes_slice(subject, 0, subject.n < WORD_BYTES ? subject.n : WORD_BYTES);
        const size_t n = text_utf8_front(most);
        assert(n > 0);
        TRY(buf_add_str(out, " =?UTF-8?B?"));
        TRY(base64_add(BASE64_STD_PADDED, bytes_slice(subject, 0, n), out));
        TRY(buf_add_str(out, "?=\r\n"));
        subject = bytes_slice(subject, n, subject.n);
    }
    return GZ_OK;
}

static enum gz_err append_base64_mail_body(struct bytes text, struct buf *out)
{
    DEFER(buf_fini) struct buf lines = {0};
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] == '\n') TRY(buf_add_byte(&lines, '\r'));
        TRY(buf_add_byte(&lines, text.p[i]));
    }
    for (size_t at = 0; at < lines.n; at += LINE_BYTES) {
        const size_t end = at + LINE_BYTES < lines.n ? at + LINE_BYTES : lines.n;
        TRY(base64_add(BASE64_STD_PADDED, bytes_slice(buf_bytes(&lines), at, end), out));
        TRY(buf_add_str(out, "\r\n"));
    }
    return GZ_OK;
}

/* Writes the mail in RFC 5322 format. Auto-Submitted prevents out-of-office replies (RFC 3834). */
static enum gz_err format_mime_message(const char *from, const struct mail_message *m,
                                       struct buf *out)
{
    const struct time now = clock_now();
    const time_t      seconds = now.s;
    struct tm         parts;
    char              date[64], id[37];
    if (strftime(date, sizeof date, "%a, %d %b %Y %T +0000", gmtime_r(&seconds, &parts)) == 0)
        return GZ_LIMIT;
    uuid_v7(now, id);
    TRY(buf_addf(out, "Date: %s\r\nFrom: <%s>\r\nTo: <%s>\r\nMessage-ID: <%s%s>\r\n", date, from,
                 m->to, id, strchr(from, '@')));
    TRY(append_subject_header(m->subject, out));
    TRY(buf_add_str(out, "Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
                         "Content-Type: text/plain; charset=utf-8\r\n"
                         "Content-Transfer-Encoding: base64\r\n\r\n"));
    return append_base64_mail_body(m->text, out);
}

static size_t supply_mail_bytes_to_curl(char *to, size_t size, size_t room, void *ctx)
{
    struct bytes *rest = ctx;
    const size_t  n = rest->n < size * room ? rest->n : size * room;
    memcpy(to, rest->p, n);
    *rest = bytes_slice(*rest, n, rest->n);
    return n;
}

/* The state of one connection to the mail server. */
struct smtp_session {
    const struct mail_server *server;
    CURL                     *curl;
    int64_t                   deadline_ms;
    bool                      has_timed_out;
    CURLcode                  code;
    long                      smtp_status; /* The SMTP code of the server's last reply. */
};

/* curl's progress callback, which aborts a mail after MESSAGE_WITHIN_MS. That limit does not apply
 * while waiting for the server to confirm the mail: a content filter may take minutes, and giving
 * up then would send the mail twice. */
static int enforce_smtp_timeout(void *ctx, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    struct smtp_session *x = ctx;
    const _Atomic bool  *is_ending = x->server->connection.is_shutting_down;
    const int64_t        now_ms = clock_monotonic_ms();
    curl_easy_getinfo(x->curl, CURLINFO_RESPONSE_CODE, &x->smtp_status);
    if (x->smtp_status == SMTP_AWAITS_DATA) x->deadline_ms = now_ms + MESSAGE_WITHIN_MS;
    x->has_timed_out = now_ms > x->deadline_ms;
    return x->has_timed_out || (is_ending != NULL && *is_ending);
}

/* Sends the mail over one connection. mechanisms lists the allowed authentication mechanisms, in
 * the format of CURLOPT_LOGIN_OPTIONS. */
static enum gz_err run_smtp_session(struct smtp_session *x, const char *address, struct bytes mail,
                                    const char *mechanisms)
{
    const struct mail_server                             *s = x->server;
    DEFER(notification_free_curl_list) struct curl_slist *to = curl_slist_append(NULL, address);
    DEFER(notification_curl_close) CURL                  *curl = NULL;
    if (to == NULL) return GZ_MEMORY;
    TRY(notification_curl_open(&s->connection, "smtp,smtps", &curl));
    const bool signs_in = s->user[0] != 0;
    if (signs_in || notification_classify_host(s->connection.url, "smtp") != NOTIFY_HOST_LOCAL)
        curl_easy_setopt(curl, CURLOPT_USE_SSL, (long)CURLUSESSL_ALL);
    if (signs_in) {
        curl_easy_setopt(curl, CURLOPT_USERNAME, s->user);
        curl_easy_setopt(curl, CURLOPT_PASSWORD, s->password);
        curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, mechanisms);
    }
    /* This makes curl send QUIT during the transfer, where it can be aborted. Otherwise closing the
     * handle would wait for the reply to QUIT and delay the bank's shutdown. */
    curl_easy_setopt(curl, CURLOPT_FORBID_REUSE, 1L);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)(MESSAGE_WITHIN_MS + DATA_REPLY_MS));
    curl_easy_setopt(curl, CURLOPT_SERVER_RESPONSE_TIMEOUT, (long)DATA_REPLY_MS / 1000);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, enforce_smtp_timeout);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, x);
    curl_easy_setopt(curl, CURLOPT_MAIL_FROM, s->from);
    curl_easy_setopt(curl, CURLOPT_MAIL_RCPT, to);
    curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(curl, CURLOPT_READFUNCTION, supply_mail_bytes_to_curl);
    curl_easy_setopt(curl, CURLOPT_READDATA, &mail);
    x->curl = curl;
    x->deadline_ms = clock_monotonic_ms() + MESSAGE_WITHIN_MS;
    x->code = curl_easy_perform(curl);
    if (x->code == CURLE_ABORTED_BY_CALLBACK && x->has_timed_out)
        x->code = CURLE_OPERATION_TIMEDOUT;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &x->smtp_status);
    return GZ_OK;
}

/* Returns whether the mail server offers none of the allowed authentication mechanisms. In that
 * case the login fails while the server's last reply is still the 250 (OK) to EHLO. */
static bool server_lacks_auth_mechanism(const struct smtp_session *x)
{
    return x->code == CURLE_LOGIN_DENIED && x->smtp_status == SMTP_OK;
}

/* First tries PLAIN and LOGIN authentication, which work for every account and are protected by
 * TLS. By itself, libcurl would try only one mechanism, and prefer those that need special setup. A
 * rejected password is not retried, because that can lock the account. */
enum gz_err mail_send(const struct mail_server *s, const struct mail_message *m, struct buf *why)
{
    assert(mail_is_address(s->from) && mail_is_address(m->to));
    DEFER(buf_fini) struct buf mail = {0};
    struct smtp_session        x = {.server = s};
    TRY(format_mime_message(s->from, m, &mail));
    TRY(run_smtp_session(&x, m->to, buf_bytes(&mail), "AUTH=PLAIN;AUTH=LOGIN"));
    if (server_lacks_auth_mechanism(&x))
        TRY(run_smtp_session(&x, m->to, buf_bytes(&mail),
                             "AUTH=NTLM;AUTH=CRAM-MD5;AUTH=DIGEST-MD5"));
    if (server_lacks_auth_mechanism(&x)) x.code = CURLE_AUTH_ERROR;
    const bool is_refusal = x.code == CURLE_SEND_ERROR || x.code == CURLE_WEIRD_SERVER_REPLY;
    if (!is_refusal || x.smtp_status < SMTP_REFUSAL)
        return notification_explain_curl_error(x.code, why);
    return refusef(why, GZ_DENIED,
                   "邮件服务器拒收该邮件 (SMTP %ld)：请核对 mail_from、mail_to 和 mail_user",
                   x.smtp_status);
}
