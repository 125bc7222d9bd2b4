/* A mail in plain text to one address, by SMTP. */
#pragma once
#include "host/message_link.h"

enum { MAIL_ADDRESS_MAX = 254 };

struct mail_server {
    /* smtps://, or smtp:// with STARTTLS. Only a relay on this machine that asks for no sign-in is
     * spoken to in the clear. */
    struct message_link link;
    const char         *from;
    const char         *user, *password; /* "": no sign-in */
};

struct mail_message {
    const char  *to;
    struct bytes subject, text; /* UTF-8 */
};

/* name@domain in ASCII, with nothing that could end a header or a command. */
bool        mail_is_address(const char *text);
/* GZ_DENIED: the server refuses this mail, and may take another. Else as message_link_say. */
enum gz_err mail_send(const struct mail_server *s, const struct mail_message *m, struct buf *why);
