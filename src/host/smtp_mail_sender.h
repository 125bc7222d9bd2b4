/* Sends a plain-text mail to one recipient by SMTP. */
#pragma once
#include "host/mail_and_chat_curl_connection.h"

enum { MAIL_ADDRESS_MAX = 254 };

struct mail_server {
    /* smtps://, or smtp:// with STARTTLS. An unencrypted connection is allowed only to a relay on
     * this machine that needs no authentication. */
    struct notification_connection connection;
    const char                    *from;
    const char                    *user, *password; /* "" means no authentication. */
};

struct mail_message {
    const char  *to;
    struct bytes subject, text; /* UTF-8 */
};

/* Returns whether text is an ASCII name@domain, without any character that could end a mail header
 * or an SMTP command. */
bool        mail_is_address(const char *text);
/* Sends one mail. GZ_DENIED: the server rejected this mail but may accept others. GZ_BUSY: the
 * transfer was aborted. GZ_IO: any other failure, and *why gives the cause and remedy. */
enum gz_err mail_send(const struct mail_server *s, const struct mail_message *m, struct buf *why);
